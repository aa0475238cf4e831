package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errForumType = protocol.Invalid([]protocol.FieldError{{Field: "type", Rule: "isEnum", Message: "type of a forum must be TEXT"}})

func (s *State) createForum(t turn.Turn, req protocol.CreateForum) (turn.Outcome, error) {
	if req.Type != protocol.ChannelText {
		return turn.Outcome{}, errForumType
	}
	return s.addChannel(t, protocol.CreateChannel(req), protocol.NewForum())
}

// updateForum replies when the channel's actor has the new tags.
func (s *State) updateForum(t turn.Turn, req protocol.UpdateForum) (turn.Outcome, error) {
	c, err := s.channelToChange(t.Caller, req.ID, protocol.ActionUpdateChannel)
	if err != nil {
		return turn.Outcome{}, err
	}
	if c.Forum == nil {
		return turn.Outcome{}, rules.ErrNotForum
	}
	if err := t.Base.Merge(&req, c.Forum); err != nil {
		return turn.Outcome{}, err
	}
	forum, err := rules.ChangeForum(*c.Forum, req)
	if err != nil {
		return turn.Outcome{}, err
	}
	c.Forum = &forum
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateForum(ctx, t.Lease, c.ID, c.Forum)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.replaceChannels(c)
		thenReply := replyIfAcknowledged(turn.Outcome{Reply: &c})
		return s.invalidateAccessIn(t, []protocol.ChannelID{c.ID}, allUsers, thenReply, s.channelEvent(protocol.EventChannelUpdated, c))
	})
}

// withoutGuidelines returns what the actor of a channel needs of its forum, which may be nil.
func withoutGuidelines(forum *protocol.Forum) *protocol.Forum {
	if forum == nil {
		return nil
	}
	short := *forum
	short.Guidelines = ""
	return &short
}

// grantThreads replies with the channels whose threads package service may list for the caller.
func (s *State) grantThreads(t turn.Turn, req protocol.ListCommunityThreads) (turn.Outcome, error) {
	return s.searchCommunity(t, protocol.SearchCommunity{ChannelID: req.ChannelID})
}
