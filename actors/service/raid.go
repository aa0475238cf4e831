package service

import (
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.RaidReview, (*Service).reviewNewcomers)
	afterActor(protocol.RaidBan, (*Service).afterRaidBan)
	afterActor(protocol.RaidKick, (*Service).afterRaidKick)
}

func (s *Service) reviewNewcomers(c command[protocol.ReviewNewcomers], g *protocol.NewcomersGrant) (protocol.NewcomerReview, error) {
	return s.cfg.DB.ReviewNewcomers(c, c.Req.CommunityID, g, c.Req.Offset)
}

func (s *Service) afterRaidBan(c command[protocol.BanRaiders], banned *protocol.BannedRaiders) (*protocol.BannedRaiders, error) {
	return banned, s.afterRemoval(c, c.Req.CommunityID, banned.UserIDs...)
}

func (s *Service) afterRaidKick(c command[protocol.KickRaiders], kicked *protocol.BannedRaiders) (*protocol.BannedRaiders, error) {
	return kicked, s.afterRemoval(c, c.Req.CommunityID, kicked.UserIDs...)
}
