package help

import (
	"slices"
	"strings"
)

const (
	maxQueryBytes = 200
	maxQueryWords = 8 // not counting stop words
)

// concept is one thing that a query asks for. A section needs only one of its terms, such as "server" or "community".
type concept []string

func limitQuery(query string) string {
	return strings.TrimSpace(strings.ToValidUTF8(query[:min(len(query), maxQueryBytes)], ""))
}

// parseQuery returns the distinct concepts of a query, in the words of the manual.
func parseQuery(query string) (concepts []concept) {
	for words := queryWords(query); len(words) > 0; {
		translated, length := translate(words)
		words = words[length:]
		for _, c := range translated {
			if !slices.ContainsFunc(concepts, func(other concept) bool { return slices.Equal(c, other) }) {
				concepts = append(concepts, c)
			}
		}
	}
	return concepts
}

// queryWords returns the words of a query up to the limit, with their typos corrected.
func queryWords(query string) (words []word) {
	count := 0
	for _, w := range splitWords(strings.ReplaceAll(query, "@", " mention ")) {
		if w.term != "" {
			if count++; count > maxQueryWords {
				break
			}
			w = correctTypo(w)
		}
		words = append(words, w)
	}
	return words
}
