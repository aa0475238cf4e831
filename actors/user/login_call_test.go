package user

import (
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func TestEndedLoginMustReachItsCalls(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	reachable, cutOff := protocol.CommunityID{1}, protocol.CommunityID{2} // the harness takes all actors for communities
	w.answerCommunity = func(room protocol.CommunityID) turn.Answer {
		if room == cutOff {
			return turn.Answer{Err: protocol.ErrUnavailable}
		}
		return turn.Answer{}
	}
	joinAndLogOut := func(room protocol.CommunityID) error {
		w.exec(`INSERT INTO voice_member (user_id, room_id, joined_at) VALUES ($1, $2, now())`, w.s.id, room)
		return w.run(w.s.leaveCalls(w.turn(), &protocol.LeaveCalls{OnlyOfEndedLogins: true})).err
	}
	if err := joinAndLogOut(reachable); err != nil {
		t.Errorf("the room answers: %v", err)
	}
	if err := joinAndLogOut(cutOff); !errors.Is(err, protocol.ErrNotConfirmed) {
		t.Errorf("one of two rooms is cut off: %v", err)
	}
}
