package apidocs

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestFirstSentence(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                                      "",
		"Pins a message.":                       "Pins a message.",
		"Pins a message. It stays.":             "Pins a message.",
		"Is like `user.get`. `id` is a name.":   "Is like `user.get`.",
		"Finds files, e.g. of 1.5 MB. Is slow.": "Finds files, e.g. of 1.5 MB.",
	} {
		if got := firstSentence(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// TestTablesNameWhatExists fails when a field or operation is renamed, but its entry in a table is not.
func TestTablesNameWhatExists(t *testing.T) {
	t.Parallel()
	for name := range socketDifferences {
		if !slices.ContainsFunc(protocol.Operations(), func(op *protocol.Operation) bool { return op.Name == name }) {
			t.Errorf("socketDifferences has %s, but there is no such operation", name)
		}
	}
	raw, err := AsyncAPI(Config{Operations: protocol.Operations(), SocketLimits: func(protocol.RateClass) string { return "" }})
	if err != nil {
		t.Fatal(err)
	}
	for key, text := range sessionFields {
		if quoted, _ := json.Marshal(text); !strings.Contains(string(raw), string(quoted)) {
			t.Errorf("sessionFields has %s, but no frame has that field", key)
		}
	}
}
