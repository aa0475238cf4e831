package notice

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *Service) attendance() persistence.Attendance {
	return persistence.Attendance{Online: s.onlineMembers, Connected: s.connectedReaders}
}

// onlineMembers asks the community's actor. Without an answer, it judges by last_seen.
func (s *Service) onlineMembers(ctx context.Context, n *persistence.Notice) ([]protocol.UserID, error) {
	askContext, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	online, err := cluster.ReplyAs[protocol.OnlineMembers](
		s.cfg.Node.Ask(askContext, string(protocol.KindCommunity), n.Community.String(), &protocol.AskOnlineMembers{}))
	if err == nil {
		return online.Users, nil
	}
	return s.cfg.DB.RecentlyOnlineMembers(ctx, n.Community, protocol.InstantOf(time.Now()))
}

// connectedReaders asks the relays. If one doesn't answer, it adds the members who are online.
func (s *Service) connectedReaders(ctx context.Context, n *persistence.Notice) (users []protocol.UserID, err error) {
	askContext, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	isComplete := true
	for _, answer := range s.cfg.Node.AskAllNodes(askContext, relayName, &protocol.AskSubscribers{Topic: n.In.Topic()}) {
		if connected, ok := answer.Reply.(*protocol.ConnectedUsers); ok {
			users = append(users, connected.Users...)
		} else {
			isComplete = false
		}
	}
	if isComplete {
		return users, nil
	}
	online, err := s.onlineMembers(ctx, n)
	return append(users, online...), err
}
