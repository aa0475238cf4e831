package service

import (
	"github.com/rookery-chat/rookery/actors/service/job"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	beforeActor(protocol.MessageForward, (*Service).readOriginal)
	afterActorUntyped(protocol.MessageForward, (*Service).loadResentMessage)
	afterActorUntyped(protocol.MessageDelete, (*Service).clearForwards)
	afterActorUntyped(protocol.MessageDeleteByModerator, (*Service).clearForwards)
	afterActorUntyped(protocol.MessageDeleteMany, (*Service).clearForwards)
	afterActor(protocol.ChannelRestore, withForwards[protocol.RestoreChannel, protocol.RestoredChannel])
	afterActor(protocol.CommunityRestore, withForwards[protocol.RestoreCommunity, protocol.Community])
}

// readOriginal adds the message that the caller wants to forward to the command. It fails unless the caller can read it.
func (s *Service) readOriginal(c command[protocol.ForwardMessage]) (err error) {
	if c.Invalid == nil { // otherwise the actor refuses it
		// If the forward were stored before its original, Postgres would take the original for deleted.
		c.Req.Original, err = s.readStoredMessage(c, c.Caller, c.Req.MessageID)
	}
	return err
}

// clearForwards runs after a user has deleted messages, so that their forwards need not wait for the job.
func (s *Service) clearForwards(c anyCommand, reply any) (any, error) {
	forwards := job.OrphanedForwards{DB: s.cfg.DB, Cluster: s.cfg.Cluster, Log: s.cfg.Log}
	switch cmd := c.AnyCommand.(type) {
	case *protocol.Command[protocol.DeleteMessage]:
		forwards.ClearOf(c, cmd.Req.ID)
		return nil, nil
	case *protocol.Command[protocol.RemoveMessage]:
		forwards.ClearOf(c, cmd.Req.MessageID)
	case *protocol.Command[protocol.RemoveMessages]:
		forwards.ClearOf(c, cmd.Req.MessageIDs...)
	}
	return reply, nil
}

// withForwards runs after a user has restored messages, so that their forwards need not wait for the job.
func withForwards[Req, Rep any](s *Service, c command[Req], reply *Rep) (Rep, error) { //nolint:unparam // a handler's signature
	job.OrphanedForwards{DB: s.cfg.DB, Cluster: s.cfg.Cluster, Log: s.cfg.Log}.RestoreSome(c)
	return *reply, nil
}
