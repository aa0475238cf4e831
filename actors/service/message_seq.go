package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.MessageLatest, (*Service).listLatestMessages)
	afterActor(protocol.MessageFind, (*Service).findMessages)
	afterActor(protocol.MessageRange, (*Service).listMessageRange)
}

func (s *Service) findMessages(c command[protocol.FindMessages], grant *protocol.SeqGrant) (protocol.NumberedMessages, error) {
	list, err := s.cfg.DB.NumberedMessages(c, grant.In, c.Req.MessageIDs, c.Req.Seqs)
	return protocol.NumberedMessages{Messages: list, LastSeq: grant.LastSeq}, err
}

func (s *Service) listMessageRange(c command[protocol.ListMessageRange], grant *protocol.SeqGrant) (protocol.NumberedMessages, error) {
	list, err := s.cfg.DB.MessageRange(c, grant.In, c.Req)
	return protocol.NumberedMessages{Messages: list, LastSeq: grant.LastSeq}, err
}

func (s *Service) listLatestMessages(c command[protocol.ListLatestMessages]) (latest protocol.LatestMessages, err error) {
	latest.At = now()
	s.awaitUnstored(c, c.Caller, true /* alsoChannels */)
	topics, err := s.cfg.DB.Topics(c, c.Caller.UserID)
	if err == nil {
		latest.Conversations, err = s.cfg.DB.LatestMessages(c, topics)
	}
	return latest, err
}
