package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.AppearanceGet, (*Service).getAppearance)
}

// getAppearance inserts the defaults on the first read. Postgres prevents duplicates, so no actor is needed.
func (s *Service) getAppearance(c command[protocol.None]) (protocol.Appearance, error) {
	return s.cfg.DB.Appearance(c, c.Caller.UserID, now())
}
