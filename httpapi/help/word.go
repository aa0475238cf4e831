package help

import (
	"regexp"
	"slices"
	"strings"

	"github.com/blevesearch/snowballstem"
	"github.com/blevesearch/snowballstem/english"
)

// word is a word of the manual or of a query.
type word struct {
	text, suffix string // the suffix is the punctuation and space up to the next word
	term         string // what the search compares; empty for a stop word
}

var wordPattern = regexp.MustCompile(`([\pL\pN]+(?:['’]\pL+)?)([^\pL\pN]*)`)

// stopWords are the frame of a question. Standard lists also drop words that name tasks, as in "log out" and "turn off".
var stopWords = strings.Fields(`a about am an and are at be by can could did do does for from get getting got how i i'm if im in is it
	just me my of on or please should somebody someone that the there this to want we we're what when where which why with you your`)

func newWord(text, suffix string) word {
	w := word{text: text, suffix: suffix}
	if !slices.Contains(stopWords, w.spelling()) {
		env := snowballstem.NewEnv(w.spelling())
		english.Stem(env)
		w.term = env.Current()
	}
	return w
}

// spelling returns the word in lowercase and with a straight apostrophe.
func (w word) spelling() string { return strings.ReplaceAll(strings.ToLower(w.text), "’", "'") }

func splitWords(text string) (words []word) {
	for _, match := range wordPattern.FindAllStringSubmatch(text, -1) {
		words = append(words, newWord(match[1], match[2]))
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
