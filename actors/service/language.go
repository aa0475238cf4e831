package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.LanguageSet, func(s *Service, c command[protocol.SetLanguage]) (protocol.AccountLanguage, error) {
		return s.cfg.DB.SetLanguage(c, c.Caller.UserID, c.Req)
	})
}
