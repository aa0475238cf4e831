package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.BlockList, (*Service).listBlockedUsers)
	atEdge(protocol.BlockGet, (*Service).hasBlocked)
}

func (s *Service) listBlockedUsers(c command[protocol.None]) ([]protocol.PublicUser, error) {
	return s.cfg.DB.BlockedUsers(c, c.Caller.UserID, protocol.MaxFriends) // blocked users have the same limit
}

func (s *Service) hasBlocked(c command[protocol.GetBlocked]) (protocol.Blocked, error) {
	blocked, err := s.cfg.DB.HasBlocked(c, c.Caller.UserID, c.Req.UserID)
	return protocol.Blocked{Blocked: blocked}, err
}
