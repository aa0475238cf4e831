package servertest

import (
	"context"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestNotificationsFollowAccess checks that a client on another node receives notificationRead when an edited
// message does not mention the user any more, when the user loses access, and for every notification that the
// user reads at once.
func TestNotificationsFollowAccess(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	ctx := within(t)
	setup, err := nodes[0].api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := nodes[0].api().Register(ctx, "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	owner, bob := nodes[0].api().WithToken(setup.Token), newSocketClient(t, "bob", id, token, nodes[1])
	if u, listed := bob.unreadCounts()[setup.General]; listed {
		t.Errorf("a new member has unread counts: %+v, want none", u)
	}
	mentionBob := func(text string) (message, notification string) {
		t.Helper()
		var m load.Message
		body := mentionBody(setup.General, text, userMention("bob", id))
		if err := owner.Call(ctx, "POST", "/api/messages", body, &m); err != nil {
			t.Fatal(err)
		}
		return m.ID, bob.awaitNotification(text).NotificationID
	}
	checkUnread := func(when string, want int) {
		t.Helper()
		var count struct{ Count int }
		if bob.call("GET", "/api/notifications/unread-count", nil, &count); count.Count != want {
			t.Errorf("%s: %d unread notifications, want %d", when, count.Count, want)
		}
	}

	message, notification := mentionBob("wrong one")
	edit := map[string]any{"spans": []map[string]any{{"type": "PLAINTEXT", "text": "never mind"}}}
	if err := owner.Call(ctx, "PATCH", "/api/messages/"+message, edit, nil); err != nil {
		t.Fatal(err)
	}
	bob.awaitEvent("notificationRead", notification)
	checkUnread("after the edit", 0)

	db := connectPool(t, database)
	const many = 101
	if _, err := db.Exec(ctx, `INSERT INTO notification (id, user_id, type, author_id)
		SELECT gen_random_uuid(), $1, 'USER_MENTION', $2 FROM generate_series(1, $3::int)`, id, setup.UserID, many); err != nil {
		t.Fatal(err)
	}
	bob.call("POST", "/api/notifications/read-all", nil, nil)
	await(t, "bob's client receives notificationRead for each notification", func() bool {
		bob.mu.Lock()
		defer bob.mu.Unlock()
		read := map[string]bool{}
		for _, event := range bob.received {
			if event.name == "notificationRead" {
				read[string(event.payload)] = true
			}
		}
		return len(read) == many
	})

	_, notification = mentionBob("you will see")
	if err := owner.Call(ctx, "POST", "/api/moderation/kick/"+setup.Community+"/"+id, map[string]any{}, nil); err != nil {
		t.Fatal(err)
	}
	bob.awaitEvent("notificationRead", notification)
	checkUnread("after the kick", 0)
}

// TestKilledBetweenNotificationAndEvent kills a node that has stored a notification, but not sent its event.
// The user's client on the other node must receive the event once.
func TestKilledBetweenNotificationAndEvent(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	first := joinCluster(t, database, nil)
	ctx := within(t)
	setup, err := first.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := first.api().Register(ctx, "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	other := joinCluster(t, database, []*node{first})
	awaitMembers(t, first, 2)
	bob := newSocketClient(t, "bob", id, token, other)
	db := connectPool(t, database)
	storedEvents := func(want int) func() bool {
		return func() bool {
			var n int
			err := db.QueryRow(ctx, `SELECT count(*) FROM notification_event`).Scan(&n)
			return err == nil && n == want
		}
	}

	// Only the node that has this lock sends events. While the test has it, none does.
	const senderLock = 0x6e6f7469
	lock, err := db.Begin(ctx)
	if err != nil {
		t.Fatal(err)
	}
	defer lock.Rollback(context.Background())
	if _, err := lock.Exec(ctx, `SELECT pg_advisory_xact_lock($1)`, int64(senderLock)); err != nil {
		t.Fatal(err)
	}
	body := mentionBody(setup.General, "are you there", specialMention("channel"))
	if err := first.api().WithToken(setup.Token).Call(ctx, "POST", "/api/messages", body, nil); err != nil {
		t.Fatal(err)
	}
	await(t, "the node stores the event", storedEvents(1))
	first.crash()
	bob.mustNotHaveReceived("newNotification", "are you there")
	if err := lock.Rollback(ctx); err != nil {
		t.Fatal(err)
	}
	bob.awaitNotification("are you there")
	await(t, "the other node deletes the event after sending it", storedEvents(0))
	bob.mustNotHaveReceived("newNotification", "are you there")
	expectCleanLogs(t, other)
}
