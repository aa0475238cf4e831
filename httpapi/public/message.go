package public

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"reflect"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/filecheck/picture"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

const (
	maxSummary    = 200 // characters
	maxTitleLines = 20  // of a text, in which firstLine looks for a title
)

// message has the only fields of a message that templates can reach.
type message struct {
	stored *persistence.PublicMessage
	*wording

	ID                  protocol.MessageID
	Author              string
	IsBot, IsByPoster   bool
	IsByStaff, IsAnswer bool
	SentAt, EditedAt    protocol.Instant
	Body                []markdown.Node
	Files               []file

	OriginalPath, OriginalAuthor string // of an inline reply

	// Of a post.
	Title                          string
	Tags                           []tag
	IsSolved, IsPinned, IsOrphaned bool
	Replies                        int
	Match                          *message // in a search: the reply that was found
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
	stored, err := p.site.DB.PublicMessages(ctx, []protocol.ChannelID{p.Channel.ID}, ids)
	p.show(stored)
	return err
}

func (p *page) show(stored []persistence.PublicMessage) {
	p.channelNames, p.namedAuthors = map[protocol.AnyID]string{}, map[protocol.UserID]*persistence.PublicMessage{}
	for i := range p.Channels {
		p.channelNames[protocol.AnyID(p.Channels[i].ID)] = "#" + p.Channels[i].Name
	}
	for i := range stored {
		if m := &stored[i]; m.Author != "" && !m.AuthorID.IsZero() {
			p.namedAuthors[m.AuthorID] = m
		}
	}
	p.Messages = p.messagesOf(stored)
}

func (p *page) messagesOf(stored []persistence.PublicMessage) (messages []*message) {
	for i, isFormatted := range chooseFormatted(stored) {
		s, bodyOf := &stored[i], p.plainBodyOf
		if isFormatted {
			bodyOf = p.bodyOf
		}
		m := &message{
			stored: s, wording: p.wording, ID: s.ID, Author: cmp.Or(s.Author, p.Words.Anonymous()), IsBot: s.IsBot,
			SentAt: s.SentAt, EditedAt: s.EditedAt, Body: bodyOf(s), Files: filesOf(s), Replies: s.Replies,
			IsByStaff: s.IsByStaff, IsOrphaned: s.IsOrphaned,
		}
		if s.ParentID.IsZero() {
			p.describePost(m)
		}
		messages = append(messages, m)
	}
	return messages
}

// channelOf differs from p.Channel for search results and linked posts.
func (p *page) channelOf(m *message) *persistence.PublicChannel {
	for i := range p.Channels {
		if p.Channels[i].ID == m.stored.ChannelID {
			return &p.Channels[i]
		}
	}
	return p.Channel
}

func (p *page) channelIDs() (ids []protocol.ChannelID) {
	for i := range p.Channels {
		ids = append(ids, p.Channels[i].ID)
	}
	return ids
}

func (p *page) describePost(m *message) {
	whole := protocol.Message{AuthorID: &m.stored.AuthorID, Extra: m.stored.Extra}
	thread, channel := m.stored.Thread(), p.channelOf(m)
	if !thread.Automatic && (channel.IsForum || !whole.HasForeignThreadName()) { // anyone can name an announcement's thread
		m.Title = thread.Name
	}
	if m.IsOrphaned {
		m.Title = cmp.Or(m.stored.NewTitle, p.orphaned)
	}
	m.Title = cmp.Or(m.Title, protocol.Shorten(firstLine(m.Body), protocol.MaxThreadName), p.untitled)
	if len(m.Body) > 1 && m.Body[0].Type == markdown.Heading && reflect.DeepEqual(m.Body[0].Children, textIn(markdown.Heading, m.Title).Children) {
		m.Body = m.Body[1:]
	}
	m.IsSolved = thread.Solved && channel.IsForum
	for _, t := range channel.Tags {
		if slices.Contains(thread.TagIDs, t.ID) {
			m.Tags = append(m.Tags, tag{t.Name, channelPath(channel.ID) + "/tags/" + t.ID.String()})
		}
	}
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
			f.IsImage = f.IsImage || filecheck.IsHEIC(a.FileType, a.MimeType) && f.Width > 0 && picture.CanConvertHEIC()
		}
	}
	return files
}

// Summary is the beginning of the text, without spoilers.
func (m *message) Summary() string { return protocol.Shorten(markdown.Line(m.Body), maxSummary) }

// Excerpt is the Summary for a list, which doesn't repeat a title that was taken from the text.
func (m *message) Excerpt() string {
	if m.Match != nil {
		return m.Match.Summary()
	}
	if m.Title == firstLine(m.Body) {
		return strings.TrimPrefix(m.Summary(), m.Title)
	}
	return m.Summary()
}

// firstLine skips lines that are empty or only notify everyone.
func firstLine(blocks []markdown.Node) string {
	for _, block := range blocks {
		for _, nodes := range splitLines(block) {
			if line := markdown.Line(nodes); line != "" && !slices.Contains(specialMentions, line) {
				return line
			}
		}
	}
	return ""
}

func splitLines(block markdown.Node) [][]markdown.Node {
	lines := [][]markdown.Node{nil}
	for _, n := range block.Children {
		for i, text := range strings.SplitN(n.Text, "\n", maxTitleLines) {
			if i > 0 || block.Type == markdown.Quote || block.Type == markdown.List {
				lines = append(lines, nil)
			}
			n.Text = text
			lines[len(lines)-1] = append(lines[len(lines)-1], n)
		}
	}
	return lines
}

// Initial stands in for the avatar, which isn't public.
func (m *message) Initial() string { return strings.ToUpper(fmt.Sprintf("%.1s", m.Author)) }

// Hue is the color of the Initial. It follows from the name, so that it doesn't identify an anonymous author.
func (m *message) Hue() string {
	hues := []string{"rose", "rust", "ochre", "moss", "fern", "lagoon", "dusk", "heather"}
	return hues[crc32.ChecksumIEEE([]byte(m.Author))%uint32(len(hues))]
}
