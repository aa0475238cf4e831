package persistence

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
)

// replayPoll is the time between two questions to a replica that has not caught up yet.
const replayPoll = 10 * time.Millisecond

// ErrReplicaLags means that a replica has not replayed all that the primary has committed. That includes migrations.
var ErrReplicaLags = errors.New("it lags behind the primary")

var (
	errNoPrimaryPosition = errors.New("read the position of the primary")
	errNotStandby        = errors.New("it is not a standby: it was promoted, or is a primary or a logical replica")
	errOtherDatabase     = errors.New("it is not a copy of this database")
	errNoPrivileges      = errors.New("its role may not read the messages; use the same role as for the primary")
	errOtherHistory      = errors.New("it follows another primary, or has not completed a failover yet")
)

// walPosition says which data a server has.
type walPosition struct {
	Database  string // the same on a primary and its standbys
	IsStandby bool
	Timeline  int64 // rises with each failover; offsets of different timelines cannot be compared
	Offset    int64 // in the write-ahead log, in bytes
	MayRead   bool  // the connection's role has the privilege to read messages
}

const databaseIdentity = `concat_ws('/', (pg_control_system()).system_identifier, current_database(), current_schema())`

var (
	// Standbys receive only what is flushed. That covers all commits, unless the operator lets them return earlier.
	// The name of a WAL file begins with the timeline.
	selectPrimaryPosition = query(`
		SELECT ` + databaseIdentity + `, false, ('x' || left(pg_walfile_name(pg_current_wal_flush_lsn()), 8))::bit(32)::bigint,
			(CASE current_setting('synchronous_commit') WHEN 'off' THEN pg_current_wal_insert_lsn()
				ELSE pg_current_wal_flush_lsn() END - '0/0')::bigint, true`)

	// The control file shows a new timeline late, but pg_stat_wal_receiver would need privileges.
	selectReplicaPosition = query(`
		SELECT ` + databaseIdentity + `, pg_is_in_recovery(),
			greatest((pg_control_checkpoint()).timeline_id, (pg_control_recovery()).min_recovery_end_timeline)::bigint,
			coalesce(pg_last_wal_replay_lsn() - '0/0', 0)::bigint, coalesce(has_table_privilege(to_regclass('message'), 'SELECT'), true)`)
)

func (db *DB) primaryPosition(ctx context.Context) (p walPosition, err error) {
	if err := db.pool.QueryRow(ctx, selectPrimaryPosition).Scan(fieldPointers(&p)...); err != nil {
		return p, fmt.Errorf("%w: %w", errNoPrimaryPosition, err)
	}
	return p, nil
}

// checkReached returns an error unless a replica at p has all the data that the primary had at its position.
func (p walPosition) checkReached(primary walPosition) error {
	switch {
	case p.Database != primary.Database:
		return errOtherDatabase
	case !p.IsStandby:
		return errNotStandby
	case !p.MayRead:
		return errNoPrivileges
	case p.Timeline != primary.Timeline:
		return errOtherHistory
	case p.Offset < primary.Offset:
		return fmt.Errorf("%w by %d bytes", ErrReplicaLags, primary.Offset-p.Offset)
	}
	return nil
}

// acquireCaughtUp returns a connection whose server has replayed all that the primary has committed so far. The caller must
// read on that connection, because a load balancer may lead the next one to another server.
func (db *DB) acquireCaughtUp(ctx context.Context, r *replica, times replicaTimes) (conn *pgxpool.Conn, p walPosition, err error) {
	primary, err := db.primaryPosition(ctx)
	if err != nil {
		return nil, p, err
	}
	ctx, cancel := context.WithTimeout(ctx, times.catchUp+times.answer)
	defer cancel()
	conn, err = r.pool.Acquire(ctx)
	if err != nil {
		return nil, p, fmt.Errorf("connect: %w", err)
	}
	for deadline := time.Now().Add(times.catchUp); ; time.Sleep(replayPoll) {
		if err = conn.QueryRow(ctx, selectReplicaPosition).Scan(fieldPointers(&p)...); err == nil {
			err = p.checkReached(primary)
		}
		if err == nil {
			return conn, p, nil
		}
		if !errors.Is(err, ErrReplicaLags) || time.Now().After(deadline) {
			conn.Release()
			return nil, p, err
		}
	}
}

// checkReplica returns why reads cannot use r now, or nil.
func (db *DB) checkReplica(ctx context.Context, r *replica, times replicaTimes) error {
	conn, replayed, err := db.acquireCaughtUp(ctx, r, times)
	if err != nil {
		return err
	}
	conn.Release()
	// A server that was started from a disk snapshot of the primary has the same identity and timeline. Its standby can
	// be ahead of the primary, which a true standby never is.
	primary, err := db.primaryPosition(ctx)
	if err == nil && replayed.Offset > primary.Offset {
		return errOtherHistory
	}
	return err
}

// ReplicaDiagnosis is the result of checking a read replica.
type ReplicaDiagnosis struct {
	Address string // host:port
	Problem error  // why a server would not use the replica now; nil: it would
}

// DiagnoseReplicas checks each replica in url once, as a server does all the time.
func (db *DB) DiagnoseReplicas(ctx context.Context, url string) ([]ReplicaDiagnosis, error) {
	replicas, err := openReplicas(url, defaultReplicaTimes)
	if err != nil {
		return nil, err
	}
	results := make([]ReplicaDiagnosis, len(replicas))
	var checks sync.WaitGroup
	for i, r := range replicas {
		checks.Go(func() {
			results[i] = ReplicaDiagnosis{r.address, OneLine(db.checkReplica(ctx, r, defaultReplicaTimes))}
			go r.pool.Close() // slow if the replica hangs
		})
	}
	checks.Wait()
	return results, nil
}
