package discord

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
)

// These are parts of regular expressions, after Unicode's UTS #51.
const (
	// textByDefault has the emoji that are shown as text unless U+FE0F follows.
	textByDefault = `©®‼⁉™ℹ↔-↙↩↪⌨⏏⏭-⏯⏱⏲⏸-⏺Ⓜ▪▫▶◀◻◼☀-☄☎☑☘☝☠☢☣☦☪☮☯☸-☺♀♂♟♠♣♥♦♨♻♾⚒⚔-⚗⚙⚛⚜⚠⚧⚰⚱⛈⛏⛑⛓⛩⛰⛱⛴⛷-⛹` +
		`✂✈✉✌✍✏✒✔✖✝✡✳✴❄❇❣❤➡⤴⤵⬅-⬇〰〽㊗㊙🅰🅱🅾🅿🈂🈷🌡🌤-🌬🌶🍽🎖🎗🎙-🎛🎞🎟🏋-🏎🏔-🏟🏳🏵🏷🐿👁📽🕉🕊🕯🕰🕳-🕹` +
		`🖇🖊-🖍🖐🖥🖨🖱🖲🖼🗂-🗄🗑-🗓🗜-🗞🗡🗣🗨🗯🗳🗺🛋🛍-🛏🛠-🛥🛩🛰🛳`
	// pictureByDefault has the others. It ends with whole blocks, so that it includes future emoji.
	pictureByDefault = `⌚⌛⏩-⏬⏰⏳◽◾☔☕♈-♓♿⚓⚡⚪⚫⚽⚾⛄⛅⛎⛔⛪⛲⛳⛵⛺⛽✅✊✋✨❌❎❓-❕❗➕-➗➰➿⬛⬜⭐⭕\x{1F000}-\x{1FAFF}`

	skinTone = `[\x{1F3FB}-\x{1F3FF}]`
	picture  = `[` + textByDefault + pictureByDefault + `]` + skinTone + `?[\x{E0020}-\x{E007F}]*` // the tags are those of regions' flags
)

var (
	// bareEmoji matches a keycap, a country's flag, or pictures that are joined into one, without variation selectors.
	bareEmoji = regexp.MustCompile(`^(?:[#*0-9]\x{20E3}|[\x{1F1E6}-\x{1F1FF}]{2}|` + picture + `(?:\x{200D}` + picture + `)*)$`)
	// textCharacter matches a character that needs U+FE0F, or a skin tone in its place.
	textCharacter = regexp.MustCompile(`[#*0-9` + textByDefault + `]` + skinTone + `?`)
)

// QualifiedEmoji returns the fully qualified form of a Unicode emoji, which is the one that Discord sends and bots compare:
// ⭐ without U+FE0F, and ❤️ with it. Any other text is returned unchanged.
func QualifiedEmoji(text string) (qualified string, isEmoji bool) {
	bare := protocol.WithoutVariationSelectors(text)
	if !bareEmoji.MatchString(bare) {
		return text, false
	}
	return textCharacter.ReplaceAllStringFunc(bare, func(match string) string {
		if hasSkinTone := utf8.RuneCountInString(match) > 1; hasSkinTone {
			return match
		}
		return match + "\uFE0F"
	}), true
}

// EmojiName returns the name that bots get for a custom emoji. Their libraries accept only 2 to 32 ASCII letters, digits and
// underscores, so other characters are written as code points: 草 is U8349. The capital U keeps such a name apart from all others.
func EmojiName(name string) string {
	if utf8.RuneCountInString(name) == len(name) {
		return name
	}
	var spelled []byte
	for _, r := range name {
		if r < utf8.RuneSelf {
			spelled = utf8.AppendRune(spelled, r)
		} else {
			spelled = fmt.Appendf(spelled, "U%04X", r)
		}
	}
	if len(spelled) > protocol.MaxEmojiName {
		checksum := fmt.Sprintf("U%08X", crc32.ChecksumIEEE(spelled))
		return string(spelled[:protocol.MaxEmojiName-len(checksum)]) + checksum
	}
	return string(spelled)
}
