package persistence

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

// A server notices that the database has gone back by its stamps: rows with a rising time, which it adds to the
// transactions of InTx, Fenced and the writebehind.Writer. Postgres only ever loses the end of its history, so a stamp
// vouches for all that were acknowledged before it was sent. Each new connection looks for the others before its first use.
//
// Unlike positions in the write-ahead log, rows mean the same on every timeline and after a major upgrade. They are
// inserted instead of updated, so that transactions don't wait for each other.

// PulseInterval is how often a server must call Pulse. Its stamps cover single statements and other processes.
const PulseInterval = time.Second

var errDataLoss = errors.New("the database has lost changes that this server still has in memory")

const dataLossCount = `coalesce((SELECT (value::json ->> 'count')::int FROM instance_secret WHERE name = ` + dataLossName + `), 0)`

var (
	insertStamp        = query(`INSERT INTO commit_stamp (process_tag, stamp) SELECT $1::text, $2::timestamptz`)
	insertStampIfWrote = query(insertStamp + ` WHERE pg_current_xact_id_if_assigned() IS NOT NULL`)

	checkLeasesAndStamp = query(`WITH stamped AS (INSERT INTO commit_stamp (process_tag, stamp) VALUES ($4, $5)) ` + checkLeases)

	// renewStamp waits for the disk even if other commits don't, or a crash would lose it.
	renewStamp = query(`
		WITH deleted AS (DELETE FROM commit_stamp WHERE process_tag = $1 AND stamp = ANY ($3::timestamptz[])),
			inserted AS (` + insertStamp + `)
		SELECT ` + dataLossCount + `, ` + signsOfWork + `
		FROM set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'local'), true)`)

	selectHasLostNothing = query(`
		SELECT count(*) = cardinality($2::timestamptz[]) AND ` + dataLossCount + ` = $3
		FROM commit_stamp WHERE process_tag = $1 AND stamp = ANY ($2::timestamptz[])`)
	selectIsMigrated = query(`SELECT EXISTS (SELECT FROM schema_migration)`)

	// sweepStamps leaves the stamps of a server that was cut off for a while, which would take their absence for a loss.
	sweepStamps = query(`
		DELETE FROM commit_stamp
		WHERE stamp < now() - interval '30 days' AND process_tag NOT IN (SELECT process_tag FROM server_registration)`)
)

// Stamp identifies a transaction of this process. It is zero unless WatchForDataLoss was called.
type Stamp struct{ at time.Time }

// lossWatch has what a process knows about the history of the database.
type lossWatch struct {
	losses  int           // DataLoss.Count when the watch began
	noticed chan struct{} // closed after a loss

	mu        sync.Mutex
	issued    time.Time   // the newest stamp
	committed []time.Time // acknowledged, and no other vouches for them; never empty
	replaced  []time.Time // the next renewal deletes their rows
	isLost    bool
}

// WatchForDataLoss returns a channel that is closed when the database has gone back, or another node has recorded that.
// From then on, the DB opens no connections. The process must discard its state, and pass NoticedDataLoss to its successor.
func (db *DB) WatchForDataLoss(ctx context.Context) (<-chan struct{}, error) {
	if err := db.exec(ctx, "delete old stamps", sweepStamps); err != nil {
		return nil, err
	}
	w := &lossWatch{noticed: make(chan struct{})}
	losses, _, err := db.renewStamp(ctx, w)
	if err != nil {
		return nil, err
	}
	w.losses = losses
	db.lossWatch.Store(w)
	return w.noticed, nil
}

// renewStamp replaces this process's stamps with a new one.
func (db *DB) renewStamp(ctx context.Context, w *lossWatch) (losses int, signs string, err error) {
	stamp := w.issue()
	w.mu.Lock()
	vouchedFor, replaced := w.committed, w.replaced
	w.mu.Unlock()
	if err := db.pool.QueryRow(ctx, renewStamp, db.processTag, stamp.at, replaced).Scan(&losses, &signs); err != nil {
		return 0, "", TranslateError(err, "store a stamp")
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.committed, w.replaced = append([]time.Time{stamp.at}, w.committed[len(vouchedFor):]...), vouchedFor
	return losses, signs, nil
}

// CheckLeasesAndStamp is CheckLeases that also adds a stamp. Pass the result to StampCommitted after the commit.
func (db *DB) CheckLeasesAndStamp(b *pgx.Batch, leases []Lease) Stamp {
	w := db.lossWatch.Load()
	if w == nil {
		CheckLeases(b, leases)
		return Stamp{}
	}
	stamp := w.issue()
	b.Queue(checkLeasesAndStamp, append(leaseArgs(leases), db.processTag, stamp.at)...)
	return stamp
}

// StampCommitted records that Postgres has acknowledged the transaction with this stamp.
func (db *DB) StampCommitted(stamp Stamp) {
	if w := db.lossWatch.Load(); w != nil && !stamp.at.IsZero() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.committed = append(w.committed, stamp.at)
	}
}

// stampedTx runs f in a transaction, which gets a stamp if it has written anything. f must not turn synchronous_commit off.
func (db *DB) stampedTx(ctx context.Context, f func(pgx.Tx) error) (commitSent bool, err error) {
	var stamp Stamp
	err = pgx.BeginFunc(ctx, db.pool, func(tx pgx.Tx) error {
		if err := f(tx); err != nil {
			return err
		}
		if w := db.lossWatch.Load(); w != nil {
			next := w.issue()
			result, err := tx.Exec(ctx, insertStampIfWrote, db.processTag, next.at)
			if err != nil {
				return err
			}
			if result.RowsAffected() > 0 {
				stamp = next
			}
		}
		commitSent = true
		return nil
	})
	if err == nil {
		db.StampCommitted(stamp)
	}
	return commitSent, err
}

// checkStamp refuses a new connection if its server lacks commits.
func (db *DB) checkStamp(ctx context.Context, c *pgx.Conn) error {
	w := db.lossWatch.Load()
	if w == nil {
		return nil
	}
	committed, isLost := w.state()
	if isLost {
		return errDataLoss
	}
	var isComplete bool
	err := c.QueryRow(ctx, selectHasLostNothing, pgx.QueryExecModeExec, db.processTag, committed, w.losses).Scan(&isComplete)
	if IsUndefinedTable(err) {
		// The database is from before the upgrade. But an empty one is about to be restored, and a server must not migrate it.
		var isMigrated bool
		if c.QueryRow(ctx, selectIsMigrated, pgx.QueryExecModeExec).Scan(&isMigrated) == nil && isMigrated {
			return w.notice()
		}
	}
	if err != nil || isComplete {
		return err
	}
	if current, _ := w.state(); !current[0].Equal(committed[0]) { // a renewal may have deleted them meanwhile
		return db.checkStamp(ctx, c)
	}
	return w.notice()
}

// issue returns a stamp that is newer than all others, even if the clock was set back.
func (w *lossWatch) issue() Stamp {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.issued = time.UnixMicro(max(time.Now().UnixMicro(), w.issued.UnixMicro()+1))
	return Stamp{w.issued}
}

func (w *lossWatch) state() (committed []time.Time, isLost bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.committed, w.isLost
}

func (w *lossWatch) hasNewStamps() bool {
	committed, _ := w.state()
	return len(committed) > 1
}

// notice always returns errDataLoss.
func (w *lossWatch) notice() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.isLost {
		w.isLost = true
		close(w.noticed)
	}
	return errDataLoss
}
