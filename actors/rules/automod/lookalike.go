package automod

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// pairs maps each character of from to the one at the same place in to.
func pairs(from, to string) map[rune]rune {
	table, replacements := map[rune]rune{}, []rune(to)
	for i, r := range []rune(from) {
		table[r] = replacements[i]
	}
	return table
}

func replace(table map[rune]rune, r rune) rune { return cmp.Or(table[r], r) }

var (
	// twins are the letters of other scripts that readers can't tell from Latin ones.
	twins = pairs(
		"аеорсухіјѕԁһԛԝӏүѵ"+"АВЕКМНОРСТУХІЈЅԚԜӀҮѴ"+"ονϳ"+"ΑΒΕΖΗΙΚΜΝΟΡΤΥΧϜ"+"օսոհց"+"ᎪᏴᏟᎠᎬᏀᎻᎫᏦᏞᎷᏢᏒᏚᎢᏙᎳᏃ"+"ꓮꓐꓚꓓꓰꓝꓖꓧꓲꓙꓗꓡꓟꓠꓳꓑꓣꓢꓔꓴꓦꓪꓫꓬꓜ",
		"aeopcyxijsdhqwlyv"+"ABEKMHOPCTYXIJSQWIYV"+"ovj"+"ABEZHIKMNOPTYXF"+"ounhg"+"ABCDEGHJKLMPRSTVWZ"+"ABCDEFGHIJKLMNOPRSTUVWXYZ")
	// similarLetters pass for Latin ones only among them.
	similarLetters = pairs("вкмнтпгьЬиёїєшя"+"αβγεηικμρςστυχωάέίόύ", "bkmhtnrbbueiewr"+"abyenikupcotuxwaeiou")
	// fancyLetters are Latin letters, such as small capitals, for which Unicode knows no ordinary form.
	fancyLetters = pairs("ᴀʙᴄᴅᴇꜰɢʜɪᴊᴋʟᴍɴᴏᴘʀꜱᴛᴜᴠᴡʏᴢɑɡıɩȷǀ", "abcdefghijklmnoprstuvwyzagiijl")
)

// rareTwins hardly occur in real Cyrillic text.
const rareTwins = "ѕЅԁԛԚԝԜѵѴ"

// script is an alphabet whose words can be disguised with Latin letters.
type script struct {
	letters   *unicode.RangeTable
	fromLatin map[rune]rune
}

var lookAlikeScripts = [...]script{
	{unicode.Cyrillic, pairs("aeopcyxikmnurbABEKMHOPCTYXI", "аеорсухікмпигьАВЕКМНОРСТУХІ")},
	{unicode.Greek, pairs("aeiknoptuvxywABEZHIKMNOPTYX", "αεικηορτυνχγωΑΒΕΖΗΙΚΜΝΟΡΤΥΧ")},
}

// restore replaces foreign look-alikes in words that have a letter of the script, and reports whether it found any.
func (s *script) restore(text []rune) (isChanged bool) {
	isOwn := func(r rune) bool { return r >= utf8.RuneSelf && unicode.Is(s.letters, r) }
	if !slices.ContainsFunc(text, isOwn) {
		return false
	}
	for word := range wordsOf(text) {
		if !slices.ContainsFunc(word, isOwn) {
			continue
		}
		for i, r := range word {
			if !isOwn(r) {
				word[i] = cmp.Or(s.fromLatin[asLatin(r)], r)
				isChanged = isChanged || word[i] != r
			}
		}
	}
	return isChanged
}

// restoreLatin replaces what only pretends to be a Latin letter, and reports whether it found any.
func restoreLatin(text []rune) (isChanged bool) {
	previous := ' '
	for i, r := range text {
		if text[i] = withoutStyle(r); passesForL(previous, r) {
			text[i] = 'l'
		}
		previous, isChanged = text[i], isChanged || text[i] != r
	}
	isLatinText := slices.ContainsFunc(text, isLatin) && !slices.ContainsFunc(text, isClearlyForeign)
	for word := range wordsOf(text) {
		if !slices.ContainsFunc(word, isForeign) || (!isLatinText && !isDisguised(word)) {
			continue
		}
		for i, r := range word {
			word[i] = asLatin(r)
			isChanged = isChanged || word[i] != r
		}
	}
	return isChanged
}

// isDisguised reports whether a word with foreign letters is no real word of their script.
func isDisguised(word []rune) bool {
	has := func(letters *unicode.RangeTable) bool {
		return slices.ContainsFunc(word, func(r rune) bool { return unicode.Is(letters, r) })
	}
	isRare := func(r rune) bool { return strings.ContainsRune(rareTwins, r) }
	return has(unicode.Latin) || (has(unicode.Greek) && has(unicode.Cyrillic)) || slices.ContainsFunc(word, isRare)
}

// passesForL reports whether r is a capital I where readers of a sans-serif font see a small L.
func passesForL(previous, r rune) bool { return r == 'I' && previous >= 'a' && previous <= 'z' }

func withoutStyle(r rune) rune {
	if r < utf8.RuneSelf {
		return r
	}
	for _, a := range [...]rune{'⒜', '🄐', '🅐', '🅰', '🇦'} {
		if r >= a && r <= a+'z'-'a' {
			return 'a' + r - a
		}
	}
	return replace(fancyLetters, r)
}

func asLatin(r rune) rune { return cmp.Or(twins[r], similarLetters[r], r) }

func isLatin(r rune) bool { return unicode.Is(unicode.Latin, r) }

func isForeign(r rune) bool { return r >= utf8.RuneSelf && unicode.IsLetter(r) && !isLatin(r) }

func isClearlyForeign(r rune) bool { return isForeign(r) && twins[r] == 0 }

// wordsOf yields the words as parts of text.
func wordsOf(text []rune) iter.Seq[[]rune] {
	return func(yield func([]rune) bool) {
		start := 0
		for end := range len(text) + 1 {
			if end < len(text) && isWordPart(text[end]) {
				continue
			}
			if end > start && !yield(text[start:end]) {
				return
			}
			start = end + 1
		}
	}
}
