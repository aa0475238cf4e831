package discord

import (
	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// maxEmoji is how many different emoji of a text are read.
const maxEmoji = 1000

// emojiKey returns "" for a Unicode emoji, and in a direct conversation, which has no custom emoji.
func emojiKey(guild, id string) importer.Key {
	if guild == "" || !isID(id) {
		return ""
	}
	return markup.EmojiKey(importer.Key(guild), id)
}

// addEmoji passes on a custom emoji and returns its key, like emojiKey.
func (r *placeReader) addEmoji(location string, e emoji) (importer.Key, error) {
	key := emojiKey(r.place.guild.ID, e.ID)
	if key == "" {
		return "", nil
	}
	record := importer.Emoji{Key: key, Community: importer.Key(r.place.guild.ID), Name: protocol.Truncate(e.Name, maxText)}
	if image := r.picture(folderOf(r.file), e.ImageURL); image != nil {
		record.Image = *image
	}
	return key, r.out.Add(location, record)
}

// addInlineEmoji passes on the custom emoji in the text of m, and returns them. DiscordChatExporter lists them from
// version 2.44 on. Older exports have only the emoji of reactions.
func (r *placeReader) addInlineEmoji(location string, m *message) (list []emoji, err error) {
	eachOf(m.InlineEmoji, maxEmoji, r.invalidElementReporter(m.ID, "an emoji"), func(e emoji) {
		if err == nil && isID(e.ID) {
			list = append(list, e)
			_, err = r.addEmoji(location, e)
		}
	})
	return list, err
}

func (t *text) emojiSpan(id, name string) importer.Span {
	return importer.Span{Text: ":" + name + ":", Emoji: emojiKey(t.guild, id)}
}

// convertEmojiName converts the custom emoji at the start of content that is written as :name:, as the exporter does by
// default. The length is 0 if there is none.
func (t *text) convertEmojiName(content string) (span importer.Span, length int) {
	if len(t.emoji) == 0 {
		return span, 0
	}
	name := slack.LeadingName(content)
	for _, e := range t.emoji {
		if name != "" && e.Name == name {
			span = t.emojiSpan(e.ID, name)
			return span, len(span.Text)
		}
	}
	return span, 0
}
