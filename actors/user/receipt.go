package user

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/actors/user/screen"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// markReadBySending marks everything before a message that the user has sent as read, and notifies the user's devices.
func (s *State) markReadBySending(t turn.Turn, m *protocol.AuthorHasRead) (turn.Outcome, error) {
	s.phones.clearAlerts(s.id, m.In.Channel, m.Seq)
	s.advancePosition(m.In, protocol.ReadPosition{Message: m.Message, Seq: m.Seq, At: m.At})
	if s.isSettled(t.Now) && len(s.sockets) == 0 { // no device would get the event
		return turn.Outcome{}, nil
	}
	return turn.Outcome{Events: []protocol.Event{s.toDevices(protocol.EventReadReceiptUpdated.With(receiptEvent(m.In, m.Message, m.At)))}}, nil
}

// receiptEvent returns the event for the user's devices that says up to which message a place has been read.
func receiptEvent(place protocol.Place, message protocol.MessageID, at protocol.Instant) protocol.ReadReceiptUpdated {
	return protocol.ReadReceiptUpdated{
		ChannelID: place.Channel.Ptr(), DirectMessageGroupID: place.Group.Ptr(), LastReadMessageID: message, LastReadAt: at,
	}
}

// maxUnread returns at which number the counting in a channel stops, for the field "unread" of a request.
func maxUnread(mode string, usual int) int {
	if mode == "any" {
		return 1
	}
	return usual
}

// countUnread counts unread messages in all conversations that the user may read.
func (s *State) countUnread(t turn.Turn, req protocol.ListUnread) (turn.Outcome, error) {
	positions := s.unstoredPositions(t.Now)
	return turn.AwaitReply(func(ctx context.Context) ([]protocol.Unread, error) {
		return s.db.Unread(ctx, s.id, maxUnread(req.Unread, protocol.MaxUnread), positions)
	})
}

// markRead moves a read position forward, and marks the notifications of these messages as read. The actor of the
// place has already checked that the user may read there.
func (s *State) markRead(t turn.Turn, m *protocol.AdvanceReadPosition) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	if m.IsOneWay && m.Pending.At <= s.receiptsForgottenAt { // marking as unread may have overtaken it
		return turn.Outcome{}, nil
	}
	s.phones.clearAlerts(s.id, m.In.Channel, m.Seq)
	p := s.findPosition(m.In)
	if p.canWriteBehind(m) {
		return s.markReadBehind(t, m), nil
	}
	progress := persistence.ReadProgress{User: s.id, In: m.In, Message: m.Message, Seq: m.Seq, SentAt: m.SentAt, At: t.Now, MarkNotifications: true}
	if m.ReadByWriting && !m.In.Group.IsZero() { // the group marks them when it stores the author's receipt
		progress.MarkNotifications = false
	}
	if p != nil && p.markedAt != 0 && p.Seq > m.Seq { // otherwise the reply and the event could go back behind an earlier mark
		progress.Message, progress.Seq, progress.SentAt, progress.At = p.Message, p.Seq, p.At, p.At
	}
	version := s.receiptsVersion
	return turn.AwaitResult(func(ctx context.Context) (persistence.AdvanceResult, error) {
		return s.db.AdvanceReceipt(ctx, progress)
	}, func(t turn.Turn, stored persistence.AdvanceResult) (turn.Outcome, error) {
		if s.receiptsVersion == version {
			s.rememberReceipt(t.Now, progress, stored)
		}
		event := stored.Event(progress)
		if p := s.findPosition(m.In); p != nil && p.Seq > stored.Seq { // a later mark has overtaken this one
			event = receiptEvent(m.In, p.Message, p.At)
		}
		return s.publishRead(t, m, stored, event), nil
	})
}

// markReadBehind answers a mark without Postgres. The actor of the channel stores it.
func (s *State) markReadBehind(t turn.Turn, m *protocol.AdvanceReadPosition) turn.Outcome {
	p := s.advancePosition(m.In, protocol.ReadPosition{Message: m.Message, Seq: m.Seq, At: m.Pending.At})
	p.markedAt = t.Now
	return turn.Outcome{
		Reply: &protocol.Receipt{
			ID: p.receipt.id, UserID: s.id, ChannelID: m.In.Channel.Ptr(), LastReadMessageID: new(p.Message), LastReadAt: p.At,
		},
		Events: s.eventsOfMark(t, m, receiptEvent(m.In, p.Message, p.At)),
	}
}

// eventsOfMark returns the event for the user's devices, unless none needs it.
func (s *State) eventsOfMark(t turn.Turn, m *protocol.AdvanceReadPosition, receipt protocol.ReadReceiptUpdated) []protocol.Event {
	if len(s.sockets) == 1 && s.sockets[0].Conn == m.WithoutEcho && (m.IsOneWay || s.isSettled(t.Now)) {
		return nil
	}
	event := s.toDevices(protocol.EventReadReceiptUpdated.With(receipt))
	event.Except = m.WithoutEcho
	return []protocol.Event{event}
}

// markUnread marks a message and all later ones as unread, and notifies the user's devices. The user's latest read
// position (m.UnstoredPosition) is stored first, because storing it later would make the messages read again.
// The actor of the place sends that position, unless it has lost the position in a crash.
func (s *State) markUnread(t turn.Turn, m *protocol.MoveReadPositionBack) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	unstored := m.UnstoredPosition
	if p := s.findPosition(m.In); p != nil && p.markedAt != 0 && p.Seq > unstored.Seq {
		unstored = p.ReadPosition
	}
	s.forgetReceipts(t.Now)
	return turn.AwaitResult(func(ctx context.Context) (protocol.Unread, error) {
		return s.db.MarkUnread(ctx, s.id, m.In, m.Seq, unstored)
	}, func(t turn.Turn, unread protocol.Unread) (turn.Outcome, error) {
		s.forgetReceipts(t.Now) // again, because a mark may have been written through meanwhile
		if p := s.findPosition(m.In); p != nil && p.Seq <= unstored.Seq {
			p.markedAt = 0
		}
		return turn.Outcome{Reply: &unread, Events: []protocol.Event{s.toDevices(protocol.EventUnreadUpdated.With(unread))}}, nil
	})
}

// publishRead publishes a new read position to the user's devices, and in a group also to the other members. event is
// the event for the user's devices.
func (s *State) publishRead(
	t turn.Turn, request *protocol.AdvanceReadPosition, stored persistence.AdvanceResult, event protocol.ReadReceiptUpdated,
) turn.Outcome {
	out := turn.Outcome{Reply: &stored.Receipt}
	// Clients decrement a counter for each notification that is marked as read, and set it to 0 on readReceiptUpdated.
	// So readReceiptUpdated must come last. If notifications were marked, package notice publishes it after their events.
	if stored.MarkedNotifications == 0 {
		out.Events = s.eventsOfMark(t, request, event)
	}
	// ReadByWriting: the user has sent this or a later message, so the other members know that the user has read this far.
	// A needless event would do harm: existing clients clear their own unread counters when another member has read.
	isGroup := !request.In.Group.IsZero()
	if isGroup && stored.Moved && !request.ReadByWriting {
		reader := s.user
		out.Readers = cluster.KeysOf(request.Members)
		out.Events = append(out.Events, protocol.EventPeerReadUpdated.With(protocol.PeerReadUpdated{
			ReadReceiptUpdated: event, UserID: reader.ID, Username: reader.Username, DisplayName: reader.DisplayName, AvatarID: reader.AvatarID,
		}).To(request.In.Topic()))
	}
	return out
}

// getOverview replies with the communities and groups with which a native session (one without Socket.IO) begins.
func (s *State) getOverview(t turn.Turn, m *protocol.AskOverview) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	positions := s.unstoredPositions(t.Now)
	return turn.AwaitResult(func(ctx context.Context) (*protocol.Overview, error) {
		return s.db.Overview(ctx, s.id, m, positions)
	}, func(_ turn.Turn, o *protocol.Overview) (turn.Outcome, error) { return turn.Outcome{Reply: o}, nil })
}

// getFirstScreen replies with the data that a client shows first.
func (s *State) getFirstScreen(t turn.Turn, req protocol.GetStart) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	r := &screen.Request{
		DB: s.db, Node: s.node, Caller: t.Caller, Communities: s.communities, WithScreen: req.Screen == "true",
		Query: persistence.OwnRowsQuery{
			User: s.id, MaxUnread: maxUnread(req.Unread, protocol.MaxOverviewUnread), Receipts: s.unstoredPositions(t.Now), Now: t.Now,
		},
	}
	_ = r.Query.Shown.UnmarshalText([]byte(req.CommunityID)) // an invalid id leaves it zero, which means none
	return turn.AwaitResult(r.Read, func(_ turn.Turn, start *protocol.Start) (turn.Outcome, error) {
		return turn.Outcome{Reply: start}, nil
	})
}
