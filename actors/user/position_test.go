package user

import (
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// reader is a world whose user reads a channel, and whose statements are counted.
type reader struct {
	*world
	in         protocol.Place
	statements *counter
}

func newReader(t *testing.T) *reader {
	t.Helper()
	r := &reader{world: newWorld(t), statements: &counter{}}
	db, err := persistence.Open(t.Context(), persistence.Config{URL: r.db.Pool().Config().ConnString(), MaxConns: 1, Tracer: r.statements})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	r.in = protocol.InChannel(r.newChannel(r.newCommunity("Nest"), "general", public))
	r.activate(r.s.id)
	r.s.db = db
	return r
}

// mark marks the message with this seq as read. writtenThrough reports whether that has taken a statement.
func (r *reader) mark(seq byte, pending *protocol.PendingRead) (_ result, writtenThrough bool) {
	r.t.Helper()
	before := r.statements.n.Load()
	got := r.run(r.s.markRead(r.turn(), &protocol.AdvanceReadPosition{
		In: r.in, Message: protocol.MessageID{seq}, Seq: int64(seq), SentAt: r.now, Pending: pending,
	}))
	if got.err != nil {
		r.t.Fatal(got.err)
	}
	return got, r.statements.n.Load() > before
}

func (r *reader) pending() *protocol.PendingRead { return &protocol.PendingRead{At: r.now} }

func (r *reader) storedSeq() (seq int64) {
	r.t.Helper()
	if err := r.db.Pool().QueryRow(r.t.Context(), `SELECT last_read_seq FROM read_receipt`).Scan(&seq); err != nil {
		r.t.Fatal(err)
	}
	return seq
}

// Each step follows the one before it.
func TestWhichMarksAreWrittenThrough(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	markUnread := func() { r.run(r.s.markUnread(r.turn(), &protocol.MoveReadPositionBack{In: r.in, Seq: 1})) }
	chooseLevelAll := func() {
		r.exec(`INSERT INTO channel_notification_override (id, user_id, channel_id, level) VALUES (gen_random_uuid(), $1, $2, 'all')`, r.s.id, r.in.Channel)
		r.run(r.s.publishNotificationLevel(r.turn(), &protocol.ChannelLevelChanged{Channel: r.in.Channel}))
	}
	var id protocol.AnyID
	for _, step := range []struct {
		name              string
		before            func()
		seq               byte
		mentioned, notice int64
		notPending        bool
		through           bool
		stored            int64
	}{
		{name: "first", seq: 1, through: true, stored: 1},
		{name: "next", seq: 2, notice: 2, stored: 1},
		{name: "same again", seq: 2, stored: 1},
		{name: "mention", seq: 3, mentioned: 3, through: true, stored: 3},
		{name: "after the mention", seq: 5, mentioned: 3, stored: 3},
		{name: "earlier message", seq: 4, through: true, stored: 5},
		{name: "after the earlier message", seq: 6, stored: 5},
		{name: "ends an unread mark", before: markUnread, seq: 5, through: true, stored: 6},
		{name: "not stored by the channel", seq: 7, notPending: true, through: true, stored: 7},
		{name: "new level", before: chooseLevelAll, seq: 8, through: true, stored: 8},
		{name: "level all", seq: 9, notice: 9, through: true, stored: 9},
		{name: "level all, but nobody was notified", seq: 10, notice: 9, stored: 9},
	} {
		if step.before != nil {
			step.before()
		}
		pending := &protocol.PendingRead{At: r.now, MentionedSeq: step.mentioned, NoticeSeq: step.notice}
		if step.notPending {
			pending = nil
		}
		got, through := r.mark(step.seq, pending)
		if stored := r.storedSeq(); through != step.through || stored != step.stored {
			t.Errorf("%s: written through %v, stored %d; want %v, %d", step.name, through, stored, step.through, step.stored)
		}
		receipt := got.reply.(*protocol.Receipt)
		if id.IsZero() {
			id = receipt.ID
		}
		if receipt.ID != id || receipt.UserID != r.s.id || *receipt.ChannelID != r.in.Channel || receipt.LastReadAt == 0 || len(got.events) != 1 {
			t.Errorf("%s: reply %+v, events %+v", step.name, receipt, got.events)
		}
	}
}

// The next activation must count from the position that the last one knew, also before the channel has stored it.
func TestPendingPositionsAreStoredAtStop(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.mark(1, r.pending())
	r.mark(2, r.pending())
	r.run(r.s.storePendingPositions(r.turn()), nil)
	if seq := r.storedSeq(); seq != 2 {
		t.Errorf("stored %d, want 2", seq)
	}
	r.now += milliseconds(maxPending)
	if out := r.s.storePendingPositions(r.turn()); out.Task != nil {
		t.Error("an idle actor stores its positions again")
	}
}

// A user may mark all channels as read at once.
func TestPendingPositionIsNotDropped(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.mark(1, r.pending())
	r.mark(2, r.pending())
	for range 2 * maxPositions {
		progress := persistence.ReadProgress{In: protocol.InChannel(protocol.NewID[protocol.ChannelID]()), Seq: 1}
		r.s.rememberReceipt(r.now, progress, persistence.AdvanceResult{Seq: 1})
	}
	if list := r.s.unstoredPositions(r.now); len(list) != 1 || list[0].Seq != 2 || len(r.s.positions) != maxPositions {
		t.Errorf("%d positions, unstored: %+v", len(r.s.positions), list)
	}
}

// If the channel's node crashes before it stores a mark, the user's counts must soon agree with Postgres again.
func TestLostPositionExpires(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.mark(1, r.pending())
	r.mark(2, r.pending())
	if list := r.s.unstoredPositions(r.now + milliseconds(maxPending)); len(list) != 0 {
		t.Errorf("still counted: %+v", list)
	}
}

func TestOvertakenMarkDoesNotGoBack(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	early, _ := r.s.markRead(r.turn(), &protocol.AdvanceReadPosition{In: r.in, Message: protocol.MessageID{1}, Seq: 1, SentAt: r.now})
	finishEarly, err := early.Task(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	r.mark(2, nil)
	events := r.run(finishEarly(r.turn())).events
	if len(events) != 1 || payload[protocol.ReadReceiptUpdated](t, events[0]).LastReadMessageID != (protocol.MessageID{2}) {
		t.Errorf("events = %+v", events)
	}
}

func TestFirstMarkAfterOpening(t *testing.T) {
	t.Parallel()
	notify := func(r *reader) {
		r.exec(`INSERT INTO notification (id, user_id, type, channel_id, author_id) VALUES (gen_random_uuid(), $1, 'USER_MENTION', $2, $1)`,
			r.s.id, r.in.Channel)
	}
	markUnread := func(r *reader) { r.run(r.s.markUnread(r.turn(), &protocol.MoveReadPositionBack{In: r.in, Seq: 1})) }
	nothing := func(*reader) {}
	for name, c := range map[string]struct {
		before, meanwhile func(*reader)
		mentioned         int64
		through           bool
	}{
		"nothing else to store": {nothing, nothing, 2, false},
		"never read":            {func(r *reader) { r.exec(`DELETE FROM read_receipt`) }, nothing, 2, false},
		"unread notification":   {notify, nothing, 2, true},
		"notification being made": {
			func(r *reader) { r.exec(`INSERT INTO notice (message_id) SELECT id FROM message`) }, nothing, 2, true,
		},
		"mention after the count":    {nothing, nothing, 3, true},
		"marked as unread":           {markUnread, nothing, 2, true},
		"marked as unread meanwhile": {nothing, markUnread, 2, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t)
			r.exec(`INSERT INTO message (id, channel_id, seq, sent_at) VALUES (gen_random_uuid(), $1, 2, now())`, r.in.Channel)
			r.mark(1, nil)
			c.before(r)
			r.s.positions, r.s.receiptsForgottenAt = nil, 0 // as in a new activation
			_, opened, err := r.db.UnreadAtOpening(t.Context(), r.s.id, r.in, protocol.ReadPosition{})
			if err != nil {
				t.Fatal(err)
			}
			c.meanwhile(r)
			r.run(r.s.rememberOpening(r.turn(), &opened))
			before := r.statements.n.Load()
			r.run(r.s.markRead(r.turn(), &protocol.AdvanceReadPosition{
				In: r.in, Seq: 3, SentAt: r.now, WithoutEcho: protocol.ConnID{1},
				Pending: &protocol.PendingRead{At: r.now, MentionedSeq: c.mentioned},
			}))
			if through := r.statements.n.Load() > before; through != c.through {
				t.Errorf("written through: %v, after %+v", through, opened)
			}
		})
	}
}
