package service

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.RaidReview, (*Service).reviewNewcomers)
	afterActor(protocol.RaidBan, (*Service).afterRaidBan)
}

func (s *Service) reviewNewcomers(c command[protocol.ReviewNewcomers], g *protocol.NewcomersGrant) (protocol.NewcomerReview, error) {
	return s.cfg.DB.ReviewNewcomers(c, c.Req.CommunityID, g, c.Req.Offset)
}

func (s *Service) afterRaidBan(c command[protocol.BanRaiders], banned *protocol.BannedRaiders) (*protocol.BannedRaiders, error) {
	return banned, s.beginBanCleanup(c, persistence.BanCleanup{
		Community: c.Req.CommunityID, Users: banned.UserIDs, Moderator: c.Caller.UserID,
		Reason: rules.TruncateReason(c.Req.Reason), Since: c.Req.CleanupSince(now()),
	})
}
