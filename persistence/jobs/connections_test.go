package jobs

import (
	"context"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// The job queue listens on a connection outside of the pool. Together they stay within the limit of the URL, even if all
// connections of the pool are in use.
func TestListenerIsWithinTheLimit(t *testing.T) {
	t.Parallel()
	const limit = 5
	url := pgtest.URL(t)
	db, err := persistence.Open(t.Context(), persistence.Config{URL: url + "&pool_max_conns=5"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	if err := Migrate(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	startNode(t, Config{DB: db, Tasks: []ScheduledTask{{
		Name: "test.idle", Schedule: daily, Do: func(context.Context, protocol.Instant) (bool, error) { return false, nil },
	}}})
	for range db.Pool().Config().MaxConns {
		c, err := db.Pool().Acquire(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer c.Release()
	}
	observer, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer observer.Close(t.Context())
	sessions, listening := 0, 0
	for listening == 0 || sessions >= limit { // sessions of the migration may still be ending
		if err := observer.QueryRow(t.Context(), `
			SELECT count(*), count(*) FILTER (WHERE query ILIKE 'LISTEN%') FROM pg_stat_activity
			WHERE datname = current_database() AND pid <> pg_backend_pid()`).Scan(&sessions, &listening); err != nil {
			t.Fatal(err)
		}
	}
	if listening != 1 || sessions != int(db.Pool().Config().MaxConns)+1 {
		t.Errorf("%d sessions, %d of which listen", sessions, listening)
	}
}
