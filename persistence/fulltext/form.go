package fulltext

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Lengths in letters.
const (
	minRoot         = 3 // a shorter root has no term
	minLatinRoot    = 4 // five languages share the script, so three letters would fit too many words
	maxShortWord    = 5 // but a word this short can have a root of three
	minDistinctStem = 5 // a shorter Latin stem needs a sign of its language
	maxStemmedWord  = 40
)

// maxStemmedPerText limits how many words of a text are compared with one wordForms.
const maxStemmedPerText = 16

// wordForms matches the forms that a word of a query has in one language.
type wordForms struct {
	language *language
	word     string
	stem     string
	bare     string // the word without the language's vowels at its end
	root     string // the part of the word that all matching forms have, by which the index finds them
	// isDistinct is true if the forms are unlikely to be unrelated words of another language.
	isDistinct bool
}

// formsOf returns the forms of a folded word in every language that it may belong to.
func formsOf(word string, queryHasAccents bool) (list []wordForms) {
	if n := utf8.RuneCountInString(word); n < minRoot || n > maxStemmedWord {
		return nil
	}
	for i := range languages {
		l := &languages[i]
		if !l.canSpell(word) {
			continue
		}
		stem := l.stem(word)
		root := l.rootOf(word, stem)
		if length := utf8.RuneCountInString(stem); length >= minRoot && utf8.RuneCountInString(root) >= minRoot {
			list = append(list, wordForms{
				l, word, stem, strings.TrimRight(word, l.vowels), root, queryHasAccents || length >= minDistinctStem,
			})
		}
	}
	return list
}

// rootOf returns the part of a word that its forms share, or "". Only in Arabic may other letters come before it.
func (l *language) rootOf(word, stem string) string {
	if l.script != unicode.Latin {
		if strings.Contains(word, stem) {
			return stem
		}
		return ""
	}
	if !isASCII(word) || len(word) < minLatinRoot {
		return ""
	}
	for _, end := range l.changingEnds {
		stem = strings.TrimSuffix(stem, end)
	}
	shared := 0
	for shared < min(len(word), len(stem)) && word[shared] == stem[shared] {
		shared++
	}
	for _, ending := range []string{"ao", "oes"} { // "botão" and "botões" share only three letters
		if rest, found := strings.CutSuffix(word, ending); found {
			return word[:min(shared, len(rest))]
		}
	}
	if len(word) <= maxShortWord { // Tage, meses
		return word[:max(shared, minRoot)]
	}
	return word[:max(shared, minLatinRoot)]
}

// isIn reports whether a folded text has one of the forms.
func (f wordForms) isIn(text string) bool {
	if !strings.Contains(text, f.root) {
		return false
	}
	stemmed := 0
	for r := range runsOf(text) {
		at := strings.Index(r.text, f.root)
		if at < 0 || at > 0 && f.language.script != unicode.Arabic || utf8.RuneCountInString(r.text) > maxStemmedWord {
			continue
		}
		if bare := strings.TrimRight(r.text, f.language.vowels); bare == f.bare || bare == f.stem || f.language.stem(r.text) == f.stem {
			f.isDistinct = f.isDistinct || f.language.respelled(r.text) == f.language.respelled(f.word) // imagem, imagens
			return f.fitsLanguageOf(text)
		}
		if stemmed++; stemmed == maxStemmedPerText {
			break
		}
	}
	return false
}

// fitsLanguageOf keeps the rules of one language away from the texts of another: by German rules, "corner" is a form of "corn".
func (f wordForms) fitsLanguageOf(text string) bool {
	if f.language.script != unicode.Latin {
		return true
	}
	lead := 0 // of this language over English
	for r := range runsOf(text) {
		if f.language.frequentWords[r.text] {
			lead++
		} else if frequentEnglishWords[r.text] {
			lead--
		}
	}
	return lead > 0 || lead == 0 && f.isDistinct
}
