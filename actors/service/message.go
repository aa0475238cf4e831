package service

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActorUntyped(protocol.MessageSend, (*Service).loadResentMessage)
	afterActorUntyped(protocol.MessageGet, (*Service).loadMessage)
	afterActor(protocol.MessageList, (*Service).listMessages)
}

// loadResentMessage runs if the request was a retry of an old send, and the actor no longer has the message in memory.
func (s *Service) loadResentMessage(c anyCommand, reply any) (any, error) {
	if m, ok := reply.(*protocol.MessageNotInMemory); ok {
		return toReply(s.cfg.DB.Message(c, m.ID)) // toReply converts a typed result to the form that Do returns
	}
	return reply, nil
}

// loadMessage reads a message from Postgres. It runs if the actor has replied with a grant and not with the message.
func (s *Service) loadMessage(c anyCommand, _ any) (any, error) {
	get := c.AnyCommand.(*protocol.Command[protocol.GetMessage])
	m, err := s.cfg.DB.Message(c, get.Req.ID)
	if protocol.HasCode(err, protocol.CodeNotFound) && !get.Caller.Owner { // only instance owners may learn that it does not exist
		return nil, protocol.ErrForbidden
	}
	return toReply(m, err)
}

func (s *Service) listMessages(c command[protocol.ListMessages], g *protocol.PageGrant) (any, error) {
	return pageReader{s, c.Caller, protocol.InChannel(c.Req.ChannelID), c.Req.Details, c.Req.Limit}.read(c, g)
}

// messagePage returns a page of messages: from the grant if the actor had them all in memory, otherwise from Postgres.
func (s *Service) messagePage(ctx context.Context, place protocol.Place, grant *protocol.PageGrant) (any, error) {
	if grant.Compressed != nil {
		return grant.Compressed, nil
	}
	if grant.Page != nil {
		return grant.Page, nil
	}
	page, err := s.cfg.DB.MessagePage(ctx, place, *grant)
	if err != nil {
		return nil, err
	}
	return page.Text, nil // the page, encoded as JSON
}
