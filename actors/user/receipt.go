package user

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A read position is the last message in a place that the user has read. The seq of a message is its number there.

const maxPositions = 64 // how many read positions State.unstoredPositions holds at most

// addPosition records a read position that the actor of the place will store later. If there are too many positions, it
// drops the oldest one, assuming that Postgres has it by now.
func (s *State) addPosition(place protocol.Place, read protocol.ReadPosition) {
	i := slices.IndexFunc(s.unstoredPositions, func(p persistence.UnstoredReceipt) bool { return p.In == place })
	switch {
	case i >= 0 && s.unstoredPositions[i].Seq >= read.Seq: // the recorded position is at least as far
		return
	case i >= 0: // the new position replaces the recorded one
		s.unstoredPositions = slices.Delete(s.unstoredPositions, i, i+1)
	case len(s.unstoredPositions) >= maxPositions:
		s.unstoredPositions = slices.Delete(s.unstoredPositions, 0, 1)
	}
	s.unstoredPositions = append(s.unstoredPositions, persistence.UnstoredReceipt{In: place, ReadPosition: read})
}

// markReadBySending marks everything before a message that the user has sent as read, and notifies the user's devices.
func (s *State) markReadBySending(t turn.Turn, m *protocol.AuthorHasRead) (turn.Outcome, error) {
	s.addPosition(m.In, protocol.ReadPosition{Message: m.Message, Seq: m.Seq, At: m.At})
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

// countUnread counts unread messages in all conversations that the user may read.
func (s *State) countUnread(turn.Turn, protocol.ListUnread) (turn.Outcome, error) {
	positions := slices.Clone(s.unstoredPositions) // they may be newer than the ones in Postgres
	return turn.AwaitReply(func(ctx context.Context) ([]protocol.Unread, error) {
		return s.db.Unread(ctx, s.id, positions)
	})
}

// markRead moves a read position forward, and marks the notifications of these messages as read. The actor of the
// place has already checked that the user may read there.
func (s *State) markRead(t turn.Turn, m *protocol.AdvanceReadPosition) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	progress := persistence.ReadProgress{User: s.id, In: m.In, Message: m.Message, Seq: m.Seq, SentAt: m.SentAt, At: t.Now, MarkNotifications: true}
	return turn.AwaitResult(func(ctx context.Context) (persistence.AdvanceResult, error) {
		return s.db.AdvanceReceipt(ctx, progress)
	}, func(_ turn.Turn, stored persistence.AdvanceResult) (turn.Outcome, error) {
		return s.publishRead(m, stored, stored.Event(progress)), nil
	})
}

// markUnread marks a message and all later ones as unread, and notifies the user's devices. The user's latest read
// position (m.UnstoredPosition) is stored first, because storing it later would make the messages read again.
// The actor of the place sends that position, because only it knows the position exactly.
func (s *State) markUnread(_ turn.Turn, m *protocol.MoveReadPositionBack) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	return turn.AwaitResult(func(ctx context.Context) (protocol.Unread, error) {
		return s.db.MarkUnread(ctx, s.id, m.In, m.Seq, m.UnstoredPosition)
	}, func(_ turn.Turn, unread protocol.Unread) (turn.Outcome, error) {
		return turn.Outcome{Reply: &unread, Events: []protocol.Event{s.toDevices(protocol.EventUnreadUpdated.With(unread))}}, nil
	})
}

// publishRead publishes a new read position to the user's devices, and in a group also to the other members. event is
// the event for the user's devices.
func (s *State) publishRead(request *protocol.AdvanceReadPosition, stored persistence.AdvanceResult, event protocol.ReadReceiptUpdated) turn.Outcome {
	out := turn.Outcome{Reply: &stored.Receipt}
	// Clients decrement a counter for each notification that is marked as read, and set it to 0 on readReceiptUpdated.
	// So readReceiptUpdated must come last. If notifications were marked, package notice publishes it after their events.
	if stored.MarkedNotifications == 0 {
		out.Events = append(out.Events, s.toDevices(protocol.EventReadReceiptUpdated.With(event)))
	}
	// ReadByWriting: the user has sent this or a later message, so the other members know that the user has read this far.
	// A needless event would do harm: existing clients clear their own unread counters when another member has read.
	isGroup := !request.In.Group.IsZero()
	if isGroup && stored.Moved && !request.ReadByWriting {
		reader := s.user
		out.ToAllNodes = true
		out.Events = append(out.Events, protocol.EventPeerReadUpdated.With(protocol.PeerReadUpdated{
			ReadReceiptUpdated: event, UserID: reader.ID, Username: reader.Username, DisplayName: reader.DisplayName, AvatarID: reader.AvatarID,
		}).To(request.In.Topic()))
	}
	return out
}

// getOverview replies with the communities and groups with which a native session (one without Socket.IO) begins.
func (s *State) getOverview(_ turn.Turn, m *protocol.AskOverview) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	positions := slices.Clone(s.unstoredPositions) // they may be newer than the ones in Postgres
	return turn.AwaitResult(func(ctx context.Context) (*protocol.Overview, error) {
		return s.db.Overview(ctx, s.id, m, positions)
	}, func(_ turn.Turn, o *protocol.Overview) (turn.Outcome, error) { return turn.Outcome{Reply: o}, nil })
}

// getFirstScreen replies with the data that a client shows first.
func (s *State) getFirstScreen(t turn.Turn, req protocol.GetStart) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	var shown protocol.CommunityID                   // the community that the client shows
	_ = shown.UnmarshalText([]byte(req.CommunityID)) // an invalid id leaves it zero, which means none
	positions := slices.Clone(s.unstoredPositions)   // they may be newer than the ones in Postgres
	return turn.AwaitResult(func(ctx context.Context) (*protocol.Start, error) {
		return s.db.FirstScreen(ctx, s.id, shown, positions, t.Now)
	}, func(_ turn.Turn, start *protocol.Start) (turn.Outcome, error) { return turn.Outcome{Reply: start}, nil })
}
