package discord

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// content collects what a message shows.
type content struct {
	reader    *placeReader
	id        string // of the message
	mentions  []mentioned
	text      *text
	emoji     []emoji // the custom emoji in its text
	files     []importer.File
	pictures  []importer.Picture // of the embeds and stickers in extra
	extra     protocol.MessageExtra
	previewed []*embedPicture // the videos and images of its link previews
}

func (r *placeReader) newContent(m *message, mentions []mentioned, used []emoji) *content {
	return &content{reader: r, id: m.ID, mentions: mentions, emoji: used, text: r.newText(mentions)}
}

// addAll adds everything that a message shows. It returns false if there is nothing.
func (c *content) addAll(m *message) bool {
	if i := m.Interaction; i != nil && i.Name != "" { // a bot answers the command of a user
		c.text.AddText(importer.Quote(i.User.shownName(), "/"+i.Name))
	}
	ownText := c.addMarkdown(m.Content)
	c.addFiles(m.Attachments)
	c.addEmbeds(m.Embeds, m.Content, !m.Author.IsBot)
	c.addStickers(m.Stickers)
	c.extra.Poll, c.extra.Components = m.poll, m.buttons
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
	return len(m.buttons) > 0 || strings.TrimSpace(cmp.Or(ownText, forwardedText, fileName, c.describeExtra(), pictureName)) != ""
}

// addMarkdown adds text that somebody wrote. It returns the same text as a plain string, with mentions as names.
func (c *content) addMarkdown(markdown string) string {
	spans := c.parseMarkdown(markdown)
	for _, s := range spans {
		c.text.Add(s)
	}
	return markup.Plain(spans)
}

// plain converts Discord's Markdown to a plain string, with mentions as names or tags. It adds nothing to the message.
func (c *content) plain(markdown string) string { return withTags(c.parseMarkdown(markdown)) }

// label is like plain, for a text that is not read as Markdown.
func (c *content) label(text string) string {
	return markdown.SpellOutTimes(markup.Plain(c.parseMarkdown(text)))
}

// parseMarkdown converts Discord's Markdown to spans: pieces of text, and mentions.
func (c *content) parseMarkdown(markdown string) []importer.Span {
	t := c.reader.newText(c.mentions)
	t.emoji = c.emoji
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
	f := importer.File{Name: cmp.Or(protocol.Truncate(name, maxText), "file"), Path: filePath}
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
		file := importer.File{Name: protocol.Truncate(name, maxText) + path.Ext(filePath), Path: filePath}
		c.pictures = append(c.pictures, importer.Picture{File: file, Of: kind, Index: index})
	}
}
