package user

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// A request that an earlier activation stored but did not answer succeeds when it is repeated.
func TestFriendAcceptedTwice(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ada, bob := w.s.user.ID, w.newUser("bob")
	asked := w.requestFriend(ada, bob)
	if asked.err != nil {
		t.Fatal(asked.err)
	}
	id := asked.reply.(*protocol.Friendship).ID
	accept := func(command int64) result {
		return w.as(bob, func(s *State) (turn.Outcome, error) {
			at := w.turn()
			at.Lease.Kind, at.Lease.ID, at.Lease.Command = "user", bob.String(), command
			return s.acceptFriend(at, protocol.AcceptFriend{ID: id})
		})
	}
	for range 2 {
		r := accept(1)
		if r.err != nil || r.reply.(*protocol.Friendship).Status != protocol.FriendAccepted {
			t.Errorf("repeated request: %+v, %v", r.reply, r.err)
		}
	}
	wantError(t, accept(2).err, errNotPending)
}
