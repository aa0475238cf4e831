package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.SoundList, (*Service).listSounds)
}

func (s *Service) listSounds(c command[protocol.ListSounds], _ *protocol.SoundsGrant) ([]protocol.Sound, error) {
	return s.cfg.DB.Sounds(c, c.Req.CommunityID)
}
