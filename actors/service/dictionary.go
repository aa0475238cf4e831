package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.DictionaryGet, func(s *Service, c command[protocol.None]) (protocol.Dictionary, error) {
		return s.cfg.DB.Dictionary(c, c.Caller.UserID)
	})
	afterActor(protocol.DictionaryAdd, changedDictionary[protocol.AddWord])
	afterActor(protocol.DictionaryRemove, changedDictionary[protocol.RemoveWord])
}

// changedDictionary reads the reply at the edge, because the actor would keep it in memory for a retry.
func changedDictionary[Req any](s *Service, c command[Req], _ *protocol.None) (protocol.Dictionary, error) {
	return s.cfg.DB.Dictionary(c, c.Caller.UserID)
}
