package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.PinList, (*Service).listPins)
}

func (s *Service) listPins(c command[protocol.ListPins], _ *protocol.TimedGrant) ([]protocol.PinnedMessage, error) {
	return readPage(c.Req.ContinuationToken, func(after protocol.MessageID) ([]protocol.PinnedMessage, error) {
		return s.cfg.DB.Pins(c, c.Req.ChannelID, after, protocol.ModerationPageSize)
	})
}
