package push

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// describe returns the content of a message in one line, without marks and spoilers, cut after maxText characters.
func describe(words locales.Push, spans []protocol.Span, extra *protocol.MessageExtra, files []protocol.Attachment) string {
	e := protocol.ValueOr(extra, protocol.MessageExtra{})
	var parts []string
	if e.Thread != nil && !e.Thread.Automatic {
		parts = append(parts, protocol.Truncate(e.Thread.Name, maxText/2))
	}
	if e.Forwarded != nil {
		parts = append(parts, words.ContentForwarded())
	}
	text := markdown.Line(protocol.ParseSpans(extra.WithoutFallback(spans)))
	parts = append(parts, text, describeExtra(words, &e))
	if strings.TrimSpace(text+parts[len(parts)-1]) == "" && len(files) > 0 {
		parts = append(parts, describeFile(words, files[0]))
	}
	line := strings.Join(slices.DeleteFunc(parts, func(part string) bool { return strings.TrimSpace(part) == "" }), " · ")
	if start := protocol.Truncate(line, maxText); start != line {
		return start + "..." // as Semaphore Chat does
	}
	return line
}

func describeExtra(words locales.Push, e *protocol.MessageExtra) string {
	switch {
	case e.Poll != nil:
		return words.Message(words.ContentPoll(), e.Poll.Question)
	case e.EndedPoll != nil:
		return words.Message(words.ContentPollEnded(), e.EndedPoll.Poll.Question)
	case len(e.Stickers) > 0:
		return words.ContentSticker(e.Stickers[0].Name)
	}
	for i := range e.Embeds {
		if embed := &e.Embeds[i]; !embed.IsPreview() {
			text := embed.Description
			if text == "" && len(embed.Fields) > 0 {
				text = embed.Fields[0].Name + ": " + embed.Fields[0].Value
			}
			return cmp.Or(embed.Title, markdown.Line(markdown.Parse(markdown.Span{Text: text})), embed.Author, embed.Footer)
		}
	}
	return ""
}

// describeFile leaves out the name, which can give away a spoiler.
func describeFile(words locales.Push, file protocol.Attachment) string {
	switch {
	case file.Memo != nil:
		return words.ContentMemo()
	case file.FileType == "IMAGE":
		return words.ContentImage()
	case file.FileType == "VIDEO":
		return words.ContentVideo()
	}
	return words.ContentFile()
}
