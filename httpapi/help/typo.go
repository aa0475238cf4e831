package help

import (
	"cmp"
	"maps"
	"slices"
	"sync"
)

// minTypoBytes is the shortest word that is corrected. Most shorter ones are one letter away from an unrelated word.
const minTypoBytes = 5

// dictionary has the spellings of the words in the manual and in synonyms, the most frequent first.
var dictionary = sync.OnceValue(func() []string {
	counts := map[string]int{}
	count := func(words []word) {
		for _, w := range words {
			counts[w.spelling()]++
		}
	}
	for _, s := range allSections() {
		count(splitWords(s.Title + " " + s.Heading))
		count(s.words)
	}
	for typed := range synonyms {
		count(splitWords(typed))
	}
	return slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b))
	})
})

// correctTypo replaces an unknown word by the most frequent one that has the same first letter and is one edit away. It costs
// at most one pass over the dictionary.
func correctTypo(w word) word {
	typed := w.spelling()
	if len(typed) < minTypoBytes || postings()[w.term] != nil || phrases()[phraseKey([]word{w})] != nil {
		return w
	}
	for _, known := range dictionary() {
		if known[0] == typed[0] && isWithinOneEdit(typed, known) {
			return newWord(known, w.suffix)
		}
	}
	return w
}

// isWithinOneEdit reports whether two words differ at most by a missing or wrong byte, or by two swapped neighbors.
func isWithinOneEdit(a, b string) bool {
	if len(a) < len(b) {
		a, b = b, a
	}
	for b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	if len(a) != len(b) {
		return a[1:] == b
	}
	return a == "" || a[1:] == b[1:] || a[0] == b[1] && a[1] == b[0] && a[2:] == b[2:]
}
