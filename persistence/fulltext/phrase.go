package fulltext

import (
	"slices"
	"strings"
)

// phrase matches a text that has these runs in this order, with only separators between them.
type phrase []run

// straightenQuotes makes all quotation marks straight. Mobile phones insert curved ones, which differ by language.
var straightenQuotes = strings.NewReplacer(`“`, `"`, `”`, `"`, `„`, `"`, `‟`, `"`, `«`, `"`, `»`, `"`)

// takePhrases adds the phrases of a folded query to q and returns the rest of the query.
func (q *Query) takePhrases(folded string) (rest string) {
	var others strings.Builder
	parts := strings.Split(straightenQuotes.Replace(folded), `"`)
	for i, part := range parts {
		isPhrase := i%2 == 1 && i < len(parts)-1 // between an opening and a closing mark
		if !isPhrase {
			others.WriteString(part + " ")
			continue
		}
		p := slices.Collect(runsOf(part))
		if len(p) > 0 && len(q.phrases) < maxWords {
			q.phrases = append(q.phrases, p[:min(len(p), maxWords)])
		}
	}
	return others.String()
}

// terms returns the terms that every text with the phrase has, including the terms for the edges of its words.
func (p phrase) terms() (terms []Term) {
	for _, r := range p {
		if r.kind == dense {
			terms = append(terms, denseTerms([]rune(r.text))...)
			continue
		}
		required, _ := wordTerms(r.text, false /* letters may precede */, false /* letters may follow */) // whole words only
		terms = append(terms, required...)
	}
	return terms
}

func (p phrase) isIn(text string) bool {
	for _, r := range p { // a fast check, which excludes most texts
		if !strings.Contains(text, r.text) {
			return false
		}
	}
	runs := slices.Collect(runsOf(text))
	for i := range len(runs) - len(p) + 1 {
		if p.equals(runs[i : i+len(p)]) {
			return true
		}
	}
	return false
}

// equals compares the phrase with the same number of runs of a text. Words must be equal. A sequence of dense
// characters in the text may begin before the phrase and end after it.
func (p phrase) equals(runs []run) bool {
	for i, want := range p {
		got := runs[i]
		if got.kind != want.kind {
			return false
		}
		isFirst, isLast := i == 0, i == len(p)-1
		var equal bool
		switch {
		case want.kind == letter, !isFirst && !isLast: // a word (a run of letters), or a dense run in the middle of the phrase
			equal = got.text == want.text
		case isFirst && isLast:
			equal = strings.Contains(got.text, want.text)
		case isFirst:
			equal = strings.HasSuffix(got.text, want.text)
		default:
			equal = strings.HasPrefix(got.text, want.text)
		}
		if !equal {
			return false
		}
	}
	return true
}
