package user

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxPositions = 64               // in State.positions
	maxPending   = 15 * time.Second // after this time, the actor of a channel is assumed to have stored a mark
)

// position is the last message in a place that the user has read. It may not be stored yet.
type position struct {
	persistence.UnstoredReceipt
	markedAt protocol.Instant // when a mark that is written behind has last moved it; 0: there is no such mark
	receipt  storedReceipt    // zero: unknown, so the next mark is written through
}

// storedReceipt is what Postgres had when the channel was opened, or after the last mark that was written through.
// It has no unread mark.
type storedReceipt struct {
	id          protocol.AnyID // zero: there is no row yet
	seq         int64
	notifiedSeq int64 // the notifications of the messages up to this one are read
	hasLevelAll bool  // every message of the channel stores a notification for the user
}

// canWriteBehind reports whether a mark changes nothing in Postgres but the position, and its reply is known. p may be nil.
func (p *position) canWriteBehind(m *protocol.AdvanceReadPosition) bool {
	if p == nil || m.Pending == nil || p.receipt == (storedReceipt{}) || m.Seq < p.Seq {
		return false
	}
	if p.receipt.id.IsZero() && m.WithoutEcho.IsZero() { // the reply needs the ID
		return false
	}
	notifiedSeq := m.Pending.MentionedSeq
	if p.receipt.hasLevelAll {
		notifiedSeq = max(notifiedSeq, m.Pending.NoticeSeq)
	}
	return notifiedSeq <= p.receipt.notifiedSeq
}

func (p *position) mayBePending(now protocol.Instant) bool {
	return p.markedAt != 0 && now-p.markedAt < milliseconds(maxPending)
}

// findPosition returns nil if the position in a place is unknown. The pointer is valid until the next call of advancePosition.
func (s *State) findPosition(place protocol.Place) *position {
	for i := range s.positions {
		if s.positions[i].In == place {
			return &s.positions[i]
		}
	}
	return nil
}

// advancePosition moves the position in a place forward, and returns it. If there are too many positions, it drops the one
// that was used longest ago, assuming that Postgres has it by now.
func (s *State) advancePosition(place protocol.Place, read protocol.ReadPosition) *position {
	p := position{In: place}
	if i := slices.IndexFunc(s.positions, func(p position) bool { return p.In == place }); i >= 0 {
		p = s.positions[i]
		s.positions = slices.Delete(s.positions, i, i+1)
	} else if len(s.positions) >= maxPositions {
		s.positions = slices.Delete(s.positions, 0, 1)
	}
	if read.Seq > p.Seq {
		p.ReadPosition = read
	}
	s.positions = append(s.positions, p)
	return &s.positions[len(s.positions)-1]
}

// rememberReceipt allows later marks in a channel to be written behind.
func (s *State) rememberReceipt(now protocol.Instant, progress persistence.ReadProgress, stored persistence.AdvanceResult) {
	if !s.hasRoomFor(now, progress.In) || progress.In.Channel.IsZero() || stored.Seq != progress.Seq || stored.NotificationsRemain {
		return
	}
	p := s.advancePosition(progress.In, protocol.ReadPosition{Message: progress.Message, Seq: stored.Seq, At: stored.Receipt.LastReadAt})
	p.receipt = storedReceipt{id: stored.Receipt.ID, seq: stored.Seq, notifiedSeq: stored.Seq, hasLevelAll: stored.HasLevelAll}
}

// rememberOpening allows even the first mark to be written behind. The message may be older than a recent forgetReceipts.
func (s *State) rememberOpening(t turn.Turn, m *protocol.ReceiptLoaded) (turn.Outcome, error) {
	if place := protocol.InChannel(m.Channel); s.hasRoomFor(t.Now, place) && t.Now-s.receiptsForgottenAt > milliseconds(maxPending) {
		p := s.advancePosition(place, m.Stored)
		p.receipt = storedReceipt{id: m.Receipt, seq: m.Stored.Seq, notifiedSeq: m.NotifiedSeq, hasLevelAll: m.HasLevelAll}
	}
	return turn.Outcome{}, nil
}

// hasRoomFor reports whether advancePosition would drop no position that may be pending.
func (s *State) hasRoomFor(now protocol.Instant, place protocol.Place) bool {
	return len(s.positions) < maxPositions || !s.positions[0].mayBePending(now) || s.findPosition(place) != nil
}

// forgetReceipts makes the next mark in each channel be written through. Call it when unread marks or notification levels change.
func (s *State) forgetReceipts(now protocol.Instant) {
	s.receiptsForgottenAt = now
	s.receiptsVersion++
	for i := range s.positions {
		s.positions[i].receipt = storedReceipt{}
	}
}

// unstoredPositions returns a copy of the positions that may be newer than the ones in Postgres. A position that is not
// stored after maxPending was lost with its channel's node, and counts from other sources do not have it either.
func (s *State) unstoredPositions(now protocol.Instant) (list []persistence.UnstoredReceipt) {
	for _, p := range s.positions {
		if p.Seq > p.receipt.seq && now-max(p.At, p.markedAt) < milliseconds(maxPending) {
			list = append(list, p.UnstoredReceipt)
		}
	}
	return list
}

// lastWrites limits how many actors of this process run storePendingPositions at once. When a node drains, thousands stop
// together, and their statements would take longer than actors have to stop.
var lastWrites = make(chan struct{}, 64)

// storePendingPositions runs before the activation stops. The channels store these positions too, but the next activation
// may count unread messages before they do.
func (s *State) storePendingPositions(t turn.Turn) turn.Outcome {
	var rows []persistence.ReceiptRow
	for _, p := range s.positions {
		if p.mayBePending(t.Now) { // a position does not say when the message was sent, so SentAt gets the time of reading
			rows = append(rows, persistence.ReceiptRow{
				ID: protocol.NewRandomID[protocol.AnyID](), User: s.id, In: p.In, Message: p.Message, Seq: p.Seq, SentAt: p.At, At: p.At,
			})
		}
	}
	if len(rows) == 0 {
		return turn.Outcome{}
	}
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		select {
		case lastWrites <- struct{}{}:
			defer func() { <-lastWrites }()
			return turn.ReplyWith(nil), s.db.StoreChannelReceipts(ctx, rows)
		default:
			return turn.ReplyWith(nil), nil
		}
	}}
}
