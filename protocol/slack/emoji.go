package slack

import (
	_ "embed" // for emoji.txt
	"regexp"
	"strings"
	"sync"
)

//go:embed emoji.txt
var emojiFile string

// emojiByName returns a map from names to characters, such as "wave" to "👋". A character can have several code points.
var emojiByName = sync.OnceValue(func() map[string]string {
	// Only Slack has these names. For years it turned :) into the first.
	characters := map[string]string{"simple_smile": "🙂", "thumbsup_all": "👍", "black_square": "⬛", "white_square": "⬜"}
	for line := range strings.Lines(emojiFile) {
		name, character, _ := strings.Cut(strings.TrimSpace(line), " ")
		characters[name] = character
	}
	return characters
})

// tones are the skin tones with their numbers at Slack and their names at Mattermost. The first suffix that fits
// is used, so _medium_light_skin_tone must come before _light_skin_tone.
var tones = []struct{ suffix, character string }{
	{"::skin_tone_2", "🏻"}, {"::skin_tone_3", "🏼"}, {"::skin_tone_4", "🏽"}, {"::skin_tone_5", "🏾"}, {"::skin_tone_6", "🏿"},
	{"_medium_light_skin_tone", "🏼"}, {"_medium_dark_skin_tone", "🏾"},
	{"_light_skin_tone", "🏻"}, {"_medium_skin_tone", "🏽"}, {"_dark_skin_tone", "🏿"},
}

// Emoji returns the character for a name without colons at its ends, such as "wave::skin-tone-3". found is false for an
// unknown name, such as that of a custom emoji.
func Emoji(name string) (character string, found bool) {
	name = strings.ReplaceAll(strings.ToLower(name), "-", "_")
	if character, found = emojiByName()[name]; found {
		return character, true
	}
	name = withoutSecondTone(name)
	for _, tone := range tones {
		if base, ok := strings.CutSuffix(name, tone.suffix); ok {
			if character, found = emojiByName()[base]; found {
				return withTone(character, tone.character), true
			}
		}
	}
	return "", false
}

// withoutSecondTone drops the second skin tone of an emoji with two people: "handshake::skin_tone_2_3" becomes
// "handshake::skin_tone_2".
func withoutSecondTone(name string) string {
	suffixStart := strings.LastIndex(name, "::skin_tone_")
	hasTwoTones := suffixStart >= 0 && len(name[suffixStart:]) == len("::skin_tone_2_3")
	if hasTwoTones {
		return name[:len(name)-len("_3")]
	}
	return name
}

// withTone puts a skin tone after the first code point of an emoji. If U+FE0F ("show as an emoji") follows that
// code point, the tone replaces it.
func withTone(character, tone string) string {
	runes := []rune(character)
	return string(runes[0]) + tone + strings.TrimPrefix(string(runes[1:]), "\ufe0f")
}

// Reaction returns what stands for an emoji in a reaction: the character, or the name between colons if there is none.
func Reaction(name string) string {
	name = strings.Trim(name, ":")
	if character, found := Emoji(name); found {
		return character
	}
	return ":" + name + ":"
}

// emojiInText matches :wave:, :wave::skin-tone-3: and :handshake::skin-tone-2-3:. Group 1 omits the outer colons.
// The names of custom emoji can be in any script, with its punctuation.
var emojiInText = regexp.MustCompile(`^:((?:[\w+'-]|[^[:ascii:]\pZ])+(?:::skin-tone-[2-6](?:-[2-6])?)?):`)

const longestName = 120 // bytes; longer texts would slow down the search

// LeadingEmoji returns the character for a name such as :wave: at the start of text, and the length of that name. The
// length is 0 if there is no known name.
func LeadingEmoji(text string) (character string, length int) {
	name := LeadingName(text)
	if character, known := Emoji(name); known {
		return character, len(":") + len(name) + len(":")
	}
	return "", 0
}

// LeadingName returns the name between the colons at the start of text, or "".
func LeadingName(text string) string {
	if match := emojiInText.FindStringSubmatch(text[:min(len(text), longestName)]); match != nil {
		return match[1]
	}
	return ""
}

// ReplaceEmoji replaces names such as :wave: with their characters. It does not recognise code, so the caller must pass
// only text outside of code.
func ReplaceEmoji(text string) string {
	if strings.Count(text, ":") < 2 {
		return text
	}
	var b strings.Builder
	for {
		at := strings.IndexByte(text, ':')
		if at < 0 {
			return b.String() + text
		}
		character, length := LeadingEmoji(text[at:])
		if length == 0 {
			character, length = ":", 1
		}
		b.WriteString(text[:at] + character)
		text = text[at+length:]
	}
}
