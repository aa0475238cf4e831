package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.MemberRecordGet, (*Service).memberRecord)
}

func (s *Service) memberRecord(c command[protocol.GetMemberRecord], g *protocol.TimedGrant) (protocol.MemberRecord, error) {
	return s.cfg.DB.MemberRecord(c, c.Req.CommunityID, c.Req.UserID, c.Caller.UserID, g.Now)
}
