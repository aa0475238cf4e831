package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	// Public pages must not take their links from a request's Host header.
	beforeActor(protocol.InstanceUpdate, func(s *Service, c command[protocol.UpdateInstanceSettings]) error {
		if protocol.ValueOr(c.Req.AllowsPublishing, false) && s.cfg.PublicURL == "" {
			return protocol.ErrPublishingOff
		}
		return nil
	})
}
