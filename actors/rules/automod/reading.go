package automod

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/protocol/letters"
)

// normalizer turns texts into readings, and keeps its buffers for the next text.
//
// A reading is in lower case, with single spaces between words and nothing invisible. The first one keeps the letters as
// written. The others replace look-alikes or remove accents, always one character by one, so that the nth character is the
// same place in all of them.
type normalizer struct {
	readings [6][]byte
	count    int

	decomposed, composed []byte
	visible, replaced    []rune
}

// normalize returns the first reading of a text.
func normalize(text string) string { return string(new(normalizer).read(text)[0]) }

// read returns the distinct readings of a text. They are valid until the next call.
func (n *normalizer) read(text string) [][]byte {
	if n.readASCII(text) {
		return n.readings[:1]
	}
	n.count = 0
	n.setVisible(text)
	n.add(n.visible)
	for i := range lookAlikeScripts {
		if n.replaced = append(n.replaced[:0], n.visible...); lookAlikeScripts[i].restore(n.replaced) {
			n.add(n.replaced)
		}
	}
	if n.replaced = append(n.replaced[:0], n.visible...); restoreLatin(n.replaced) {
		n.add(n.replaced)
	}
	if simplify(n.replaced) {
		n.add(n.replaced)
	}
	if toHiragana(n.replaced) {
		n.add(n.replaced)
	}
	return n.readings[:n.count]
}

// readASCII sets the first reading, or returns false if the text may have others.
func (n *normalizer) readASCII(text string) bool {
	out, previous := slices.Grow(n.readings[0][:0], len(text)), byte(' ')
	n.readings[0] = out
	for _, c := range []byte(text) {
		switch {
		case c > 'Z' && c <= '~', c > ' ' && c < 'A':
			out = append(out, c)
		case c >= 'A' && c <= 'Z' && !passesForL(rune(previous), rune(c)):
			out = append(out, c+'a'-'A')
		case c != ' ' && c != '\n':
			return false
		case previous > ' ':
			out = append(out, ' ')
		}
		previous = c
	}
	n.readings[0] = bytes.TrimSuffix(out, []byte(" "))
	return true
}

func (n *normalizer) add(text []rune) {
	out := n.readings[n.count][:0]
	for _, r := range text {
		out = utf8.AppendRune(out, lower(r))
	}
	n.readings[n.count] = out
	n.count++
}

// setVisible fills n.visible with the characters that a reader sees. It keeps their case, on which look-alikes depend.
func (n *normalizer) setVisible(text string) {
	text = inDisplayOrder(text)
	n.decomposed = n.decomposed[:0]
	for i, r := range text {
		n.decomposed = appendPlain(n.decomposed, r, text[i:])
	}
	n.composed = norm.NFC.Append(n.composed[:0], n.decomposed...)
	n.visible = n.visible[:0]
	previous := ' '
	for _, r := range string(n.composed) {
		if (r != ' ' || previous != ' ') && !isDecoration(previous, r) {
			n.visible, previous = append(n.visible, r), r
		}
	}
	if previous == ' ' && len(n.visible) > 0 {
		n.visible = n.visible[:len(n.visible)-1]
	}
}

// maxDecomposition, in bytes, excludes the ligatures of whole phrases, which would multiply the length of a text.
const maxDecomposition = 9

// appendPlain appends the ordinary form of r, such as a for ａ, 𝐚 and ⓐ. from is the text that begins with r.
func appendPlain(out []byte, r rune, from string) []byte {
	const blankBraille = '\u2800'
	switch {
	case r >= ' ' && r <= '~':
		return append(out, byte(r))
	case unicode.IsSpace(r), r == blankBraille:
		return append(out, ' ')
	case r == 'ß', r == 'ẞ':
		return append(out, "ss"...)
	case plainPunctuation(r) != 0:
		return append(out, plainPunctuation(r))
	case r == letters.Tatweel, isInvisible(r):
		return out
	}
	plain := norm.NFKC.PropertiesString(from).Decomposition()
	if len(plain) == 0 || len(plain) > maxDecomposition {
		return utf8.AppendRune(out, r)
	}
	if wouldJoinWord := unicode.Is(unicode.No, r) || (!unicode.IsLetter(r) && utf8.RuneCount(plain) > 1); wouldJoinWord { // ² and ™
		return utf8.AppendRune(out, r)
	}
	return append(out, plain...)
}

// plainPunctuation returns the ASCII character for which keyboards and autocorrection may write r, or 0.
var plainPunctuation = tabulated(func(r rune) byte {
	switch {
	case strings.ContainsRune("‘’‚‛ʼ´′＇׳", r):
		return '\''
	case unicode.Is(unicode.Quotation_Mark, r), r == '״':
		return '"'
	case unicode.Is(unicode.Dash, r) && !strings.ContainsRune("—―〜", r): // these follow links without a space
		return '-'
	}
	return 0
})

// isDecoration reports whether r is a mark that doesn't change the word, such as a stroke or an Arabic vowel sign. In the
// scripts that follow Arabic in Unicode, such as Devanagari, the script's own marks are part of the spelling.
func isDecoration(previous, r rune) bool {
	const firstMark, afterArabic = 0x300, 0x700
	return r >= firstMark && isMark(r) && (previous < afterArabic || unicode.Is(unicode.Inherited, r))
}

// inDisplayOrder reverses the parts of a text that a right-to-left override shows backward.
func inDisplayOrder(text string) string {
	const override, ends = "\u202e", "\u202c\n"
	if !strings.Contains(text, override) {
		return text
	}
	var b strings.Builder
	for text != "" {
		before, rest, _ := strings.Cut(text, override)
		end := strings.IndexAny(rest, ends)
		if end < 0 {
			end = len(rest)
		}
		part := []rune(rest[:end])
		if !slices.ContainsFunc(part, func(r rune) bool { return unicode.In(r, unicode.Arabic, unicode.Hebrew) }) {
			slices.Reverse(part)
		}
		b.WriteString(before + string(part))
		text = rest[end:]
	}
	return b.String()
}

// optionalSpellings has signs that writers or keyboard layouts exchange or omit. Other accents count in an entry.
var optionalSpellings = pairs("ёѐѝς"+"șț", "ееиσ"+"şţ")

// lower also drops the signs that are optional: Greek has no accents in capitals, and Arabic is often typed without hamza.
var lower = tabulated(func(r rune) rune {
	if r = unicode.ToLower(r); unicode.In(r, unicode.Greek, unicode.Arabic) {
		r = letters.Usual(baseLetter(r))
	}
	return replace(optionalSpellings, r)
})

func baseLetter(r rune) rune {
	if parts := norm.NFD.PropertiesString(string(r)).Decomposition(); len(parts) > 0 {
		r, _ = utf8.DecodeRune(parts)
	}
	return r
}

// asciiDigit relies on Unicode's rule that the digits of each script are in a row, from 0 to 9.
func asciiDigit(r rune) rune {
	zero := r
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return '0' + (r-zero)%10
}

// rareStrokedLetters serve as disguises, so package letters lacks them.
var rareStrokedLetters = pairs("ƀɨƒ", "bif")

// simpleLatin keeps letters such as æ, because a reading replaces one character by one.
var simpleLatin = tabulated(func(r rune) rune {
	r = unicode.ToLower(baseLetter(r))
	if plain := letters.Plain(r); len(plain) == 1 {
		return rune(plain[0])
	}
	return replace(rareStrokedLetters, r)
})

// simplify replaces Latin letters by their base letters and all digits by ASCII ones, and reports whether it found any.
func simplify(text []rune) (isChanged bool) {
	for i, r := range text {
		switch {
		case r < utf8.RuneSelf:
		case isLatin(r):
			text[i] = simpleLatin(r)
			isChanged = isChanged || text[i] != unicode.ToLower(r)
		case isDigit(r):
			text[i], isChanged = asciiDigit(r), true
		}
	}
	return isChanged
}

// toHiragana reports whether it has replaced any katakana. Entries keep theirs, so バカ doesn't block the common word ばかり.
func toHiragana(text []rune) (isChanged bool) {
	for i, r := range text {
		if isUnspaced(r) {
			text[i] = letters.Usual(r)
			isChanged = isChanged || text[i] != r
		}
	}
	return isChanged
}
