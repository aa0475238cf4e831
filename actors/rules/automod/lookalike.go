package automod

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"unicode"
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

// isRareTwin reports whether a twin hardly occurs in real Cyrillic text.
var isRareTwin = tabulated(func(r rune) bool { return strings.ContainsRune("ѕЅԁԛԚԝԜѵѴ", r) })

// script is an alphabet whose words can be disguised with Latin letters.
type script struct {
	has       func(rune) bool
	fromLatin map[rune]rune
}

var lookAlikeScripts = [...]script{
	{isCyrillic, pairs("aeopcyxikmnurbABEKMHOPCTYXI", "аеорсухікмпигьАВЕКМНОРСТУХІ")},
	{isGreek, pairs("aeiknoptuvxywABEZHIKMNOPTYX", "αεικηορτυνχγωΑΒΕΖΗΙΚΜΝΟΡΤΥΧ")},
}

// restore replaces foreign look-alikes in words that have a letter of the script, and reports whether it found any.
func (s *script) restore(text []rune) (isChanged bool) {
	if !slices.ContainsFunc(text, s.has) {
		return false
	}
	for word := range wordsOf(text) {
		if !slices.ContainsFunc(word, s.has) {
			continue
		}
		for i, r := range word {
			if !s.has(r) {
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
	has := func(is func(rune) bool) bool { return slices.ContainsFunc(word, is) }
	return has(isLatin) || (has(isGreek) && has(isCyrillic)) || has(isRareTwin)
}

// passesForL reports whether r is a capital I where readers of a sans-serif font see a small L.
func passesForL(previous, r rune) bool { return r == 'I' && previous >= 'a' && previous <= 'z' }

var withoutStyle = tabulated(func(r rune) rune {
	for _, a := range [...]rune{'⒜', '🄐', '🅐', '🅰', '🇦'} {
		if r >= a && r <= a+'z'-'a' {
			return 'a' + r - a
		}
	}
	return replace(fancyLetters, r)
})

var asLatin = tabulated(func(r rune) rune { return cmp.Or(twins[r], similarLetters[r], r) })

var isForeign = tabulated(func(r rune) bool { return unicode.IsLetter(r) && !isLatin(r) })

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
