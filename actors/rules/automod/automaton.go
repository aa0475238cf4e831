package automod

import (
	"bytes"
	"slices"
	"strings"
)

// automaton finds many texts in one pass, with the algorithm of Aho and Corasick. It has no table of all transitions, which
// for 1,000 words would take a megabyte and miss the CPU's cache at most steps.
type automaton struct {
	fromRoot [256]int32
	states   []state // breadth first, so the children of a state are adjacent; the root is 0
	labels   []byte  // the byte that leads to each state
	terms    []term  // sorted by text
}

type state struct {
	firstChild, childEnd int32
	fallback             int32 // the state of the longest proper suffix
	firstTerm            int32 // that ends here, or noTerm
}

const noTerm = -1

// term is a text to find.
type term struct {
	text               string // normalized; not empty
	role               termRole
	openStart, openEnd bool  // it may begin or end inside a word
	pattern            int   // index of the pattern that needs this literal
	next               int32 // another term that ends wherever this one does, or noTerm
}

type termRole uint8

const (
	blockedWord termRole = iota
	allowedWord
	patternLiteral
)

func newAutomaton(terms []term) *automaton {
	slices.SortFunc(terms, func(a, b term) int { return strings.Compare(a.text, b.text) })
	a := &automaton{terms: terms, states: []state{{firstTerm: noTerm}}, labels: []byte{0}}
	type prefix struct{ from, to, length int } // shared by terms[from:to]
	prefixes := []prefix{{0, len(terms), 0}}   // of each state
	for at := 0; at < len(prefixes); at++ {
		p, s := prefixes[at], a.states[at]
		s.firstTerm, s.firstChild = a.states[s.fallback].firstTerm, int32(len(a.states))
		for ; p.from < p.to && len(terms[p.from].text) == p.length; p.from++ {
			terms[p.from].next, s.firstTerm = s.firstTerm, int32(p.from)
		}
		for end := p.from; p.from < p.to; p.from = end {
			label, child := terms[p.from].text[p.length], state{}
			for end < p.to && terms[end].text[p.length] == label {
				end++
			}
			if at == 0 {
				a.fromRoot[label] = int32(len(a.states))
			} else {
				child.fallback = a.step(s.fallback, label)
			}
			a.states, a.labels = append(a.states, child), append(a.labels, label)
			prefixes = append(prefixes, prefix{p.from, end, p.length + 1})
		}
		s.childEnd = int32(len(a.states))
		a.states[at] = s
	}
	return a
}

func (a *automaton) step(from int32, c byte) int32 {
	for from != 0 {
		s := &a.states[from]
		if i := bytes.IndexByte(a.labels[s.firstChild:s.childEnd], c); i >= 0 {
			return s.firstChild + int32(i)
		}
		from = s.fallback
	}
	return a.fromRoot[c]
}

// find calls found for each occurrence of a term, also inside words, until it returns false.
func (a *automaton) find(reading []byte, found func(t *term, start, end int) bool) {
	var at int32
	for i, c := range reading {
		at = a.step(at, c)
		for n := a.states[at].firstTerm; n != noTerm; n = a.terms[n].next {
			if t := &a.terms[n]; !found(t, i+1-len(t.text), i+1) {
				return
			}
		}
	}
}
