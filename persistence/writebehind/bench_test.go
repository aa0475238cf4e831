package writebehind_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
)

const benchSenders = 64

// BenchmarkStore measures how many rows are stored per second, through a Writer and with a transaction for each row.
// Each sender waits until its row is stored before it sends the next one. With one sender the Writer should not be
// slower.
func BenchmarkStore(b *testing.B) {
	srv := pgtest.NewDurableServer(b)
	db, err := persistence.Open(b.Context(), persistence.Config{URL: srv.URL()})
	if err != nil {
		b.Fatal(err)
	}
	defer db.Close()
	if err := db.Migrate(b.Context()); err != nil {
		b.Fatal(err)
	}
	if _, err := db.Pool().Exec(b.Context(), entryTable); err != nil {
		b.Fatal(err)
	}
	b.Run("writer", func(b *testing.B) { benchWriter(b, db, benchSenders) })
	b.Run("single-inserts", func(b *testing.B) { benchInserts(b, srv.URL(), benchSenders) })
	b.Run("writer-alone", func(b *testing.B) { benchWriter(b, db, 1) })
	b.Run("single-insert-alone", func(b *testing.B) { benchInserts(b, srv.URL(), 1) })
}

// benchWriter stores rows through a Writer.
func benchWriter(b *testing.B, db *persistence.DB, senders int) {
	w := writebehind.New(db, writebehind.Config{})
	leases := make([]persistence.Lease, senders)
	for i := range leases {
		leases[i] = pgtest.TakeLease(b, db, "channel", fmt.Sprintf("w%d", i))
	}
	var base int // entries of earlier runs have lower numbers
	if err := db.Pool().QueryRow(b.Context(), `SELECT count(*) FROM entry`).Scan(&base); err != nil {
		b.Fatal(err)
	}
	eachSender(b, senders, func(sender, n int) error {
		stored := make(chan error, 1)
		o := leases[sender]
		err := w.Enqueue(writebehind.Write{Lease: o, Rows: []persistence.Row{newEntry(o, base+n)}, Done: func(err error) { stored <- err }})
		if err != nil {
			return err
		}
		return <-stored
	})
	stats := w.Stats()
	b.ReportMetric(float64(stats.Rows)/float64(stats.Commits), "rows/commit")
	if err := w.Close(b.Context()); err != nil {
		b.Fatal(err)
	}
}

// benchInserts stores each row in its own transaction, with a connection for each sender.
func benchInserts(b *testing.B, dsn string, senders int) {
	cfg, err := pgxpool.ParseConfig(dsn)
	if err != nil {
		b.Fatal(err)
	}
	cfg.MaxConns, cfg.MinConns = int32(senders), int32(senders)
	pool, err := pgxpool.NewWithConfig(b.Context(), cfg)
	if err != nil {
		b.Fatal(err)
	}
	defer pool.Close()
	var base int // entries of earlier runs have lower numbers
	if err := pool.QueryRow(b.Context(), `SELECT count(*) FROM entry`).Scan(&base); err != nil {
		b.Fatal(err)
	}
	eachSender(b, senders, func(sender, n int) error {
		e := newEntry(persistence.Lease{ID: fmt.Sprintf("s%d", sender)}, base+n)
		_, err := pool.Exec(context.Background(), `INSERT INTO entry (id, owner, n, text) VALUES ($1, $2, $3, $4)`, e.id, e.lease, e.n, e.text)
		return err
	})
}

// eachSender divides b.N calls of f among the senders and reports the calls per second.
func eachSender(b *testing.B, senders int, f func(sender, n int) error) {
	var next atomic.Int64
	var all sync.WaitGroup
	b.ResetTimer()
	for s := range senders {
		all.Go(func() {
			for n := int(next.Add(1)); n <= b.N; n = int(next.Add(1)) {
				if err := f(s, n); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	all.Wait()
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "rows/s")
}
