package service

import (
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.DirectList, (*Service).listGroups)
	beforeActor(protocol.DirectClose, (*Service).awaitGroupMessages)
	afterActorUntyped(protocol.DirectSend, (*Service).loadResentMessage)
	afterActor(protocol.DirectHistory, (*Service).listGroupMessages)
	afterActor(protocol.DirectMessages, (*Service).getDirectMessages)
	afterActorUntyped(protocol.DirectCreate, (*Service).loadGroup)
	afterActorUntyped(protocol.DirectGet, (*Service).loadGroup)
	afterActorUntyped(protocol.DirectAdd, (*Service).loadGroup)
	afterActorUntyped(protocol.DirectUpdate, (*Service).loadGroup)
}

// listGroups returns the groups of the caller with their last messages. It includes unstored messages, because clients
// request the list when they receive a message in a group.
func (s *Service) listGroups(c command[protocol.None]) ([]protocol.DirectGroup, error) {
	s.awaitUnstored(c, c.Caller, false /* alsoChannels */)
	groups, err := s.cfg.DB.DirectGroups(c, c.Caller.UserID, protocol.MaxGroups)
	for i := range groups {
		nameSmallGroup(&groups[i], c.Caller)
	}
	return groups, err
}

// nameSmallGroup names an unnamed group of one or two for Semaphore's clients, which would give it the title of a one-to-one DM.
func nameSmallGroup(g *protocol.DirectGroup, reader protocol.Caller) {
	if !reader.UsesFlags || !g.IsGroup || protocol.ValueOr(g.Name, "") != "" || len(g.Members) > 2 {
		return
	}
	g.Name = new("Only you (group)")
	for _, m := range g.Members {
		if m.UserID != reader.UserID {
			g.Name = new("Group with " + protocol.ValueOr(m.User.DisplayName, m.User.Username))
		}
	}
}

// awaitGroupMessages waits until Postgres has all messages that the caller may have seen. Otherwise they would reopen the group.
func (s *Service) awaitGroupMessages(c command[protocol.CloseDirect]) error {
	s.awaitUnstored(c, c.Caller, false /* alsoChannels */)
	return nil
}

// loadGroup reads a group from Postgres, after its actor has created it, changed it or allowed the caller to read it.
func (s *Service) loadGroup(c anyCommand, reply any) (any, error) {
	grant, err := cluster.ReplyAs[protocol.DirectGrant](reply, nil) // a checked type assertion; nil: no earlier error
	if err != nil {
		return nil, err
	}
	group, err := s.cfg.DB.DirectGroup(c, grant.ID)
	nameSmallGroup(&group, c.Parts().Caller)
	return toReply(group, err)
}

func (s *Service) listGroupMessages(c command[protocol.ListGroupMessages], g *protocol.PageGrant) (any, error) {
	return pageReader{s, c.Caller, protocol.InGroup(c.Req.GroupID), c.Req.Details, c.Req.Limit}.read(c, g)
}

func (s *Service) getDirectMessages(c command[protocol.GetDirectMessages], g *protocol.PageGrant) (any, error) {
	return s.messagePage(c, protocol.InGroup(c.Req.ID), g)
}
