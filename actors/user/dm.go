package user

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// createGroup creates a group and replies when the sockets of all members are in its topic. A group of two with IsGroup
// false is a one-to-one conversation. If the two users already have one, createGroup returns it instead.
func (s *State) createGroup(t turn.Turn, req protocol.CreateDirect) (turn.Outcome, error) {
	if s.noAccount { // the user of this actor does not exist
		return turn.Outcome{}, errNoUser
	}
	members := rules.Distinct(append([]protocol.UserID{s.id}, req.UserIDs...))
	group := persistence.NewGroup{ID: req.ID, Creator: s.id, Members: members, Name: req.Name, At: t.Now}
	if len(group.Members) > protocol.MaxGroupMembers {
		return turn.Outcome{}, protocol.BadRequest(protocol.ReasonDMGroupFull, fmt.Sprintf("A DM group can have at most %d members", protocol.MaxGroupMembers))
	}
	// A client may ask for a group with only one other user, but can't pass off three as a one-to-one conversation.
	group.IsGroup = len(group.Members) > 2 || protocol.ValueOr(req.IsGroup, false)
	return turn.AwaitResult(func(ctx context.Context) (protocol.GroupID, error) {
		return s.db.OpenGroup(ctx, group)
	}, func(_ turn.Turn, id protocol.GroupID) (turn.Outcome, error) {
		out := admitMembers(id, group.Members)
		if id == group.ID { // nobody learns that the user has opened an existing DM
			out.Events = []protocol.Event{groupCreated(id, group.Members)}
		}
		return out, nil
	})
}

func groupCreated(id protocol.GroupID, members []protocol.UserID) protocol.Event {
	topics := make([]protocol.Topic, len(members))
	for i, member := range members {
		topics[i] = protocol.UserTopic(member)
	}
	return protocol.SemaphoreGroupCreated.With(protocol.NewGroup{GroupID: id, MemberIDs: members}).To(topics...)
}

// admitMembers asks the group's actor to load its members and to have their sockets join its topic.
func admitMembers(id protocol.GroupID, members []protocol.UserID) turn.Outcome {
	return turn.Outcome{
		Asks: []turn.Ask{{Kind: protocol.KindDM, ID: id.String(), Msg: &protocol.GroupOpened{Users: members}}},
		OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
			err := answers[0].Err
			if protocol.HasCode(err, protocol.CodeNotFound) { // the last member has just left the group; the client should retry
				err = protocol.ErrUnavailable
			}
			return turn.Outcome{Reply: &protocol.DirectGrant{ID: id}}, err // the grant allows the caller to read the group
		},
	}
}

func (s *State) closeGroup(_ turn.Turn, req protocol.CloseDirect) (turn.Outcome, error) {
	return s.setGroupClosed(protocol.DirectClosed{DirectMessageGroupID: req.ID, Closed: true})
}

func (s *State) reopenGroup(_ turn.Turn, req protocol.ReopenDirect) (turn.Outcome, error) {
	return s.setGroupClosed(protocol.DirectClosed{DirectMessageGroupID: req.ID})
}

func (s *State) setGroupClosed(change protocol.DirectClosed) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.SetGroupClosed(ctx, s.id, change)
	}, func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{Reply: &protocol.None{}, Events: []protocol.Event{s.toDevices(protocol.EventDMClosedUpdated.With(change))}}, nil
	})
}

// notifyGroups reports to two-person groups that one user has blocked or unblocked the other. It replies after they answer.
func (s *State) notifyGroups(groups []protocol.GroupID, blocked bool) turn.Outcome {
	var asks []turn.Ask
	for _, id := range groups {
		asks = append(asks, turn.Ask{Kind: protocol.KindDM, ID: id.String(), Msg: &protocol.PairBlocked{Blocked: blocked}})
	}
	return turn.ConfirmThen(asks, turn.Outcome{Reply: &protocol.Success{Success: true}, Revokes: blocked && len(asks) > 0})
}
