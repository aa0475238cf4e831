package persistence_test

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// openURL opens a database, which is closed when the test ends.
func openURL(t *testing.T, url string) *persistence.DB {
	t.Helper()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	return db
}

// TakeLease ends a session that blocks it and is idle in a transaction. This also works through PgBouncer.
func TestTakeLeaseThroughPooler(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	direct := openURL(t, url)
	pooled := openURL(t, bouncertest.New(t, url, "session").URL())
	lease := pgtest.TakeLease(t, direct, "channel", "a")
	tx, err := direct.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(t.Context()) }()
	if _, err := tx.Exec(t.Context(), `SELECT FROM actor_lease WHERE kind = 'channel' AND id = 'a' FOR SHARE`); err != nil {
		t.Fatal(err)
	}
	if epoch := pgtest.TakeLease(t, pooled, "channel", "a").Epoch; epoch != lease.Epoch+1 {
		t.Errorf("epoch %d, want %d", epoch, lease.Epoch+1)
	}
}

// Open refuses a pooler that gives each transaction another session, and names the remedy.
func TestOpenRefusesSharedSessions(t *testing.T) {
	t.Parallel()
	pooler := bouncertest.New(t, pgtest.URL(t), "transaction")
	db, err := persistence.Open(t.Context(), persistence.Config{URL: pooler.URL()})
	if err == nil {
		db.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "pool_mode=session") {
		t.Errorf("transaction pooling: %v", err)
	}
}
