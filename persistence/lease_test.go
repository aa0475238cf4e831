package persistence_test

import (
	"errors"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// Each takeover raises the epoch of the actor by one.
func TestTakeLeaseRaisesEpoch(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	for want := int64(1); want <= 3; want++ {
		if got := pgtest.TakeLease(t, db, "channel", "a").Epoch; got != want {
			t.Errorf("epoch %d, want %d", got, want)
		}
	}
	if got := pgtest.TakeLease(t, db, "channel", "b").Epoch; got != 1 {
		t.Errorf("epoch of another actor is %d, want 1", got)
	}
	if got := pgtest.TakeLease(t, db, "user", "a").Epoch; got != 1 {
		t.Errorf("epoch of another kind is %d, want 1", got)
	}
}

// Owners that take a lease at the same time get different epochs.
func TestTakeLeaseConcurrently(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	const owners = 20
	epochs := make([]int64, owners)
	var all sync.WaitGroup
	for i := range owners {
		all.Go(func() { epochs[i] = pgtest.TakeLease(t, db, "channel", "a").Epoch })
	}
	all.Wait()
	seen := map[int64]bool{}
	for _, e := range epochs {
		if e < 1 || e > owners || seen[e] {
			t.Fatalf("epochs are not 1..%d, each once: %v", owners, epochs)
		}
		seen[e] = true
	}
}

// Fenced runs its function only for the current owner.
func TestFenced(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	old := pgtest.TakeLease(t, db, "channel", "a")
	current := pgtest.TakeLease(t, db, "channel", "a")
	for _, tt := range []struct {
		name  string
		lease persistence.Lease
		want  error
	}{
		{"current owner", current, nil},
		{"old owner", old, persistence.ErrFenced},
		{"epoch that does not exist yet", persistence.Lease{Kind: "channel", ID: "a", Epoch: current.Epoch + 1}, persistence.ErrFenced},
		{"actor without a lease", persistence.Lease{Kind: "channel", ID: "b", Epoch: 1}, persistence.ErrFenced},
		{"zero owner", persistence.Lease{}, persistence.ErrFenced},
	} {
		called := false
		err := db.Fenced(t.Context(), tt.lease, func(pgx.Tx) error { called = true; return nil })
		if !errors.Is(err, tt.want) || called != (tt.want == nil) {
			t.Errorf("%s: error %v, function called: %v; want %v", tt.name, err, called, tt.want)
		}
	}
}

// The answer to COMMIT is lost: Fenced returns ErrCommitUnknown. If Postgres refuses the transaction, before COMMIT or at COMMIT,
// it returns another error.
func TestFencedLostAnswerToCommit(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	direct := openURL(t, url)
	proxy := pgtest.NewProxy(t, url)
	db := openURL(t, proxy.URL())
	run(t, direct, `CREATE TABLE entry (n int PRIMARY KEY, text text, UNIQUE (text) DEFERRABLE INITIALLY DEFERRED)`)
	lease := pgtest.TakeLease(t, direct, "community", "a")
	insert := func(n int, text string, beforeCommit func()) error {
		return db.Fenced(t.Context(), lease, func(tx pgx.Tx) error {
			_, err := tx.Exec(t.Context(), `INSERT INTO entry (n, text) VALUES ($1, $2)`, n, text)
			beforeCommit()
			return err
		})
	}
	result := make(chan error, 1)
	go func() { result <- insert(1, "a", func() { proxy.DropAnswers(true) }) }()
	pgtest.Eventually(t, "the row is committed", func() bool {
		var committed bool
		err := direct.Pool().QueryRow(t.Context(), `SELECT EXISTS (SELECT FROM entry)`).Scan(&committed)
		return err == nil && committed
	})
	proxy.DropAnswers(false)
	proxy.CloseConnections()
	if err := <-result; !errors.Is(err, persistence.ErrCommitUnknown) || !persistence.IsUnreachable(err) {
		t.Errorf("the answer to COMMIT was lost: %v", err)
	}
	if err := insert(1, "b", func() {}); err == nil || errors.Is(err, persistence.ErrCommitUnknown) {
		t.Errorf("Postgres refused the row: %v", err)
	}
	if err := insert(2, "a", func() {}); err == nil || errors.Is(err, persistence.ErrCommitUnknown) {
		t.Errorf("Postgres refused the commit: %v", err)
	}
}

// TakeLease waits until a transaction of the old owner has ended.
func TestTakeLeaseWaitsForWriter(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	lease := pgtest.TakeLease(t, db, "channel", "a")
	blocker, err := db.Pool().Begin(t.Context()) // keeps the writer busy
	if err != nil {
		t.Fatal(err)
	}
	if _, err := blocker.Exec(t.Context(), `SELECT pg_advisory_xact_lock(1)`); err != nil {
		t.Fatal(err)
	}
	writing := make(chan pgx.Tx)
	written := make(chan error, 1)
	go func() {
		written <- db.Fenced(t.Context(), lease, func(tx pgx.Tx) error {
			writing <- tx
			_, err := tx.Exec(t.Context(), `SELECT pg_advisory_xact_lock(1)`)
			return err
		})
	}()
	writer := (<-writing).Conn()
	pgtest.AwaitBlocked(t, db, blocker.Conn())
	taken := make(chan int64, 1)
	go func() {
		epoch, err := db.TakeLease(t.Context(), "channel", "a", "node-2")
		if err != nil {
			t.Error(err)
		}
		taken <- epoch
	}()
	pgtest.AwaitBlocked(t, db, writer)
	select {
	case epoch := <-taken:
		t.Errorf("epoch %d was taken while the old owner was writing", epoch)
	default:
	}
	if err := blocker.Rollback(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := <-written; err != nil {
		t.Errorf("the transaction of the old owner failed: %v", err)
	}
	if epoch := <-taken; epoch != lease.Epoch+1 {
		t.Errorf("epoch %d, want %d", epoch, lease.Epoch+1)
	}
}

// A node stops in the middle of a transaction. Another node can still take the lease, and the transaction is rolled back.
func TestTakeLeaseFromUnresponsiveWriter(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	takeLeaseFromUnresponsiveWriter(t, pgtest.New(t))
}

func takeLeaseFromUnresponsiveWriter(t *testing.T, db *persistence.DB) {
	t.Helper()
	lease := pgtest.TakeLease(t, db, "channel", "a")
	err := db.Fenced(t.Context(), lease, func(tx pgx.Tx) error {
		if _, err := tx.Exec(t.Context(), `INSERT INTO instance_secret (name, value) VALUES ('late', '')`); err != nil {
			return err
		}
		if epoch := pgtest.TakeLease(t, db, "channel", "a").Epoch; epoch != lease.Epoch+1 {
			t.Errorf("epoch %d, want %d", epoch, lease.Epoch+1)
		}
		return nil
	})
	if err == nil {
		t.Error("the old owner committed after the takeover")
	}
	var n int
	if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM instance_secret`).Scan(&n); err != nil || n != 0 {
		t.Errorf("%d rows of the old owner are stored, %v", n, err)
	}
}
