package persistence_test

import (
	"context"
	"errors"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// reader is a database with a second user, me, who may read the channel.
type reader struct {
	*messages
	me protocol.UserID
}

func newReader(t *testing.T) *reader {
	t.Helper()
	r := &reader{messages: newMessages(t), me: protocol.NewID[protocol.UserID]()}
	r.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'me', 'x')`, r.me)
	r.exec(`INSERT INTO membership (id, user_id, community_id, joined_at) VALUES (gen_random_uuid(), $1, $2, '2020-01-01')`, r.me, protocol.CommunityID{1})
	r.exec(`INSERT INTO role (id, name, community_id, actions) VALUES ($1, 'reader', $2, '{READ_MESSAGE}')`, protocol.RoleID{1}, protocol.CommunityID{1})
	r.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id) VALUES (gen_random_uuid(), $1, $2, $3)`, r.me, protocol.CommunityID{1}, protocol.RoleID{1})
	return r
}

// unread returns the unread counts of the user me.
func (r *reader) unread(unstored ...persistence.UnstoredReceipt) []protocol.Unread {
	r.t.Helper()
	list, err := r.db.Unread(r.t.Context(), r.me, protocol.MaxUnread, unstored)
	if err != nil {
		r.t.Fatal(err)
	}
	flags, err := r.db.Unread(r.t.Context(), r.me, 1, unstored)
	isUnread := map[protocol.ChannelID]int{}
	for _, u := range flags {
		isUnread[protocol.ValueOr(u.ChannelID, protocol.ChannelID{})] = u.UnreadCount
	}
	for _, u := range list {
		if u.ChannelID != nil && isUnread[*u.ChannelID] != min(u.UnreadCount, 1) {
			r.t.Errorf("counting to 1 disagrees with %+v: %v", u, err)
		}
	}
	return list
}

// deref returns the zero ID for nil.
func deref(id *protocol.MessageID) protocol.MessageID {
	if id == nil {
		return protocol.MessageID{}
	}
	return *id
}

// Only messages of other users that the user can see count as unread. AdvanceReceipt moves the read receipt only
// forward. If the last read message is deleted, the message before it becomes the last read one.
func TestUnread(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	if list := r.unread(); len(list) != 0 {
		t.Errorf("unread before the first message: %+v", list)
	}
	in := protocol.InChannel(r.channel)
	// 1 message, 2 own message, 3 reply, 4 deleted message, 5 message of a deleted account, 6 message that mentions the
	// user
	for seq := range 6 {
		r.mustStore(&persistence.MessageRow{Message: r.message(int64(seq+1), "x")})
	}
	r.exec(`UPDATE message SET author_id = $1 WHERE seq = 2`, r.me)
	r.exec(`UPDATE message SET parent_message_id = (SELECT id FROM message WHERE seq = 1) WHERE seq = 3`)
	r.exec(`UPDATE message SET deleted_at = now() WHERE seq = 4`)
	r.exec(`UPDATE message SET author_id = NULL WHERE seq = 5`)
	r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id, read, dismissed)
		SELECT gen_random_uuid(), $1, type, NULL, $2, $3, read, dismissed FROM (VALUES ('USER_MENTION', false, false), ('CHANNEL_MESSAGE', false, false),
			('THREAD_REPLY', false, false), ('SPECIAL_MENTION', true, false), ('USER_MENTION', false, true)) AS n (type, read, dismissed)`, r.me, r.channel, r.user)
	want := func(unread, mentions int, unstored ...persistence.UnstoredReceipt) {
		t.Helper()
		list := r.unread(unstored...)
		if len(list) != 1 || list[0].UnreadCount != unread || list[0].MentionCount != mentions || *list[0].ChannelID != r.channel {
			t.Errorf("unread = %+v, want %d and %d", list, unread, mentions)
		}
	}
	want(3, 1) // messages 1, 5 and 6
	want(2, 1, persistence.UnstoredReceipt{In: in, Seq: 2, At: 1})

	read := func(seq int64, markNotifications bool) persistence.AdvanceResult {
		t.Helper()
		var id protocol.MessageID
		if err := r.db.Pool().QueryRow(t.Context(), `SELECT id FROM message WHERE seq = $1`, seq).Scan(&id); err != nil {
			t.Fatal(err)
		}
		a, err := r.db.AdvanceReceipt(t.Context(), persistence.ReadProgress{User: r.me, In: in, Message: id, Seq: seq, SentAt: 1, At: protocol.Instant(1_800_000_000_000 + seq), MarkNotifications: markNotifications})
		if err != nil {
			t.Fatal(err)
		}
		return a
	}
	if a := read(5, false); !a.Moved || a.Seq != 5 || a.MarkedNotifications != 0 {
		t.Errorf("first = %+v", a)
	}
	want(1, 1)
	if a := read(1, false); a.Moved || a.Seq != 5 || a.Receipt.LastReadAt != 1_800_000_000_005 {
		t.Errorf("back = %+v", a)
	}
	want(1, 1, persistence.UnstoredReceipt{In: in, Seq: 3, At: 1})  // older than the stored one
	if a := read(6, true); !a.Moved || a.MarkedNotifications != 3 { // also a reply that has no thread to open
		t.Errorf("with notifications = %+v", a)
	}
	want(0, 0)
	wantLastRead := func(seq int64, unstored protocol.ReadPosition) {
		t.Helper()
		var id protocol.MessageID
		if err := r.db.Pool().QueryRow(t.Context(), `SELECT id FROM message WHERE seq = $1`, seq).Scan(&id); err != nil && seq > 0 {
			t.Fatal(err)
		}
		if list := r.unread(persistence.UnstoredReceipt{In: in, ReadPosition: unstored}); len(list) != 1 || deref(list[0].LastReadMessageID) != id || list[0].UnreadCount != 0 {
			t.Errorf("unread = %+v, want the last read message %s", list, id)
		}
		if last, err := r.db.LastRead(t.Context(), r.me, in, unstored); err != nil || last != id {
			t.Errorf("last read = %s, %v, want %s", last, err, id)
		}
	}
	wantLastRead(6, protocol.ReadPosition{})
	r.exec(`DELETE FROM message WHERE seq = 6`)
	wantLastRead(5, protocol.ReadPosition{})
	r.exec(`UPDATE message SET deleted_at = now() WHERE seq = 5`)
	wantLastRead(2, protocol.ReadPosition{})
	var removed protocol.MessageID
	if err := r.db.Pool().QueryRow(t.Context(), `SELECT id FROM message WHERE seq = 5`).Scan(&removed); err != nil {
		t.Fatal(err)
	}
	wantLastRead(2, protocol.ReadPosition{Message: removed, Seq: 7, At: 1}) // a receipt that is not stored yet
	r.exec(`DELETE FROM message WHERE seq < 4`)
	wantLastRead(0, protocol.ReadPosition{})

	// Channels that the user may not read any more are not counted.
	r.exec(`UPDATE role SET actions = '{}'`)
	if list := r.unread(); len(list) != 0 {
		t.Errorf("without a role: %+v", list)
	}
	r.exec(`UPDATE role SET actions = '{READ_MESSAGE}'`)
	r.exec(`UPDATE channel SET is_private = true`)
	if list := r.unread(); len(list) != 0 {
		t.Errorf("not in the private channel: %+v", list)
	}
	r.exec(`UPDATE channel SET is_private = false, deleted_at = now()`)
	if list := r.unread(); len(list) != 0 {
		t.Errorf("deleted: %+v", list)
	}
}

// If a user reads on several devices at the same time, the newest read receipt is stored.
func TestAdvanceAtOnce(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	const n = 40
	done := make(chan error, n)
	for i := range n {
		go func() {
			a, err := r.db.AdvanceReceipt(t.Context(), persistence.ReadProgress{User: r.me, In: protocol.InChannel(r.channel), Seq: int64(i + 1), SentAt: 1, At: 1})
			if err == nil && a.Seq < int64(i+1) {
				t.Errorf("the receipt is at %d after reading up to %d", a.Seq, i+1)
			}
			done <- err
		}()
	}
	for range n {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	var seq int
	if err := r.db.Pool().QueryRow(t.Context(), `SELECT last_read_seq FROM read_receipt`).Scan(&seq); err != nil || seq != n {
		t.Errorf("read receipt at %d, %v, want %d", seq, err, n)
	}
}

// This test measures how long counting takes with 500 channels, one of which has a million unread messages. It checks
// only the counts.
func TestUnreadSize(t *testing.T) {
	testenv.Part(t, "long")
	r := newReader(t)
	r.exec(`INSERT INTO channel (id, name, community_id) SELECT gen_random_uuid(), 'n' || i, $1 FROM generate_series(1, 499) AS i`, protocol.CommunityID{1})
	r.exec(`INSERT INTO message (id, channel_id, seq, author_id, spans) SELECT gen_random_uuid(), $1, i, $2, '[]' FROM generate_series(1, 1000000) AS i`, r.channel, r.user)
	r.exec(`INSERT INTO message (id, channel_id, seq, author_id, spans) SELECT gen_random_uuid(), c.id, i, $2, '[]' FROM channel c, generate_series(1, 1200) AS i WHERE c.id <> $1`, r.channel, r.user)
	r.exec(`ANALYZE`)
	for _, behind := range []int{1200, 20, 0} {
		r.exec(`DELETE FROM read_receipt`)
		r.exec(`INSERT INTO read_receipt (id, user_id, channel_id, last_read_seq, last_read_sent_at)
			SELECT gen_random_uuid(), $1, id, 1200 - $2, now() FROM channel WHERE id <> $3`, r.me, behind, r.channel)
		var took time.Duration
		for range 3 {
			from := time.Now()
			list := r.unread()
			took = time.Since(from)
			sum := 0
			for _, u := range list {
				sum += u.UnreadCount
			}
			if want := protocol.MaxUnread + 499*min(behind, protocol.MaxUnread); sum != want {
				t.Errorf("%d unread, want %d", sum, want)
			}
		}
		t.Logf("500 channels, one with 1,000,000 unread, the others with %d: %v", behind, took)
	}
}

// AdvanceReceipt marks only notifications up to the read receipt as read.
func TestNotificationsUpToReceiptAreRead(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	messages := make([]*protocol.Message, 5)
	for i := range messages {
		messages[i] = r.message(int64(i+1), "x")
	}
	messages[4].ParentMessageID = &messages[0].ID
	for _, m := range messages {
		r.mustStore(&persistence.MessageRow{Message: m})
	}
	r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id, parent_message_id)
		SELECT gen_random_uuid(), $1, 'USER_MENTION', id, channel_id, author_id, parent_message_id FROM message`, r.me)
	for _, step := range []struct {
		seq               int64
		markNotifications bool
		want              int64 // notifications that this step marks as read
	}{
		{1, true, 1}, // not the reply, because receipts do not cover threads
		{1, true, 0},
		{3, false, 0},
		{1, true, 2}, // messages 2 and 3, because the receipt was at 3 already
		{4, true, 1},
	} {
		a, err := r.db.AdvanceReceipt(t.Context(), persistence.ReadProgress{
			User: r.me, In: protocol.InChannel(r.channel), Message: messages[step.seq-1].ID, Seq: step.seq, SentAt: 1, At: 1, MarkNotifications: step.markNotifications,
		})
		if err != nil || a.MarkedNotifications != step.want {
			t.Errorf("%+v: %d notifications were marked as read, %v", step, a.MarkedNotifications, err)
		}
	}
}

// AdvanceReceipt succeeds even if it cannot mark the notifications as read. The next call marks them.
func TestAdvanceWithoutNotifications(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	m := r.message(1, "x")
	r.mustStore(&persistence.MessageRow{Message: m})
	r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id)
		SELECT gen_random_uuid(), $1, 'USER_MENTION', id, channel_id, author_id FROM message`, r.me)
	read := persistence.ReadProgress{User: r.me, In: protocol.InChannel(r.channel), Message: m.ID, Seq: 1, SentAt: 1, At: 1, MarkNotifications: true}
	err := pgx.BeginFunc(t.Context(), r.db.Pool(), func(tx pgx.Tx) error {
		if _, err := tx.Exec(t.Context(), `SELECT FROM notification FOR UPDATE`); err != nil {
			return err
		}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		done := make(chan struct{})
		go func() {
			defer close(done)
			if a, err := r.db.AdvanceReceipt(ctx, read); err != nil || !a.Moved || a.MarkedNotifications != 0 {
				t.Errorf("while the notification is locked: %+v, %v", a, err)
			}
		}()
		r.await(`SELECT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock')`)
		cancel()
		<-done
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if a, err := r.db.AdvanceReceipt(t.Context(), read); err != nil || a.Moved {
		t.Errorf("second call: %+v, %v", a, err)
	}
	if n := r.count(`SELECT count(*) FROM notification WHERE NOT read`); n != 0 {
		t.Errorf("%d notifications are still unread", n)
	}
}

// A user has read a message if the read receipt is at the message or after it. In direct messages it is enough that the
// user has read anything after the message was sent.
func TestReaders(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	for seq := range int64(3) {
		r.mustStore(&persistence.MessageRow{Message: r.message(seq+1, "x")})
	}
	group := protocol.GroupID{5}
	r.exec(`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group)
	r.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, group, r.me)
	for _, in := range []protocol.Place{protocol.InChannel(r.channel), protocol.InGroup(group)} {
		if _, err := r.db.AdvanceReceipt(t.Context(), persistence.ReadProgress{User: r.me, In: in, Seq: 2, SentAt: 20, At: 50}); err != nil {
			t.Fatal(err)
		}
		for _, tt := range []struct {
			seq    int64
			sentAt protocol.Instant
			want   int
		}{{2, 20, 1}, {2, 51, 1}, {3, 50, 1}, {3, 51, 0}} {
			if in.Group.IsZero() && tt.seq == 3 {
				tt.want = 0 // in channels only the seq counts
			}
			if list, err := r.db.Readers(t.Context(), in, tt.seq, tt.sentAt, r.user); err != nil || len(list) != tt.want {
				t.Errorf("%s: readers of %d, sent at %d: %+v, %v", in, tt.seq, tt.sentAt, list, err)
			}
		}
	}
}

// A user can read a message that another transaction is deleting. Afterwards no reply names that message.
func TestReadDuringDeletion(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	m, place := r.message(1, "x"), protocol.InChannel(r.channel)
	r.mustStore(&persistence.MessageRow{Message: m})
	tx, err := r.db.Pool().Begin(t.Context())
	if err == nil {
		_, err = tx.Exec(t.Context(), `DELETE FROM message WHERE id = $1`, m.ID)
	}
	if err != nil {
		t.Fatal(err)
	}
	progress := persistence.ReadProgress{User: r.me, In: place, Message: m.ID, Seq: 1, SentAt: 1, At: 1}
	if got, err := r.db.AdvanceReceipt(t.Context(), progress); err != nil || !got.Moved {
		t.Errorf("during the deletion: %+v, %v", got, err)
	}
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got, err := r.db.AdvanceReceipt(t.Context(), progress); err != nil || got.Seq != 1 || got.Receipt.LastReadMessageID != nil {
		t.Errorf("the receipt: %+v, %v", got, err)
	}
	if id, err := r.db.LastRead(t.Context(), r.me, place, protocol.ReadPosition{}); err != nil || !id.IsZero() {
		t.Errorf("the last read message: %v, %v", id, err)
	}
	if got, err := r.db.UnreadIn(t.Context(), r.me, place, protocol.ReadPosition{}); err != nil || got.LastReadMessageID != nil {
		t.Errorf("the counts: %+v, %v", got, err)
	}
}

// The overviews of users without unstored read receipts are read together. They must be those that each user gets alone.
func TestOverviewsOfManyUsers(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	for seq := range 3 {
		r.mustStore(&persistence.MessageRow{Message: r.message(int64(seq+1), "x")})
	}
	group := protocol.NewID[protocol.GroupID]()
	r.exec(`INSERT INTO direct_message_group (id) VALUES ($1)`, group)
	r.exec(`INSERT INTO direct_message_group_member (id, user_id, group_id) VALUES (gen_random_uuid(), $1, $2)`, r.me, group)
	r.exec(`INSERT INTO notification (id, user_id, type, direct_message_group_id, author_id) VALUES (gen_random_uuid(), $1, 'DIRECT_MESSAGE', $2, $3)`, r.me, group, r.user)
	r.exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, r.user, protocol.CommunityID{1}) // without a role: may read nothing
	ask := &protocol.AskOverview{Unread: true}
	noEffect := []persistence.UnstoredReceipt{{In: protocol.InChannel(r.channel)}} // but the user is read alone
	users := []protocol.UserID{r.me, r.user}
	var calls sync.WaitGroup
	for range 20 {
		for i, u := range users {
			calls.Go(func() {
				together, err := r.db.Overview(t.Context(), u, ask, nil)
				alone, err2 := r.db.Overview(t.Context(), u, ask, noEffect)
				if err = errors.Join(err, err2); err != nil || !reflect.DeepEqual(together, alone) {
					t.Errorf("user %d: got %+v, %v, want %+v", i, together, err, alone)
				}
				if i == 0 && (len(alone.Communities) != 1 || *alone.Communities[0].Unread != 3 || len(alone.Groups) != 1) {
					t.Errorf("the reader gets %+v", alone)
				}
			})
		}
	}
	calls.Wait()
}

// Messages from before a user joined do not count, even after the user has read one of them. The user can still mark
// them as unread.
func TestUnreadBeforeJoining(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	in := protocol.InChannel(r.channel)
	ids := make([]protocol.MessageID, 6)
	for seq := int64(1); seq <= 5; seq++ {
		m := r.message(seq, "x")
		r.mustStore(&persistence.MessageRow{Message: m})
		ids[seq] = m.ID
	}
	r.exec(`UPDATE membership SET joined_at = (SELECT sent_at FROM message WHERE seq = 4) WHERE user_id = $1`, r.me)
	for _, step := range []struct {
		read   int64
		unread int
	}{{1, 2}, {2, 2}, {3, 2}, {4, 1}, {5, 0}} {
		progress := persistence.ReadProgress{User: r.me, In: in, Message: ids[step.read], Seq: step.read, SentAt: 1, At: 1_800_000_000_000}
		if _, err := r.db.AdvanceReceipt(t.Context(), progress); err != nil {
			t.Fatal(err)
		}
		if list := r.unread(); len(list) != 1 || list[0].UnreadCount != step.unread {
			t.Errorf("after reading message %d: %+v, want %d unread", step.read, list, step.unread)
		}
	}
	if u, err := r.db.MarkUnread(t.Context(), r.me, in, 2, protocol.ReadPosition{}); err != nil || u.UnreadCount != 4 {
		t.Errorf("marked from message 2 on: %+v, %v, want 4 unread", u, err)
	}
}

// A user sends a message and deletes it before its read receipt is stored. The message before it is the last read one.
func TestLastReadOfDeletedMessageWithUnstoredReceipt(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	kept, deleted := r.message(1, "kept"), r.message(2, "deleted")
	r.mustStore(&persistence.MessageRow{Message: kept}, &persistence.MessageRow{Message: deleted})
	r.exec(`DELETE FROM message WHERE id = $1`, deleted.ID)
	unstored := protocol.ReadPosition{Message: deleted.ID, Seq: 2, At: 1}
	if got, err := r.db.LastRead(t.Context(), r.me, protocol.InChannel(r.channel), unstored); got != kept.ID || err != nil {
		t.Errorf("last read message %v, %v, want %v", got, err, kept.ID)
	}
}
