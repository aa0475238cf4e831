package service

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActorUntyped(protocol.ThreadReply, (*Service).loadResentMessage)
	afterActor(protocol.ThreadList, (*Service).threadReplies)
	afterActor(protocol.ThreadGet, (*Service).threadMetadata)
}

func (s *Service) threadReplies(c command[protocol.ListReplies], grant *protocol.ThreadGrant) (json.RawMessage, error) {
	if grant.Empty { // the continuation token is invalid
		return json.RawMessage(`{"replies":[]}`), nil
	}
	page, err := s.cfg.DB.ThreadPage(c, *grant)
	if err != nil {
		return nil, err
	}
	return page.Text, nil
}

func (s *Service) threadMetadata(c command[protocol.GetThread], grant *protocol.ThreadGrant) (protocol.ThreadMetadata, error) {
	subscribed, err := s.cfg.DB.IsSubscribedToThread(c, c.Caller.UserID, grant.Parent)
	return protocol.ThreadMetadata{
		ParentMessageID: grant.Parent, ReplyCount: grant.ReplyCount, LastReplyAt: grant.LastReplyAt, IsSubscribed: subscribed,
	}, err
}
