package rules_test

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
)

func TestHideSpoilers(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                                  "",
		"a || b":                            "a || b",
		"||x||":                             "•••",
		"Ann ||wins||, Bob ||loses it||.":   "Ann •••, Bob •••.",
		"so ||two\nlines|| end":             "so ••• end",
		"so || with spaces || end":          "so ••• end",
		"a || b ||secret|| end":             "a ••• end",
		"a || b ||secret|| c || d":          "a ••• d",
		"so ||this || that|| end":           "so ••• end",
		"so ||one ||two|| three|| end":      "so ••• end",
		"`a||b`||secret||`c||d`":            "`a•••d`",
		`so ||one \|| two \|| three|| end`:  "so ••• end",
		"**||a**||secret||b||":              "**•••",
		"so |||secret||| and ||more|| else": "so ••• else",
	} {
		if got := rules.HideSpoilers(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
