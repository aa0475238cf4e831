package instance

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Ada wrote 100,000 messages on another server, and an import gave them to a placeholder. She claims it with her account:
//
//	claimPlaceholder  makes Ada a member of the placeholder's communities and groups; then Ada gets the reply
//	continueMerge     makes Ada the author of as many messages as it can in 5 s, and repeats that until all are hers; then
//	                  notifies all conversations in memory of the new author, and deletes the placeholder (account_deletion.go)
//
// If the node dies before the end, a periodic search for unfinished deletions and merges (findDeletions) continues the merge.

// continueMerge is the message of a timer, for the handler of the same name.
type continueMerge struct{ persistence.Merge }

// claimPlaceholder begins the merge. It replies with success even if a community does not answer: that one reloads later.
func (s *State) claimPlaceholder(t turn.Turn, req protocol.ClaimPlaceholder) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.BegunMerge, error) {
		return s.db.BeginMerge(ctx, t.Lease, req.Token, t.Caller.UserID, t.Now)
	}, func(_ turn.Turn, begun persistence.BegunMerge) (turn.Outcome, error) {
		out := mergeBegun(begun, &protocol.Success{Success: true})
		used := protocol.LinkEventAdded{CreatedAt: t.Now}
		out.Events = []protocol.Event{protocol.EventLinkEventAdded.With(used).To(protocol.UserTopic(begun.Into))}
		return out, nil
	})
}

func (s *State) arrive(t turn.Turn, m *protocol.Arrive) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.BegunMerge, error) {
		return s.db.Arrive(ctx, t.Lease, *m, t.Now)
	}, func(_ turn.Turn, arrived persistence.BegunMerge) (turn.Outcome, error) {
		if !arrived.Placeholder.IsZero() {
			return mergeBegun(arrived, &protocol.Done{}), nil
		}
		out := turn.AskThen(reloadMembers(arrived.Communities, arrived.Into), turn.Outcome{Reply: &protocol.Done{}})
		out.Messages = []turn.Message{{Kind: protocol.KindUser, ID: arrived.Into.String(), Msg: &protocol.ProfileChanged{}}}
		return out, nil
	})
}

func reloadMembers(communities []protocol.CommunityID, users ...protocol.UserID) (asks []turn.Ask) {
	for _, c := range communities {
		for _, u := range users {
			asks = append(asks, turn.Ask{Kind: protocol.KindCommunity, ID: c.String(), Msg: &protocol.ReloadMember{User: u}})
		}
	}
	return asks
}

// mergeBegun replies when the communities have reloaded both users. Its timer and messages don't wait for that.
func mergeBegun(begun persistence.BegunMerge, reply any) turn.Outcome {
	out := turn.AskThen(reloadMembers(begun.Communities, begun.Into, begun.Placeholder), turn.Outcome{Reply: reply})
	out.Timers = []turn.Timer{{After: 0, Msg: &continueMerge{begun.Merge}}}
	merged := &protocol.AuthorDeleted{User: begun.Placeholder, MergedInto: &begun.Into} // makes a group reload members
	for _, g := range begun.Groups {
		out.Messages = append(out.Messages, turn.Message{Kind: protocol.KindDM, ID: g.String(), Msg: merged})
	}
	return out
}

func (s *State) continueMerge(t turn.Turn, m *continueMerge) (turn.Outcome, error) {
	s.progressAt[m.Placeholder] = t.Now // so that findDeletions does not take the merge for abandoned and start it again
	return turn.AwaitResult(func(ctx context.Context) (more bool, err error) {
		// MoveTraces gives the placeholder's messages, reactions, files and so on to the account, for a limited time.
		if more, err = s.db.MoveTraces(ctx, m.Merge, s.stepDuration); more || err != nil {
			return more, err
		}
		return false, s.db.FinishMerge(ctx, t.Lease, m.Merge, t.Now)
	}, func(t turn.Turn, more bool) (turn.Outcome, error) {
		if more {
			return turn.Outcome{Timers: []turn.Timer{{After: 0, Msg: m}}}, nil
		}
		// FinishMerge has closed the placeholder's account, which marks it for deletion. No caller waits for the deletion.
		out := s.deleteClosedAccount(t, m.Placeholder, noReply)
		out.InvalidatePages = true // cached pages of messages show the placeholder as the author
		// A turn.Message without an ID goes to all actors of its kind that are in memory. A conversation that misses it
		// shows the placeholder's messages without an author until the conversation is loaded again.
		merged := &protocol.AuthorDeleted{User: m.Placeholder, MergedInto: &m.Into, SentToAll: true}
		out.Messages = append(out.Messages,
			turn.Message{Kind: protocol.KindChannel, Msg: merged}, turn.Message{Kind: protocol.KindDM, Msg: merged})
		return out, nil
	})
}
