package discord

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
)

// content collects what a message shows.
type content struct {
	reader             *placeReader
	id                 string // of the message
	mentions           []mentioned
	text               *text
	summary            string // what a quote of the message shows: its text or, if it has none, the name of a file or picture
	files              []importer.File
	pictures           []importer.Picture // of the embeds and stickers in extra
	extra              protocol.MessageExtra
	needsQuoteFromCore bool // the message is a reply, and this package does not remember the original
}

func (r *placeReader) newContent(m *message, mentions []mentioned) *content {
	return &content{reader: r, id: m.ID, mentions: mentions, text: r.newText(mentions)}
}

// addAll adds everything that a message shows. It returns false if there is nothing.
func (c *content) addAll(m *message) bool {
	c.addHeading(m)
	noticeText := noticeTexts[m.Type] // such as "Started the stage: "; "" for most types of messages
	ownText := c.addMarkdown(noticeText + m.Content)
	c.addFiles(m.Attachments)
	c.addEmbeds(m.Embeds, m.Content) // leaves out the previews of links in m.Content
	c.addStickers(m.Stickers)
	var forwardedText, fileName, pictureName string
	if m.ForwardedMessage != nil {
		forwardedText = c.addForwarded(m.ForwardedMessage, m.Reference)
	}
	if len(c.files) > 0 {
		fileName = c.files[0].Name
	}
	if len(c.pictures) > 0 {
		pictureName = c.pictures[0].File.Name
	}
	c.summary = cmp.Or(ownText, forwardedText, fileName, c.describeExtra(), pictureName)
	return strings.TrimSpace(c.summary) != ""
}

// addHeading adds the lines above the text: the title of a forum post, and a quote of the command or message to which m
// replies.
func (c *content) addHeading(m *message) {
	p := c.reader.place
	isInThread := p.parent != ""
	beginsThread := isInThread && m.ID == p.channel.ID // a thread has the id of its first message
	parentHasExport := c.reader.places[p.parent] != nil
	isForumPost := beginsThread && !parentHasExport // a forum has no export of its own, only its posts do
	if isForumPost {
		c.text.AddText(threadTitle(p) + "\n")
	}
	if i := m.Interaction; i != nil && i.Name != "" { // a bot answers the command of a user
		c.text.AddText(importer.Quote(i.User.shownName(), "/"+i.Name))
	}
	if m.Type != "Reply" || m.Reference == nil || !isID(m.Reference.MessageID) {
		return
	}
	quoted := c.reader.recentMessages.quote(m.Reference.MessageID)
	c.text.AddText(quoted)
	c.needsQuoteFromCore = quoted == ""
}

// addMarkdown adds text that somebody wrote. It returns the same text as a plain string, with mentions as names.
func (c *content) addMarkdown(markdown string) string {
	spans := c.parseMarkdown(markdown)
	for _, s := range spans {
		c.text.Add(s)
	}
	return markup.Plain(spans)
}

// plain converts Discord's Markdown to a plain string, with mentions as names. It adds nothing to the message.
func (c *content) plain(markdown string) string { return markup.Plain(c.parseMarkdown(markdown)) }

// parseMarkdown converts Discord's Markdown to spans: pieces of text, and mentions.
func (c *content) parseMarkdown(markdown string) []importer.Span {
	t := c.reader.newText(c.mentions)
	t.addMarkdown(markdown)
	return t.Spans()
}

// addFile adds an attachment. name is what users see, and reference is the path or URL that the export gives. If the
// file was not downloaded, it is added without content.
func (c *content) addFile(id, name, reference string) {
	filePath, leavesFolder := c.reader.findMedia(folderOf(c.reader.file), reference) // filePath is "" if not found
	if leavesFolder {
		c.reader.out.LeaveOut(c.reader.locationOf(c.id), importer.KindFile, "its path leads out of the folder")
		return
	}
	f := importer.File{Name: cmp.Or(shorten(name, maxText), "file"), Path: filePath}
	// The core identifies a file by its key, so a second file with the same key would replace the first. Such a file
	// gets no key. The core then identifies it by its position in the message.
	hasSameKey := func(other importer.File) bool { return other.Key == importer.Key(id) }
	if isID(id) && !slices.ContainsFunc(c.files, hasSameKey) {
		f.Key = importer.Key(id)
	}
	c.files = append(c.files, f)
}

// addPicture adds a picture of an embed or a sticker if it was downloaded. kind says where the picture is shown, such
// as in the thumbnail of an embed. index is the position of the embed or sticker in c.extra.
func (c *content) addPicture(kind importer.PictureOf, index int, name, reference string) {
	// If the picture is missing, clients show its link, or the name of the sticker.
	filePath, _ := c.reader.findMedia(folderOf(c.reader.file), reference)
	if filePath != "" {
		file := importer.File{Name: shorten(name, maxText) + path.Ext(filePath), Path: filePath}
		c.pictures = append(c.pictures, importer.Picture{File: file, Of: kind, Index: index})
	}
}

// A reply begins with a quote of the message to which it replies. The core must store and read a message to quote it,
// which is slow. So this package remembers the most recent messages, and quotes those itself.

const (
	maxRecent   = 5000 // messages that can be quoted
	maxQuotable = 1000 // bytes of the text
)

// recentMessages are the messages of a place that can be quoted.
type recentMessages struct {
	last   string // id of the message that was added last; reports use it to locate a message without an id
	quotes map[string]quotable
	ids    []string // the keys of quotes, as a ring buffer
	next   int      // index in ids of the oldest message, which the next one replaces
}

// quotable is what a quote needs of a message.
type quotable struct{ author, text string }

// quote returns the quote of a message, or "" if the message is not among the recent ones.
func (m *recentMessages) quote(id string) string {
	q, known := m.quotes[id]
	if !known {
		return ""
	}
	return importer.Quote(q.author, q.text)
}

// add remembers a message.
func (m *recentMessages) add(id, author, text string) {
	m.last = id
	if _, known := m.quotes[id]; known {
		return
	}
	if len(m.ids) < maxRecent {
		m.ids = append(m.ids, id)
	} else {
		delete(m.quotes, m.ids[m.next])
		m.ids[m.next] = id
		m.next = (m.next + 1) % maxRecent
	}
	m.quotes[id] = quotable{author, strings.Clone(shorten(text, maxQuotable))} // a copy, so that the full text can be freed
}
