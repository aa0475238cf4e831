package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.AccountLinkEvents, (*Service).ownLinkEvents)
	atEdge(protocol.AccountLinkEventsOf, (*Service).linkEventsOf)
}

func (s *Service) ownLinkEvents(c command[protocol.None]) ([]protocol.LinkEvent, error) {
	return s.cfg.DB.LinkEvents(c, c.Caller.UserID)
}

func (s *Service) linkEventsOf(c command[protocol.ListLinkEvents]) ([]protocol.LinkEvent, error) {
	if _, err := s.cfg.DB.PublicUser(c, c.Req.ID); err != nil { // for example, there is no such user
		return nil, err
	}
	return s.cfg.DB.LinkEvents(c, c.Req.ID)
}
