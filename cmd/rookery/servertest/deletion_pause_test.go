package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// The archive has an older schema, which the first start migrates.
func TestRestorePausesRetention(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database)
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	runCommand(t, "restore", "--yes", "--data", n.data, "--database-url", database, releasedArchive)
	n.start()
	db := connectPool(t, database)
	countAfter := func(sql string) (messages int) {
		if _, err := db.Exec(within(t), sql); err != nil {
			t.Fatal(err)
		}
		runJob(t, db, "message.expire")
		if err := db.QueryRow(within(t), `SELECT count(*) FROM message`).Scan(&messages); err != nil {
			t.Fatal(err)
		}
		return messages
	}
	restored := countAfter(`UPDATE message SET sent_at = now() - interval '2 days'`)
	if left := countAfter(withoutRetentionWait + `UPDATE instance_settings SET message_retention_days = 1`); left != restored {
		t.Fatalf("%d of %d messages are left during the pause", left, restored)
	}
	const endPause = `UPDATE instance_secret SET value = value::jsonb || jsonb_build_object('pausedUntil', now()) WHERE name = 'clock'`
	await(t, "retention resumes", func() bool { return countAfter(endPause) < restored })
}
