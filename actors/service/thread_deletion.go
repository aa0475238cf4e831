package service

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/service/job"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.ThreadRemove, (*Service).afterThreadRemoval)
	beforeActor(protocol.MessageDelete, func(s *Service, c command[protocol.DeleteMessage]) error {
		return s.checkRepliesStay(c, c.Req.KeepReplies, c.Req.ID)
	})
	beforeActor(protocol.MessageDeleteByModerator, func(s *Service, c command[protocol.RemoveMessage]) error {
		return s.checkRepliesStay(c, c.Req.KeepReplies, c.Req.MessageID)
	})
	beforeActor(protocol.MessageDeleteMany, func(s *Service, c command[protocol.RemoveMessages]) error {
		return s.checkRepliesStay(c, c.Invalid == nil, c.Req.MessageIDs...)
	})
}

func (s *Service) afterThreadRemoval(c command[protocol.RemoveThread], reply *protocol.Moderated) (*protocol.Moderated, error) {
	job.ClearedThreads{DB: s.cfg.DB, Cluster: s.cfg.Cluster, Log: s.cfg.Log}.Begin(c, c.Req.ParentMessageID)
	job.OrphanedForwards{DB: s.cfg.DB, Cluster: s.cfg.Cluster, Log: s.cfg.Log}.ClearOf(c, c.Req.ParentMessageID)
	return reply, nil
}

// checkRepliesStay refuses to delete messages with replies while a node of revision 1 might delete those too. A
// protocol.RevisionDependent request can't tell them from other messages, so no one could delete any during an upgrade.
func (s *Service) checkRepliesStay(ctx context.Context, mustStay bool, ids ...protocol.MessageID) error {
	if !mustStay || s.dispatcher.HasRevision(2) {
		return nil
	}
	messages, err := s.cfg.DB.FindMessages(ctx, ids)
	if slices.ContainsFunc(messages, func(m persistence.MessageWithReactions) bool { return m.ReplyCount > 0 }) {
		return protocol.ErrUpgrading
	}
	return err
}
