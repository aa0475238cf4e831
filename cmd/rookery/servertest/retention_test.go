package servertest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// startJob has one of the nodes run a scheduled job now.
func startJob(t *testing.T, db *pgxpool.Pool, kind string) (id int64) {
	t.Helper()
	queue := jobs.TaskQueue(protocol.CurrentRevision)
	err := db.QueryRow(within(t), `INSERT INTO river.river_job (kind, args, max_attempts, state, queue, priority, scheduled_at)
		VALUES ($1, jsonb_build_object('due', now()), 10, 'available', $2, 1, now()) RETURNING id`, kind, queue).Scan(&id)
	if err == nil { // otherwise the job waits for the next poll
		_, err = db.Exec(within(t), `SELECT pg_notify('river.river_insert', $1)`, `{"queue":"`+queue+`"}`)
	}
	if err != nil {
		t.Fatal(err)
	}
	return id
}

// withoutRetentionWait precedes a statement whose shorter period must apply immediately.
const withoutRetentionWait = `SET LOCAL rookery.apply_retention = on; `

// TestRetention deletes expired messages, in a cluster of two nodes. Clients of both nodes receive the
// deletions, and lists, pins, unread counts, searches and the storage of the author are right afterwards.
func TestRetention(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	setup, err := nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := nodes[1].api().Register(within(t), "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	owner := newSocketClient(t, "owner", setup.UserID, setup.Token, nodes[0])
	bob := newSocketClient(t, "bob", id, token, nodes[1])
	send := func(text string) string {
		t.Helper()
		m := owner.send(load.MessageBody(setup.General, text))
		bob.awaitEvent("newMessage", text)
		return m
	}
	old, pinned, withFile, recent := send("an old walrus"), send("a pinned walrus"), send("a walrus with a file"), send("a new walrus")
	attachFile(t, nodes[0], owner, withFile)
	owner.call("POST", "/api/moderation/pin/"+pinned, map[string]any{}, nil)

	db := connectPool(t, database)
	if _, err := db.Exec(within(t), `UPDATE message SET sent_at = now() - interval '31 days' WHERE id <> $1`, recent); err != nil {
		t.Fatal(err)
	}
	owner.call("PATCH", "/api/channels/"+setup.General, map[string]any{"messageRetentionDays": 60}, nil)
	runJob(t, db, "message.expire")
	owner.mustNotHaveReceived("deleteMessage", old)
	owner.call("PATCH", "/api/community/"+setup.Community, map[string]any{"messageRetentionDays": 30}, nil)
	runJob(t, db, "message.expire")
	owner.mustNotHaveReceived("deleteMessage", old)
	if _, err := db.Exec(within(t), withoutRetentionWait+`UPDATE community SET message_retention_days = 30`); err != nil {
		t.Fatal(err)
	}
	runJob(t, db, "message.expire")

	for _, c := range []*socketClient{owner, bob} {
		c.awaitEvent("deleteMessage", old)
		c.awaitEvent("deleteMessage", withFile)
		var page struct{ Messages []load.Message }
		c.call("GET", "/api/messages/channel/"+setup.General, nil, &page)
		if len(page.Messages) != 2 || page.Messages[0].ID != recent || page.Messages[1].ID != pinned {
			t.Errorf("%s sees %+v, want the new and the pinned message", c.name, page.Messages)
		}
	}
	if n := bob.unreadCounts()[setup.General].UnreadCount; n != 1 { // the pinned message is older than his membership now
		t.Errorf("bob has %d unread messages, want 1", n)
	}
	var found []load.Message
	bob.call("GET", "/api/messages/search/channel/"+setup.General+"?q=walrus", nil, &found)
	if len(found) != 2 {
		t.Errorf("the search finds %+v, want 2 messages", found)
	}
	var used, files int64
	if err := db.QueryRow(within(t), `SELECT (SELECT storage_used_bytes FROM app_user WHERE id = $1), (SELECT count(*) FROM file WHERE deleted_at IS NULL)`,
		setup.UserID).Scan(&used, &files); err != nil || used != 0 || files != 0 {
		t.Errorf("the author uses %d bytes for %d files, %v, want none", used, files, err)
	}
	expectCleanLogs(t, nodes...)
}

// attachFile uploads a file for a message and attaches it.
func attachFile(t *testing.T, n *node, c *socketClient, message string) {
	t.Helper()
	body, contentType := uploadBody("file", "a.txt", "text/plain", bytes.NewReader([]byte("tusks")), map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": message})
	req, err := http.NewRequestWithContext(within(t), "POST", n.url()+"/api/file-upload", body)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", contentType)
	req.Header.Set("Authorization", "Bearer "+c.api.Token)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	var file struct{ ID string }
	if err := json.NewDecoder(res.Body).Decode(&file); err != nil || file.ID == "" {
		t.Fatalf("upload: %s, %v", res.Status, err)
	}
	c.call("POST", "/api/messages/"+message+"/attachments", map[string]any{"fileId": file.ID}, nil)
}

// TestCrashWhileErasing kills the server in the middle of deleting the messages of an account. After the restart the rest
// is deleted, too, and then the account.
func TestCrashWhileErasing(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database)
	setup, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := n.api().Register(within(t), "eve", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	db := connectPool(t, database)
	count := func() (messages int) {
		t.Helper()
		if err := db.QueryRow(within(t), `SELECT count(*) FROM message WHERE search_text = 'from eve'`).Scan(&messages); err != nil {
			t.Fatal(err)
		}
		return messages
	}
	const all = 1000
	if _, err := db.Exec(within(t), `INSERT INTO message (id, channel_id, seq, author_id, search_text, spans)
		SELECT gen_random_uuid(), $1, 100 + i, $2, 'from eve', '[]' FROM generate_series(1, $3::int) AS i`, setup.General, id, all); err != nil {
		t.Fatal(err)
	}
	// This message can't be deleted until the transaction ends, and so neither can those after it.
	lock, err := db.Begin(within(t))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := lock.Exec(within(t), `SELECT FROM message WHERE seq = 900 FOR UPDATE`); err != nil {
		t.Fatal(err)
	}
	if err := n.api().WithToken(token).Call(within(t), "POST", "/api/account/erase", map[string]any{"currentPassword": load.Password}, nil); err != nil {
		t.Fatal(err)
	}
	if err := n.api().WithToken(token).Call(within(t), "GET", "/api/users/profile", nil, nil); status(err) != http.StatusUnauthorized {
		t.Errorf("a request of the erased account: %v, want 401", err)
	}
	startJob(t, db, "account.erase")
	await(t, "a part of the messages is deleted", func() bool { return count() <= all/2 })
	n.crash()
	if left := count(); left == 0 || left == all {
		t.Fatalf("%d messages at the crash, want a part of them", left)
	}
	if err := lock.Rollback(within(t)); err != nil {
		t.Fatal(err)
	}
	// An erasure takes a minimum time, so a job that came earlier would leave it to the one of the next minute.
	if _, err := db.Exec(within(t), `UPDATE app_user SET erasing_at = erasing_at - interval '1 minute' WHERE id = $1`, id); err != nil {
		t.Fatal(err)
	}
	n.start()
	runJob(t, db, "account.erase")
	await(t, "the account is deleted", func() bool {
		var accounts int
		return db.QueryRow(within(t), `SELECT count(*) FROM app_user WHERE id = $1`, id).Scan(&accounts) == nil && accounts == 0
	})
	if left := count(); left != 0 {
		t.Errorf("%d messages are left", left)
	}
	expectCleanLogs(t, n)
}
