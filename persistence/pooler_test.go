package persistence_test

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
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

// The timeout that ends the transaction of an unresponsive writer also works through PgBouncer.
func TestTakeLeaseThroughPooler(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	takeLeaseFromUnresponsiveWriter(t, openURL(t, bouncertest.New(t, pgtest.URL(t), "session").URL()))
}

// Open refuses a pooler that gives each transaction another session, and names the remedy.
func TestOpenRefusesSharedSessions(t *testing.T) {
	testenv.Part(t, "packages")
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
