package importer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestMattermostTwins: posts of one author in one millisecond are never mistaken for each other in a repeated import.
// A text that ends with "!" is edited, and "a>b" is the post a with the reply b. A first export with one post leaves
// what the first release stored of several.
func TestMattermostTwins(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	cases := []struct {
		first, second, want string
		ambiguous           int
	}{
		{"a b", "b!", "a b", 1},
		{"a b", "b! a", "a b!", 0},
		{"a b", "a b!", "a b!", 0},
		{"a b", "a! b", "a! b", 0},
		{"a b", "b! a!", "a b", 2},
		{"a b c", "c! a", "a b c", 1},
		{"a b", "b>y a>x", "a b a>x b>y", 0},
		{"a b", "b>y", "a b b>y", 0},
		{"a b", "c a", "a b c", 0},
		{"a", "a!", "a!", 0},
		{"a", "b a", "a b", 0},
		{"a", "b! a", "a b!", 0},
		{"a", "b a!", "a! b", 0},
		{"gone b", "b gone", "b", 0},
		{"gone b", "b! gone", "b", 1},
		{"gone", "gone b", "b", 0},
		{"@kim b", "b! @kim", "@kim b!", 0},
	}
	const start = 1600000100000
	var first, second strings.Builder
	ambiguous := 0
	for i, c := range cases {
		write := func(to *strings.Builder, posts string) {
			for p := range strings.FieldsSeq(posts) {
				text, reply, hasReply := strings.Cut(p, ">")
				more := ""
				if strings.HasSuffix(text, "!") {
					more = `,"edit_at":1600000900000`
				}
				if hasReply {
					more += fmt.Sprintf(`,"replies":[{"user":"noa","message":%q,"create_at":%d}]`, reply, start+1000+int(reply[0]))
				}
				fmt.Fprintf(to, `{"type":"post","post":{"team":"club","channel":"roses","user":"mia","message":%q,"create_at":%d%s}}`+"\n",
					text, start+i, more)
			}
		}
		write(&first, c.first)
		write(&second, c.second)
		ambiguous += c.ambiguous
	}
	to := newTargetWithOwner(t)
	importMattermost(t, to, club+first.String())
	execute(t, to, `DELETE FROM message WHERE search_text = 'gone'`)
	for _, lines := range []string{club + second.String(), renamed(club+second.String(), "mia", "mia.b")} {
		report := importMattermost(t, to, lines)
		if !strings.Contains(report, fmt.Sprintf("the texts here stay: %d ", ambiguous)) {
			t.Errorf("the report does not name %d ambiguous edits:\n%s", ambiguous, report)
		}
		for i, c := range cases {
			got := list(t, to.DB, fmt.Sprintf(`
				SELECT concat_ws('>', p.search_text, m.search_text) FROM message m LEFT JOIN message p ON p.id = m.parent_message_id
				WHERE extract(epoch FROM coalesce(p.sent_at, m.sent_at)) * 1000 = %d ORDER BY p.seq NULLS FIRST, m.seq`, start+i))
			if !slices.Equal(got, strings.Fields(c.want)) {
				t.Errorf("%q, then %q: got %q, want %q", c.first, c.second, got, c.want)
			}
		}
	}
}
