package automod

import (
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
)

// wordMatcher has the words and patterns of one rule.
type wordMatcher struct {
	terms      *automaton
	patterns   []*pattern
	alwaysRun  uint32 // bit n: pattern n has no required literal
	hasAllowed bool
}

// newWordMatcher skips the entries that Validate refuses.
func newWordMatcher(rule *protocol.AutoModSettings) *wordMatcher {
	m := &wordMatcher{hasAllowed: len(rule.Allowed) > 0}
	var terms []term
	for role, words := range [...][]string{blockedWord: rule.Words, allowedWord: rule.Allowed} {
		for _, word := range words {
			if t := newTerm(word, termRole(role)); t.text != "" {
				terms = append(terms, t)
			}
		}
	}
	for _, source := range rule.Patterns {
		p, err := compilePattern(source)
		if err != nil {
			continue
		}
		if len(p.literals) == 0 {
			m.alwaysRun |= 1 << len(m.patterns)
		}
		for _, literal := range p.literals {
			terms = append(terms, term{text: literal, role: patternLiteral, pattern: len(m.patterns)})
		}
		m.patterns = append(m.patterns, p)
	}
	m.terms = newAutomaton(terms)
	return m
}

// newTerm takes a single star at either end as a wildcard. A run of stars is how people censor a word, as in f***.
func newTerm(word string, role termRole) term {
	t := term{role: role}
	if !strings.HasPrefix(word, "**") {
		word, t.openStart = strings.CutPrefix(word, "*")
	}
	if !strings.HasSuffix(word, "**") {
		word, t.openEnd = strings.CutSuffix(word, "*")
	}
	if strings.Trim(word, "*") != "" {
		t.text = normalize(word)
	}
	return t
}

func (t *term) fits(reading []byte, start, end int) bool {
	return (t.openStart || !splitsWord(reading, start)) && (t.openEnd || !splitsWord(reading, end)) &&
		!splitsGrapheme(reading, start) && !splitsGrapheme(reading, end)
}

// match returns the first part of a text that the rule catches. It returns "" if there is none, or if w runs out of steps.
func (m *wordMatcher) match(readings [][]byte, w *worker) (matched string) {
	var allowed allowedParts
	for _, reading := range readings {
		var characters []int32
		isHarmless := func(start, end int) bool {
			if m.hasAllowed {
				if allowed == nil {
					allowed = m.findAllowed(readings[0], w)
				}
				if characters == nil {
					characters = characterIndexes(reading)
				}
				if allowed[characters[start]] >= characters[end] || w.steps < 0 {
					return true
				}
			}
			matched = string(reading[start:end])
			return false
		}
		candidates := m.alwaysRun
		w.steps -= len(reading) / bytesPerStep
		m.terms.find(reading, func(t *term, start, end int) bool {
			if t.role == patternLiteral {
				candidates |= 1 << t.pattern
			}
			return w.spend() && (t.role != blockedWord || !t.fits(reading, start, end) || isHarmless(start, end))
		})
		for i, p := range m.patterns {
			if matched == "" && w.steps >= 0 && candidates&(1<<i) != 0 {
				w.run(p, reading, isHarmless)
			}
		}
		if matched != "" {
			break
		}
	}
	return matched
}

// allowedParts has, for each character, the farthest end of an allowed word that begins there or earlier.
type allowedParts []int32

// findAllowed reads only the text as written. Otherwise "año" would be no exception to "ano", or allow it too.
func (m *wordMatcher) findAllowed(asWritten []byte, w *worker) allowedParts {
	characters := characterIndexes(asWritten)
	ends := make(allowedParts, len(characters))
	m.terms.find(asWritten, func(t *term, start, end int) bool {
		if t.role == allowedWord && t.fits(asWritten, start, end) {
			ends[characters[start]] = characters[end]
		}
		return w.spend()
	})
	for i := 1; i < len(ends); i++ {
		ends[i] = max(ends[i], ends[i-1])
	}
	return ends
}

// characterIndexes returns the number of characters before each byte of a reading, and before its end.
func characterIndexes(reading []byte) []int32 {
	indexes := make([]int32, len(reading)+1)
	for i, c := range reading {
		if indexes[i+1] = indexes[i]; utf8.RuneStart(c) {
			indexes[i+1]++
		}
	}
	return indexes
}
