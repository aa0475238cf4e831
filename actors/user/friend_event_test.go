package user

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// Both users of a friendship are notified of each change, on whatever node their devices are.
func TestFriendshipEvents(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ada, bob := w.s.user.ID, w.newUser("bob")
	want := func(r result, events ...string) {
		t.Helper()
		if r.err != nil {
			t.Fatal(r.err)
		}
		names := map[protocol.UserID]string{ada: "ada", bob: "bob"}
		var got []string
		for _, e := range r.events {
			if e.IsOnlyForSemaphore() {
				continue
			}
			var p struct {
				protocol.FriendshipUpdated
				Blocked *bool
			}
			if err := json.Unmarshal(e.Payload, &p); err != nil {
				t.Fatal(err)
			}
			line := names[protocol.UserID(e.Topics[0].ID)] + ": " + names[p.UserID]
			if p.Status != nil {
				line += " " + *p.Status
			}
			if p.Direction != nil {
				line += " " + *p.Direction
			}
			if p.Blocked != nil && *p.Blocked {
				line += " blocked"
			}
			got = append(got, line)
		}
		if !slices.Equal(got, events) {
			t.Fatalf("events = %q, want %q", got, events)
		}
	}
	id := func(r result) protocol.FriendshipID { return r.reply.(*protocol.Friendship).ID }

	asked := w.requestFriend(ada, bob)
	want(asked, "ada: bob PENDING sent", "bob: ada PENDING received")
	want(w.as(bob, func(s *State) (turn.Outcome, error) {
		return s.acceptFriend(w.turn(), protocol.AcceptFriend{ID: id(asked)})
	}), "ada: bob ACCEPTED", "bob: ada ACCEPTED")
	want(w.as(bob, func(s *State) (turn.Outcome, error) {
		return s.removeFriend(w.turn(), protocol.RemoveFriend{ID: id(asked)})
	}), "ada: bob", "bob: ada")
	asked = w.requestFriend(ada, bob)
	want(w.as(bob, func(s *State) (turn.Outcome, error) {
		return s.declineFriend(w.turn(), protocol.DeclineFriend{ID: id(asked)})
	}), "ada: bob", "bob: ada")
	w.requestFriend(ada, bob)
	want(w.as(bob, func(s *State) (turn.Outcome, error) {
		return s.blockUser(w.turn(), protocol.BlockUser{UserID: ada})
	}), "ada: bob", "bob: ada", "bob: ada blocked")
	want(w.as(bob, func(s *State) (turn.Outcome, error) {
		return s.unblockUser(w.turn(), protocol.UnblockUser{UserID: ada})
	}), "bob: ada")
}
