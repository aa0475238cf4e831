package automod

import (
	"bytes"
	"slices"
	"strings"
)

// automaton finds many texts in one pass, with the algorithm of Aho and Corasick. Only the states near the root, where
// ordinary text stays, have a table of their transitions. A table for all would take a megabyte per 1,000 words.
type automaton struct {
	table   []int32    // a row for each of the first states
	columns [256]uint8 // by byte; 0 for those that no term has
	width   int        // of a row
	states  []state    // breadth first, so the children of a state are adjacent; the root is 0
	labels  []byte     // the byte that leads to each state
	terms   []term     // sorted by text
}

type state struct {
	firstChild, childEnd int32
	fallback             int32 // the state of the longest proper suffix
	firstTerm            int32 // that ends here, or noTerm
}

const (
	noTerm          = -1
	maxTableEntries = 1 << 15
)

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
	a.assignColumns()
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
			if at > 0 {
				child.fallback = a.step(s.fallback, label)
			}
			a.states, a.labels = append(a.states, child), append(a.labels, label)
			prefixes = append(prefixes, prefix{p.from, end, p.length + 1})
		}
		s.childEnd = int32(len(a.states))
		a.states[at] = s
		if len(a.table) < maxTableEntries {
			a.addRow(s)
		}
	}
	return a
}

func (a *automaton) assignColumns() {
	a.width = 1
	for _, t := range a.terms {
		for _, c := range []byte(t.text) {
			if a.columns[c] == 0 { // UTF-8 uses fewer than 255 different bytes
				a.columns[c], a.width = uint8(a.width), a.width+1
			}
		}
	}
}

func (a *automaton) addRow(s state) {
	row := make([]int32, a.width)
	copy(row, a.table[int(s.fallback)*a.width:])
	for child := s.firstChild; child < s.childEnd; child++ {
		row[a.columns[a.labels[child]]] = child
	}
	a.table = append(a.table, row...)
}

// cell returns the place of a transition, which is beyond the table for a state without a row.
func (a *automaton) cell(from int32, c byte) int { return int(from)*a.width + int(a.columns[c]) }

func (a *automaton) step(from int32, c byte) int32 {
	for a.cell(from, c) >= len(a.table) {
		s := &a.states[from]
		if i := bytes.IndexByte(a.labels[s.firstChild:s.childEnd], c); i >= 0 {
			return s.firstChild + int32(i)
		}
		from = s.fallback
	}
	return a.table[a.cell(from, c)]
}

// find calls found for each occurrence of a term, also inside words, until it returns false.
func (a *automaton) find(reading []byte, found func(t *term, start, end int) bool) {
	var at int32
	for i, c := range reading {
		if cell := a.cell(at, c); cell < len(a.table) { // saves the call
			at = a.table[cell]
		} else {
			at = a.step(at, c)
		}
		for n := a.states[at].firstTerm; n != noTerm; n = a.terms[n].next {
			if t := &a.terms[n]; !found(t, i+1-len(t.text), i+1) {
				return
			}
		}
	}
}
