package service

import (
	"github.com/rookery-chat/rookery/actors/service/job"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.TrashRestore, (*Service).afterRestore)
}

func (s *Service) afterRestore(c command[protocol.RestoreTrashItem],
	reply *protocol.RestoredTrashItem) (protocol.RestoredTrashItem, error) {
	messages := job.RestoredMessages{DB: s.cfg.DB, Cluster: s.cfg.Cluster, Log: s.cfg.Log}
	return withForwards(s, c, &protocol.RestoredTrashItem{Restoring: reply.Restoring && !messages.Begin(c, c.Req.ItemID)})
}
