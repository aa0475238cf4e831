package service

import "github.com/rookery-chat/rookery/protocol"

func init() { atEdge(protocol.VoiceCheckAddress, (*Service).checkMediaAddress) }

func (s *Service) checkMediaAddress(command[protocol.None]) (protocol.MediaAddressCheck, error) {
	return protocol.MediaAddressCheck{}, nil
}
