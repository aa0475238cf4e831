package service

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActorUntyped(protocol.ReceiptCounts, (*Service).listUnread)
	afterActor(protocol.ReceiptMark, (*Service).markRead)
	beforeActor(protocol.ReceiptMarkCommunity, awaitChannelMessages[protocol.MarkCommunityRead])
	beforeActor(protocol.ReceiptMarkChannels, awaitChannelMessages[protocol.MarkChannelsRead])
	afterActor(protocol.ReceiptMarkUnread, (*Service).markUnread)
	afterActor(protocol.ReceiptCount, (*Service).unreadCount)
	afterActor(protocol.ReceiptLast, (*Service).lastRead)
	afterActor(protocol.ReceiptPeers, (*Service).peerReads)
	afterActor(protocol.ReceiptReaders, (*Service).readers)
}

// markRead asks the user actor of the caller to move the read position forward to a message.
func (s *Service) markRead(c command[protocol.MarkRead], g *protocol.ReadGrant) (_ any, err error) {
	m := &protocol.AdvanceReadPosition{In: g.In, Message: c.Req.LastReadMessageID, Pending: g.Pending, Members: g.Members}
	if m.Seq, m.SentAt, err = s.messagePosition(c, m.Message, g); err != nil {
		return nil, err
	}
	// Others need no "has read" event if the caller has sent this or a later message. Only an unstored position needs this
	// check: if Postgres already has the caller's position that far, the position does not move, and others get no event.
	m.ReadByWriting = g.UnstoredPosition.Seq >= m.Seq
	if !c.Req.WantsEcho() {
		m.WithoutEcho = c.Caller.Conn
	}
	reply, err := s.cfg.Cluster.Ask(c, string(protocol.KindUser), c.Caller.UserID.String(), m)
	if stored, ok := reply.(*protocol.Receipt); ok && stored.LastReadMessageID == nil && c.Caller.UsesFlags {
		receipt := *stored
		receipt.LastReadMessageID = &m.Message // such a client can't decode null, which stands for a later message that was deleted
		return &receipt, err
	}
	return reply, err
}

// awaitChannelMessages waits until Postgres has all messages that the caller may have seen, so that the marks cover them.
func awaitChannelMessages[Req any](s *Service, c command[Req]) error {
	s.awaitUnstored(c, c.Caller, true /* alsoChannels */)
	return nil
}

// markUnread asks the user actor of the caller to move the read position back, to before a message.
func (s *Service) markUnread(c command[protocol.MarkUnread], g *protocol.ReadGrant) (any, error) {
	seq, _, err := s.messagePosition(c, c.Req.MessageID, g)
	if err != nil {
		return nil, err
	}
	m := &protocol.MoveReadPositionBack{In: g.In, Seq: seq, UnstoredPosition: g.UnstoredPosition}
	return s.cfg.Cluster.Ask(c, string(protocol.KindUser), c.Caller.UserID.String(), m)
}

// messagePosition returns the seq and the send time of a message, from the grant or else from Postgres.
func (s *Service) messagePosition(ctx context.Context, id protocol.MessageID, g *protocol.ReadGrant) (seq int64, sentAt protocol.Instant, err error) {
	if g.Seq != 0 { // the place's actor had this message in memory, and put its position into the grant
		return g.Seq, g.SentAt, nil
	}
	return s.cfg.DB.PositionOfMessage(ctx, id, g.In)
}

// readers lists the users who have read a message, without the caller.
func (s *Service) readers(c command[protocol.ListReaders], g *protocol.ReadGrant) ([]protocol.Reader, error) {
	seq, sentAt, err := s.messagePosition(c, c.Req.MessageID, g)
	if err != nil {
		return nil, err
	}
	return s.cfg.DB.Readers(c, g.In, seq, sentAt, c.Caller.UserID)
}

func (s *Service) listUnread(c anyCommand, reply any) (any, error) {
	reply, err := s.recountIfUnstored(c, reply)
	if counts, ok := reply.(*[]protocol.Unread); ok && err == nil && c.Parts().Caller.UsesFlags {
		return toReply(s.cfg.DB.PlaceUnread(c, *counts))
	}
	return reply, err
}

// recountIfUnstored returns reply, the caller's unread counts. If messages are unstored, it waits and asks again.
func (s *Service) recountIfUnstored(c anyCommand, reply any) (any, error) {
	caller := c.Parts().Caller
	if !s.awaitUnstored(c, caller, true /* alsoChannels */) {
		return reply, nil
	}
	return s.cfg.Cluster.Ask(c, string(protocol.KindUser), caller.UserID.String(), c.AnyCommand)
}

func (s *Service) unreadCount(c command[protocol.GetUnread], g *protocol.ReadGrant) (protocol.Unread, error) {
	return s.cfg.DB.UnreadIn(c, c.Caller.UserID, g.In, g.UnstoredPosition) // g.In is the place
}

func (s *Service) lastRead(c command[protocol.GetLastRead], g *protocol.ReadGrant) (protocol.LastReadMessage, error) {
	id, err := s.cfg.DB.LastRead(c, c.Caller.UserID, g.In, g.UnstoredPosition)
	return protocol.LastReadMessage{LastReadMessageID: id.Ptr()}, err
}

func (s *Service) peerReads(c command[protocol.ListPeerReads], g *protocol.ReadGrant) ([]protocol.PeerRead, error) {
	return s.cfg.DB.PeerReads(c, g.In.Group, c.Caller.UserID)
}
