package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.AliasList, (*Service).listAliases)
	afterActor(protocol.AliasGet, (*Service).getAlias)
}

func (s *Service) listAliases(c command[protocol.ListAliases], _ *protocol.AliasGrant) ([]protocol.AliasSummary, error) {
	return s.cfg.DB.Aliases(c, c.Req.CommunityID)
}

func (s *Service) getAlias(c command[protocol.GetAlias], _ *protocol.AliasGrant) (*protocol.AliasGroup, error) {
	return s.cfg.DB.Alias(c, c.Req.GroupID)
}
