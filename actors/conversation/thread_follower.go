package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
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
	needs := protocol.ThreadAddFollower.Permission
	return s.withMessage(t, req.ParentMessageID, needs, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		return s.withCount(t, parent, needs, func(t turn.Turn, parent *entry, c *count) (turn.Outcome, error) {
			if err := s.checkChoosesFollowers(t, parent); err != nil {
				return turn.Outcome{}, err
			}
			c.pings = req.UserID != t.Caller.UserID
			if actions, err := s.screen(t, &automod.Content{}, c); err != nil {
				return turn.RefuseAfter(actions, err)
			}
			grant := &protocol.FollowerGrant{Now: t.Now, IsOwnThread: ownsThread(t.Caller.UserID, parent.msg)}
			return turn.Outcome{Reply: grant, ReplyWhenStored: true}, nil
		})
	})
}

func (s *State) removeFollower(t turn.Turn, req protocol.RemoveFollower) (turn.Outcome, error) {
	needs := protocol.ThreadAddFollower.Permission
	return s.withMessage(t, req.ParentMessageID, needs, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		if err := s.checkChoosesFollowers(t, parent); err != nil {
			return turn.Outcome{}, err
		}
		if ownsThread(t.Caller.UserID, parent.msg) {
			t.Audit.Skip()
		}
		row := &persistence.UnsubscribedRow{User: req.UserID, Parent: req.ParentMessageID}
		return turn.Outcome{Reply: &protocol.None{}, Rows: []persistence.Row{row}}, nil
	})
}

func (s *State) checkChoosesFollowers(t turn.Turn, parent *entry) error {
	if err := s.checkReply(t, parent); err != nil {
		return err
	}
	return rules.CheckOwnsThread(parent.msg, t.Caller.UserID, s.rules.ActionsOf(t.Caller))
}
