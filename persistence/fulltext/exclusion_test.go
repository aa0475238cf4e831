package fulltext_test

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence/fulltext"
)

func TestExclusion(t *testing.T) {
	t.Parallel()
	for list, want := range map[string]struct{ excludes, isRefused bool }{
		"":                       {},
		"art, ,":                 {},
		"kiwi,LÉMON party":       {excludes: true},
		"2024":                   {excludes: true},
		"🔥":                      {excludes: true},
		"kiwi,->":                {isRefused: true},
		strings.Repeat("a,", 10): {},
		strings.Repeat("a,", 11): {isRefused: true},
	} {
		e, err := fulltext.ParseExclusion(list)
		if got := e.Excludes("lemon party 2024 🔥"); got != want.excludes || (err != nil) != want.isRefused {
			t.Errorf("%q: got %v, %v; want %+v", list, got, err, want)
		}
	}
}
