package cluster

import (
	"encoding/hex"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// In release 1fa4d355, a protocol.ActionSet is a uint64.
type releasedAccess struct {
	Actions uint64 `json:"a"`
	Member  bool   `json:"m"`
}

func decodeHex[T any](t *testing.T, text string) (v T, err error) {
	t.Helper()
	b, err := hex.DecodeString(text)
	if err != nil {
		t.Fatal(err)
	}
	err = decoder.Unmarshal(b, &v)
	return v, err
}

func TestActionSetFromReleasedNode(t *testing.T) {
	access, err := decodeHex[protocol.Access](t, "a66175500100000000000000000000000000000061611b0080000000800000616df5617400"+
		"6173a5616350000000000000000000000000000000006173006170f46178f46176f4617607")
	actions := protocol.NewActionSet(protocol.ActionReadMessage, protocol.ActionMuteParticipant)
	if want := (protocol.Access{User: protocol.UserID{1}, Actions: actions, Member: true, Version: 7}); err != nil || access != want {
		t.Errorf("got %+v, %v, want %+v", access, err, want)
	}
	caller, err := decodeHex[protocol.Caller](t, "a8665573657249445001000000000000000000000000000000654f776e6572f4"+
		"67416374696f6e7318206753657373696f6e500000000000000000000000000000000065546f6b656e5000000000000000000000000000000000"+
		"64436f6e6e5000000000000000000000000000000000674164647265737360654167656e7460")
	actions = protocol.NewActionSet(protocol.ActionDeleteUser)
	if want := (protocol.Caller{UserID: protocol.UserID{1}, Actions: actions}); err != nil || caller != want {
		t.Errorf("got %+v, %v, want %+v", caller, err, want)
	}
	for bit := range protocol.Action(64) { // integers of every length
		got, err := transcode[protocol.Access](releasedAccess{Actions: 1 << bit})
		if err != nil || got.Actions != protocol.NewActionSet(bit) {
			t.Errorf("bit %d: got %v, %v", bit, got.Actions, err)
		}
	}
}

func transcode[To any](from any) (to To, err error) {
	b, err := encoder.Marshal(from)
	if err == nil {
		err = decoder.Unmarshal(b, &to)
	}
	return to, err
}

// A released node gets the actions that fit into its 64 bits, and a current one gets all.
func TestActionSetToNodes(t *testing.T) {
	for _, c := range []struct {
		actions  []protocol.Action
		released uint64
	}{
		{nil, 0},
		{[]protocol.Action{1, 55, 63}, 1<<1 | 1<<55 | 1<<63},
		{[]protocol.Action{64}, 0},
		{[]protocol.Action{23, 65}, 1 << 23}, // alone, bit 65 would be the tag of a bignum
		{[]protocol.Action{23, 64, 90, 126}, 1 << 23},
	} {
		sent := protocol.Access{Actions: protocol.NewActionSet(c.actions...), Member: true}
		if got, err := transcode[releasedAccess](sent); err != nil || got != (releasedAccess{c.released, true}) {
			t.Errorf("%d: a released node gets %+v, %v", c.actions, got, err)
		}
		if got, err := transcode[protocol.Access](sent); err != nil || got != sent {
			t.Errorf("%d: a current node gets %+v, %v", c.actions, got, err)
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
