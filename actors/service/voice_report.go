package service

import (
	"fmt"

	"github.com/rookery-chat/rookery/protocol"
)

func init() { atEdge(protocol.VoiceReportFailure, (*Service).logJoinFailure) }

func (s *Service) logJoinFailure(c command[protocol.ReportJoinFailure]) (protocol.None, error) {
	r := c.Req
	s.cfg.Log.Info("a client reports that it could not join a call", "user", c.Caller.UserID, "class", r.ErrorClass,
		"error", r.Message, "durationMs", r.DurationMs, "platform", r.Platform, "version", r.AppVersion, "os", protocol.ValueOr(r.OS, ""),
		"room", protocol.ValueOr(r.Room, ""), "isDm", r.IsDM, "candidates", fmt.Sprintf("%.20s", protocol.ValueOr(r.CandidateTypes, nil)))
	return protocol.None{}, nil
}
