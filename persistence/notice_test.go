package persistence_test

import (
	"context"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/protocol"
)

// notifyThen is NotifyStep that calls beforeCommit.
func (r *reader) notifyThen(who persistence.Attendance, beforeCommit func()) (result persistence.NotifyStepResult) {
	r.t.Helper()
	err := pgx.BeginFunc(r.t.Context(), r.db.Pool(), func(tx pgx.Tx) (err error) {
		result, err = persistence.NotifyIn(r.t.Context(), tx, farFuture, who)
		beforeCommit()
		return err
	})
	if err != nil || result.Notice.Message.IsZero() {
		r.t.Fatalf("notified about %v: %v", result.Notice.Message, err)
	}
	return result
}

// addJobQueue is needed if users have push subscriptions.
func (m *messages) addJobQueue() {
	m.t.Helper()
	if err := jobs.Migrate(m.t.Context(), m.db); err != nil {
		m.t.Fatal(err)
	}
}

// If a message is deleted while its notifications are made, none of them stays.
func TestNotifyOfWhatIsDeleted(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	deleted := func(m *protocol.Message) persistence.Row { return &persistence.DeleteMessageRow{ID: m.ID, At: 1} }
	removed := func(m *protocol.Message) persistence.Row {
		return &persistence.HideMessageRow{ID: m.ID, At: 1, By: *m.AuthorID}
	}
	for _, tt := range []struct {
		name  string
		row   func(*protocol.Message) persistence.Row
		later bool // delete it after the notifications were inserted, but before the commit
	}{
		{"deleted before", deleted, false},
		{"deleted after", deleted, true},
		{"removed before", removed, false},
		{"removed after", removed, true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t)
			m := r.message(1, "all")
			here := protocol.SpecialHere
			m.Spans[0].Type, m.Spans[0].SpecialKind = protocol.SpanSpecial, &here
			r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})

			removed := make(chan []error, 1)
			// remove deletes the message in the background. It returns when the message is deleted, or when the deletion waits
			// for the transaction of NotifyStep.
			remove := func() {
				go func() { removed <- r.store(&persistence.DeleteNoticesRow{Message: m.ID}, tt.row(m)) }()
				r.await(`SELECT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock')
					OR NOT EXISTS (SELECT FROM message WHERE id = $1 AND deleted_at IS NULL)`, m.ID)
			}
			online := func(context.Context, *persistence.Notice) ([]protocol.UserID, error) {
				if !tt.later {
					remove()
				}
				return []protocol.UserID{r.me}, nil
			}
			r.notifyThen(persistence.Attendance{Online: online}, func() {
				if tt.later {
					remove()
				}
			})
			for _, err := range <-removed {
				if err != nil {
					t.Error(err)
				}
			}
			if notifications, notices := r.count(`SELECT count(*) FROM notification`), r.count(`SELECT count(*) FROM notice`); notifications+notices != 0 {
				t.Errorf("%d notifications and %d notices still exist", notifications, notices)
			}
			if read := noLongerUnread(r.events()); len(read) != 1 || read[0].User != r.me {
				t.Errorf("events for devices = %v, want that the notification does not count any more", read)
			}
		})
	}
}

// A node whose clock is behind that of the database finds a message that was just stored.
func TestNotifyAtOnce(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	m := r.message(1, "all")
	r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
	behind := protocol.InstantOf(time.Now().Add(-time.Minute))
	if n, found, err := r.db.NotifyStep(t.Context(), behind, persistence.Attendance{}); err != nil || !found || n.Notice.Message != m.ID {
		t.Errorf("found %v %v, %v", found, n.Notice.Message, err)
	}
}

// In a group of direct messages @here notifies all members, so nobody needs to know who is online.
func TestNotifyHereInGroup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	group := protocol.NewID[protocol.GroupID]()
	r.exec(`INSERT INTO direct_message_group (id) VALUES ($1)`, group)
	r.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, group, r.me)
	m, here := r.message(1, "all"), protocol.SpecialHere
	m.ChannelID, m.DirectMessageGroupID = nil, &group
	m.Spans[0].Type, m.Spans[0].SpecialKind = protocol.SpanSpecial, &here
	r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
	online := func(_ context.Context, n *persistence.Notice) ([]protocol.UserID, error) {
		t.Errorf("asked who is online in community %s", n.Community)
		return nil, nil
	}
	n, _, err := r.db.NotifyStep(t.Context(), farFuture, persistence.Attendance{Online: online})
	if err != nil || len(n.Items) != 1 || n.Items[0].Type != protocol.NoticeDirectMessage {
		t.Errorf("notified %+v, %v", n.Items, err)
	}
}

// PostponeNotice delays only the message that failed, and does nothing while a node is handling that message again.
func TestPostponeNotice(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	failed, next := r.message(1, "a"), r.message(2, "b")
	for _, m := range []*protocol.Message{failed, next} {
		r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
	}
	now := protocol.InstantOf(time.Now().Add(time.Hour))
	postponed := func() int64 {
		t.Helper()
		if err := r.db.PostponeNotice(t.Context(), failed.ID, now); err != nil {
			t.Fatal(err)
		}
		if n := r.count(`SELECT count(*) FROM notice WHERE message_id = $1 AND queued_at > $2`, next.ID, now); n != 0 {
			t.Error("another message was postponed")
		}
		return r.count(`SELECT count(*) FROM notice WHERE message_id = $1 AND queued_at > $2`, failed.ID, now)
	}
	err := pgx.BeginFunc(t.Context(), r.db.Pool(), func(tx pgx.Tx) error {
		_, err := tx.Exec(t.Context(), `SELECT FROM notice WHERE message_id = $1 FOR UPDATE`, failed.ID)
		if n := postponed(); n != 0 {
			t.Error("the message was postponed while a node had locked it")
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if n := postponed(); n != 1 {
		t.Error("the message was not postponed")
	}
}

// A message that has failed for a day is deleted from the queue. A message that nobody has tried, because no node was
// running, stays.
func TestSweepNotices(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	failed, waited := r.message(1, "a"), r.message(2, "b")
	for _, m := range []*protocol.Message{failed, waited} {
		r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
	}
	r.exec(`UPDATE message SET sent_at = now() - interval '3 days'`)
	r.exec(`UPDATE notice SET queued_at = now() - interval '3 days'`)
	now := protocol.InstantOf(time.Now())
	if err := r.db.PostponeNotice(t.Context(), failed.ID, now); err != nil {
		t.Fatal(err)
	}
	if more, err := r.db.SweepNotices(t.Context(), now); more || err != nil {
		t.Errorf("more %v, %v", more, err)
	}
	if n, found, err := r.db.NotifyStep(t.Context(), now, persistence.Attendance{}); err != nil || !found || n.Notice.Message != waited.ID {
		t.Errorf("found %v %v, %v", found, n.Notice.Message, err)
	}
	if n := r.count(`SELECT count(*) FROM notice`); n != 0 {
		t.Errorf("%d notices still exist", n)
	}
}

// Old notifications are deleted step by step, and so are those beyond the largest number of a user.
func TestSweepNotifications(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	add := func(n int, age string) {
		r.exec(`INSERT INTO notification (id, user_id, type, author_id, created_at)
			SELECT gen_random_uuid(), $1, 'USER_MENTION', $1, now() - $3::text::interval FROM generate_series(1, $2::int)`, r.me, n, age)
	}
	add(1500, "91 days")
	add(protocol.MaxNotifications, "1 day")
	add(7, "2 days")
	now := protocol.InstantOf(time.Now())
	for i, want := range []bool{true, false} {
		if more, err := r.db.SweepOldNotifications(t.Context(), now); more != want || err != nil {
			t.Errorf("step %d: more %v, %v", i, more, err)
		}
	}
	if n := r.count(`SELECT count(*) FROM notification`); n != protocol.MaxNotifications+7 {
		t.Errorf("%d notifications after the old ones were deleted, want %d", n, protocol.MaxNotifications+7)
	}
	var last protocol.UserID
	for more := true; more; more = !last.IsZero() {
		var err error
		if last, err = r.db.SweepExcessNotifications(t.Context(), 0, last); err != nil {
			t.Fatal(err)
		}
	}
	if n := r.count(`SELECT count(*) FROM notification WHERE created_at > now() - interval '36 hours'`); n != protocol.MaxNotifications {
		t.Errorf("%d of the newest notifications still exist, want all", n)
	}
	if n := r.count(`SELECT count(*) FROM notification`); n != protocol.MaxNotifications {
		t.Errorf("%d notifications still exist, want %d", n, protocol.MaxNotifications)
	}
}

// await runs a query until it returns true.
func (m *messages) await(sql string, args ...any) {
	m.t.Helper()
	for result := false; !result; {
		if err := m.db.Pool().QueryRow(m.t.Context(), sql, args...).Scan(&result); err != nil {
			m.t.Fatal(err)
		}
	}
}

// If a user reads a message before the notification is made, or while it is made, the notification counts as read.
func TestNotifyOfWhatWasRead(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, tt := range []struct {
		name      string
		upTo      int64 // the seq to which the user reads; the message has seq 2
		during    bool  // the user reads while the notification is made
		reply     bool  // the message is a reply in a thread
		added     int   // events that there is a new notification
		withdrawn int   // events that it does not count as unread any more
	}{
		{name: "before", upTo: 2},
		{name: "at the same time", upTo: 2, during: true, added: 1, withdrawn: 1},
		{name: "not that far", upTo: 1, added: 1},
		{name: "reply", upTo: 2, reply: true, added: 1},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t)
			first, m := r.message(1, "x"), r.message(2, "@me")
			m.Spans[0].Type, m.Spans[0].UserID = protocol.SpanUser, &r.me
			if tt.reply {
				m.ParentMessageID = &first.ID
			}
			r.mustStore(&persistence.MessageRow{Message: first}, &persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
			read := func() {
				a := persistence.ReadProgress{User: r.me, In: protocol.InChannel(r.channel), Message: first.ID, Seq: tt.upTo, SentAt: 1, At: 1, MarkNotifications: true}
				if _, err := r.db.AdvanceReceipt(t.Context(), a); err != nil {
					t.Error(err)
				}
			}
			if !tt.during {
				read()
			}
			n := r.notifyThen(persistence.Attendance{}, func() {
				if tt.during {
					read()
				}
			})
			if len(n.Items) != tt.added {
				t.Errorf("new notifications %+v", n.Items)
			}
			if read := noLongerUnread(r.events()); len(read) != tt.withdrawn {
				t.Errorf("events for read notifications = %+v, want %d", read, tt.withdrawn)
			}
			if unread := r.count(`SELECT count(*) FROM notification WHERE NOT read`); unread != int64(tt.added-tt.withdrawn) {
				t.Errorf("%d notifications are unread, want %d", unread, tt.added-tt.withdrawn)
			}
		})
	}
}
