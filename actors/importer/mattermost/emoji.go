package mattermost

import (
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// addEmoji passes on a custom emoji for each team, because all teams of Mattermost share their emoji.
func (s *Source) addEmoji(location string, e *emoji, out importer.Output) error {
	image := s.file(e.Image)
	if e.Name == "" || image == nil || len(s.known.teams) == 0 {
		out.LeaveOut(location, importer.KindEmoji, "it has no name or no image, or the export has no team")
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(s.known.teams)) {
		team := archive.Name(name)
		record := importer.Emoji{Key: s.emojiKey(team, string(e.Name)), Community: s.keys.team(team), Name: string(e.Name), Image: *image}
		if err := out.Add(location, record); err != nil {
			return err
		}
	}
	return nil
}

// emojiKey returns "" if the export has no custom emoji with this name, and in direct conversations, which have no team.
func (s *Source) emojiKey(team archive.Name, name string) importer.Key {
	if team == "" || name == "" || !s.known.emoji[name] {
		return ""
	}
	return markup.EmojiKey(s.keys.team(team), name)
}

// convertEmoji converts the emoji at the start of text, such as :wave:. The length is 0 if there is none.
func (s *Source) convertEmoji(text string, team archive.Name) (span importer.Span, length int) {
	if character, length := slack.LeadingEmoji(text); length > 0 {
		return importer.Span{Text: character}, length
	}
	name := slack.LeadingName(text)
	if key := s.emojiKey(team, name); key != "" {
		span = importer.Span{Text: ":" + name + ":", Emoji: key}
	}
	return span, len(span.Text)
}
