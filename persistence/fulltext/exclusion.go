package fulltext

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Exclusion lists what a text must not contain. Only whole words count, so that excluding "art" keeps "party".
// The index can't help with it: a text that has all terms of a word may still lack the word.
type Exclusion []phrase

// maxExcluded limits the entries of an Exclusion, because each one is a scan of every match.
const maxExcluded = 10

// ParseExclusion parses words and phrases that are separated by commas. It skips blank entries.
func ParseExclusion(list string) (e Exclusion, err error) {
	for entry := range strings.SplitSeq(list, ",") {
		if p := slices.Collect(runsOf(Fold(entry))); len(p) > 0 {
			e = append(e, p)
		} else if strings.TrimSpace(entry) != "" {
			return nil, errors.New("each entry must have a letter, digit or emoji")
		}
	}
	if len(e) > maxExcluded {
		return nil, fmt.Errorf("at most %d words or phrases are allowed", maxExcluded)
	}
	return e, nil
}

// Excludes reports whether a folded text contains one of the words or phrases.
func (e Exclusion) Excludes(folded string) bool {
	return slices.ContainsFunc(e, func(p phrase) bool { return p.isIn(folded) })
}
