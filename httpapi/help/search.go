package help

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
)

const (
	maxQueryBytes = 200
	maxTerms      = 8
	maxResults    = 10
	excerptWords  = 24
	excerptLead   = 8 // words before the match
)

type result struct {
	Section *section
	Excerpt []fragment
}

type fragment struct {
	Text    string
	IsMatch bool
}

func limitQuery(query string) string {
	return strings.TrimSpace(strings.ToValidUTF8(query[:min(len(query), maxQueryBytes)], ""))
}

// search returns the best section of each page that matches a query, best first.
func search(query string) (results []result) {
	terms := termsOf(compounds.Replace(strings.ToLower(query)))
	terms = terms[:min(len(terms), maxTerms)]
	for _, s := range rank(terms) {
		if len(results) == maxResults {
			break
		}
		if !slices.ContainsFunc(results, func(r result) bool { return r.Section.PageURL == s.PageURL }) {
			results = append(results, result{s, excerpt(s.words, terms)})
		}
	}
	return results
}

// rank orders the sections that have any of the terms. It doesn't require all, because a question has words that its answer lacks.
func rank(terms []string) []*section {
	scores, coverage := map[*section]float64{}, map[*section]float64{}
	for _, term := range terms {
		sections := postings()[term]
		rarity := 1 / math.Log(float64(len(sections)+10))
		for s, weight := range sections {
			scores[s] += rarity * weight
			coverage[s] += rarity
		}
	}
	for s := range scores {
		if scores[s] *= coverage[s]; s.isTask {
			scores[s] *= taskBoost
		}
	}
	return slices.SortedFunc(maps.Keys(scores), func(a, b *section) int {
		return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a.PageURL, b.PageURL), cmp.Compare(a.Anchor, b.Anchor))
	})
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
