package locales

import (
	"strings"

	"golang.org/x/text/language"
)

// maxInput limits a tag or a header in bytes.
const maxInput = 256

// Match returns the language that is closest to a tag, or English.
func Match(tag string) *Language { return embedded.match(tag) }

// MatchHeader returns the most wanted language of an Accept-Language header that has a match, or English.
func MatchHeader(header string) *Language { return embedded.matchHeader(header) }

func (all languages) match(tag string) *Language {
	if tag == "" || len(tag) > maxInput {
		return all[0]
	}
	for _, l := range all {
		if strings.EqualFold(l.Tag, tag) {
			return l
		}
	}
	return all.firstOf(language.Make(tag))
}

func (all languages) matchHeader(header string) *Language {
	if len(header) > maxInput {
		header = header[:max(0, strings.LastIndexByte(header[:maxInput], ','))]
	}
	wanted, _, _ := language.ParseAcceptLanguage(header) // a malformed header wants nothing
	return all.firstOf(wanted...)
}

func (all languages) firstOf(wanted ...language.Tag) *Language {
	for _, tag := range wanted {
		best, bestScore := all[0], 0
		for _, l := range all {
			if score := closeness(tag, l.parsed); score > bestScore {
				best, bestScore = l, score
			}
		}
		if bestScore > 0 {
			return best
		}
	}
	return all[0]
}

// closeness is 0 unless language and script agree. language.Matcher would also offer other scripts and neighboring languages.
func closeness(wanted, offered language.Tag) int {
	wantedBase, _, wantedRegion := wanted.Raw()
	base, _, region := offered.Raw()
	wantedScript, _ := wanted.Script() // the likely one, if the tag names none
	script, _ := offered.Script()
	switch {
	case base != wantedBase || script != wantedScript:
		return 0
	case region == wantedRegion:
		return 3
	case region == language.Region{}:
		return 2
	}
	return 1
}
