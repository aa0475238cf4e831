package crowd

import (
	"bytes"
	"compress/flate"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// page is what a person needs of a page of messages.
type page struct {
	compressed []byte // as the server sent it
	newest     string // the ID of a message; empty if there is none
	authors    []string
}

// LoadPage loads the newest messages of the channel.
func (p *Person) LoadPage() error {
	start := time.Now()
	frame, err := p.socket.request("message.list", fields{"channelId": p.visit.Channel, "limit": pageSize, "direction": "older"})
	if err != nil {
		return err
	}
	p.crowd.recordWait(&p.crowd.report.PageLoad, start)
	loaded, err := p.crowd.decodePage(p.visit.Channel, frame)
	if err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.newest == "" && loaded.newest != "" { // otherwise events keep it up to date
		p.newest = loaded.newest
		p.receipts.trigger()
	}
	for _, author := range loaded.authors {
		p.need(author, everything)
	}
	return nil
}

// decodePage decodes a reply. It decompresses a page once for all people who get the same bytes.
func (c *Crowd) decodePage(channel string, frame []byte) (*page, error) {
	_, compressed, isCompressed := bytes.Cut(frame, []byte("\n"))
	if !isCompressed {
		return newPage(gjson.GetBytes(frame, "ok.messages"), nil), nil
	}
	if last, found := c.lastPages.Load(channel); found && bytes.Equal(last.(*page).compressed, compressed) {
		return last.(*page), nil
	}
	text, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(compressed)), maxFrameSize))
	if err != nil {
		return nil, fmt.Errorf("decompress a page of messages: %w", err)
	}
	decoded := newPage(gjson.GetBytes(text, "messages"), compressed)
	c.lastPages.Store(channel, decoded)
	return decoded, nil
}

// newPage copies the IDs, or each person would keep the text of the whole page in memory.
func newPage(messages gjson.Result, compressed []byte) *page {
	p := &page{compressed: compressed, newest: strings.Clone(messages.Get("0.id").Str)}
	for _, m := range messages.ForEach {
		p.authors = append(p.authors, strings.Clone(m.Get("authorId").Str))
	}
	return p
}
