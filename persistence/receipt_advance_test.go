package persistence_test

import (
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Readers who share statements each get their own result, also with two devices, and beside an account that is gone.
func TestCrowdReadsTogether(t *testing.T) {
	t.Parallel()
	const total = 3
	r := newReaderInCrowd(t)
	for seq := range int64(total) {
		r.mustStore(&persistence.MessageRow{Message: r.message(seq+1, "x")})
	}
	users, err := persistence.Collect(t.Context(), r.db.Pool(), pgx.RowTo[protocol.UserID],
		`SELECT id FROM app_user WHERE username LIKE 'crowd%' LIMIT 300`)
	if err != nil {
		t.Fatal(err)
	}
	r.exec(`UPDATE membership SET joined_at = '-infinity'`)
	r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id)
		SELECT gen_random_uuid(), u, 'USER_MENTION', id, channel_id, author_id FROM message, unnest($1::uuid[]) AS u`, users)
	in := protocol.InChannel(r.channel)
	var readers sync.WaitGroup
	for i, user := range users {
		readers.Go(func() {
			read := persistence.ReadProgress{User: user, In: in, Seq: int64(1 + i%total), SentAt: 1, At: 1, MarkNotifications: true}
			gone := read
			gone.User = protocol.NewID[protocol.UserID]()
			var got [3]persistence.AdvanceResult
			var devices sync.WaitGroup
			for i, progress := range []persistence.ReadProgress{read, read, gone} {
				devices.Go(func() {
					var err error
					if got[i], err = r.db.AdvanceReceipt(t.Context(), progress); (err != nil) != (progress == gone) {
						t.Errorf("mark %d: %v", i, err)
					}
				})
			}
			devices.Wait()
			if got[0].Seq != read.Seq || got[0].Moved == got[1].Moved || got[0].MarkedNotifications+got[1].MarkedNotifications != read.Seq {
				t.Errorf("reading %d: %+v", read.Seq, got[:2])
			}
			u, err := r.db.UnreadIn(t.Context(), user, in, protocol.ReadPosition{})
			if want := int(total - read.Seq); err != nil || u.UnreadCount != want || u.MentionCount != want {
				t.Errorf("after reading %d: %+v, %v", read.Seq, u, err)
			}
		})
	}
	readers.Wait()
	n := r.count(`SELECT count(*) FROM notification_event WHERE receipt IS NOT NULL AND user_ids[1] = ALL (user_ids)`)
	if int(n) != len(users) {
		t.Errorf("%d events for %d readers", n, len(users))
	}
}

// Conversations store their senders' receipts at the same moment, and then share the statement for the notifications.
func TestSendersReadTogether(t *testing.T) {
	t.Parallel()
	const senders = 200
	r := newReaderInCrowd(t)
	users, err := persistence.Collect(t.Context(), r.db.Pool(), pgx.RowTo[protocol.UserID], `
		INSERT INTO notification (id, user_id, type, channel_id, author_id)
		SELECT gen_random_uuid(), id, 'USER_MENTION', $1, id FROM app_user LIMIT $2 RETURNING user_id`, r.channel, senders)
	if err != nil {
		t.Fatal(err)
	}
	var calls sync.WaitGroup
	for _, user := range users {
		calls.Go(func() {
			if err := r.db.MarkNotificationsRead(t.Context(), protocol.InChannel(r.channel), []protocol.UserID{user}); err != nil {
				t.Error(err)
			}
		})
	}
	calls.Wait()
	read := r.count(`SELECT count(*) FROM notification WHERE read`)
	if commits := r.count(`SELECT count(DISTINCT xmin::text) FROM notification`); read != senders || commits > senders/10 {
		t.Errorf("%d notifications are read after %d commits", read, commits)
	}
}
