package service

import (
	"github.com/rookery-chat/rookery/actors/service/job"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.ThreadRemove, (*Service).afterThreadRemoval)
}

func (s *Service) afterThreadRemoval(c command[protocol.RemoveThread], reply *protocol.Moderated) (*protocol.Moderated, error) {
	job.ClearedThreads{DB: s.cfg.DB, Cluster: s.cfg.Cluster, Log: s.cfg.Log}.Begin(c, c.Req.ParentMessageID)
	job.OrphanedForwards{DB: s.cfg.DB, Cluster: s.cfg.Cluster, Log: s.cfg.Log}.ClearOf(c, c.Req.ParentMessageID)
	return reply, nil
}
