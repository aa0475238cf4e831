package protocol

import "testing"

func TestShorten(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		text                 string
		limit                int
		truncated, shortened string
	}{
		{"", 3, "", ""},
		{"abc", 3, "abc", "abc"},
		{"abcd", 3, "abc", "ab…"},
		{"äöü", 3, "äöü", "äöü"},
		{"🐦🐦🐦🐦", 3, "🐦🐦🐦", "🐦🐦…"},
		{"ab", 1, "a", "…"},
		{"ab", 0, "", ""},
		{"ab", -1, "", ""},
	} {
		truncated, shortened := Truncate(c.text, c.limit), Shorten(c.text, c.limit)
		if truncated != c.truncated || shortened != c.shortened {
			t.Errorf("%q to %d: got %q and %q, want %q and %q", c.text, c.limit, truncated, shortened, c.truncated, c.shortened)
		}
	}
}
