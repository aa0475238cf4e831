package locales

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/text/feature/plural"
	"golang.org/x/text/unicode/bidi"
)

var placeholder = regexp.MustCompile(`\{\{\w+\}\}`)

var pluralSuffixes = [...]string{
	plural.Other: "_other", plural.Zero: "_zero", plural.One: "_one", plural.Two: "_two", plural.Few: "_few", plural.Many: "_many",
}

// text returns the text of a key. args are pairs of a placeholder's name and its value.
func (l *Language) text(key string, args ...string) string {
	// Isolates between the parts of a time would reverse them in a right-to-left sentence.
	mayIsolate := !strings.HasPrefix(key, "format.")
	return l.fill(cmp.Or(l.texts[key], l.english.texts[key]), mayIsolate, args)
}

// plural is text for a key with plural forms.
//
//nolint:unparam // `make texts` passes args for a plural with more placeholders
func (l *Language) plural(key string, count int, args ...string) string {
	pattern := cmp.Or(l.pluralForm(key, count), l.english.pluralForm(key, count))
	return l.fill(pattern, true /* mayIsolate */, append(args, "count", strconv.Itoa(count)))
}

func (l *Language) pluralForm(key string, count int) string {
	if zero := l.texts[key+"_zero"]; count == 0 && zero != "" {
		return zero
	}
	// Package plural has the rules of CLDR 32, with forms that translations no longer have, such as "many" in Hebrew.
	form := plural.Cardinal.MatchPlural(l.parsed, max(count, 0), 0, 0, 0, 0)
	return cmp.Or(l.texts[key+pluralSuffixes[form]], l.texts[key+"_other"])
}

// fill replaces the placeholders in one pass, so that it never takes part of a value for one.
func (l *Language) fill(pattern string, mayIsolate bool, args []string) string {
	if len(args) == 0 {
		return pattern
	}
	return placeholder.ReplaceAllStringFunc(pattern, func(found string) string {
		for i := 0; i < len(args); i += 2 {
			name, value := args[i], args[i+1]
			if name != strings.Trim(found, "{}") {
				continue
			}
			if mayIsolate && name != "count" && (l.Direction == "rtl" || strings.ContainsFunc(value, isRightToLeft)) {
				return "\u2068" + value + "\u2069"
			}
			return value
		}
		return found
	})
}

func isRightToLeft(r rune) bool {
	properties, _ := bidi.LookupRune(r)
	class := properties.Class()
	return class == bidi.R || class == bidi.AL || class == bidi.RLO || class == bidi.RLE
}
