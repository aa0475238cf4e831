package conversation

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// A conversation only decides who may start an interaction. Package service does the rest.

func (s *State) interactionGrant(t turn.Turn) turn.Outcome {
	return turn.Outcome{Reply: &protocol.InteractionGrant{
		In: s.place, Community: s.rules.Community(), Members: s.rules.Members(), Actions: s.rules.ActionsOf(t.Caller),
		IsForum: s.rules.Forum() != nil, CannotWrite: s.rules.CheckChange(t) != nil,
	}}
}

func grantInteractionList[Req any](s *State, t turn.Turn, _ Req) (turn.Outcome, error) {
	return s.interactionGrant(t), nil
}

func grantInteraction[Req any](s *State, t turn.Turn, _ Req) (turn.Outcome, error) {
	return s.interactionGrant(t), s.rules.CheckChange(t)
}

// grantCommand allows a command where the caller could send a message, apart from slow mode.
func (s *State) grantCommand(t turn.Turn, req protocol.UseCommand) (turn.Outcome, error) {
	if err := s.checkWritesIn(t, req.ParentMessageID != nil); err != nil {
		return turn.Outcome{}, err
	}
	if req.ParentMessageID == nil {
		return grantInteraction(s, t, req)
	}
	return s.withMessage(t, *req.ParentMessageID, protocol.ThreadReply.Permission, func(t turn.Turn, parent *entry) (turn.Outcome, error) {
		return s.interactionGrant(t), s.checkReply(t, parent)
	})
}

func (s *State) grantAutocomplete(t turn.Turn, req protocol.CompleteCommand) (turn.Outcome, error) {
	return s.grantCommand(t, protocol.UseCommand(req))
}
