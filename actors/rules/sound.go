package rules

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// SoundEmoji returns the emoji of a sound as it is stored, or nil if it is blank. Existing clients let users type any text.
func SoundEmoji(given *string) *string {
	if emoji := names.Clean(protocol.ValueOr(given, "")); names.Visible(emoji) {
		return &emoji
	}
	return nil
}
