package persistence_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// eventsOf sends all notification events, including those that sending adds, and returns them.
func eventsOf(t *testing.T, db *persistence.DB) (list []persistence.NotificationEvent) {
	t.Helper()
	for more := true; more; {
		var err error
		more, err = db.SendNotificationEvents(t.Context(), func(_ context.Context, some []persistence.NotificationEvent) { list = append(list, some...) })
		if err != nil {
			t.Fatal(err)
		}
	}
	return list
}

// events is eventsOf for the database of m.
func (m *messages) events() []persistence.NotificationEvent {
	m.t.Helper()
	return eventsOf(m.t, m.db)
}

// noLongerUnread returns the notifications that do not count as unread any more after these events.
func noLongerUnread(list []persistence.NotificationEvent) (all []protocol.WithdrawnNotification) {
	for _, e := range list {
		all = append(all, e.NoLongerUnread...)
	}
	return all
}

// mention stores a message that mentions the user r.me, and its notice.
func (r *reader) mention(seq int64) *protocol.Message {
	r.t.Helper()
	m := r.message(seq, "@me")
	m.Spans[0].Type, m.Spans[0].UserID = protocol.SpanUser, &r.me
	r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
	return m
}

// notifyAll makes all notifications that are due.
func (r *reader) notifyAll() {
	r.t.Helper()
	for found := true; found; {
		var err error
		if _, found, err = r.db.NotifyStep(r.t.Context(), farFuture, persistence.Attendance{}); err != nil {
			r.t.Fatal(err)
		}
	}
}

func TestNewNotificationHasStickers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	m := r.message(1, "@me", "Sticker: Wave")
	m.Spans[0].Type, m.Spans[0].UserID = protocol.SpanUser, &r.me
	m.Extra = &protocol.MessageExtra{Stickers: []protocol.Sticker{{Name: "Wave"}}, FallbackSpans: 1}
	r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
	r.notifyAll()
	const want = `"extra":{"stickers":[{"name":"Wave"}],"fallbackSpans":1}`
	if got := string(r.events()[0].Added.Tail); !strings.Contains(got, want) {
		t.Errorf("got %s, want %s in it", got, want)
	}
}

// Devices receive events in the order in which notifications were made and read, and the read receipt last. If a node
// crashes while it sends events, the next one sends them again.
func TestNotificationEventsInOrder(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	const n = 120
	var last *protocol.Message
	for seq := range int64(n) {
		last = r.mention(seq + 1)
	}
	r.notifyAll()
	a := persistence.ReadProgress{User: r.me, In: protocol.InChannel(r.channel), Message: last.ID, Seq: last.Seq, SentAt: last.SentAt, At: 1, MarkNotifications: true}
	if done, err := r.db.AdvanceReceipt(t.Context(), a); err != nil || done.MarkedNotifications != n {
		t.Fatalf("%d are read, %v", done.MarkedNotifications, err)
	}
	ctx, crash := context.WithCancel(t.Context())
	if _, err := r.db.SendNotificationEvents(ctx, func(context.Context, []persistence.NotificationEvent) { crash() }); err == nil {
		t.Error("the events of a crashed node were deleted")
	}
	unread := map[protocol.AnyID]bool{}
	events := r.events()
	for i, e := range events {
		if e.Added != nil {
			for _, item := range e.Added.Items {
				unread[item.ID] = true
			}
		}
		for _, item := range e.NoLongerUnread {
			if !unread[item.ID] {
				t.Errorf("notification %s is read before it is new", item.ID)
			}
			delete(unread, item.ID)
		}
		if (e.Receipt != nil) != (i == len(events)-1) {
			t.Errorf("event %d of %d: receipt %s", i, len(events), e.Receipt)
		}
	}
	if len(events) != n+1 || len(unread) != 0 {
		t.Errorf("%d events, want %d; %d notifications are still unread", len(events), n+1, len(unread))
	}
}

// Several nodes that want to send events do so one after the other, in the order of the events.
func TestOneSender(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	r.exec(`INSERT INTO notification_event (users) SELECT 1 FROM generate_series(1, 500)`)
	var mu sync.Mutex
	var got []int64
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			for more := true; more; {
				var err error
				more, err = r.db.SendNotificationEvents(t.Context(), func(_ context.Context, list []persistence.NotificationEvent) {
					if !mu.TryLock() {
						t.Error("two nodes send at the same time")
						return
					}
					defer mu.Unlock()
					for _, e := range list {
						got = append(got, e.ID)
					}
				})
				if err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
	for i := range got {
		if i > 0 && got[i] <= got[i-1] {
			t.Fatalf("event %d comes after %d", got[i], got[i-1])
		}
	}
	if len(got) != 500 {
		t.Errorf("%d events were sent", len(got))
	}
}

// Each step of a message to a large community reads about the same number of rows, wherever it is in the list of
// members. Between two steps other messages have their turn. The test counts rows instead of time, because other tests
// run at the same time.
func TestNotifyGrowth(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	forEachStatistics(t, testNotifyGrowth)
}

func testNotifyGrowth(t *testing.T, s statistics) {
	r := newReader(t)
	r.exec(s.whileSmall)
	const members = 6 * persistence.NoticeBatch
	r.exec(`INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), 'u' || i, 'x' FROM generate_series(1, $1::int) AS i`, members)
	r.exec(`INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), id, $1 FROM app_user WHERE username LIKE 'u%' ON CONFLICT DO NOTHING`, protocol.CommunityID{1})
	r.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), id, $1, $2 FROM app_user WHERE username LIKE 'u%' ON CONFLICT DO NOTHING`, protocol.CommunityID{1}, protocol.RoleID{1})
	r.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) SELECT gen_random_uuid(), id, id::text, '{}' FROM app_user`)
	r.exec(s.afterGrowth)
	special := protocol.SpecialChannel
	all := r.message(1, "@channel")
	all.Spans[0].Type, all.Spans[0].SpecialKind = protocol.SpanSpecial, &special
	r.mustStore(&persistence.MessageRow{Message: all}, &persistence.NoticeRow{Message: all.ID})
	const maxRowsPerUser = 20 // a broadcast reads 15 at this size
	var order []string
	for step := 0; ; step++ {
		n, read := r.measureNotifyStep()
		if n.Notice.Message.IsZero() {
			break
		}
		if read.rows > maxRowsPerUser*persistence.NoticeBatch {
			t.Errorf("step %d read %v", step, read)
		}
		order = append(order, map[bool]string{true: "1", false: "2"}[n.Notice.Message == all.ID])
		if step == 1 {
			r.mention(2)
		}
	}
	// If both messages were queued in the same millisecond, the older one comes first. The last step is the second pass.
	if got, want := fmt.Sprint(order), "[1 1 2 1 1 1 1 1 1]"; got != want && got != "[1 1 1 2 1 1 1 1 1]" {
		t.Errorf("notifications were made in the order %v of messages, want %s", got, want)
	}
}

// Postgres doesn't plan the check of new notifications for each message, which would be a third of a direct message's cost.
func TestRecheckIsPlannedOnce(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	r.mention(1)
	r.notifyAll()
	r.events()
	var generic, custom int
	for _, conn := range r.db.Pool().AcquireAllIdle(t.Context()) {
		err := conn.QueryRow(t.Context(), `SELECT $1 + coalesce(sum(generic_plans), 0)::int, $2 + coalesce(sum(custom_plans), 0)::int
			FROM pg_prepared_statements WHERE statement LIKE 'WITH withdrawn AS%'`, generic, custom).Scan(&generic, &custom)
		conn.Release()
		if err != nil {
			t.Error(err)
		}
	}
	if generic != 1 || custom != 0 {
		t.Errorf("%d runs with a cached plan, and %d with their own", generic, custom)
	}
}
