package slack

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// emojiFolder has the images of custom emoji, such as party.gif, if somebody has added them to the export.
const emojiFolder = "emojis/"

// findEmoji sets s.emoji.
func (s *Source) findEmoji() {
	s.emoji = map[string]string{}
	for f := range s.files.WithPrefix(s.top + emojiFolder) {
		extension := path.Ext(f.Name)
		if slices.Contains([]string{".png", ".gif", ".webp", ".jpg", ".jpeg"}, strings.ToLower(extension)) && !strings.Contains(f.Name, "/attachments/") {
			s.emoji[strings.TrimSuffix(path.Base(f.Name), extension)] = f.Name
			s.usage.Use(f.Name)
		}
	}
}

// readEmoji passes on the custom emoji for each workspace.
func (s *Source) readEmoji(_ context.Context, out importer.Output) error {
	for _, name := range slices.Sorted(maps.Keys(s.emoji)) {
		image := importer.File{Name: path.Base(s.emoji[name]), Path: s.emoji[name]}
		for _, w := range s.workspaces {
			record := importer.Emoji{Key: markup.EmojiKey(w.key, name), Community: w.key, Name: name, Image: image}
			if err := out.Add(strings.TrimPrefix(image.Path, s.top), record); err != nil {
				return err
			}
		}
	}
	return nil
}

// emojiKey returns "" if the export has no custom emoji with this name, and in direct conversations.
func (s *Source) emojiKey(c *conversation, name string) importer.Key {
	if c.isDirect || s.emoji[name] == "" {
		return ""
	}
	return markup.EmojiKey(c.workspace.key, name)
}

// withEmoji gives each custom emoji in a text a span of its own.
func (s *Source) withEmoji(c *conversation, text []importer.Span) []importer.Span {
	if len(s.emoji) == 0 {
		return text
	}
	convert := func(text string, at int) (span importer.Span, length int) {
		name := slack.LeadingName(text[at:])
		if key := s.emojiKey(c, name); key != "" {
			span = importer.Span{Text: ":" + name + ":", Emoji: key}
		}
		return span, len(span.Text)
	}
	w := &markup.SpanWriter{}
	for _, span := range text {
		if span == (importer.Span{Text: span.Text}) {
			w.AddMarkdown(span.Text, ":", convert)
		} else {
			w.Add(span)
		}
	}
	return w.Spans()
}
