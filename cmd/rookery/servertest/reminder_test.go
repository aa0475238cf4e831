package servertest

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// reminderStage is a server whose owner has a socket, and a browser that receives pushes.
type reminderStage struct {
	*socketClient
	setup   *load.Owner
	browser *pushBrowser
	db      *pgxpool.Pool
}

func newReminderStage(t *testing.T, database string, n *node, browser *pushBrowser) *reminderStage {
	t.Helper()
	setup, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	s := &reminderStage{newSocketClient(t, "owner", setup.UserID, setup.Token, n), setup, browser, connectPool(t, database)}
	browser.subscribe(s.socketClient)
	return s
}

func (s *reminderStage) exec(sql string, args ...any) {
	s.t.Helper()
	if _, err := s.db.Exec(within(s.t), sql, args...); err != nil {
		s.t.Fatal(err)
	}
}

// saveNew sends a message, and saves it with a reminder in an hour.
func (s *reminderStage) saveNew(text string) (id string) {
	s.t.Helper()
	id = s.send(load.MessageBody(s.setup.General, text))
	s.call("PUT", "/api/saved-messages/"+id, map[string]any{"remindAt": protocol.InstantOf(time.Now().Add(time.Hour))}, nil)
	return id
}

// planEvent creates an event in an hour that the owner is interested in.
func (s *reminderStage) planEvent(name string) (path string) {
	s.t.Helper()
	return s.planEventAt(name, "location", "Park")
}

func (s *reminderStage) planEventAt(name, field, place string) (path string) {
	s.t.Helper()
	var event struct{ ID string }
	path = "/api/events/community/" + s.setup.Community
	s.call("POST", path, map[string]any{"name": name, field: place, "schedule": dailyScheduleIn(time.Hour)}, &event)
	path += "/" + event.ID
	s.call("PUT", path+"/interest", map[string]any{"isInterested": true}, nil)
	return path
}

func dailyScheduleIn(d time.Duration) protocol.Schedule {
	const layout = "2006-01-02T15:04"
	start := time.Now().UTC().Add(d)
	return protocol.Schedule{
		TimeZone: "UTC", Start: start.Format(layout), End: start.Add(time.Hour).Format(layout),
		Repeat: &protocol.Repeat{Frequency: "daily"},
	}
}

// expectTotals waits until no push is queued, and then counts the unread reminders and the pushes so far.
func (s *reminderStage) expectTotals(unread, pushes int) {
	s.t.Helper()
	await(s.t, "all pushes are sent", func() (isDone bool) {
		const sql = `SELECT count(*) = 0 FROM river.river_job WHERE queue = 'reminder' AND state <> 'completed'`
		return s.db.QueryRow(within(s.t), sql).Scan(&isDone) == nil && isDone
	})
	var start struct{ UnreadReminders []string }
	s.call("GET", "/api/start", nil, &start)
	s.browser.mu.Lock()
	defer s.browser.mu.Unlock()
	if len(start.UnreadReminders) != unread || len(s.browser.pushes) != pushes {
		s.t.Errorf("%d unread reminders and the pushes %v, want %d and %d", len(start.UnreadReminders), s.browser.pushes, unread, pushes)
	}
}

func TestReminderFlow(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	browser, certificate := startPushBrowser(t)
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--push-private", variablePrefix+"SSL_CERT_FILE="+certificate)
	s := newReminderStage(t, database, n, browser)
	id := s.saveNew("buy ||cake||")
	s.awaitEvent("messageSaved", id)
	for _, at := range []any{"2020-01-01T00:00:00Z", "9999-01-01T00:00:00Z", "soon", 5} {
		if err := s.api.Call(within(t), "PUT", "/api/saved-messages/"+id, map[string]any{"remindAt": at}, nil); status(err) != 400 {
			t.Errorf("a reminder at %v: %v", at, err)
		}
	}
	var start struct{ SavedMessages []string }
	if s.call("GET", "/api/start", nil, &start); !slices.Equal(start.SavedMessages, []string{id}) {
		t.Errorf("saved messages on the first screen: %v", start.SavedMessages)
	}
	s.exec(`UPDATE saved_message SET remind_at = remind_at - interval '1 hour'`)
	s.call("PATCH", s.planEvent("Moved"), map[string]any{"schedule": dailyScheduleIn(2 * time.Hour)}, nil)
	s.call("PATCH", s.planEvent("Ended"), map[string]any{"status": "canceled"}, nil)
	var event protocol.ShownEvent
	skipped := s.planEvent("Skipped")
	s.call("GET", skipped, nil, &event)
	s.call("PUT", skipped+"/occurrence", map[string]any{"originalStart": event.Current.OriginalStart, "isCanceled": true}, nil)
	runJob(t, s.db, "reminder.fire")
	bodies := map[string]string{"Reminder": "owner: buy •••", "Moved": "Rescheduled", "Ended": "Canceled", "Skipped": "Canceled"}
	for title, body := range bodies {
		if p := browser.awaitPush(title); p["body"] != body {
			t.Errorf("push %v, want the body %q", p, body)
		}
	}
	s.awaitEvent("reminderFired", id)
	s.call("DELETE", "/api/reminders/"+id, nil, nil)
	s.awaitEvent("reminderRead", id)
	s.expectTotals(3, 4)
	s.call("POST", "/api/reminders/read-all", nil, nil)
	s.expectTotals(0, 4)
	s.call("DELETE", "/api/saved-messages/"+id, nil, nil)
	s.awaitEvent("savedMessageRemoved", id)
	expectCleanLogs(t, n)
}

func TestRemindersOfPlaceAndLateStart(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	browser, certificate := startPushBrowser(t)
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--push-private", variablePrefix+"SSL_CERT_FILE="+certificate)
	s := newReminderStage(t, database, n, browser)
	planInChannel := func(name string) (path, channel string) {
		var created struct{ ID string }
		s.call("POST", "/api/channels", map[string]any{
			"communityId": s.setup.Community, "name": name, "type": "VOICE", "isPrivate": true,
		}, &created)
		return s.planEventAt(name, "channelId", created.ID), created.ID
	}
	s.call("PATCH", s.planEvent("Quiz"), map[string]any{"location": "Pub"}, nil)
	late, _ := planInChannel("Choir")
	s.exec(`UPDATE scheduled_event SET starts_at = now() - interval '10 minutes' WHERE name = 'Choir'`)
	s.call("PATCH", late, map[string]any{"status": "active"}, nil)
	_, channel := planInChannel("Chess")
	s.call("DELETE", "/api/channels/"+channel, nil, nil)
	runJob(t, s.db, "reminder.fire")
	bodies := map[string]string{"Quiz": "New location", "Choir": "Started", "Chess": "Canceled because its channel was deleted"}
	for title, body := range bodies {
		if p := browser.awaitPush(title); p["body"] != body {
			t.Errorf("push %v, want the body %q", p, body)
		}
	}
	s.expectTotals(3, 3)
	expectCleanLogs(t, n)
}

// A node of three is killed in the transaction that fires a reminder, while the others compete for it and for that of an event.
func TestReminderFiresOnce(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	browser, certificate := startPushBrowser(t)
	database := pgtest.URL(t)
	args := []string{"--push-private", variablePrefix + "SSL_CERT_FILE=" + certificate}
	nodes := []*node{joinCluster(t, database, nil, args...)} // alone at first, so that it takes the job
	s := newReminderStage(t, database, nodes[0], browser)
	s.saveNew("water the plants")
	s.planEvent("Picnic")

	// The foreign key of the new reminder waits for this lock, after the saved message was marked as done.
	s.exec(`CREATE TABLE gate AS SELECT id FROM app_user; ALTER TABLE gate ADD PRIMARY KEY (id);
		ALTER TABLE reminder ADD FOREIGN KEY (user_id) REFERENCES gate`)
	lock := lockTable(t, s.db, "gate", "EXCLUSIVE")
	s.exec(`UPDATE saved_message SET remind_at = now() - interval '1 second';
		UPDATE scheduled_event SET starts_at = now() + interval '14 minutes'`)
	startJob(t, s.db, "reminder.fire")
	await(t, "the node is firing the reminder", func() bool {
		return s.db.QueryRow(within(t), `SELECT pid FROM pg_locks JOIN pg_stat_activity USING (pid)
			WHERE NOT granted AND relation = 'gate'::regclass AND datname = current_database()`).Scan(nil) == nil
	})
	for range 2 {
		nodes = append(nodes, joinCluster(t, database, nodes, args...))
	}
	awaitMembers(t, nodes[1], 3)
	awaitMembers(t, nodes[2], 3)
	nodes[0].crash()
	awaitMembers(t, nodes[1], 2)
	awaitMembers(t, nodes[2], 2)
	s.socketClient = newSocketClient(t, "owner", s.id, s.setup.Token, nodes[1])
	for range 6 {
		startJob(t, s.db, "reminder.fire")
	}
	if err := lock.Rollback(within(t)); err != nil {
		t.Fatal(err)
	}
	s.exec(`SELECT FROM saved_message FOR UPDATE`) // waits until Postgres has rolled back the killed node's transaction
	runJob(t, s.db, "reminder.fire")
	browser.awaitPush("water the plants")
	browser.awaitPush("Picnic")
	await(t, "the socket has both reminders", func() bool {
		return s.hasReceived("reminderFired", "water the plants") && s.hasReceived("reminderFired", "Picnic")
	})
	runJob(t, s.db, "reminder.fire")
	s.expectTotals(2, 2)
	s.awaitEvent("reminderFired", "")
	s.awaitEvent("reminderFired", "")
	s.mustNotHaveReceived("reminderFired", "")
}

func TestRestoredRemindersSendNoFlood(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const overdue = 5
	browser, certificate := startPushBrowser(t)
	database, restored := pgtest.URL(t), pgtest.Empty(t).Pool().Config().ConnString()
	trust := variablePrefix + "SSL_CERT_FILE=" + certificate
	n := startNode(t, "--database-url", database, "--push-private", trust)
	s := newReminderStage(t, database, n, browser)
	for i := range overdue {
		s.saveNew(fmt.Sprint("overdue ", i))
	}
	punctual := s.saveNew("punctual")
	s.planEvent("Picnic")
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	s.exec(`UPDATE saved_message SET remind_at = CASE WHEN message_id = $1 THEN now() ELSE now() - interval '1 day' END`, punctual)
	s.exec(`UPDATE scheduled_event SET starts_at = now() - interval '1 hour'`)
	archive, data := filepath.Join(t.TempDir(), "backup.tar.zst"), t.TempDir()
	runCommand(t, "backup", "--yes", "--data", n.data, "--database-url", database, archive)
	runCommand(t, "restore", "--yes", "--data", data, "--database-url", restored, archive)

	n = startNode(t, "--data", data, "--database-url", restored, "--push-private", trust)
	await(t, "the restored server is ready", func() bool { return getStatus(within(t), t, n.url()+"/readyz") == http.StatusOK })
	s.api, s.db = n.api().WithToken(s.setup.Token), connectPool(t, restored)
	runJob(t, s.db, "reminder.fire")
	browser.awaitPush("punctual")
	s.expectTotals(overdue+1, 1)
}
