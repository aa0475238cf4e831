package fulltext

import (
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/protocol/letters"
)

// Fold normalises a text for searching. It removes differences that users do not type or do not see: case, accents,
// strokes such as that of ł, full-width forms such as Ａ, vowel signs of Arabic and Hebrew, invisible characters, and
// variants of a letter such as katakana and hiragana, or of a digit.
func Fold(s string) string {
	if isASCII(s) {
		return strings.ToLower(s)
	}
	return strings.Map(asciiDigit, FoldVersion3(s))
}

func asciiDigit(r rune) rune {
	if r >= '٠' && r <= '٩' || r >= '۰' && r <= '۹' { // Arabic, Persian
		return '0' + r%16
	}
	return r
}

// FoldVersion3 is what Fold was in version 3 of the index: it keeps digits.
func FoldVersion3(s string) string { return withoutVariants(FoldVersion2(s)) }

func withoutVariants(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r < 0x600: // saves time: Arabic is the first script with variants
			return r
		case r == letters.Tatweel:
			return -1 // drops the character
		}
		return letters.Usual(r)
	}, s)
}

// FoldVersion2 is what Fold was in versions 1 and 2 of the index: it keeps the variants of letters.
func FoldVersion2(s string) string {
	if isASCII(s) {
		return strings.ToLower(s)
	}
	s = norm.NFKD.String(s)        // separates letters and accents
	b := make([]byte, 0, len(s)+8) // some spare room: a few letters get longer in lower case
	for _, r := range s {
		if r < utf8.RuneSelf {
			b = append(b, byte(unicode.ToLower(r)))
			continue
		}
		r = unicode.ToLower(unicode.ToUpper(r)) // ToUpper first, because σ and ς have the same capital
		if base := letters.Plain(r); base != "" {
			b = append(b, base...)
		} else if !isIgnoredMark(r) && !isInvisible(r) {
			b = utf8.AppendRune(b, r)
		}
	}
	return norm.NFC.String(string(b))
}

// isInvisible reports characters that only change how others are displayed: format characters such as joiners
// (category Cf), and selectors for variants of Chinese characters (U+E0100 to U+E01EF).
func isInvisible(r rune) bool { return unicode.Is(unicode.Cf, r) || r >= 0xe0100 && r <= 0xe01ef }

// FoldVersion0 is what Fold was in version 0 of the index.
func FoldVersion0(s string) string {
	if isASCII(s) {
		return strings.ToLower(s)
	}
	s = strings.Map(func(r rune) rune {
		switch {
		case isIgnoredMark(r):
			return -1 // drops the character
		case r == 'ı':
			return 'i'
		}
		return unicode.ToLower(r)
	}, norm.NFKD.String(s))
	return norm.NFC.String(strings.ReplaceAll(s, "ß", "ss"))
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}

// isIgnoredMark reports whether r is a mark that Fold removes.
func isIgnoredMark(r rune) bool {
	return r >= 0x300 && r <= 0x36f || // accents
		r >= 0x591 && r <= 0x5c7 && unicode.Is(unicode.Mn, r) || // points of Hebrew
		r >= 0x64b && r <= 0x65f || r == 0x670 || // vowel signs of Arabic
		r >= 0xfe00 && r <= 0xfe0f // variation selectors
}

type charKind uint8

const (
	separator charKind = iota // between words
	letter                    // of a script with spaces between words; also digits
	dense                     // of a script without spaces, or a symbol
)

var denseScripts = []*unicode.RangeTable{
	unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Bopomofo,
	unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar, unicode.Tibetan,
}

func kindOf(r rune) charKind {
	switch {
	case r < utf8.RuneSelf:
		// The underscore is a letter, so that a name such as user_id is one word.
		if r == '_' || r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' {
			return letter
		}
		return separator
	case r == 'ー' || r == '々': // Japanese signs for a long vowel and for a repeated character
		return dense
	case r >= 0xe00 && unicode.In(r, denseScripts...): // the comparison saves time: no dense script begins before U+0E00
		return dense
	case unicode.IsLetter(r), unicode.IsNumber(r), unicode.IsMark(r):
		return letter
	case unicode.Is(unicode.So, r): // symbols, such as emoji
		return dense
	}
	return separator
}

// run is a word of a folded text, or a sequence of dense characters.
type run struct {
	text  string
	kind  charKind
	start int // byte offset in the text
}

// runsOf yields the runs of a text. For "hi, 世界ok" they are "hi", "世界" and "ok".
func runsOf(text string) iter.Seq[run] {
	return func(yield func(run) bool) {
		start, kind := 0, separator // of the current run
		for i, r := range text {
			newKind := kindOf(r)
			if newKind == kind {
				continue
			}
			if kind != separator && !yield(run{text[start:i], kind, start}) {
				return
			}
			start, kind = i, newKind
		}
		if kind != separator {
			yield(run{text[start:], kind, start})
		}
	}
}
