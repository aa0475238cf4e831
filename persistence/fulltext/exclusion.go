package fulltext

import (
	"slices"
	"strings"
)

// Exclusion lists what a text must not contain. Only whole words count, so that excluding "art" keeps "party".
// The index can't help with it: a text that has all terms of a word may still lack the word.
type Exclusion []phrase

// ParseExclusion parses words and phrases that are separated by commas.
func ParseExclusion(list string) (e Exclusion) {
	for entry := range strings.SplitSeq(list, ",") {
		if p := slices.Collect(runsOf(Fold(entry))); len(p) > 0 {
			e = append(e, p)
		}
	}
	return e
}

// Excludes reports whether a folded text contains one of the words or phrases.
func (e Exclusion) Excludes(folded string) bool {
	return slices.ContainsFunc(e, func(p phrase) bool { return p.isIn(folded) })
}
