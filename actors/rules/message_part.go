package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// part is a piece of a message besides its spans and files, such as a poll or an embed.
type part struct {
	order partOrder
	texts []Text // what the author has written in it, for AutoMod

	// fallback describes the part for searches, notifications, quotes, reports and older clients. Its own words are
	// English, like the server's errors. protocol.SearchText must know them, so that it can leave them out.
	fallback string

	title          string                               // for a post without a text
	copyTo         func(forward *protocol.MessageExtra) // nil: a forward leaves the part out
	notForwardable bool                                 // nor is the rest of its message
}

// partOrder is where a moderator reads the texts of a part.
type partOrder int

const (
	orderName partOrder = iota
	orderThread
	orderSource
	orderPoll
	orderSticker
	orderEmbed
	orderComponents
)

// Text is something that the author of a message has written outside of its spans.
type Text struct {
	Value  string // may be empty
	Format TextFormat
}

// TextFormat says how clients show a Text.
type TextFormat int

// Formats of a Text.
const (
	TextPlain      TextFormat = iota
	TextMarkdown              // as in spans
	TextAddress               // the target of a link
	TextThreadName            // plain; an automatic one repeats another text
)

// partsOf lists the parts of a message in the order of its fallback. It is the one place to add a new kind of content.
// extra may be nil. Link previews are no parts: the text has their links, and their images belong to one message.
func partsOf(extra *protocol.MessageExtra) (parts []part) {
	if extra == nil {
		return nil
	}
	if extra.Poll != nil {
		parts = append(parts, pollPart(extra.Poll))
	}
	if extra.EndedPoll != nil {
		parts = append(parts, part{fallback: describeEndedPoll(extra.EndedPoll)})
	} else if extra.Announces == protocol.AnnouncesPollResults {
		parts = append(parts, part{fallback: "The poll was deleted."})
	}
	if extra.IsAnnouncement() {
		parts = append(parts, part{notForwardable: true})
	}
	for i := range extra.Embeds {
		if embed := &extra.Embeds[i]; !embed.IsPreview() {
			parts = append(parts, embedPart(embed, i == 0))
		}
	}
	if len(extra.Components) > 0 {
		parts = append(parts, componentsPart(extra.Components))
	}
	if extra.Interaction != nil {
		parts = append(parts, part{fallback: joinLines(describeInteraction(extra.Interaction)...)})
	}
	for _, sticker := range extra.Stickers {
		parts = append(parts, part{
			order: orderSticker, texts: plainTexts(sticker.Name), fallback: strings.TrimSuffix("Sticker: "+sticker.Name, ": "),
			copyTo: func(forward *protocol.MessageExtra) { forward.Stickers = append(forward.Stickers, sticker) },
		})
	}
	if f := extra.Forwarded; f != nil && f.Deleted {
		parts = append(parts, part{fallback: "Forwarded message was deleted", notForwardable: true})
	} else if f != nil {
		from := strings.TrimSuffix("Forwarded from "+f.From, " from ")
		parts = append(parts, part{order: orderSource, texts: plainTexts(f.Title), fallback: joinLines(labeled("Thread: ", f.Title), from)})
	}
	if extra.Name != "" {
		name := part{order: orderName, texts: plainTexts(extra.Name)}
		if extra.WebhookID == nil { // clients of Semaphore Chat find that name in Message.Webhook
			name.fallback = "— " + extra.Name
		}
		parts = append(parts, name)
	}
	if t := extra.Thread; t != nil {
		if t.Emptied {
			parts = append(parts, part{fallback: "The first message was deleted.", notForwardable: true})
		}
		name := part{order: orderThread, texts: []Text{{t.Name, TextThreadName}}}
		if !t.Automatic {
			name.fallback = labeled("Thread: ", t.Name)
		}
		parts = append(parts, name)
	}
	return parts
}

func pollPart(poll *protocol.Poll) part {
	p := part{order: orderPoll, texts: plainTexts(poll.Question), fallback: describePoll(poll), title: poll.Question, notForwardable: true}
	for _, answer := range poll.Answers {
		p.texts = append(p.texts, plainTexts(answer.Text, ReactionText(answer.Emoji))...)
	}
	return p
}

func embedPart(e *protocol.Embed, isFirst bool) part {
	texts := append(plainTexts(e.Author, e.Title, e.Footer), Text{e.Description, TextMarkdown})
	lines := []string{e.Author, withLink(e.Title, e.URL), e.Description}
	for _, f := range e.Fields {
		texts = append(texts, Text{f.Name, TextPlain}, Text{f.Value, TextMarkdown})
		lines = append(lines, strings.TrimPrefix(f.Name+": "+f.Value, ": "))
	}
	texts = append(texts, Text{e.URL, TextAddress}, Text{e.AuthorURL, TextAddress})
	for _, picture := range []*protocol.EmbedPicture{e.Image, e.Thumbnail} {
		if picture != nil && picture.FileID == nil { // clients show a link in its place
			texts = append(texts, Text{picture.URL, TextAddress})
		}
	}
	for _, picture := range []*protocol.EmbedPicture{e.Thumbnail, e.Image} {
		if picture != nil && picture.FileID == nil || picture.IsFetched() { // other files are attachments, which all clients show
			lines = append(lines, picture.URL)
		}
	}
	p := part{
		order: orderEmbed, texts: texts, fallback: joinLines(append(lines, e.Footer)...),
		copyTo: func(forward *protocol.MessageExtra) { forward.Embeds = append(forward.Embeds, *e) },
	}
	if isFirst && names.Visible(e.Title) {
		p.title = e.Title
	}
	return p
}

func componentsPart(rows []protocol.ActionRow) part {
	p := part{order: orderComponents, fallback: protocol.DescribeComponents(rows)}
	for _, row := range rows {
		for _, c := range row.Components {
			p.texts = append(append(p.texts, plainTexts(c.Label, c.Placeholder, ReactionText(c.Emoji))...), Text{c.URL, TextAddress})
			for _, option := range c.Options {
				p.texts = append(p.texts, plainTexts(option.Label, option.Description, ReactionText(option.Emoji))...)
			}
		}
	}
	return p
}

// EachText visits all that the author of a message has written besides its spans. extra may be nil.
func EachText(extra *protocol.MessageExtra, files []protocol.Attachment, visit func(Text)) {
	parts := partsOf(extra)
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(a.order, b.order) })
	for _, p := range parts {
		for _, text := range p.texts {
			visit(text)
		}
	}
	for i := range files {
		visit(Text{files[i].Filename, TextPlain})
		visit(Text{files[i].Description, TextPlain})
	}
}

// describeExtra returns the text of a fallback.
func describeExtra(extra *protocol.MessageExtra) string {
	var lines []string
	for _, p := range partsOf(extra) {
		lines = append(lines, p.fallback)
	}
	return joinLines(lines...)
}

// ReactionText returns the text that a reaction shows. It is empty for a custom emoji.
func ReactionText(emoji string) string {
	if _, isCustom := protocol.ParseCustomReaction(emoji); isCustom {
		return ""
	}
	return emoji
}

func plainTexts(values ...string) []Text {
	texts := make([]Text, len(values))
	for i, value := range values {
		texts[i].Value = value
	}
	return texts
}

// joinLines leaves out empty lines.
func joinLines(lines ...string) string {
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n")
}

func labeled(label, text string) string {
	if text == "" {
		return ""
	}
	return label + text
}

func withLink(text, link string) string {
	if text == "" || link == "" {
		return text + link
	}
	return text + " (" + link + ")"
}
