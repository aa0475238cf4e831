package service

import "github.com/rookery-chat/rookery/protocol"

func init() { atEdge(protocol.VoiceTest, (*Service).startConnectionTest) }

func (s *Service) startConnectionTest(c command[protocol.StartConnectionTest]) (protocol.ConnectionTest, error) {
	if !s.cfg.Voice.Configured() {
		return protocol.ConnectionTest{}, protocol.Conflict(protocol.ReasonCallsNotConfigured, "Calls are turned off on this server")
	}
	test, err := s.cfg.Voice.StartConnectionTest(c, c.Caller.UserID, protocol.ValueOr(c.Req.Node, 1))
	test.URL = s.voiceURL(c)
	return test, err
}
