package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.ModerationBans, (*Service).listBans)
	afterActor(protocol.ModerationTimeouts, (*Service).listTimeouts)
	afterActor(protocol.ModerationTimeoutStatus, (*Service).timeoutStatus)
	afterActor(protocol.ModerationLogs, (*Service).moderationLog)
}

func (s *Service) listBans(c command[protocol.ListBans], g *protocol.TimedGrant) ([]protocol.Ban, error) {
	return readPage(c.Req.ContinuationToken, func(after protocol.AnyID) ([]protocol.Ban, error) {
		return s.cfg.DB.Bans(c, c.Req.CommunityID, g.Now, after, protocol.ModerationPageSize) // without bans that ended before g.Now
	})
}

func (s *Service) listTimeouts(c command[protocol.ListTimeouts], g *protocol.TimedGrant) ([]protocol.Timeout, error) {
	return readPage(c.Req.ContinuationToken, func(after protocol.AnyID) ([]protocol.Timeout, error) {
		return s.cfg.DB.Timeouts(c, c.Req.CommunityID, g.Now, after, protocol.ModerationPageSize)
	})
}

func (s *Service) moderationLog(c command[protocol.ListModerationLog], _ *protocol.TimedGrant) (protocol.ModerationLog, error) {
	return s.cfg.DB.ModerationLog(c, c.Req.CommunityID, c.Req.Action, c.Req.Limit, c.Req.Offset)
}

// timeoutStatus adds the reason for the caller's own timeout to the reply of the community actor, which keeps no reasons.
func (s *Service) timeoutStatus(c command[protocol.GetTimeout], status *protocol.TimeoutStatus) (*protocol.TimeoutStatus, error) {
	if !status.IsTimedOut || c.Req.UserID != c.Caller.UserID {
		return status, nil
	}
	reason, err := s.cfg.DB.TimeoutReason(c, c.Req.CommunityID, c.Req.UserID)
	return &protocol.TimeoutStatus{IsTimedOut: true, ExpiresAt: status.ExpiresAt, Reason: reason}, err
}
