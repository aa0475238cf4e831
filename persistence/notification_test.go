package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// When a user loses the right to read a message, its notification immediately stops showing the text. The review deletes the
// notification later.
func TestNotificationOfUnreadableMessage(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	notification, browser := protocol.AnyID{1}, protocol.AnyID{2}
	m := r.message(1, "secret")
	r.mustStore(&persistence.MessageRow{Message: m})
	r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id) VALUES ($1, $2, 'USER_MENTION', $3, $4, $5)`,
		notification, r.me, m.ID, r.channel, r.user)
	r.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES ($1, $2, 'x', '{"p256dh": "", "auth": ""}')`, browser, r.me)
	for _, tt := range []struct {
		when, change string
		wantText     bool
	}{
		{"with a role that allows reading", ``, true},
		{"without such a role", `UPDATE role SET actions = '{CREATE_MESSAGE}'`, false},
		{"as an owner of the instance", `UPDATE app_user SET role = 'OWNER'`, true},
		{"not in the private channel", `UPDATE channel SET is_private = true`, false},
	} {
		r.exec(tt.change)
		page, err := r.db.Notifications(t.Context(), r.me, false, false, 10, 0)
		if err != nil || len(page.Notifications) != 1 {
			t.Fatalf("%s: %+v, %v", tt.when, page, err)
		}
		if hasText := page.Notifications[0].Message != nil; hasText != tt.wantText {
			t.Errorf("%s: the list has the text: %v", tt.when, hasText)
		}
		d, err := r.db.PushDelivery(t.Context(), notification, browser)
		if pushed := d != nil; err != nil || pushed != tt.wantText {
			t.Errorf("%s: the notification is pushed: %v, %v", tt.when, pushed, err)
		}
	}
}

func TestWaitingPushGivesWay(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	older, newer, browser := protocol.AnyID{1}, protocol.AnyID{2}, protocol.AnyID{3}
	r.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES ($1, $2, 'x', '{"p256dh": "", "auth": ""}')`, browser, r.me)
	for i, id := range []protocol.AnyID{newer, older} {
		m := r.message(int64(2-i), "hello")
		r.mustStore(&persistence.MessageRow{Message: m})
		r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id, created_at)
			VALUES ($1, $2, 'USER_MENTION', $3, $4, $5, now() - make_interval(mins => $6))`, id, r.me, m.ID, r.channel, r.user, i)
	}
	for _, c := range []struct {
		when, change string
		wantPush     bool
	}{
		{"before a newer mention", ``, false},
		{"before small talk", `UPDATE notification SET type = 'CHANNEL_MESSAGE' WHERE id = '` + newer.String() + `'`, true},
		{"after a block", `INSERT INTO user_block (id, blocker_id, blocked_id) SELECT id, user_id, author_id FROM notification LIMIT 1`,
			false},
	} {
		r.exec(c.change)
		if d, err := r.db.PushDelivery(t.Context(), older, browser); err != nil || (d != nil) != c.wantPush {
			t.Errorf("%s: %+v, %v", c.when, d, err)
		}
	}
}

// When a notification is read, dismissed or deleted, the devices receive one event: it does not count as unread any more.
// Further changes of this notification cause no event.
func TestNotificationCountsOnce(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	read := func(id protocol.AnyID) error {
		_, err := r.db.ReadNotification(t.Context(), r.me, id)
		return err
	}
	dismiss := func(id protocol.AnyID) error {
		_, err := r.db.DismissNotification(t.Context(), r.me, id)
		return err
	}
	remove := func(id protocol.AnyID) error { return r.db.DeleteNotification(t.Context(), r.me, id) }
	readAll := func(protocol.AnyID) error {
		_, err := r.db.ReadNotifications(t.Context(), r.me)
		return err
	}
	clearAll := func(protocol.AnyID) error {
		_, err := r.db.ClearNotifications(t.Context(), r.me)
		return err
	}
	type change func(protocol.AnyID) error
	for i, changes := range [][]change{{read, read, dismiss, remove}, {dismiss, readAll, read, remove}, {readAll, read, readAll}, {remove, readAll}, {clearAll, readAll}} {
		id := protocol.AnyID{byte(i + 1)}
		r.exec(`INSERT INTO notification (id, user_id, type, author_id) VALUES ($1, $2, 'USER_MENTION', $2)`, id, r.me)
		for j, do := range changes {
			err := do(id)
			if list := noLongerUnread(r.events()); (len(list) == 1) != (j == 0) || err != nil {
				t.Errorf("row %d, step %d: %v, %v", i, j, list, err)
			}
		}
	}
}
