package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.TrashSettingsGet, (*Service).trashSettings)
	atEdge(protocol.TrashSettingsSet, (*Service).setTrashSettings)
	atEdge(protocol.TrashAccounts, (*Service).trashedAccounts)
	atEdge(protocol.TrashCommunities, (*Service).trashedCommunities)
	afterActor(protocol.TrashChannels, (*Service).trashedChannels)
	afterActor(protocol.TrashList, (*Service).listTrash)
}

func (s *Service) trashSettings(c command[protocol.None]) (protocol.TrashSettings, error) {
	return s.cfg.DB.TrashSettings(c)
}

func (s *Service) setTrashSettings(c command[protocol.TrashSettings]) (protocol.TrashSettings, error) {
	return s.cfg.DB.SetTrashSettings(c, c.Req, c.Base)
}

func (s *Service) trashedAccounts(c command[protocol.ListTrashedAccounts]) (protocol.TrashPage, error) {
	return s.cfg.DB.TrashedAccounts(c, c.Req.ContinuationToken)
}

func (s *Service) trashedCommunities(c command[protocol.ListTrashedCommunities]) (protocol.TrashPage, error) {
	return s.cfg.DB.TrashedCommunities(c, c.Caller, c.Req.ContinuationToken)
}

func (s *Service) trashedChannels(c command[protocol.ListTrashedChannels], _ *protocol.TimedGrant) (protocol.TrashPage, error) {
	return s.cfg.DB.TrashedChannels(c, c.Req)
}

func (s *Service) listTrash(c command[protocol.ListTrash], g *protocol.TrashGrant) (protocol.CommunityTrashPage, error) {
	return s.cfg.DB.CommunityTrash(c, c.Req, c.Caller.UserID, g)
}
