package service

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/protocol"
)

// Limits of closeRefusingGroups.
const (
	maxGroupsClosed    = 200
	groupsClosedAtOnce = 8
	closeGroupsTimeout = 10 * time.Second
)

func init() {
	atEdge(protocol.DirectStrangers, func(s *Service, c command[protocol.None]) ([]protocol.Stranger, error) {
		return s.cfg.DB.Strangers(c, c.Caller.UserID)
	})
	atEdge(protocol.UserAcquaintances, func(s *Service, c command[protocol.ListAcquaintances]) ([]protocol.UserID, error) {
		return s.cfg.DB.KnownUsers(c, c.Caller.UserID, c.Req.UserIDs)
	})
	atEdge(protocol.PrivacyGet, (*Service).getPrivacySettings)
	atEdge(protocol.PrivacySet, (*Service).setPrivacySettings)
	// These can end what allowed two users to write to each other. So can a kick or ban: see afterRemoval.
	thenCloseRefusingGroups(protocol.FriendRemove, func(c *protocol.Command[protocol.RemoveFriend]) protocol.UserID { return c.Caller.UserID })
	thenCloseRefusingGroups(protocol.MemberLeave, func(c *protocol.Command[protocol.LeaveCommunity]) protocol.UserID { return c.Caller.UserID })
	thenCloseRefusingGroups(protocol.MemberRemove, func(c *protocol.Command[protocol.RemoveMember]) protocol.UserID { return c.Req.UserID })
	thenCloseRefusingGroups(protocol.BotRemove, func(c *protocol.Command[protocol.RemoveBot]) protocol.UserID { return c.Req.BotID })
}

func (s *Service) getPrivacySettings(c command[protocol.None]) (protocol.PrivacySettings, error) {
	return s.cfg.DB.PrivacySettings(c, c.Caller.UserID)
}

func (s *Service) setPrivacySettings(c command[protocol.PrivacySettings]) (protocol.PrivacySettings, error) {
	err := s.cfg.DB.SetPrivacySettings(c, c.Caller.UserID, c.Req)
	if err == nil {
		err = s.closeRefusingGroups(c, c.Caller.UserID)
	}
	if err == nil && c.Req.DirectMessages == "" { // every reply has it
		return s.cfg.DB.PrivacySettings(c, c.Caller.UserID)
	}
	return c.Req, err
}

func thenCloseRefusingGroups[Req, Rep any](op *protocol.Op[Req, Rep], userOf func(*protocol.Command[Req]) protocol.UserID) {
	afterActorUntyped(op, func(s *Service, c anyCommand, reply any) (any, error) {
		return reply, s.closeRefusingGroups(c, userOf(c.AnyCommand.(*protocol.Command[Req])))
	})
}

// closeRefusingGroups makes the users' groups of two read again who may write, where somebody no longer may. A group that
// it can't reach, or that is over the limit, reads that on its own within minutes (see package dm).
func (s *Service) closeRefusingGroups(ctx context.Context, users ...protocol.UserID) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), closeGroupsTimeout)
	defer cancel()
	groups, err := s.cfg.DB.RefusingGroups(ctx, users, maxGroupsClosed)
	var asks errgroup.Group
	asks.SetLimit(groupsClosedAtOnce)
	for _, id := range groups {
		asks.Go(func() error {
			_, err := dispatch.AskPlace(ctx, s.cfg.Cluster, protocol.InGroup(id), &protocol.PairBlocked{})
			return err
		})
	}
	if err == nil {
		err = asks.Wait()
	}
	if err != nil {
		s.cfg.Log.Info("some direct messages stay open for a few more minutes", "users", len(users), "error", err)
		return protocol.ErrNotConfirmed
	}
	return nil
}
