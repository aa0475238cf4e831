package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.DebugStatus, (*Service).debugStatus)
}

func (s *Service) debugStatus(command[protocol.None]) (protocol.DebugEnabled, error) {
	return protocol.DebugEnabled{Enabled: true}, nil // while debugging is disabled, the dispatcher refuses the operation
}
