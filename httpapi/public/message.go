package public

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

const (
	maxSummary = 200  // characters
	maxNodes   = 2000 // a message with more formats is shown as plain text, because each costs a template call
)

// message has the only fields of a message that templates can reach.
type message struct {
	stored *persistence.PublicMessage
	Words  *words

	ID                protocol.MessageID
	Author            string
	IsBot, IsByPoster bool
	SentAt, EditedAt  protocol.Instant
	Body              []markdown.Node
	Files             []file

	OriginalPath, OriginalAuthor string // of an inline reply

	// Of a post.
	Title    string
	Tags     []tag
	IsSolved bool
	Replies  int
}

type tag struct{ Name, Path string }

type file struct {
	Name, Description  string
	URL                string // empty: too large
	IsImage, IsSpoiler bool
	Width, Height      int
}

// read fills p.Messages.
func (p *page) read(ctx context.Context, ids []protocol.MessageID) error {
	stored, err := p.site.DB.PublicMessages(ctx, p.Channel.ID, ids)
	p.show(stored)
	return err
}

func (p *page) show(stored []persistence.PublicMessage) {
	mentions := map[protocol.AnyID]string{} // a mention reveals no name that the page doesn't show anyway
	for i := range p.Channels {
		mentions[protocol.AnyID(p.Channels[i].ID)] = "#" + p.Channels[i].Name
	}
	for i := range stored {
		if m := &stored[i]; m.Author != "" && !m.AuthorID.IsZero() {
			mentions[protocol.AnyID(m.AuthorID)] = "@" + m.Author
		}
	}
	for i := range stored {
		s := &stored[i]
		m := &message{
			stored: s, Words: p.Words, ID: s.ID, Author: cmp.Or(s.Author, p.Words.Anonymous), IsBot: s.IsBot,
			SentAt: s.SentAt, EditedAt: s.EditedAt, Body: p.bodyOf(s, mentions), Files: filesOf(s), Replies: s.Replies,
		}
		if s.ParentID.IsZero() {
			p.describePost(m)
		}
		p.Messages = append(p.Messages, m)
	}
}

func (p *page) describePost(m *message) {
	whole := protocol.Message{AuthorID: &m.stored.AuthorID, Extra: m.stored.Extra}
	thread := protocol.ValueOr(whole.Thread(), protocol.NamedThread{})
	if !thread.Automatic && (p.Channel.IsForum || !whole.HasForeignThreadName()) { // anyone can name an announcement's thread
		m.Title = thread.Name
	}
	m.Title = cmp.Or(m.Title, shorten(markdown.Line(m.Body[:min(1, len(m.Body))]), protocol.MaxThreadName), p.Words.Untitled)
	m.IsSolved = thread.Solved && p.Channel.IsForum
	for _, t := range p.Channel.Tags {
		if slices.Contains(thread.TagIDs, t.ID) {
			m.Tags = append(m.Tags, tag{t.Name, channelPath(p.Channel.ID) + "/tags/" + t.ID.String()})
		}
	}
}

// bodyOf returns the text, the poll without votes, and the embeds without link previews.
func (p *page) bodyOf(m *persistence.PublicMessage, mentions map[protocol.AnyID]string) []markdown.Node {
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	spans := m.Spans[:max(0, len(m.Spans)-extra.FallbackSpans)]
	for i := range spans { // before parsing, which turns a mention in code or in a link into text
		spans[i].Text = new(p.textOf(&spans[i], mentions))
	}
	body := protocol.ParseSpans(spans)
	if m.IsImported { // importers turn some replies into quotes, with the name and words of someone who never agreed
		body = slices.DeleteFunc(body, func(n markdown.Node) bool { return n.Type == markdown.Quote })
	}
	if extra.Poll != nil {
		body = append(body, pollBlocks(extra.Poll)...)
	}
	for i := range extra.Embeds {
		if embed := &extra.Embeds[i]; !embed.IsPreview() {
			body = append(body, embedBlock(embed))
		}
	}
	count := 0
	for n := range markdown.All(body) {
		if count++; n.Type == markdown.Text {
			count += strings.Count(n.Text, "\n")
		}
	}
	if count > maxNodes {
		return []markdown.Node{textIn(markdown.Paragraph, markdown.Line(body))}
	}
	return body
}

func (p *page) textOf(s *protocol.Span, mentions map[protocol.AnyID]string) string {
	switch s.Type {
	case protocol.SpanPlaintext, protocol.SpanCodeBlock, protocol.SpanEmoji, protocol.SpanSpecial:
		return protocol.ValueOr(s.Text, "")
	case protocol.SpanUser:
		return cmp.Or(mentions[protocol.AnyID(protocol.ValueOr(s.UserID, protocol.UserID{}))], p.Words.Member)
	case protocol.SpanChannel, protocol.SpanCommunity:
		return cmp.Or(mentions[protocol.ValueOr(cmp.Or((*protocol.AnyID)(s.ChannelID), s.CommunityID), protocol.AnyID{})], p.Words.Channel)
	}
	return p.Words.Group
}

func textIn(kind markdown.Type, text string) markdown.Node {
	return markdown.Node{Type: kind, Children: []markdown.Node{{Type: markdown.Text, Text: text}}}
}

func pollBlocks(poll *protocol.Poll) []markdown.Node {
	answers := markdown.Node{Type: markdown.List}
	for _, answer := range poll.Answers {
		answers.Children = append(answers.Children, textIn(markdown.Item, answer.Text))
	}
	return []markdown.Node{textIn(markdown.Heading, poll.Question), answers}
}

func embedBlock(e *protocol.Embed) markdown.Node {
	block := markdown.Node{Type: markdown.Quote}
	add := func(title, link, text string) {
		heading := textIn(markdown.Heading, title)
		if link != "" {
			heading.Children = []markdown.Node{{Type: markdown.Link, Detail: link, Children: heading.Children}}
		}
		if title != "" {
			block.Children = append(block.Children, heading)
		}
		block.Children = append(block.Children, markdown.Parse(markdown.Span{Text: text})...)
	}
	add(e.Title, e.URL, e.Description)
	for _, field := range e.Fields {
		add(field.Name, "", field.Value)
	}
	return block
}

// imageTypes are those that all browsers show, and that can't have scripts.
var imageTypes = []string{"image/png", "image/jpeg", "image/gif", "image/webp", "image/avif"}

func filesOf(m *persistence.PublicMessage) []file {
	files := make([]file, len(m.Files))
	for i := range m.Files {
		a, f := &m.Files[i], &files[i]
		f.Name, f.IsSpoiler = strings.CutPrefix(a.Filename, protocol.SpoilerPrefix)
		f.Description, f.Width, f.Height = cmp.Or(a.Description, f.Name), protocol.ValueOr(a.Width, 0), protocol.ValueOr(a.Height, 0)
		if a.Size <= maxFileSize {
			f.URL, f.IsImage = FilesPath+m.ID.String()+"/"+a.ID.String(), slices.Contains(imageTypes, a.MimeType)
		}
	}
	return files
}

// Summary is the beginning of the text, without spoilers.
func (m *message) Summary() string { return shorten(markdown.Line(m.Body), maxSummary) }

// Initial stands in for the avatar, which isn't public.
func (m *message) Initial() string { return strings.ToUpper(fmt.Sprintf("%.1s", m.Author)) }

// Hue is the color of the Initial. It follows from the name, so that it doesn't identify an anonymous author.
func (m *message) Hue() string {
	hues := []string{"rose", "rust", "ochre", "moss", "fern", "lagoon", "dusk", "heather"}
	return hues[crc32.ChecksumIEEE([]byte(m.Author))%uint32(len(hues))]
}

func shorten(text string, characters int) string {
	if utf8.RuneCountInString(text) <= characters {
		return text
	}
	return fmt.Sprintf("%.*s…", characters-1, text)
}
