package names_test

import (
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/names"
)

func TestClean(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"  General ":                  "General",
		"Ju\u0308rgen":                "Jürgen",
		"two\r\nlines\tand\u2028more": "two lines and more",
		"a\u00a0b\u3000c":             "a b c",
		"\u200b\u2060\ufeff\u00ad":    "",
		"\u200d\u200c":                "",
		"\u3164 \u2800\ufffc":         "",
		"\u0301":                      "",
		"\ufe0f":                      "",
		"ad\u200bmin":                 "admin",
		"ad\u200dmin":                 "admin",
		"\u202egpj.exe\u202c":         "gpj.exe",
		"\u2066x\u2069\u200e":         "x",
		"nul\x00 bell\x07":            "nul bell",
		"👩\u200d💻 dev":                "👩\u200d💻 dev",
		"👩🏽\u200d🚀":                   "👩🏽\u200d🚀",
		"🏳\ufe0f\u200d🌈":              "🏳\ufe0f\u200d🌈",
		"❤\ufe0f":                     "❤\ufe0f",
		"🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f": "🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f",
		"x\U000e0067":   "x",
		"می\u200cخواهم": "می\u200cخواهم",
		"क्\u200dष":     "क्\u200dष",
		"ന്\u200d":      "ന്\u200d",
		"\xff":          "\ufffd",
		"東京":            "東京",
		"안녕":            "안녕",

		// Without the zero-width space, the accent moves between the virama and the non-joiner.
		"\u1161\u0301\u200b\u094d\u200c": "\u1161\u094d\u0301",
	} {
		if got := names.Clean(name); got != want {
			t.Errorf("Clean(%+q) = %+q, want %+q", name, got, want)
		}
	}
	if got := names.Readable("my  song\u202e.mp3"); got != "my  song.mp3" {
		t.Errorf("Readable returned %q", got)
	}
}

// TestCleanIsStable checks with random names that the result of Clean is in order, and that
// cleaning it again changes nothing.
func TestCleanIsStable(t *testing.T) {
	t.Parallel()
	runes := rapid.OneOf(rapid.Rune(), rapid.SampledFrom([]rune(" \n\u0301\u0308\u200b\u200c\u200d\u202e\ufe0f\u094d\U000e0067\U000e007f🏴👩💻🏽aueبक가ᅡ")))
	testenv.Check(t, func(t *rapid.T) {
		// Repetition makes runs of more than 30 accents, which normalisation divides with an invisible character.
		repeated := strings.Repeat(rapid.StringOfN(runes, 0, 4, -1).Draw(t, "repeated"), rapid.IntRange(0, 40).Draw(t, "times"))
		name := names.Clean(rapid.StringOfN(runes, 0, 12, -1).Draw(t, "start") + repeated)
		if again := names.Clean(name); again != name {
			t.Fatalf("Clean(%+q) = %+q, want no change", name, again)
		}
		if !norm.NFC.IsNormalString(name) {
			t.Fatalf("%+q is not in composed form", name)
		}
		for _, r := range name {
			reversesOrder := r >= 0x202a && r <= 0x202e || r >= 0x2066 && r <= 0x2069
			if unicode.IsControl(r) || reversesOrder {
				t.Fatalf("%+q contains %+q", name, r)
			}
		}
	})
}
