package service

import "github.com/rookery-chat/rookery/protocol"

func init() { atEdge(protocol.VoiceCheckAddress, (*Service).checkMediaAddress) }

func (s *Service) checkMediaAddress(c command[protocol.None]) (protocol.MediaAddressCheck, error) {
	return s.cfg.Voice.CheckAddress(c, protocol.PeerOf(c).UsesCDN), nil
}
