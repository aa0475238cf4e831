package names

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Clean returns a name in the form in which it is stored: without invisible characters, and with
// single spaces between words. The result is empty when nothing in the name is visible.
func Clean(name string) string { return strings.Join(strings.Fields(Readable(name)), " ") }

// Readable removes invisible characters from a text, and replaces each space-like character, such
// as a line break, with a space. The result is empty when no visible character remains.
func Readable(text string) string {
	text = norm.NFC.String(strings.ToValidUTF8(text, "\uFFFD"))
	// Whether an invisible character stays depends on its neighbours. Both removing and normalising can change those
	// neighbours, so both steps repeat until the text no longer changes.
	for {
		cleaned := norm.NFC.String(removeInvisible(text))
		if cleaned == text {
			break
		}
		text = cleaned
	}
	if !Visible(text) {
		return ""
	}
	return text
}

// removeInvisible removes the characters that have no effect on how a text looks, and replaces each space-like
// character with a space.
func removeInvisible(text string) string {
	runes := []rune(text)
	kept := make([]rune, 0, len(runes))
	for i, r := range runes {
		switch {
		case isSpace(r):
			r = ' '
		case unicode.IsControl(r):
			continue
		case isInvisible(r) && !affectsNeighbours(kept, r, runes[i+1:]):
			continue
		}
		kept = append(kept, r)
	}
	return string(kept)
}

// Visible reports whether a text contains a visible character.
func Visible(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool {
		return !isSpace(r) && !unicode.IsControl(r) && !unicode.IsMark(r) && !isInvisible(r)
	})
}

// Printable reports whether a text is one line in which a reader can see every character, or its effect.
func Printable(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp) }) &&
		utf8.RuneCountInString(removeInvisible(text)) == utf8.RuneCountInString(text)
}

// isSpace reports whether a character looks like a space.
func isSpace(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Z, r) || isFiller(r) }

// isFiller reports whether a character looks like a space although Unicode classifies it as a
// letter or a symbol: the fillers of the Korean script, the Braille pattern without dots, and the object replacement character.
func isFiller(r rune) bool {
	return r == 0x115f || r == 0x1160 || r == 0x2800 || r == 0x3164 || r == 0xffa0 || r == 0xfffc
}

// isInvisible reports whether a character has no form of its own. Some change how the characters next to them look.
// Format characters (Cf) are invisible, except for Prepended_Concatenation_Marks such as the Arabic number sign.
func isInvisible(r rune) bool {
	isInvisibleFormat := unicode.Is(unicode.Cf, r) && !unicode.Is(unicode.Prepended_Concatenation_Mark, r)
	return isInvisibleFormat || unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
}

const (
	nonJoiner = 0x200c // separates two letters that would otherwise be connected
	joiner    = 0x200d // connects letters, or emoji to one picture, such as 👩 and 💻

	// viramaClass is the canonical combining class (CCC) of viramas: marks that connect two letters in Indian scripts.
	viramaClass = 9

	// The flag of a region such as Scotland is a black flag, followed by invisible letters (tags) that name the region,
	// and a tag that ends the name.
	blackFlag = 0x1f3f4
	firstTag  = 0xe0020
	endTag    = 0xe007f
)

// affectsNeighbours reports whether the invisible character r changes how the word or emoji around it looks. The slices
// before and after hold the characters to the left and to the right of r.
func affectsNeighbours(before []rune, r rune, after []rune) bool {
	if len(before) == 0 {
		return false
	}
	last := before[len(before)-1]
	switch {
	case unicode.Is(unicode.Variation_Selector, r): // it selects a form of the character before it
		return last != ' ' && !isInvisible(last)
	case r >= firstTag && r <= endTag: // a tag is part of a flag if it follows the black flag or an earlier tag
		return last == blackFlag || (last >= firstTag && last < endTag)
	case r == joiner || r == nonJoiner:
		return joinerHasEffect(last, r, after)
	default:
		return false
	}
}

// joinerHasEffect is affectsNeighbours for an r that is a joiner or a non-joiner. last is the character before r.
func joinerHasEffect(last, r rune, after []rune) bool {
	switch {
	case norm.NFC.PropertiesString(string(last)).CCC() == viramaClass: // r decides how the letters around the virama connect
		return true
	case len(after) == 0:
		return false
	case usesJoiners(last) && usesJoiners(after[0]):
		return true
	default: // keep only a joiner between two emoji
		followsEmoji := isEmoji(last) || unicode.Is(unicode.Variation_Selector, last)
		return r == joiner && followsEmoji && isEmoji(after[0])
	}
}

// usesJoiners reports whether r belongs to a script in which joiners may change how words look, such as Arabic and the
// scripts of India. As an approximation, it accepts all letters and marks from code point U+0600 onwards, except those
// of the common scripts listed below.
func usesJoiners(r rune) bool {
	const arabic = 0x600 // the first character of the Arabic script; no script before it uses joiners
	if r < arabic || unicode.Is(unicode.Variation_Selector, r) {
		return false
	}
	isCommonScript := unicode.In(r, unicode.Latin, unicode.Greek, unicode.Cyrillic, unicode.Georgian,
		unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul)
	return (unicode.IsLetter(r) || unicode.IsMark(r)) && !isCommonScript
}

// isEmoji reports whether r is an emoji or the skin colour of one. Other symbols, such as ©, count as emoji, too.
func isEmoji(r rune) bool {
	isSkinColour := r >= 0x1f3fb && r <= 0x1f3ff
	return unicode.Is(unicode.So, r) || isSkinColour
}
