package conversation

import (
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// A deleted conversation refuses requests and ignores messages.
func TestDeletedConversation(t *testing.T) {
	alice := protocol.UserID{2}
	s := stateWithoutDB()
	s.rules.(*testRules).deleted = true
	s.Clear()
	lease := turn.Turn{Caller: protocol.Caller{UserID: alice, Owner: true}}
	if _, err := ifExists((*State).listMessages)(s, lease, protocol.ListMessages{}); !errors.Is(err, errDeleted) {
		t.Errorf("list: %v", err)
	}
	if out, err := s.publishTyping(lease, &protocol.Typing{User: alice, Active: true}); err != nil || len(out.Events) > 0 {
		t.Errorf("typing: %+v %v", out, err)
	}
}

func TestTypingDuringTimeout(t *testing.T) {
	alice := protocol.UserID{2}
	s := stateWithoutDB()
	s.rules.(*testRules).timeout[alice] = 100
	if out, err := s.publishTyping(turn.Turn{Now: 1}, &protocol.Typing{User: alice, Active: true}); err != nil || len(out.Events) > 0 {
		t.Errorf("%+v %v", out, err)
	}
}

func TestTyping(t *testing.T) {
	alice, bob := protocol.UserID{2}, protocol.UserID{3}
	conn := protocol.ConnID{4}
	s := stateWithoutDB()
	var published []string
	for _, c := range []struct {
		at     protocol.Instant
		user   protocol.UserID
		active bool
	}{
		{0, alice, true}, {499, alice, true}, {500, alice, true}, {501, bob, true},
		{502, alice, false}, {503, alice, false}, {504, alice, true},
	} {
		out, err := s.publishTyping(turn.Turn{Now: 10_000 + c.at}, &protocol.Typing{User: c.user, Conn: conn, Active: c.active})
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range out.Events {
			if e.Name != "userTyping" || e.Except != conn || e.Seq != 0 || e.Topics[0] != s.topic() {
				t.Errorf("event %+v", e)
			}
			published = append(published, string(e.Payload))
		}
	}
	payload := func(u protocol.UserID, active string) string {
		return `{"userId":"` + u.String() + `","channelId":"` + s.channel.String() + `","isTyping":` + active + `}`
	}
	want := []string{payload(alice, "true"), payload(alice, "true"), payload(bob, "true"), payload(alice, "false"), payload(alice, "true")}
	if !slices.Equal(published, want) {
		t.Errorf("events %v\nwant %v", published, want)
	}
}

func TestTypingIsCapped(t *testing.T) {
	s := stateWithoutDB()
	for i, c := range []struct {
		at                protocol.Instant
		user              byte
		active, published bool
	}{
		{0, 1, true, true}, {0, 2, true, true}, {0, 3, true, true}, {0, 4, true, true}, {0, 5, true, true},
		{1, 6, true, false}, {2, 6, false, false}, // no one has seen this user start
		{3000, 1, true, true}, {3000, 2, false, true}, // the five go on
		{3999, 6, true, false}, {4000, 6, true, true}, // a second after user 2 has stopped
		{7999, 7, true, false}, {8000, 7, true, true}, // users 3 to 5 have expired
	} {
		out, err := s.publishTyping(turn.Turn{Now: 10_000 + c.at}, &protocol.Typing{User: protocol.UserID{c.user, 1}, Active: c.active})
		if published := len(out.Events) > 0; err != nil || published != c.published {
			t.Errorf("step %d, %+v: published %v, error %v", i, c, published, err)
		}
	}
}
