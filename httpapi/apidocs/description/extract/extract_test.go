package extract

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rookery-chat/rookery/httpapi/apidocs/description"
	"github.com/rookery-chat/rookery/protocol"
)

const sample = `package protocol

type Operation struct{ Name string }

func Define[Request, Reply any](Operation) int { return 0 }
func DefineEvent[Payload any](string) int      { return 0 }

const MaxPins, KindPin = 50, "PIN"

type None struct{}

// PinMessage pins up to MaxPins messages of KindPin, see PinGrant. With Announce, Socket.IO gets EventPinned.
// The actor sends a PinGrant. ListPins shows Pin.PinnedBy.
//
// This is a note.
type PinMessage struct {
	// Announce is false by default.
	Announce bool 'json:"announce"'
	Secret   int  'json:"-"' // only for nodes
}

// PinGrant is only for actors.
type PinGrant struct{}

// Pin is a pinned message.
type Pin struct {
	PinnedBy string 'json:"pinnedBy"' // null: deleted, see PinGrant
}

// Operations.
var (
	MessagePin = Define[PinMessage, []*Pin](Operation{Name: "message.pin"})
	// ListPins returns the pins.
	ListPins = Define[None, None](Operation{Name: "pin.list"})
	// EventPinned needs a PinGrant. Everyone gets it.
	EventPinned = DefineEvent[None]("pinned")
)
`

func TestWhatClientsSeeOfComments(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	source := strings.ReplaceAll(sample, "'", "`")
	if err := os.WriteFile(filepath.Join(dir, "pin.go"), []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	got, err := Descriptions(dir)
	if err != nil {
		t.Fatal(err)
	}
	want := description.Set{
		Operations: map[string]string{
			"message.pin": "Pins up to 50 messages of `PIN`. With `announce`, Socket.IO gets `pinned`. `pin.list` shows `pinnedBy` of Pin.",
			"pin.list":    "Returns the pins.",
		},
		Events: map[string]string{"pinned": ""},
		Types:  map[string]string{"PinMessage.Announce": "False by default.", "Pin": "A pinned message.", "Pin.PinnedBy": "null: deleted"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

var update = flag.Bool("update-descriptions", false, "write descriptions.json")

func TestDescriptionsAreCurrent(t *testing.T) {
	t.Parallel()
	const file = "../descriptions.json"
	set, err := Descriptions("../../../../protocol")
	if err != nil {
		t.Fatal(err)
	}
	want, err := json.MarshalIndent(set, "", "\t")
	if err == nil && *update {
		err = os.WriteFile(file, append(want, '\n'), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(file); err != nil || string(got) != string(want)+"\n" {
		t.Errorf("descriptions.json is not what the comments say: run make web (%v)", err)
	}
}

func TestEveryOperationAndEventHasASentence(t *testing.T) {
	t.Parallel()
	internal := regexp.MustCompile(`\b(actors?|edges?|payload|Postgres|nil|handler)\b`)
	check := func(name, text string) {
		if len(strings.Fields(text)) < 3 || !strings.HasSuffix(text, ".") || internal.MatchString(text) {
			t.Errorf("%s is described as %q: write a comment for the authors of clients, as this package explains", name, text)
		}
	}
	for _, op := range protocol.Operations() {
		check(op.Name, description.Operation(op.Name))
	}
	for name := range protocol.EventPayloads() {
		check(name, description.Event(name))
	}
}
