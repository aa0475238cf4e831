package fulltext

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	maxWords = 16 // limit for each of: words in a query, phrases in a query, words in a phrase; the rest is ignored
	maxTerms = 24 // approximate number of terms by which the index is searched; more would hardly exclude more texts
)

// Match is how well a text matches a query. Higher values are better.
type Match uint8

// The values of Match.
const (
	NoMatch    Match = iota
	PartMatch        // some words of the query are only parts of words, or other forms of them
	WholeMatch       // all words of the query are words of the text
)

// Query is a parsed query. The zero Query matches nothing.
type Query struct {
	words   []word
	phrases []phrase
}

// word is a word of a query, or a sequence of dense characters.
type word struct {
	text string // words with dots between them, such as 1.2.3, are one word
	kind charKind
	stem stem // the beginning that all forms of an English word share, such as "walk" for "walking"; may be zero

	short shortForms  // in English, if the stem has only three letters
	forms []wordForms // in other languages
}

// elision matches a French article or pronoun that is attached to a word, as in "l'ami", between what stands around it.
var elision = regexp.MustCompile(`(^|[^\pL'’])(?:[cdjlmnst]|(?:jus|lors|puis)?qu)['’](\pL)`)

// Parse parses a query. Text between quotation marks is a phrase.
func Parse(text string) Query { return ParseForVersion(text, Version) }

// ParseForVersion parses a query for the index segments of a version. For an earlier one, use only the Terms of the result.
func ParseForVersion(text string, version int) Query {
	fold := Fold
	switch version {
	case 0:
		fold = FoldVersion0
	case 1, 2:
		fold = FoldVersion2
	case 3:
		fold = FoldVersion3
	}
	var q Query
	hasAccents := strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf && unicode.Is(unicode.Latin, r) })
	outsidePhrases := q.takePhrases(fold(text)) // fills q.phrases
	for _, r := range runsWithDots(elision.ReplaceAllString(outsidePhrases, "$1$2")) {
		if len(q.words) < maxWords && !slices.ContainsFunc(q.words, func(w word) bool { return w.text == r.text }) {
			q.words = append(q.words, word{
				text: r.text, kind: r.kind, stem: stemOf(r.text), short: shortFormsOf(r.text), forms: formsOf(Fold(r.text), hasAccents),
			})
		}
	}
	withoutStopWords := slices.DeleteFunc(slices.Clone(q.words), func(w word) bool { return stopWords[w.text] })
	if len(withoutStopWords) > 0 { // stop words, such as "the", count only if the query has no other words
		q.words = withoutStopWords
	}
	return q
}

// runsWithDots returns the runs of a text. It joins words that have only a dot between them.
func runsWithDots(text string) (list []run) {
	for r := range runsOf(text) {
		if len(list) > 0 {
			previous := &list[len(list)-1]
			between := text[previous.start+len(previous.text) : r.start]
			if previous.kind == letter && r.kind == letter && between == "." {
				previous.text = text[previous.start : r.start+len(r.text)]
				continue
			}
		}
		list = append(list, r)
	}
	return list
}

// Empty reports whether the query has no words and no phrases.
func (q Query) Empty() bool { return len(q.words) == 0 && len(q.phrases) == 0 }

// Terms returns the terms to look up. Every match has all partTerms. A WholeMatch also has all wholeTerms.
func (q Query) Terms() (partTerms, wholeTerms []Term) {
	wordsAndPhrases := max(1, len(q.words)+len(q.phrases))
	perWord := max(2, maxTerms/wordsAndPhrases) // they share maxTerms, but each gets at least 2
	for _, w := range q.words {
		required, ifWhole := w.terms()
		partTerms = append(partTerms, sample(required, perWord)...)
		wholeTerms = append(wholeTerms, ifWhole...)
	}
	for _, p := range q.phrases {
		partTerms = append(partTerms, sample(p.terms(), perWord)...)
	}
	return sortUnique(partTerms), sortUnique(wholeTerms)
}

// terms returns the terms that every matching text has (required), and those that a text with w as a whole word also has
// (ifWhole). A match may have other letters before and after w: 1.2.3 matches v1.2.3.
func (w word) terms() (required, ifWhole []Term) {
	if w.kind == dense {
		return denseTerms([]rune(w.text)), nil
	}
	lettersMayPrecede := utf8.RuneCountInString(w.text) > 2 // words of one or two letters match only the beginning of a word
	parts := strings.Split(w.text, ".")
	for i, part := range parts {
		isFirst, isLast := i == 0, i == len(parts)-1
		ofPart, optional := wordTerms(part, lettersMayPrecede && isFirst, isLast /* lettersMayFollow */)
		required, ifWhole = append(required, ofPart...), append(ifWhole, optional...)
	}
	// "walking" also matches "walked". So of wal, alk, lki, kin and ing, only wal and alk, from the root, are required.
	root := w.root()
	if before, _, found := strings.Cut(w.text, root); found && root != w.text { // an earlier version may spell the root otherwise
		first := utf8.RuneCountInString(before)
		end := first + utf8.RuneCountInString(root) - 2 // n letters have n-2 trigrams; a root has at least three letters
		ifWhole = slices.Concat(ifWhole, required[:first], required[end:])
		required = required[first:end]
	}
	return required, ifWhole
}

// root returns the part of the word that its forms in all languages have. If there are several roots, they all begin the word.
func (w word) root() string {
	shortest := cmp.Or(w.short.root, w.stem.text, w.text)
	for _, f := range w.forms {
		if len(f.root) < len(shortest) {
			shortest = f.root
		}
	}
	return shortest
}

// denseTerms returns a term for each pair of neighbours, or one for a lone character.
func denseTerms(r []rune) (terms []Term) {
	if len(r) == 1 {
		return []Term{termOf(r[0], single, single)} // termOf needs three runes; single and pair are fillers that no text has
	}
	for i := range len(r) - 1 {
		terms = append(terms, termOf(r[i], r[i+1], pair))
	}
	return terms
}

// wordTerms returns the terms of a word. The term of an edge is optional if a matching text may have more letters there.
// For "cafe" with only lettersMayFollow, _ca, caf and afe are required. fe_ is optional, because "cafes" lacks it.
func wordTerms(word string, lettersMayPrecede, lettersMayFollow bool) (required, optional []Term) {
	chars := slices.Concat([]rune{edge}, []rune(word), []rune{edge})
	if len(chars) == 3 { // _x_, a word of one letter: add the term __x, which longer words that begin with x also have
		chars = slices.Insert(chars, 0, edge)
	}
	for i := range len(chars) - 2 {
		term := termOf(chars[i], chars[i+1], chars[i+2])
		atWordStart, atWordEnd := chars[i] == edge, i == len(chars)-3
		if lettersMayPrecede && atWordStart || lettersMayFollow && atWordEnd {
			optional = append(optional, term)
		} else {
			required = append(required, term)
		}
	}
	return required, optional
}

// sample returns at most n elements, evenly distributed over the list. n is at least 2.
func sample(list []Term, n int) []Term {
	if len(list) <= n {
		return list
	}
	chosen := make([]Term, n)
	for i := range chosen {
		chosen[i] = list[i*(len(list)-1)/(n-1)]
	}
	return chosen
}

func sortUnique(list []Term) []Term {
	slices.Sort(list)
	return slices.Compact(list)
}

// Match compares the query with a folded text.
func (q Query) Match(folded string) Match {
	if q.Empty() {
		return NoMatch
	}
	worst := WholeMatch
	for _, w := range q.words {
		if worst = min(worst, w.match(folded)); worst == NoMatch {
			return NoMatch
		}
	}
	for _, p := range q.phrases {
		if !p.isIn(folded) {
			return NoMatch
		}
	}
	return worst
}

func (w word) match(text string) Match {
	match := w.find(text)
	hasForm := func(f wordForms) bool { return f.isIn(text) }
	if match == NoMatch && (w.stem.isIn(text) || w.short.isIn(text) || slices.ContainsFunc(w.forms, hasForm)) {
		return PartMatch
	}
	return match
}

// find returns the best match among all places where the text has the letters of the word.
func (w word) find(text string) Match {
	best := NoMatch
	for from := 0; ; {
		i := strings.Index(text[from:], w.text)
		if i < 0 {
			return best
		}
		if w.kind == dense {
			return WholeMatch
		}
		start := from + i
		end := start + len(w.text)
		before, _ := utf8.DecodeLastRuneInString(text[:start])
		after, _ := utf8.DecodeRuneInString(text[end:])
		beginsWord := start == 0 || kindOf(before) != letter
		endsWord := end == len(text) || kindOf(after) != letter
		switch {
		case beginsWord && endsWord:
			return WholeMatch
		case beginsWord || utf8.RuneCountInString(w.text) > 2: // shorter words match only the beginning of a word
			best = PartMatch
		}
		_, step := utf8.DecodeRuneInString(text[start:])
		from = start + step // search again one character later
	}
}
