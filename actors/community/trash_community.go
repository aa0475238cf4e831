package community

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The members of a restored community rejoin in batches, because each of their clients then loads it.
const (
	rejoinBatch = 200
	rejoinDelay = 250 * time.Millisecond
)

// rejoinTimer has the members who don't know yet that the community is back.
type rejoinTimer struct{ users []protocol.UserID }

func (s *State) deleteCommunity(t turn.Turn, _ protocol.DeleteCommunity) (turn.Outcome, error) {
	return s.trashCommunity(t, t.Caller.Owner)
}

func (s *State) removeCommunity(t turn.Turn, _ protocol.RemoveCommunity) (turn.Outcome, error) {
	if s.notFound { // State.authorize doesn't run for a permission of the instance
		return turn.Outcome{}, errNoCommunity
	}
	return s.trashCommunity(t, true /* by the server's staff */)
}

func (s *State) trashCommunity(t turn.Turn, byServerStaff bool) (turn.Outcome, error) {
	d := persistence.CommunityDeletion{
		ID: s.id, Channels: s.channelIDs(), By: t.Caller, ByServer: byServerStaff && !s.isOwner(t.Caller.UserID), At: t.Now,
	}
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.AliasGroupID, error) {
		return s.db.DeleteCommunity(ctx, t.Lease, d)
	}, s.communityDeleted)
}

// communityDeleted clears the state after the community was marked as deleted. It publishes the deletion, empties the
// topics, and replies when all channels have acknowledged. aliases are the community's alias groups.
func (s *State) communityDeleted(t turn.Turn, aliases []protocol.AliasGroupID) (turn.Outcome, error) {
	topics, channels := s.allTopics(aliases), s.channelIDs() // before the state drops the channels
	s.setRows(persistence.CommunityRows{})
	clear(s.online)
	event := s.toMembers(protocol.EventCommunityDeleted.With(protocol.CommunityDeleted{CommunityID: s.id}))
	thenReply := replyIfAcknowledged(turn.Outcome{})                          // an empty Outcome reports success
	out, err := s.invalidateAccessIn(t, channels, allUsers, thenReply, event) // also publishes the event
	out.RemoveSockets = []protocol.RemoveSockets{{Topics: topics}}
	return out, err
}

// restoreCommunity leaves the permission to Postgres, because the state of a deleted community is empty.
func (s *State) restoreCommunity(t turn.Turn, _ protocol.RestoreCommunity) (turn.Outcome, error) {
	caller := t.Caller
	if isRetry := !s.notFound && s.actsAsOwner(caller); isRetry {
		return turn.Outcome{Reply: new(s.row)}, nil
	}
	return turn.AwaitResult(func(ctx context.Context) (persistence.CommunityRows, error) {
		return s.db.RestoreCommunity(ctx, t.Lease, s.id, caller, t.Now)
	}, func(t turn.Turn, rows persistence.CommunityRows) (turn.Outcome, error) {
		s.setRows(rows)
		s.memberList = memberList{}
		return s.invalidateAccessIn(t, s.channelIDs(), allUsers, func(_ turn.Turn, err error) (turn.Outcome, error) {
			members := slices.Collect(maps.Keys(s.roster.members))
			if i := slices.Index(members, caller.UserID); i > 0 {
				members[0], members[i] = members[i], members[0]
			}
			return turn.Outcome{Reply: rows.Community, Timers: []turn.Timer{{Msg: &rejoinTimer{members}}}}, err
		})
	})
}

// rejoinMembers adds the sockets of some members to the topics, and has their actors announce the community. After a crash, the
// remaining members get it when they reconnect.
func (s *State) rejoinMembers(_ turn.Turn, m *rejoinTimer) (turn.Outcome, error) {
	batch := m.users[:min(len(m.users), rejoinBatch)]
	return turn.Await(func(ctx context.Context) error {
		for _, user := range batch {
			s.expectSocketsOf(ctx, user)
		}
		return nil
	}, func(turn.Turn) (out turn.Outcome, _ error) {
		for _, user := range batch {
			if !s.roster.has(user) {
				continue
			}
			topics := append(channelTopics(s.readableChannels(user)), protocol.CommunityTopic(s.id))
			out.MoveSockets = append(out.MoveSockets, protocol.MoveSockets{SocketsOf: protocol.UserTopic(user), Join: topics})
			joined := &protocol.MemberJoined{Community: s.id, Pending: s.pending[user], Restored: true}
			out.Messages = append(out.Messages, turn.Message{Kind: protocol.KindUser, ID: user.String(), Msg: joined})
		}
		if rest := m.users[len(batch):]; len(rest) > 0 && !s.notFound {
			out.Timers = []turn.Timer{{After: rejoinDelay, Msg: &rejoinTimer{rest}}}
		}
		return out, nil
	})
}

func (s *State) purgeCommunity(t turn.Turn, _ protocol.PurgeCommunity) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.None, error) {
		return protocol.None{}, s.db.PurgeCommunity(ctx, t.Lease, s.id, t.Caller)
	})
}
