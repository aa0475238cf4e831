package channel

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errNotInAudience = protocol.BadRequest(protocol.ReasonNotInAudience, "The user is not in the audience of this channel")

// isAudience reports whether only a missing permission keeps a user from speaking, and no timeout, hold or unaccepted
// rules. The user's permissions must be cached.
func (s *State) isAudience(c protocol.Caller, now protocol.Instant) bool {
	actions := s.ActionsOf(c)
	return actions.Has(protocol.ActionJoinChannel) && !actions.Has(protocol.ActionSpeak) &&
		s.CheckChange(turn.Turn{Caller: c, Now: now}) == nil
}

// raiseHand, like setSpeaker, only writes to Postgres, from which each reconciliation of the voice room reads.
func (s *State) raiseHand(t turn.Turn, req protocol.RaiseHand) (turn.Outcome, error) {
	if err := s.checkVoiceChannel(); err != nil {
		return turn.Outcome{}, err
	}
	if !req.Raised {
		return s.moveToAudience(t.Caller.UserID)
	}
	if err := s.CheckChange(t); err != nil {
		return turn.Outcome{}, err
	}
	if !s.isAudience(t.Caller, t.Now) {
		return turn.Outcome{}, errNotInAudience
	}
	return turn.Await(func(ctx context.Context) error { return s.db.RaiseHand(ctx, s.id, t.Caller.UserID, t.Now) }, s.replyWhenEnforced)
}

// setSpeaker ignores the order of roles, because it takes nothing away that a role has granted.
func (s *State) setSpeaker(t turn.Turn, req protocol.SetSpeaker) (turn.Outcome, error) {
	if err := s.checkVoiceChannel(); err != nil {
		return turn.Outcome{}, err
	}
	if !req.Speaker {
		return s.moveToAudience(req.UserID)
	}
	return s.withAccess(t, []protocol.UserID{req.UserID}, func(t turn.Turn) (turn.Outcome, error) {
		if !s.isAudience(protocol.Caller{UserID: req.UserID}, t.Now) {
			return turn.Outcome{}, errNotInAudience
		}
		return turn.Await(func(ctx context.Context) error { return s.db.InviteToSpeak(ctx, s.id, req.UserID) }, s.replyWhenEnforced)
	})
}

func (s *State) moveToAudience(user protocol.UserID) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error { return s.db.MoveToAudience(ctx, s.id, user) }, s.replyWhenEnforced)
}
