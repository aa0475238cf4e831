package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) listFollowers(t turn.Turn, req protocol.ListFollowers) (turn.Outcome, error) {
	return s.withMessage(t, req.ParentMessageID, protocol.ThreadFollowers.Permission, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		if parent == nil {
			return turn.Outcome{}, hideNotFound(t.Caller, errNoParent)
		}
		if err := rules.CheckOwnsThread(parent.msg, t.Caller.UserID, s.rules.ActionsOf(t.Caller)); err != nil && !t.Caller.Bot {
			return turn.Outcome{}, err
		}
		return turn.Outcome{Reply: &protocol.TimedGrant{Now: t.Now}, ReplyWhenStored: true}, nil
	})
}

// addFollower leaves the subscription to package service, because only Postgres knows here whether the user can read.
func (s *State) addFollower(t turn.Turn, req protocol.AddFollower) (turn.Outcome, error) {
	return s.countThenAdd(t, func(t turn.Turn) (turn.Outcome, error) {
		return s.ifOwnsThread(t, req.ParentMessageID, func(isOwn bool) turn.Outcome {
			return turn.Outcome{Reply: &protocol.FollowerGrant{Now: t.Now, IsOwnThread: isOwn}, ReplyWhenStored: true}
		})
	})
}

func (s *State) removeFollower(t turn.Turn, req protocol.RemoveFollower) (turn.Outcome, error) {
	row := &persistence.UnsubscribedRow{User: req.UserID, Parent: req.ParentMessageID}
	return s.ifOwnsThread(t, req.ParentMessageID, func(isOwn bool) turn.Outcome {
		if isOwn {
			t.Audit.Skip()
		}
		return turn.Outcome{Reply: &protocol.None{}, Rows: []persistence.Row{row}}
	})
}

// ifOwnsThread calls change if the caller may change who follows a thread. isOwn is false if that takes a privilege.
func (s *State) ifOwnsThread(t turn.Turn, id protocol.MessageID, change func(isOwn bool) turn.Outcome) (turn.Outcome, error) {
	return s.withMessage(t, id, protocol.ThreadAddFollower.Permission, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		if err := s.checkReply(t, parent); err != nil {
			return turn.Outcome{}, err
		}
		if err := rules.CheckOwnsThread(parent.msg, t.Caller.UserID, s.rules.ActionsOf(t.Caller)); err != nil {
			return turn.Outcome{}, err
		}
		return change(ownsThread(t.Caller.UserID, parent.msg)), nil
	})
}
