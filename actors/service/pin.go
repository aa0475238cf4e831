package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.PinList, (*Service).listPins)
	afterActor(protocol.DirectPins, (*Service).listDirectPins)
}

func (s *Service) listPins(c command[protocol.ListPins], _ *protocol.TimedGrant) ([]protocol.PinnedMessage, error) {
	return readPage(c.Req.ContinuationToken, func(after protocol.MessageID) ([]protocol.PinnedMessage, error) {
		return s.cfg.DB.Pins(c, protocol.InChannel(c.Req.ChannelID), after, protocol.ModerationPageSize)
	})
}

func (s *Service) listDirectPins(c command[protocol.ListDirectPins], _ *protocol.TimedGrant) ([]protocol.PinnedMessage, error) {
	return readPage(c.Req.ContinuationToken, func(after protocol.MessageID) ([]protocol.PinnedMessage, error) {
		return s.cfg.DB.Pins(c, protocol.InGroup(c.Req.ID), after, protocol.ModerationPageSize)
	})
}
