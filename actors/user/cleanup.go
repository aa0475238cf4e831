package user

import (
	"context"
	"reflect"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// cleanUp moves the user's profile, nicknames and sent friend requests to the trash or back, and publishes the changes.
func (s *State) cleanUp(_ turn.Turn, m *protocol.CleanUp) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (*persistence.CleanedProfile, error) {
		if m.Restores {
			return s.db.RestoreProfile(ctx, m.Act, s.id)
		}
		return s.db.CleanUpProfile(ctx, m.Act)
	}, func(_ turn.Turn, p *persistence.CleanedProfile) (out turn.Outcome, _ error) {
		if p == nil {
			return out, nil
		}
		if !isSameProfile(p.User, s.user) { // a cleanup asks several times
			out = s.publishProfile(p.Profile)
			out.Reply = nil
		}
		for _, f := range p.FriendRequests {
			out.Events = append(out.Events, s.friendshipEvents(f, !m.Restores /* deleted */)...)
		}
		var reloads []turn.Ask
		for _, c := range p.Renamed {
			reloads = append(reloads, turn.Ask{Kind: protocol.KindCommunity, ID: c.String(), Msg: &protocol.ReloadMember{User: s.id}})
		}
		return turn.AskThen(reloads, out), nil
	})
}

func isSameProfile(a, b protocol.PublicUser) bool {
	a.LastSeen, b.LastSeen = nil, nil
	return reflect.DeepEqual(a, b)
}
