package media

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestRoomNameKeepsNodeAndExpiry(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		want := testRoom{node: rapid.String().Draw(t, "node"), expires: time.Unix(rapid.Int64Range(0, 1<<40).Draw(t, "expires"), 0)}
		if got, isTest := parseTestRoom(want.newName()); !isTest || got != want {
			t.Fatalf("got %v, %v; want %v", got, isTest, want)
		}
	})
}

func FuzzTestRoomIsNoCall(f *testing.F) {
	f.Add(testRoom{node: "a_b"}.newName())
	f.Add(protocol.NewID[protocol.AnyID]().String())
	f.Fuzz(func(t *testing.T, name string) {
		_, isTest := parseTestRoom(name)
		if _, err := protocol.ParseID[protocol.AnyID](name); isTest && err == nil {
			t.Errorf("%q names both a test and a call", name)
		}
	})
}

func TestRenewedTokenDoesNotExtendTest(t *testing.T) {
	token := &sfu.Token{Room: testRoom{node: "a", expires: time.Now().Add(-time.Second)}.newName()}
	if _, err := New(Config{}).locateRoom(t.Context(), token); !protocol.HasCode(err, protocol.CodeForbidden) {
		t.Errorf("got %v, want forbidden", err)
	}
}
