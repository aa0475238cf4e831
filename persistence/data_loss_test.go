package persistence_test

import (
	"net/url"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
)

// watcher is the DB of a server.
type watcher struct {
	*persistence.DB
	t       *testing.T
	noticed <-chan struct{}
}

func newWatcher(t *testing.T, databaseURL string) *watcher {
	t.Helper()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: databaseURL, MaxConns: 3})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	w := &watcher{DB: db, t: t}
	w.check(db.Migrate(t.Context()))
	w.noticed, err = db.WatchForDataLoss(t.Context())
	w.check(err)
	return w
}

func (w *watcher) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *watcher) run(sql string) {
	w.t.Helper()
	_, err := w.Pool().Exec(w.t.Context(), sql)
	w.check(err)
}

func (w *watcher) hasNoticed() bool {
	select {
	case <-w.noticed:
		return true
	default:
		return false
	}
}

// noticesOnReconnect also checks that the server can't write after a loss.
func (w *watcher) noticesOnReconnect() bool {
	w.t.Helper()
	w.Pool().Reset()
	pgtest.Eventually(w.t, "the server reconnects", func() bool { return w.Pool().Ping(w.t.Context()) == nil || w.hasNoticed() })
	if err := w.RenewStamp(w.t.Context()); w.hasNoticed() != persistence.IsUnreachable(err) {
		w.t.Errorf("a write returned %v, although noticed is %t", err, w.hasNoticed())
	}
	return w.hasNoticed()
}

func (w *watcher) record(noticed persistence.NoticedDataLoss) (loss persistence.DataLoss, isNews bool) {
	w.t.Helper()
	loss, isNews, err := w.RecordDataLoss(w.t.Context(), noticed)
	w.check(err)
	return loss, isNews
}

// Each server does one thing that the standby doesn't receive.
func TestLostCommitsAreNoticed(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	ctx, pair := t.Context(), pgtest.NewAsynchronousPair(t)
	inTx := func(sql string) func(pgx.Tx) error {
		return func(tx pgx.Tx) error { _, err := tx.Exec(ctx, sql); return err }
	}
	const write = `INSERT INTO instance_secret (name, value) VALUES (gen_random_uuid(), '')`
	lease := pgtest.TakeLease(t, newWatcher(t, pair.URL()).DB, "test", "actor")
	tests := []struct {
		name   string
		act    func(*watcher) error
		isLoss bool
	}{
		{"nothing", func(*watcher) error { return nil }, false},
		{"a transaction that reads", func(w *watcher) error { return w.InTx(ctx, inTx(`SELECT`)) }, false},
		{"a transaction that fails", func(w *watcher) error { _ = w.InTx(ctx, inTx(write+`; SELECT 1 / 0`)); return nil }, false},
		{"a transaction that writes", func(w *watcher) error { return w.InTx(ctx, inTx(write)) }, true},
		{"a fenced transaction", func(w *watcher) error { return w.Fenced(ctx, lease, inTx(write)) }, true},
		{"an idle second", func(w *watcher) error { return w.RenewStamp(ctx) }, true},
		{"rows written behind", func(w *watcher) error {
			writer, done := writebehind.New(w.DB, writebehind.Config{}), make(chan error, 1)
			defer writer.Close(ctx)
			rows := persistence.AcknowledgedRows(lease, []int64{1})
			w.check(writer.Enqueue(writebehind.Write{Lease: lease, Rows: rows, Done: func(err error) { done <- err }}))
			return <-done
		}, true},
	}
	var watchers []*watcher
	for range tests {
		watchers = append(watchers, newWatcher(t, pair.URL()))
	}
	pair.StopReplication()
	for i, test := range tests {
		watchers[i].check(test.act(watchers[i]))
	}
	pair.KillPrimary()
	pair.Promote()
	for i, test := range tests {
		if got := watchers[i].noticesOnReconnect(); got != test.isLoss {
			t.Errorf("after %s, noticed is %t", test.name, got)
		}
	}

	idle, successor := watchers[0], newWatcher(t, pair.URL())
	loss, isNews := successor.record(watchers[3].NoticedDataLoss())
	if !isNews || loss.Count != 1 || !loss.From.Before(loss.Until) || time.Since(loss.From) > 10*time.Minute {
		t.Errorf("the first record is %+v, %t", loss, isNews)
	}
	if _, isNews := successor.record(watchers[4].NoticedDataLoss()); isNews {
		t.Error("the loss was recorded twice")
	}
	longer := watchers[5].NoticedDataLoss()
	longer.LastCommit = longer.LastCommit.Add(10 * time.Minute)
	if extended, isNews := successor.record(longer); !isNews || extended.Count != 1 || !extended.Until.Equal(longer.LastCommit) {
		t.Errorf("after a node that has written for longer, the record is %+v, %t", extended, isNews)
	}
	if err := idle.Fenced(ctx, lease, inTx(write)); err == nil {
		t.Error("an activation from before the loss has written")
	}
	if _ = idle.RenewStamp(ctx); !idle.hasNoticed() {
		t.Error("a server that has lost nothing itself didn't notice the record")
	}
}

// The second failover loses the record of the first, and the epochs that it has raised.
func TestLossOfRecordedLoss(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	pair := pgtest.NewAsynchronousPair(t)
	first := newWatcher(t, pair.URL())
	pgtest.TakeLease(t, first.DB, "test", "actor")
	pair.StopReplication()
	first.record(first.NoticedDataLoss())
	second := newWatcher(t, pair.URL())
	lostLease := pgtest.TakeLease(t, second.DB, "test", "actor")
	pair.KillPrimary()
	pair.Promote()
	if !second.noticesOnReconnect() {
		t.Fatal("the loss wasn't noticed")
	}
	third := newWatcher(t, pair.URL())
	if loss, isNews := third.record(second.NoticedDataLoss()); !isNews || loss.Count != 2 || !loss.From.Before(loss.Until) {
		t.Errorf("the record is %+v, %t", loss, isNews)
	}
	if lease := pgtest.TakeLease(t, third.DB, "test", "actor"); lease.Epoch <= lostLease.Epoch {
		t.Errorf("epoch %d follows %d", lease.Epoch, lostLease.Epoch)
	}
}

func TestLossOfCommitThatWasOvertaken(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, slow := newWatcher(t, pgtest.URL(t)), &pgx.Batch{}
	stamp := w.CheckLeasesAndStamp(slow, nil)
	w.check(w.RenewStamp(t.Context()))
	w.check(w.Pool().SendBatch(t.Context(), slow).Close())
	w.StampCommitted(stamp)
	w.run(`DELETE FROM commit_stamp WHERE stamp = (SELECT stamp FROM commit_stamp ORDER BY stamp DESC OFFSET 1 LIMIT 1)`)
	if !w.noticesOnReconnect() {
		t.Error("the loss wasn't noticed")
	}
}

func TestCrashIsNoLoss(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := pgtest.NewServer(t)
	asynchronous, err := url.Parse(server.URL())
	if err != nil {
		t.Fatal(err)
	}
	asynchronous.RawQuery += "&synchronous_commit=off"
	w := newWatcher(t, asynchronous.String())
	for range 3 {
		w.check(w.RenewStamp(t.Context()))
	}
	server.Kill()
	server.Start()
	if w.noticesOnReconnect() {
		t.Error("a crash was taken for a loss")
	}
	var stamps int
	if w.check(w.Pool().QueryRow(t.Context(), `SELECT count(*) FROM commit_stamp`).Scan(&stamps)); stamps != 2 {
		t.Errorf("%d stamps are left, want the last two", stamps)
	}
}

func TestLossBehindPooler(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	bouncer := bouncertest.New(t, pgtest.URL(t), "session")
	w := newWatcher(t, bouncer.URL())
	bouncer.Kill()
	bouncer.Start()
	if w.noticesOnReconnect() {
		t.Fatal("a restart of the pooler was taken for a loss")
	}
	w.run(`UPDATE commit_stamp SET stamp = stamp - interval '1 second'`)
	if !w.noticesOnReconnect() {
		t.Error("the loss wasn't noticed")
	}
}

func TestLossOfTables(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for sql, isLoss := range map[string]bool{
		`DROP TABLE commit_stamp`:                   true,  // a snapshot from before the upgrade
		`DROP TABLE commit_stamp, schema_migration`: false, // an empty database, which is about to be restored
	} {
		w := newWatcher(t, pgtest.URL(t))
		w.run(sql)
		w.Pool().Reset()
		if err := w.Pool().Ping(t.Context()); err == nil || w.hasNoticed() != isLoss {
			t.Errorf("after %s, connecting returns %v, and noticed is %t", sql, err, w.hasNoticed())
		}
	}
}

func TestClockAhead(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	if ahead, err := pgtest.New(t).ClockAhead(t.Context()); err != nil || ahead.Abs() > time.Second {
		t.Errorf("the clock of this machine is %v ahead of itself, %v", ahead, err)
	}
}
