package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Messages that a user marks as unread count again until the user reads on. Other users see no difference.
func TestMarkUnread(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	in := protocol.InChannel(r.channel)
	ids := make([]protocol.MessageID, 7)
	store := func(seq int64) {
		t.Helper()
		m := r.message(seq, "x")
		r.mustStore(&persistence.MessageRow{Message: m})
		ids[seq] = m.ID
	}
	for seq := range int64(5) {
		store(seq + 1)
	}
	r.exec(`UPDATE message SET author_id = $1 WHERE seq = 5`, r.me) // own messages never count as unread
	// read moves the read receipt to a seq.
	read := func(seq int64) {
		t.Helper()
		a := persistence.ReadProgress{User: r.me, In: in, Message: ids[seq], Seq: seq, SentAt: 1, At: protocol.Instant(1_800_000_000_000 + seq)}
		if _, err := r.db.AdvanceReceipt(t.Context(), a); err != nil {
			t.Fatal(err)
		}
	}
	// mark marks the messages from a seq on as unread, and checks the new unread count.
	mark := func(seq int64, unstored protocol.ReadPosition, wantUnread int) {
		t.Helper()
		u, err := r.db.MarkUnread(t.Context(), r.me, in, seq, unstored)
		if err != nil || u.UnreadCount != wantUnread || deref(u.LastReadMessageID) != ids[seq-1] {
			t.Errorf("marked from %d on: %+v, %v, want %d unread after %s", seq, u, err, wantUnread, ids[seq-1])
		}
	}
	// want checks the unread count and the seq of the last read message.
	want := func(when string, unread int, lastRead int64, unstored ...persistence.UnstoredReceipt) {
		t.Helper()
		list := r.unread(unstored...)
		if len(list) != 1 || list[0].UnreadCount != unread || deref(list[0].LastReadMessageID) != ids[lastRead] {
			t.Errorf("%s: unread = %+v, want %d after %s", when, list, unread, ids[lastRead])
		}
		if id, err := r.db.LastRead(t.Context(), r.me, in, protocol.ReadPosition{}); len(unstored) == 0 && (err != nil || id != ids[lastRead]) {
			t.Errorf("%s: last read = %s, %v, want %s", when, id, err, ids[lastRead])
		}
	}

	read(5)
	want("read", 0, 5)
	mark(3, protocol.ReadPosition{}, 2) // of three messages, because the last one is the user's own
	want("marked", 2, 2)
	mark(5, protocol.ReadPosition{}, 1) // although it is the user's own message: after MarkUnread at least one message counts
	mark(1, protocol.ReadPosition{}, 4)
	want("the user has sent a message that is not stored yet", 0, 5, persistence.UnstoredReceipt{In: in, Message: ids[5], Seq: 6, At: 1})
	if readers, err := r.db.Readers(t.Context(), in, 5, 1, r.user); err != nil || len(readers) != 1 {
		t.Errorf("readers of the last message = %+v, %v", readers, err)
	}
	read(5)
	want("read again", 0, 5)

	mark(4, protocol.ReadPosition{}, 1)
	store(6)
	want("a new message", 2, 3)
	read(6)
	want("read on", 0, 6)

	// A read receipt that is older than the mark, but stored after it, does not end the mark.
	r.exec(`UPDATE read_receipt SET last_read_seq = 2, last_read_message_id = $1`, ids[2])
	mark(4, protocol.ReadPosition{Message: ids[6], Seq: 6, At: 1}, 2)
	r.mustStore(&persistence.ReceiptRow{ID: protocol.AnyID{1}, User: r.me, In: in, Message: ids[6], Seq: 6, SentAt: 1, At: 1})
	want("the receipt was stored after the mark", 2, 3)
}

// Messages of blocked users do not count as unread.
func TestUnreadWithoutBlocked(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	for seq := range int64(3) {
		r.mustStore(&persistence.MessageRow{Message: r.message(seq+1, "x")})
	}
	r.exec(`UPDATE message SET author_id = NULL WHERE seq = 3`)
	if list := r.unread(); len(list) != 1 || list[0].UnreadCount != 3 {
		t.Errorf("before the block: %+v", list)
	}
	if _, err := r.db.BlockUser(t.Context(), r.me, r.user, 1); err != nil {
		t.Fatal(err)
	}
	if list := r.unread(); len(list) != 1 || list[0].UnreadCount != 1 {
		t.Errorf("after the block: %+v", list)
	}
}
