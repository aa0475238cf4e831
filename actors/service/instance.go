package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.InstanceStatsGet, (*Service).instanceStats)
}

func (s *Service) instanceStats(c command[protocol.None]) (protocol.InstanceStats, error) {
	return s.cfg.DB.Stats(c, now())
}
