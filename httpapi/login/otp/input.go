package otp

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// normalize removes what typing or pasting adds to a code: spaces, dashes, lower case and full-width forms.
func normalize(typed string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToUpper(r)
		}
		return -1
	}, width.Fold.String(typed))
}

// Reading is one way to understand what a user has typed into a password field.
type Reading struct {
	Password string
	Code     string // empty: none
}

// appendedCode needs the dashes of a backup code, because every long password would match otherwise.
var appendedCode = regexp.MustCompile(`(\d{3} ?\d{3}|([[:alnum:]]{4}-){5}[[:alnum:]]{4}) ?$`)

const maxAppended = 32 // bytes; more than appendedCode can match

// Readings returns up to three readings of a password that may end with a code, with or without a space between them.
// The first is always the whole text.
func Readings(typed string) []Reading {
	readings := []Reading{{Password: typed}}
	code := appendedCode.FindString(typed[max(0, len(typed)-maxAppended):])
	if code == "" {
		return readings
	}
	password := strings.TrimSuffix(typed, code)
	if trimmed, hasSpace := strings.CutSuffix(password, " "); hasSpace {
		readings = append(readings, Reading{trimmed, code})
	}
	return append(readings, Reading{password, code})
}
