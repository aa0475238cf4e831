package cluster

import (
	"encoding/hex"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func decodeHex[T any](t *testing.T, text string) (v T, err error) {
	t.Helper()
	b, err := hex.DecodeString(text)
	if err != nil {
		t.Fatal(err)
	}
	err = decoder.Unmarshal(b, &v)
	return v, err
}

// Nodes of the previous release send and expect these bytes.
func TestActionSetBetweenNodes(t *testing.T) {
	for text, actions := range map[string][]protocol.Action{
		"1b0000000000000000":                   nil,
		"1b8080000000000002":                   {1, 55, 63},
		"db80000000000000021b0000000000800000": {23, 65}, // alone, bit 65 would be the tag of a bignum
		"dbc0000000040000011b0000000000000000": {64, 90, 126},
	} {
		set := protocol.NewActionSet(actions...)
		if got, err := encoder.Marshal(set); err != nil || hex.EncodeToString(got) != text {
			t.Errorf("%d is sent as %x, %v, want %s", actions, got, err, text)
		}
		if got, err := decodeHex[protocol.ActionSet](t, text); err != nil || got != set {
			t.Errorf("%s is read as %v, %v, want %d", text, got, err, actions)
		}
	}
}

func TestMalformedActionSet(t *testing.T) {
	for name, text := range map[string]string{
		"negative": "20", "text": "6161", "list": "820102", "bignum": "c24101", "tagged text": "db80000000000000016161",
	} {
		if set, err := decodeHex[protocol.ActionSet](t, text); err == nil {
			t.Errorf("%s was read as %v", name, set)
		}
	}
}
