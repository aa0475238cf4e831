package importer_test

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
)

func TestQuote(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ author, text, want string }{
		{"Ada", "Hello", "> **Ada**: Hello\n"},
		{"A*\n*a", "\n> quoted before\nThe answer\nmore", "> **A a**: The answer more\n"},
		{"Ada", "It is ||the gardener|| and ||" + strings.Repeat("he ", 100) + "alone||", "> **Ada**: It is ••• and •••\n"},
		{"Ada", "a || b ||secret||", "> **Ada**: a || b •••\n"},
		{"Ada", "**Run** `*x*` at https://example.org/a_b", "> **Ada**: Run \\*x\\* at https://example.org/a_b\n"},
		{"Ada", strings.Repeat("ä", 101), "> **Ada**: " + strings.Repeat("ä", 100) + "…\n"},
		{"Ada", "", "> **Ada**:\n"},
	} {
		if got := importer.Quote(c.author, c.text); got != c.want {
			t.Errorf("Quote(%q, %q) = %q, want %q", c.author, c.text, got, c.want)
		}
	}
}
