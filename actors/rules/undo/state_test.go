package undo

import (
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestOldListKeepsLaterChanges(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, before, after, present, want string }{
		{"removed", `["b"]`, ``, `["a","c"]`, `["a","c","b"]`},
		{"added", ``, `["b"]`, `["a","b","c"]`, `["a","c"]`},
		{"put back by hand", `["b"]`, ``, `["b","a"]`, `["b","a"]`},
		{"edited", `[{"id":"1","n":"x"}]`, `[{"id":"1","n":"y"}]`, `[{"id":"1","n":"y"},{"id":"2"}]`, `[{"id":"1","n":"x"},{"id":"2"}]`},
		{"reordered, then one added", `["a","b"]`, `["b","a"]`, `["b","new","a"]`, `["a","new","b"]`},
		{"reordered, then one deleted", `["a","b","c"]`, `["c","b","a"]`, `["c","a"]`, `["a","c"]`},
		{"reordered again", `["a","b","c"]`, `["c","b","a"]`, `["b","c","a"]`, `["b","c","a"]`},
	} {
		change := protocol.AuditChange{Before: []byte(c.before), After: []byte(c.after)}
		if got, _ := json.Marshal(oldList(decode([]byte(c.present)), change)); string(got) != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}
