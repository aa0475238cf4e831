package markup

import (
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/importer"
)

// maxReaction is the longest emoji that the core accepts in a reaction, in characters.
const maxReaction = 64

// AcceptsReaction reports whether an emoji is short enough, and otherwise reports its reactions as left out. Call it
// before copying the emoji into the reaction of each user.
func AcceptsReaction(emoji, location string, out importer.Output) bool {
	if utf8.RuneCountInString(emoji) > maxReaction {
		out.LeaveOut(location, importer.KindReaction, "its emoji is not valid")
		return false
	}
	return true
}

// EmojiKey returns the key of a custom emoji. Each community has its own copy of an emoji.
func EmojiKey(community importer.Key, id string) importer.Key {
	return community + "/" + importer.Key(id)
}
