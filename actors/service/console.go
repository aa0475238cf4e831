package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.ConsoleGet, (*Service).getConsole)
}

// getConsole returns the data of the administrators' dashboard.
func (s *Service) getConsole(c command[protocol.None]) (protocol.Console, error) {
	return s.cfg.Console(c), nil
}
