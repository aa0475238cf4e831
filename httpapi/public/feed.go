package public

import (
	"context"
	"encoding/xml"
	"slices"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

type atomFeed struct {
	XMLName xml.Name    `xml:"http://www.w3.org/2005/Atom feed"`
	ID      string      `xml:"id"`
	Title   string      `xml:"title"`
	Updated string      `xml:"updated"`
	Links   []atomLink  `xml:"link"`
	Entries []atomEntry `xml:"entry"`
}

type atomLink struct {
	Relation string `xml:"rel,attr"`
	URL      string `xml:"href,attr"`
}

type atomEntry struct {
	ID        string      `xml:"id"`
	Title     string      `xml:"title"`
	Link      atomLink    `xml:"link"`
	Author    string      `xml:"author>name"`
	Published string      `xml:"published"`
	Updated   string      `xml:"updated"`
	Content   atomContent `xml:"content"`
}

type atomContent struct {
	Type string `xml:"type,attr"`
	Text []byte `xml:",chardata"`
}

func (p *page) feed(ctx context.Context) (Response, error) {
	ids, _, err := p.site.DB.PublicPosts(ctx, p.Channel, protocol.AnyID{}, persistence.PublicCursor{}, postsPerPage)
	if err != nil {
		return Response{}, err
	}
	if err := p.read(ctx, ids); err != nil {
		return Response{}, err
	}
	return p.renderFeed()
}

func (p *page) renderFeed() (Response, error) {
	address := p.site.Origin + channelPath(p.Channel.ID)
	feed := atomFeed{
		ID: "urn:uuid:" + p.Channel.ID.String(), Title: p.Channel.Name + " · " + p.Channel.Community, Updated: "1970-01-01T00:00:00Z",
		Links: []atomLink{{"alternate", address}, {"self", address + "/feed.xml"}},
	}
	for _, m := range p.Messages {
		// Feed readers can't cover spoilers, and many don't resolve relative links.
		removeSpoilers(m.Body)
		m.Files = slices.DeleteFunc(m.Files, func(f file) bool { return f.IsSpoiler || f.URL == "" })
		for i := range m.Files {
			m.Files[i].URL = p.site.Origin + m.Files[i].URL
		}
		content, err := render("content", m)
		if err != nil {
			return Response{}, err
		}
		entry := atomEntry{
			ID: "urn:uuid:" + m.ID.String(), Title: m.Title, Link: atomLink{"alternate", p.site.Origin + postPath(m.ID)}, Author: m.Author,
			Published: timestamp(m.SentAt), Updated: timestamp(max(m.SentAt, m.EditedAt)), Content: atomContent{"html", content.Body},
		}
		feed.Entries, feed.Updated = append(feed.Entries, entry), max(feed.Updated, entry.Updated)
	}
	return renderXML("application/atom+xml", feed)
}

func removeSpoilers(nodes []markdown.Node) {
	for i := range nodes {
		if nodes[i].Type == markdown.Spoiler {
			nodes[i] = markdown.Node{Type: markdown.Text, Text: markdown.Line(nodes[i : i+1])}
		}
		removeSpoilers(nodes[i].Children)
	}
}
