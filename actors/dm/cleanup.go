package dm

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// cleanUp takes the group from the recipients who never answered a banned user, or returns it to them. Then the actor stops,
// so that the next one reads the pair, the block and the privacy settings of the new members.
func (s *State) cleanUp(t turn.Turn, m *protocol.CleanUp) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.UserID, error) {
		if m.Restores {
			return s.db.RestoreGroup(ctx, t.Lease, s.id, m.Act)
		}
		return s.db.CleanUpGroup(ctx, t.Lease, s.id, m.Act)
	}, func(_ turn.Turn, members []protocol.UserID) (turn.Outcome, error) {
		if s.group == nil || slices.Equal(members, s.group.Members) {
			return turn.Outcome{}, nil
		}
		added := s.nonMembers(members)
		out := s.joinTopic(added)
		if len(added) > 0 {
			out.Events = append(out.Events, s.membersAdded(added))
		}
		var removed []protocol.Topic
		for _, user := range s.group.Members {
			if !slices.Contains(members, user) {
				removed = append(removed, protocol.UserTopic(user))
				out.Events = append(out.Events, s.memberLeft(user))
				out.MoveSockets = append(out.MoveSockets, protocol.MoveSockets{SocketsOf: protocol.UserTopic(user), Leave: s.topics()})
			}
		}
		s.group.Members = members
		out.Stop = true
		return s.call.WithPermissionCheck(s.publishMembers(out, removed...)), nil
	})
}
