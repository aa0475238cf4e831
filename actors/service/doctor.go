package service

import "github.com/rookery-chat/rookery/protocol"

func init() { atEdge(protocol.DoctorRun, (*Service).runDoctor) }

func (s *Service) runDoctor(c command[protocol.None]) (protocol.DoctorReport, error) {
	report, err := s.cfg.Doctor(c)
	report.ClientAddress, report.ProxyWarning = c.Caller.Address, protocol.PeerOf(c).ProxyWarning
	return report, err
}
