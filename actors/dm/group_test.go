package dm

import (
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Only members may use a group. Neither permissions nor being an owner of the instance help others.
func TestAuthorize(t *testing.T) {
	s := &State{group: &persistence.Group{Members: []protocol.UserID{alice, bob}}}
	all := protocol.EveryAction()
	for _, op := range []*protocol.Operation{&protocol.MessageSend.Operation, &protocol.MessageGet.Operation, &protocol.MessageDeleteByModerator.Operation} {
		for name, c := range map[string]struct {
			caller protocol.Caller
			want   bool
		}{
			"member":                {protocol.Caller{UserID: alice}, true},
			"outsider":              {protocol.Caller{UserID: carol, Actions: all}, false},
			"owner of the instance": {protocol.Caller{UserID: carol, Owner: true, Actions: all}, false},
			"owner and member":      {protocol.Caller{UserID: bob, Owner: true}, true},
		} {
			if v := s.authorize(turn.Turn{Caller: c.caller}, op); v.Allowed != c.want || v.Ask != nil {
				t.Errorf("%s, %s: %+v", op.Name, name, v)
			}
			if err := s.CheckStillAllowed(c.caller, op.Permission); (err == nil) != c.want || err != nil && !errors.Is(err, protocol.ErrForbidden) {
				t.Errorf("%s, %s, second check: %v", op.Name, name, err)
			}
		}
	}
	for op, want := range map[*protocol.Operation]*protocol.Error{
		&protocol.DirectGet.Operation: protocol.ErrNotInGroup, &protocol.MessagePin.Operation: errPin,
		&protocol.MessageUnpin.Operation: errUnpin, &protocol.MessageDeleteByModerator.Operation: errModerate,
	} {
		if v := s.authorize(turn.Turn{Caller: protocol.Caller{UserID: carol, Owner: true}}, op); v.Allowed || v.Err != want {
			t.Errorf("owner of the instance, %s: %+v", op.Name, v)
		}
	}
	missing := &State{}
	if missing.authorize(turn.Turn{Caller: protocol.Caller{UserID: alice, Owner: true}}, &protocol.MessageGet.Operation).Allowed {
		t.Error("a request to a missing group is allowed")
	}
}

func TestBlockedPair(t *testing.T) {
	s := &State{group: &persistence.Group{}}
	if err := errors.Join(s.CheckSend(turn.Turn{}, 0), s.CheckChange(turn.Turn{})); err != nil {
		t.Errorf("without a block: %v", err)
	}
	s.group.Blocked = true
	if err := s.CheckSend(turn.Turn{}, 0); !errors.Is(err, errBlocked) {
		t.Errorf("send: %v", err)
	}
	if err := s.CheckChange(turn.Turn{}); !errors.Is(err, errBlocked) {
		t.Errorf("change: %v", err)
	}
}
