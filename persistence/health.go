package persistence

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	// checkInterval is how long the result of a check that writes is reused. Anyone can cause such checks through /readyz.
	checkInterval = time.Second
	checkTimeout  = 3 * time.Second

	// newConnectionInterval is how often CheckFencedWrite tries a new connection, which costs Postgres a process.
	newConnectionInterval = 10 * time.Second
)

var (
	// selectIsWritable returns false on a standby and on a read-only database, such as a managed one whose disk is full.
	selectIsWritable = query(`SELECT current_setting('transaction_read_only') = 'off'`)

	// limitQueryMemory gives the queries of this transaction so little memory that fillTemporaryFile needs a file.
	limitQueryMemory = query(`SELECT set_config('work_mem', '64kB', true)`)
	// fillTemporaryFile makes Postgres write some hundred kilobytes to a file, which it deletes afterwards. An insert
	// would not show that the disk is full: there is often room for a few more rows in the files of the tables.
	fillTemporaryFile = query(`SELECT count(*) FROM generate_series(1, 20000)`)

	deleteLease = query(`DELETE FROM actor_lease WHERE kind = $1 AND id = $2`)
)

// healthChecks has the last results of the checks that write.
type healthChecks struct {
	space, fencedWrite    recentResult
	newConnectionWorkedAt time.Time // guarded by fencedWrite.mu
}

// recentResult keeps the result of a check for checkInterval.
type recentResult struct {
	mu  sync.Mutex
	at  time.Time
	err error
}

// get returns the result. If that is too old, it runs check first.
func (r *recentResult) get(ctx context.Context, check func(context.Context) error) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.at) >= checkInterval {
		// Other callers get this result too, so it must not be the cancellation of this one.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), checkTimeout)
		defer cancel()
		r.err = check(ctx)
		r.at = time.Now()
	}
	return r.err
}

// CheckWritable returns an error if the database does not answer, is read-only, or has no disk space. It needs no tables.
func (db *DB) CheckWritable(ctx context.Context) error {
	err := db.pool.AcquireFunc(ctx, func(conn *pgxpool.Conn) error {
		var writable bool
		err := conn.QueryRow(ctx, selectIsWritable).Scan(&writable)
		if err == nil && !writable {
			_ = conn.Conn().Close(ctx) // the next connection may lead to a server that accepts writes
			return errors.New("it is read-only")
		}
		return err
	})
	if err != nil {
		return OneLine(fmt.Errorf("check database: %w", err))
	}
	if err := db.CheckSpace(ctx); err != nil {
		return OneLine(fmt.Errorf("check disk space of the database: %w", err))
	}
	return nil
}

// CheckSpace returns an error if Postgres has no disk space for new files. It writes to the disk at most once a second.
func (db *DB) CheckSpace(ctx context.Context) error {
	return db.health.space.get(ctx, func(ctx context.Context) error {
		b := &pgx.Batch{} // Postgres runs a batch as one transaction
		b.Queue(limitQueryMemory)
		b.Queue(fillTemporaryFile)
		return db.pool.SendBatch(ctx, b).Close()
	})
}

// CheckFencedWrite returns an error if actors cannot store their changes. It commits a transaction like theirs, at most
// once a second, and leaves no row behind.
func (db *DB) CheckFencedWrite(ctx context.Context) error {
	err := db.health.fencedWrite.get(ctx, func(ctx context.Context) error {
		if err := db.pool.SendBatch(ctx, trialWrite()).Close(); err != nil {
			return err
		}
		if time.Since(db.health.newConnectionWorkedAt) < newConnectionInterval {
			return nil
		}
		err := db.writeOnNewConnection(ctx)
		if err == nil {
			db.health.newConnectionWorkedAt = time.Now()
		}
		return err
	})
	if err != nil {
		return OneLine(fmt.Errorf("try a write: %w", err))
	}
	return nil
}

// trialWrite returns a transaction that takes the lease of an actor that does not exist, checks it, and deletes it.
func trialWrite() *pgx.Batch {
	lease := Lease{Kind: "check", ID: randomHex(16), Epoch: 1}
	b := &pgx.Batch{}
	b.Queue(takeLease, lease.Kind, lease.ID, "" /* node */)
	CheckLeases(b, []Lease{lease})
	b.Queue(deleteLease, lease.Kind, lease.ID)
	return b
}

// writeOnNewConnection runs trialWrite on a new connection. After an update of its files, a Postgres that was not restarted
// fails only in sessions that have not loaded plpgsql yet. It is no error if Postgres or a pooler has no free connection.
func (db *DB) writeOnNewConnection(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout/2)
	defer cancel()
	conn, err := pgx.ConnectConfig(ctx, db.pool.Config().ConnConfig)
	if err != nil {
		return nil // the connections of the pool work
	}
	defer func() { _ = conn.Close(ctx) }()
	err = conn.SendBatch(ctx, trialWrite()).Close()
	if pe, ok := errors.AsType[*pgconn.PgError](err); ok && pe.Code != codePoolerError {
		return err
	}
	return nil
}
