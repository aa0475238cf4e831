package pgtest

import (
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
)

// TakeLease takes an actor's lease, the right to write its rows. It returns the Owner that such writes need.
func TakeLease(t testing.TB, db *persistence.DB, kind, id string) persistence.Lease {
	t.Helper()
	epoch, err := db.TakeLease(t.Context(), kind, id, "test" /* node name */)
	if err != nil {
		t.Fatal(err)
	}
	return persistence.Lease{Kind: kind, ID: id, Epoch: epoch}
}

// AwaitBlocked returns as soon as another session waits for a lock that holder has.
func AwaitBlocked(t testing.TB, db *persistence.DB, holder *pgx.Conn) {
	t.Helper()
	const query = `SELECT EXISTS(SELECT FROM pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid)))`
	Eventually(t, "a session waits for the lock", func() (blocked bool) {
		if err := db.Pool().QueryRow(t.Context(), query, holder.PgConn().PID()).Scan(&blocked); err != nil {
			t.Fatal(err)
		}
		return blocked
	})
}

// Eventually polls until condition returns true. Use it only if no signal reports the change. It fails the test after
// two minutes; description names the awaited condition in the failure message.
func Eventually(t testing.TB, description string, condition func() bool) {
	t.Helper()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	deadline := time.After(2 * time.Minute) // long, because machines that run tests are busy
	for !condition() {
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatalf("this did not happen: %s", description)
		}
	}
}
