package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.MessageAround, (*Service).aroundMessage)
	afterActor(protocol.MessageAroundInGroup, (*Service).aroundGroupMessage)
}

func (s *Service) aroundMessage(c command[protocol.AroundMessage], g *protocol.PageGrant) (any, error) {
	return pageReader{s, c.Caller, protocol.InChannel(c.Req.ChannelID), c.Req.Details, c.Req.Limit}.read(c, g)
}

func (s *Service) aroundGroupMessage(c command[protocol.AroundGroupMessage], g *protocol.PageGrant) (any, error) {
	return pageReader{s, c.Caller, protocol.InGroup(c.Req.GroupID), c.Req.Details, c.Req.Limit}.read(c, g)
}
