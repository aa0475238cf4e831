package importer

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Linkable is a Source whose messages can have links to its other messages.
type Linkable interface {
	// LinkTarget returns the key of the message or channel to which an address leads, or "".
	LinkTarget(address string) Key
}

var (
	// codeOrLink matches code too, so that the links in it stay as they are.
	codeOrLink = regexp.MustCompile("`+[^`]+`+|" + `https?://[\w./@?=&%#:-]*[\w/&]`)
	ownLink    = regexp.MustCompile(`://([^/\s]+)/(?:(?:c|dm)/[0-9a-f-]{36}/|api/file/)`)
)

// richnessOfLinks counts the links that lead here, and twice those with a public address.
func richnessOfLinks(text string) (n int) {
	for _, found := range ownLink.FindAllStringSubmatch(text, -1) {
		if n++; !strings.HasPrefix(found[1], "localhost:") {
			n++
		}
	}
	return n
}

// Links returns the links in the text, the embeds and the buttons of a message.
func (m *Message) Links() (links []string) {
	m.replaceLinks(func(link string) string {
		if isCode := link[0] == '`'; !isCode {
			links = append(links, link)
		}
		return link
	})
	return links
}

func (m *Message) replaceLinks(replace func(link string) string) {
	var texts []*string
	for i := range m.Text {
		texts = append(texts, &m.Text[i].Text)
	}
	for i := 0; m.Extra != nil && i < len(m.Extra.Embeds); i++ {
		e := &m.Extra.Embeds[i]
		texts = append(texts, &e.Link, &e.URL, &e.AuthorURL, &e.Description)
		for j := range e.Fields {
			texts = append(texts, &e.Fields[j].Value)
		}
	}
	for i := 0; m.Extra != nil && i < len(m.Extra.Components); i++ {
		for j := range m.Extra.Components[i].Components {
			texts = append(texts, &m.Extra.Components[i].Components[j].URL)
		}
	}
	for _, text := range texts {
		if strings.Contains(*text, "://") {
			*text = codeOrLink.ReplaceAllStringFunc(*text, replace)
		}
	}
}

// redirectLinks makes the links to imported messages and channels lead to this server.
func (w *recordWriter) redirectLinks(entries []spooled) error {
	source, isLinkable := w.source.(Linkable)
	if !isLinkable || w.IsDryRun() || w.URL == "" {
		return nil
	}
	eachLink := func(pathOf func(message, channel protocol.AnyID) string) {
		for _, entry := range entries {
			if entry.Message == nil {
				continue
			}
			entry.Message.replaceLinks(func(link string) string {
				if key := source.LinkTarget(link); key != "" {
					if path := pathOf(w.idOf("message", key), w.idOf("channel", key)); path != "" {
						return w.URL + path
					}
				}
				return link
			})
		}
	}
	var ids []protocol.AnyID
	eachLink(func(message, channel protocol.AnyID) string {
		ids = append(ids, message, channel)
		return ""
	})
	if len(ids) == 0 {
		return nil
	}
	paths, err := w.Import.ClientPaths(w.ctx, ids)
	eachLink(func(message, channel protocol.AnyID) string { return cmp.Or(paths[channel], paths[message]) })
	return err
}
