package crowd

import (
	"bytes"
	"compress/flate"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
)

// page is what a person needs of a page of messages.
type page struct {
	compressed []byte // as the server sent it
	newest     string // the ID of a message; empty if there is none
	authors    []string
}

// LoadPage loads the newest messages of the channel.
func (p *Person) LoadPage() error { return p.loadPage(protocol.DetailsPeople) }

// loadPage takes the read position from the page's details.
func (p *Person) loadPage(wantedDetails string) error {
	request := fields{"channelId": p.visit.Channel, "limit": pageSize, "direction": "older", "details": wantedDetails}
	start := time.Now()
	frame, err := p.socket.request("message.list", request)
	if err != nil {
		return err
	}
	p.crowd.recordWait(&p.crowd.report.PageLoad, start)
	loaded, details, err := p.decodePage(frame)
	if err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.newest == "" && loaded.newest != "" { // otherwise events keep it up to date
		p.newest = loaded.newest
		position := []byte(`"lastReadMessageId":"` + p.newest)
		if bytes.Contains(details, position) {
			p.read = p.newest
		}
		if p.read != p.newest {
			p.receipts.trigger()
		}
	}
	for _, author := range loaded.authors {
		if len(details) > 0 {
			p.known[author] = everything
		}
		p.need(author, everything)
	}
	return nil
}

// endOfDetails is the empty DEFLATE block between the details and the bytes that all readers share.
var endOfDetails = []byte{0, 0, 0xff, 0xff}

// decodePage decodes a reply. It decompresses a page once for all people who get the same bytes.
func (p *Person) decodePage(frame []byte) (_ *page, details []byte, _ error) {
	_, compressed, isCompressed := bytes.Cut(frame, []byte("\n"))
	if !isCompressed {
		return newPage(gjson.GetBytes(frame, "ok.messages"), nil), []byte(gjson.GetBytes(frame, "ok.details").Raw), nil
	}
	_, shared, _ := bytes.Cut(compressed, endOfDetails)
	details, _ = inflate(compressed[:len(compressed)-len(shared)]) // misses the final block
	compressed = shared
	if last, found := p.crowd.lastPages.Load(p.visit.Channel); found && bytes.Equal(last.(*page).compressed, compressed) {
		return last.(*page), details, nil
	}
	text, err := inflate(compressed)
	if err != nil {
		return nil, nil, fmt.Errorf("decompress a page of messages: %w", err)
	}
	decoded := newPage(gjson.GetBytes(text, "messages"), compressed)
	p.crowd.lastPages.Store(p.visit.Channel, decoded)
	return decoded, details, nil
}

func inflate(compressed []byte) ([]byte, error) {
	return io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(compressed)), maxFrameSize))
}

// newPage copies the IDs, or each person would keep the text of the whole page in memory.
func newPage(messages gjson.Result, compressed []byte) *page {
	p := &page{compressed: compressed, newest: strings.Clone(messages.Get("0.id").Str)}
	for _, m := range messages.ForEach {
		p.authors = append(p.authors, strings.Clone(m.Get("authorId").Str))
	}
	return p
}
