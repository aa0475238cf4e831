package service

import (
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.RetentionStatusGet, (*Service).retentionStatus)
	atEdge(protocol.RetentionPreviewServer, (*Service).previewServerRetention)
	afterActor(protocol.RetentionPreviewCommunity, (*Service).previewCommunityRetention)
	afterActor(protocol.RetentionPreviewChannel, (*Service).previewChannelRetention)
}

func (s *Service) retentionStatus(c command[protocol.None]) (protocol.RetentionStatus, error) {
	return s.cfg.DB.RetentionStatus(c, c.Caller, now())
}

func (s *Service) previewServerRetention(c command[protocol.PreviewServerRetention]) (protocol.RetentionPreview, error) {
	return s.cfg.DB.PreviewRetention(c, c.Caller, now(), persistence.RetentionChange{
		MessageDays: c.Req.MessageRetentionDays, FileDays: c.Req.FileRetentionDays, LogDays: c.Req.LogRetentionDays,
	})
}

func (s *Service) previewCommunityRetention(
	c command[protocol.PreviewCommunityRetention], g *protocol.TimedGrant,
) (protocol.RetentionPreview, error) {
	return s.cfg.DB.PreviewRetention(c, c.Caller, g.Now, persistence.RetentionChange{
		Target:      protocol.AnyID(c.Req.CommunityID),
		MessageDays: c.Req.MessageRetentionDays, FileDays: c.Req.FileRetentionDays, LogDays: c.Req.LogRetentionDays,
	})
}

func (s *Service) previewChannelRetention(
	c command[protocol.PreviewChannelRetention], g *protocol.TimedGrant,
) (protocol.RetentionPreview, error) {
	return s.cfg.DB.PreviewRetention(c, c.Caller, g.Now, persistence.RetentionChange{
		Target: protocol.AnyID(c.Req.ChannelID), MessageDays: c.Req.MessageRetentionDays, FileDays: c.Req.FileRetentionDays,
	})
}
