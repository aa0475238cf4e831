package fulltext

import (
	"regexp"
	"slices"
	"strings"
)

// stopWords are frequent English words, and the letters after the apostrophe of words such as "it's" and "don't". A
// query ignores them if it has other words.
var stopWords = setOf(`i me my myself we our ours ourselves you your yours yourself yourselves he him his himself she her hers
	herself it its itself they them their theirs themselves what which who whom this that these those am is are was were
	be been being have has had having do does did doing a an the and but if or because as until while of at by for with
	about against between into through during before after above below to from up down in out on off over under again
	further then once here there when where why how all any both each few more most other some such no nor not only own
	same so than too very s t can will just don should now`)

// endings are removed from an English word to find its stem. stemOf removes only the first match, so their order matters.
var endings = []string{"ings", "ing", "edly", "ed", "es", "s", "ly", "e"}

const (
	minStem  = 4 // minimum number of letters in a stem
	minYStem = 3 // the same for words in -y: "cit" of "city" is long enough, because y or ie must follow it
)

// stem is the beginning that all forms of an English word share. The zero stem matches nothing.
type stem struct {
	text string
	// endsWithY is true if y or ie must follow the text: difficulty and difficulties have the stem difficult.
	endsWithY bool
}

// stemOf returns the stem of a folded word: "plan" for "planned". The stem is zero if the word is short or not English.
// It is also zero for words such as "class" and "plan", which need no stem, because their other forms contain them.
func stemOf(word string) stem {
	if !isASCII(word) || strings.ContainsAny(word, "0123456789_.") || strings.HasSuffix(word, "ss") {
		return stem{}
	}
	for _, ending := range []string{"ies", "ied", "y"} {
		rest, found := strings.CutSuffix(word, ending)
		if !found || len(rest) < minYStem {
			continue
		}
		last := rest[len(rest)-1]
		isVowel := strings.ContainsRune("aeiou", rune(last)) // as in "day"
		isAdverb := ending == "y" && last == 'l'             // as in "slowly"
		if !isVowel && !isAdverb {
			return stem{text: rest, endsWithY: true}
		}
	}
	for _, ending := range endings {
		rest, found := strings.CutSuffix(word, ending)
		if !found || len(rest) < minStem {
			continue
		}
		n := len(rest)
		doubledByEnding := rest[n-1] == rest[n-2] && ending != "s" && ending != "e" // as in "planned", but not in "skills"
		if doubledByEnding && n-1 >= minStem {
			rest = rest[:n-1]
		}
		return stem{text: rest}
	}
	return stem{}
}

// isIn reports whether a word of text begins with the stem.
func (s stem) isIn(text string) bool {
	if s.text == "" {
		return false
	}
	for r := range runsOf(text) {
		rest, ok := strings.CutPrefix(r.text, s.text)
		if ok && (!s.endsWithY || strings.HasPrefix(rest, "y") || strings.HasPrefix(rest, "ie")) {
			return true
		}
	}
	return false
}

// shortForms are the forms of an English word whose stem has three letters. Too many other words begin with those, so only
// whole words count.
type shortForms struct {
	root    string
	endings []string
}

var (
	shortWord = regexp.MustCompile(`^([a-z]{3})([bdgmnprt]?)(s|d|e|es|ed|ing)$`)
	// closedSyllable matches a root that doubles its last letter before an ending, unless a silent e follows: hopping, hoping.
	closedSyllable = regexp.MustCompile(`[^aeiou][aeiou][^aeiouwxy]$`)
	onlyLooksShort = setOf(`news this thus does lens seed feed heed weed teed hers ours`)
)

func shortFormsOf(word string) shortForms {
	parts := shortWord.FindStringSubmatch(word)
	if parts == nil || onlyLooksShort[word] || !strings.ContainsAny(parts[1], "aeiouy") {
		return shortForms{}
	}
	root, last, doubled, ending := parts[1], parts[1][2:], parts[2], parts[3]
	switch isClosed := closedSyllable.MatchString(root); {
	case isClosed && (doubled == "" && ending == "s" || doubled == last && (ending == "ed" || ending == "ing")):
		return shortForms{root, []string{"", "s", last + "ed", last + "ing"}} // bugs, running
	case doubled != "", ending == "d" && last != "e":
		return shortForms{}
	case isClosed:
		return shortForms{root, []string{"e", "es", "ed", "ing"}} // vote, saved
	case last == "e":
		return shortForms{root, []string{"", "s", "d", "ing"}} // used, sees
	case ending == "e":
		return shortForms{root, []string{"es", "ed", "ing"}} // edge
	}
	return shortForms{root, []string{"", "e", "s", "es", "ed", "ing"}} // asked, fixes
}

func (f shortForms) isIn(text string) bool {
	if f.root == "" || !strings.Contains(text, f.root) {
		return false
	}
	for r := range runsOf(text) {
		if ending, ok := strings.CutPrefix(r.text, f.root); ok && slices.Contains(f.endings, ending) {
			return true
		}
	}
	return false
}
