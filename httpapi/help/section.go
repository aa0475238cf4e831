package help

import (
	"path"
	"sync"

	"github.com/yuin/goldmark/v2/ast"
)

// The weights of a term in a section. In the text alone, a term weighs less than 1, however often it occurs.
const (
	titleWeight   = 2.0
	headingWeight = 1.5
	contextWeight = 1.0 // of the page's title, in the sections that follow the first
)

// boosts multiplies the scores in each folder. Most searches come from members, whose pages are too short to win otherwise.
var boosts = map[string]float64{"members": 2.5, "moderators": 2.35, ".": 1}

// section is a heading with the text up to the next one. It is what a search finds.
type section struct {
	PageURL, Title  string
	Anchor, Heading string // empty in the first section of a page
	Guide           string
	boost           float64
	words           []word
}

var allSections = sync.OnceValue(func() (all []*section) {
	for name, content := range sources {
		if path.Ext(name) == ".md" {
			all = append(all, parsePage(name, content).sections()...)
		}
	}
	return all
})

// postings returns the search index: for each term, its weight in the sections that have it.
var postings = sync.OnceValue(func() map[string]map[*section]float64 {
	all := map[string]map[*section]float64{}
	for _, s := range allSections() {
		for term, weight := range s.weights() {
			if all[term] == nil {
				all[term] = map[*section]float64{}
			}
			all[term][s] = weight
		}
	}
	return all
})

func (p page) sections() []*section {
	title := p.document.FirstChild()
	current := &section{PageURL: p.url, Title: p.plainText(title), Guide: indexes[p.folder].Name, boost: boosts[p.folder]}
	all := []*section{current}
	for node := title.NextSibling(); node != nil; node = node.NextSibling() {
		switch heading, isHeading := node.(*ast.Heading); {
		case !isHeading:
			current.words = append(current.words, splitWords(p.plainText(node)+" ")...)
		case p.isIndex(): // the rest repeats the titles of other pages
			return all
		default:
			current = new(*current)
			current.Anchor, current.Heading, current.words = p.anchorOf(heading), p.plainText(heading), nil
			all = append(all, current)
		}
	}
	return all
}

func (s *section) weights() map[string]float64 {
	weights := map[string]float64{}
	for _, w := range s.words {
		weights[w.term]++
	}
	for term, count := range weights { // as in BM25, repeats add less and less, and a long text needs more of them
		weights[term] = count / (count + 0.5 + float64(len(s.words))/200)
	}
	addHeading := func(text string, weight float64) {
		terms := termsOf(text)
		for _, term := range terms { // a term says more about a short heading
			weights[term] = max(weights[term], weights[term]/2+weight*(1+0.5/float64(len(terms))))
		}
	}
	if s.Heading == "" {
		addHeading(s.Title, titleWeight)
	} else {
		addHeading(s.Heading, headingWeight)
		addHeading(s.Title, contextWeight)
	}
	return weights
}
