package help

import (
	"cmp"
	"maps"
	"math"
	"slices"
)

const (
	maxResults   = 10
	excerptWords = 24
	excerptLead  = 8 // words before the match
)

// coverageExponent favors a section that has all concepts over a boosted one that has only some, such as the "add" of "add a node".
const coverageExponent = 1.5

type result struct {
	Section *section
	Excerpt []fragment
}

type fragment struct {
	Text    string
	IsMatch bool
}

// search returns the best section of each page that matches a query, best first.
func search(query string) (results []result) {
	concepts := parseQuery(query)
	for _, s := range rank(concepts) {
		if len(results) == maxResults {
			break
		}
		if !slices.ContainsFunc(results, func(r result) bool { return r.Section.PageURL == s.PageURL }) {
			results = append(results, result{s, excerpt(s.words, slices.Concat(concepts...))})
		}
	}
	return results
}

// rank orders the sections that have any of the concepts. It doesn't require all, because a question has words that its answer lacks.
func rank(concepts []concept) []*section {
	scores, coverage := map[*section]float64{}, map[*section]float64{}
	for _, c := range concepts {
		weights := c.weights()
		rarity := 1 / math.Log(float64(len(weights)+10))
		for s, weight := range weights {
			scores[s] += rarity * weight
			coverage[s] += rarity
		}
	}
	for s := range scores {
		scores[s] *= math.Pow(coverage[s], coverageExponent) * s.boost
	}
	return slices.SortedFunc(maps.Keys(scores), func(a, b *section) int {
		return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a.PageURL, b.PageURL), cmp.Compare(a.Anchor, b.Anchor))
	})
}

// weights returns the sections that have the concept, each with the weight of its best term.
func (c concept) weights() map[*section]float64 {
	weights := map[*section]float64{}
	for _, term := range c {
		for s, weight := range postings()[term] {
			weights[s] = max(weights[s], weight)
		}
	}
	return weights
}

// excerpt returns the words around the rarest of the terms in a text, or else its beginning.
func excerpt(words []word, terms []string) (fragments []fragment) {
	match, fewest := 0, math.MaxInt
	for _, term := range terms {
		at := slices.IndexFunc(words, func(w word) bool { return w.term == term })
		if count := len(postings()[term]); at >= 0 && count < fewest {
			match, fewest = at, count
		}
	}
	if match >= excerptWords {
		words = words[match-excerptLead:]
		fragments = append(fragments, fragment{Text: "… "})
	}
	for i, w := range words {
		if i == excerptWords {
			return append(fragments, fragment{Text: "…"})
		}
		fragments = append(fragments, fragment{w.text, slices.Contains(terms, w.term)}, fragment{Text: w.suffix})
	}
	return fragments
}
