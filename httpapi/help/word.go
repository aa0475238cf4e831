package help

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/kljensen/snowball/english"
)

// word is a word of the manual or of a query.
type word struct {
	text, suffix string // the suffix is the punctuation and space up to the next word
	term         string // what the search compares; empty for a stop word
}

var wordPattern = regexp.MustCompile(`([\pL\pN]+(?:['’]\pL+)?)([^\pL\pN]*)`)

// stopWords are the frame of a question. Standard lists also drop words that name tasks, as in "log out" and "turn off".
var stopWords = strings.Fields(`a an and are at be by can could do does for from how i if in is it me my of on or please should
	someone that the there this to want what when where which why with you your`)

// synonyms maps the stems of words that people search for to those that the manual uses.
var synonyms = map[string]string{
	"2fa": "factor", "mfa": "factor", "dms": "dm", "mic": "microphon", "webcam": "camera", "hotkey": "shortcut",
	"photo": "imag", "pictur": "imag", "emot": "emoji", "colour": "color", "guild": "communiti",
	"unmut": "mute", "max": "limit", "maximum": "limit",
}

// compounds respells a lowercase query as the manual would.
var compounds = strings.NewReplacer("screenshar", "screen shar", "slowmode", "slow mode", "logout", "log out", "sign out", "log out")

func splitWords(text string) (words []word) {
	for _, match := range wordPattern.FindAllStringSubmatch(text, -1) {
		w := word{text: match[1], suffix: match[2]}
		if !slices.Contains(stopWords, strings.ToLower(w.text)) {
			stem := english.Stem(w.text, true)
			w.term = cmp.Or(synonyms[stem], stem)
		}
		words = append(words, w)
	}
	return words
}

// termsOf returns the distinct terms of a short text.
func termsOf(text string) (terms []string) {
	for _, w := range splitWords(text) {
		if w.term != "" && !slices.Contains(terms, w.term) {
			terms = append(terms, w.term)
		}
	}
	return terms
}
