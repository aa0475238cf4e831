package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.SessionListOf, (*Service).listSessionsOf)
}

// listSessionsOf lists the logins of another user.
func (s *Service) listSessionsOf(c command[protocol.ListUserSessions]) ([]protocol.Session, error) {
	if _, err := s.cfg.DB.PublicUser(c, c.Req.ID); err != nil { // for example, there is no such user
		return nil, err
	}
	rows, err := s.cfg.DB.Sessions(c, c.Req.ID, now())
	list := make([]protocol.Session, len(rows))
	for i := range rows {
		list[i] = rows[i].Session
	}
	return list, err
}
