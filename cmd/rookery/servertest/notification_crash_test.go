package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestKilledBetweenCommitAndNotification kills a node that has stored and acknowledged a message, but not
// created its notification. The restarted node, or another one, must create it exactly once.
func TestKilledBetweenCommitAndNotification(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for _, c := range []struct {
		name  string
		crash func(t *testing.T, database string, n *node) (survivor *node)
	}{
		{"the node restarts", func(_ *testing.T, _ string, n *node) *node {
			n.crash()
			n.start()
			return n
		}},
		{"another node takes over", func(t *testing.T, database string, n *node) *node {
			other := joinCluster(t, database, []*node{n})
			awaitMembers(t, n, 2)
			n.crash()
			awaitMembers(t, other, 1)
			return other
		}},
	} {
		t.Run(c.name, func(t *testing.T) { testCrashBeforeNotification(t, c.crash) })
	}
}

func testCrashBeforeNotification(t *testing.T, crash func(t *testing.T, database string, n *node) (survivor *node)) {
	t.Helper()
	ctx := within(t)
	database := pgtest.URL(t)
	first := joinCluster(t, database, nil)
	setup, err := first.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := first.api().Register(ctx, "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	db := connectPool(t, database)
	noNotices := func() bool { // messages whose notifications are not created yet
		var notices int
		err := db.QueryRow(ctx, `SELECT count(*) FROM notice`).Scan(&notices)
		return err == nil && notices == 0
	}
	await(t, "all notifications are created", noNotices)
	before := (&socketClient{t: t, name: "bob", api: first.api().WithToken(token)}).unreadCounts()[setup.General]

	lock := lockTable(t, db, "notification", "EXCLUSIVE") // the node can't create notifications
	owner := first.api().WithToken(setup.Token)
	var m load.Message
	mentionBob := func(text string) map[string]any {
		return mentionBody(setup.General, text, specialMention("channel"))
	}
	if err := owner.Call(ctx, "POST", "/api/messages", mentionBob("are you there"), &m); err != nil {
		t.Fatal(err)
	}
	await(t, "the node waits for the lock to create the notification", func() bool {
		var waiting int // without the cleanup that each new server does first
		err := db.QueryRow(ctx, `SELECT count(*) FROM pg_locks l JOIN pg_stat_activity a USING (pid)
			WHERE NOT l.granted AND l.relation = 'notification'::regclass AND a.datname = current_database()
			AND a.query NOT LIKE '%DELETE FROM notification%'`).Scan(&waiting)
		return err == nil && waiting > 0 // can be 2: the node also marks the author's notifications as read
	})
	survivor := crash(t, database, first)
	bob := newSocketClient(t, "bob", id, token, survivor)
	var notifications, notices int
	if err := lock.QueryRow(ctx, `SELECT (SELECT count(*) FROM notification), (SELECT count(*) FROM notice)`).Scan(&notifications, &notices); err != nil || notifications != 0 || notices != 1 {
		t.Errorf("after the crash there are %d notifications and %d notices, %v, want 0 and 1", notifications, notices, err)
	}
	if err := lock.Rollback(ctx); err != nil {
		t.Fatal(err)
	}
	n := bob.awaitNotification("are you there")
	if n.Type != "USER_MENTION" || n.MessageID != m.ID || n.ChannelID != setup.General || n.AuthorID != setup.UserID {
		t.Errorf("notification = %+v, want a USER_MENTION for message %s", n, m.ID)
	}
	// When the notification of a later message has arrived, a duplicate of the first would have, too.
	if err := survivor.api().WithToken(setup.Token).Call(ctx, "POST", "/api/messages", mentionBob("last message"), nil); err != nil {
		t.Fatal(err)
	}
	last := bob.awaitNotification("last message")
	await(t, "all notifications are created", noNotices)
	bob.mustNotHaveReceived("newNotification", "are you there")
	var page struct {
		Notifications []struct{ ID, MessageID string }
		UnreadCount   int
	}
	bob.call("GET", "/api/notifications?limit=100", nil, &page)
	if len(page.Notifications) != 2 || page.UnreadCount != 2 || page.Notifications[0].ID != last.NotificationID || page.Notifications[1].ID != n.NotificationID {
		t.Errorf("notifications = %+v, want one for each of 2 messages", page)
	}
	if u := bob.unreadCounts()[setup.General]; u.UnreadCount != before.UnreadCount+2 || u.MentionCount != before.MentionCount+2 {
		t.Errorf("unread counts are %+v, want 2 more than %+v", u, before)
	}
	expectCleanLogs(t, survivor)
}
