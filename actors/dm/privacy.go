package dm

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// How long, in ms, a group of two relies on what it has read about its members' privacy settings.
const (
	acceptanceExpiry = protocol.Instant(5 * 60_000) // package service reports most changes at once
	refusalExpiry    = protocol.Instant(1000)       // nobody reports that a refusal has ended, as with a new friendship
)

// refreshTimeout is how long a request waits for Postgres before it goes on with the expired refusals.
const refreshTimeout = 2 * time.Second

// checkPrivacy returns an error if the group has two members, and their privacy settings or a ban forbid user to write.
func (s *State) checkPrivacy(user protocol.UserID) error {
	switch {
	case len(s.Members()) != 2:
		return nil
	case slices.Contains(s.group.Refusals.NotAccepted, user):
		return protocol.ErrDMNotAccepted
	case slices.Contains(s.group.Refusals.ByOwnSetting, user):
		return protocol.ErrDMOwnPrivacy
	}
	return nil
}

func (s *State) getRefusal(t turn.Turn, _ protocol.GetDirectRefusal) (turn.Outcome, error) {
	refusal := &protocol.DirectRefusal{}
	if err, isRefused := errors.AsType[*protocol.Error](s.checkPrivacy(t.Caller.UserID)); isRefused {
		refusal.Reason = err.Reason
	}
	return turn.Outcome{Reply: refusal}, nil
}

// refusalsExpired reports whether the group must read the refusals again before user writes.
func (s *State) refusalsExpired(user protocol.UserID, now protocol.Instant) bool {
	expiry := acceptanceExpiry
	if s.checkPrivacy(user) != nil {
		expiry = refusalExpiry
	}
	return len(s.Members()) == 2 && now-s.refusalsReadAt >= expiry
}

// awaitRefresh returns the verdict that makes requests wait, in their order, while the group reads the refusals.
func (s *State) awaitRefresh() turn.Verdict {
	return turn.Verdict{
		Key:         s.id,
		Ask:         &turn.Ask{Kind: protocol.KindDM, ID: s.id.String(), Msg: &protocol.RefreshRefusals{}},
		StoreAnswer: func(t turn.Turn, _ turn.Answer) { s.refusalsReadAt = t.Now },
	}
}

// refreshRefusals keeps the old refusals if the read fails, because messages are delivered while Postgres is down.
func (s *State) refreshRefusals(turn.Turn, *protocol.RefreshRefusals) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (*persistence.GroupRefusals, error) {
		ctx, cancel := context.WithTimeout(ctx, refreshTimeout)
		defer cancel()
		if refusals, err := s.db.GroupRefusals(ctx, s.id); err == nil {
			return &refusals, nil
		}
		return nil, nil
	}, func(_ turn.Turn, refusals *persistence.GroupRefusals) (turn.Outcome, error) {
		if refusals != nil && s.group != nil {
			s.group.Refusals = *refusals
		}
		return turn.Outcome{}, nil
	})
}
