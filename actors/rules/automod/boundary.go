package automod

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// isWordPart reports whether r continues a word. Scripts without spaces have none such, so their words match anywhere.
var isWordPart = tabulated(func(r rune) bool {
	return !isUnspaced(r) && unicode.In(r, unicode.L, unicode.Nd, unicode.M)
})

func isUnspaced(r rune) bool {
	const firstThai = 0xE00
	if r < firstThai {
		return false
	}
	return r == 'ー' || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar)
}

func around(reading []byte, at int) (before, after rune) {
	before, _ = utf8.DecodeLastRune(reading[:at])
	after, _ = utf8.DecodeRune(reading[at:])
	return before, after
}

// splitsWord reports whether a position in a reading is inside a word.
func splitsWord(reading []byte, at int) bool {
	switch before, after := around(reading, at); {
	case after == '\'' || after == '`':
		return isContraction(reading[:at], reading[at+1:])
	case before == '\'' || before == '`':
		return isContraction(reading[:at-1], reading[at:])
	default:
		return isWordPart(before) && isWordPart(after)
	}
}

var (
	contractedStems   = strings.Fields("i you he she it we they who ma y o")
	contractedEndings = strings.Fields("d m ll re ve am all clock")
)

// isContraction reports whether the texts around an apostrophe form one word. In bob's, scam'd and l'idiot they don't.
func isContraction(before, after []byte) bool {
	const window = 12 // bytes; more than any stem or ending with its neighbor
	before, after = before[max(0, len(before)-window):], after[:min(len(after), window)]
	stem, ending := before[len(bytes.TrimRightFunc(before, isWordPart)):], after[:len(after)-len(bytes.TrimLeftFunc(after, isWordPart))]
	if string(ending) == "t" {
		return bytes.HasSuffix(stem, []byte("n"))
	}
	return slices.Contains(contractedStems, string(stem)) && slices.Contains(contractedEndings, string(ending))
}

// splitsGrapheme reports whether a position is inside a flag, or between a letter and its signs in a script without spaces.
// Unicode's own rules would let a member hide any word by appending a foreign mark or a skin tone.
func splitsGrapheme(reading []byte, at int) bool {
	const (
		khmerStacker, myanmarStacker = '\u17d2', '\u1039'
		blockSize                    = 128
		maxFlagBytes                 = 256 // bounds the work
	)
	before, after := around(reading, at)
	if isFlagHalf(before) && isFlagHalf(after) {
		earlier := reading[max(0, at-maxFlagBytes):at]
		return utf8.RuneCount(earlier[len(bytes.TrimRightFunc(earlier, isFlagHalf)):])%2 == 1
	}
	if !isUnspaced(after) || before/blockSize != after/blockSize {
		return false
	}
	isLeadingVowel := unicode.Is(unicode.Logical_Order_Exception, before)
	return isMark(after) || isLeadingVowel || before == khmerStacker || before == myanmarStacker
}

var isFlagHalf = isIn(unicode.Regional_Indicator)
