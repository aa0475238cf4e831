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
		if len(p) > 0 && len(q.phrases) < maxWords { // maxWords limits both the number of phrases and their length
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
		const lettersMayPrecede, lettersMayFollow = false, false // a phrase matches only whole words
		required, _ /* optional terms */ := wordTerms(r.text, lettersMayPrecede, lettersMayFollow)
		terms = append(terms, required...)
	}
	return terms
}

func (p phrase) isIn(foldedText string) bool {
	for _, r := range p { // a fast check, which excludes most texts
		if !strings.Contains(foldedText, r.text) {
			return false
		}
	}
	runs := slices.Collect(runsOf(foldedText))
	for i := range len(runs) - len(p) + 1 {
		if p.matches(runs[i : i+len(p)]) {
			return true
		}
	}
	return false
}

// matches compares the phrase with the same number of runs of a text. Words must be equal. Dense runs may go on before
// and after the phrase: the phrase "京 go 大" matches the text "東京 go 大学".
func (p phrase) matches(runs []run) bool {
	for i, want := range p {
		got := runs[i]
		if got.kind != want.kind {
			return false
		}
		isFirst, isLast := i == 0, i == len(p)-1
		var ok bool
		switch {
		case want.kind == letter, !isFirst && !isLast: // a word (a run of letters), or a dense run in the middle of the phrase
			ok = got.text == want.text
		case isFirst && isLast:
			ok = strings.Contains(got.text, want.text)
		case isFirst:
			ok = strings.HasSuffix(got.text, want.text)
		default:
			ok = strings.HasPrefix(got.text, want.text)
		}
		if !ok {
			return false
		}
	}
	return true
}
