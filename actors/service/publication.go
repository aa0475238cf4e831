package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.PublicationStatusGet, (*Service).getPublicationStatus)
	atEdge(protocol.ConsentQuestionGet, (*Service).getConsentQuestion)
	// Public pages must not take their links from a request's Host header.
	beforeActor(protocol.InstanceUpdate, func(s *Service, c command[protocol.UpdateInstanceSettings]) error {
		if protocol.ValueOr(c.Req.AllowsPublishing, false) && s.cfg.PublicURL == "" {
			return protocol.ErrPublishingOff
		}
		return nil
	})
}

func (s *Service) getPublicationStatus(
	c command[protocol.GetPublicationStatus], _ *protocol.TimedGrant,
) (protocol.PublicationStatus, error) {
	return s.cfg.DB.PublicationStatus(c, c.Req.ID)
}

func (s *Service) getConsentQuestion(c command[protocol.None]) (protocol.ConsentQuestion, error) {
	return s.cfg.DB.ConsentQuestion(c, c.Caller.UserID)
}
