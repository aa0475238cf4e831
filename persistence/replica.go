package persistence

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/protocol"
)

// replicaTimes are the time limits for read replicas. Tests change them.
type replicaTimes struct {
	catchUp time.Duration // how long a read waits for a replica to replay what the primary has committed
	answer  time.Duration // how long a replica may take in addition, to connect and to report its position
	check   time.Duration // between two checks of a replica in the background
	stable  time.Duration // how long a replica must work before the log calls it recovered, and reports its next failure
}

var defaultReplicaTimes = replicaTimes{catchUp: 250 * time.Millisecond, answer: 2 * time.Second, check: time.Second, stable: time.Minute}

// replicaSet has the read replicas of a DB. Its zero value has none.
type replicaSet struct {
	all   []*replica
	times replicaTimes
	stop  context.CancelFunc

	turn             atomic.Uint64 // spreads the reads over the replicas
	reads, fallbacks atomic.Int64
}

// replica is a streaming standby of the primary.
type replica struct {
	address string // host:port, for logs and metrics
	pool    *pgxpool.Pool
	usable  atomic.Bool // the last check has passed, and no read has failed since

	mu       sync.Mutex
	failedAt time.Time                            // of the last failure; zero if the replica is stable
	reads    map[*pgxpool.Conn]context.CancelFunc // that are running
}

// ReplicaStats describes the use of read replicas.
type ReplicaStats struct {
	Usable    map[string]bool // by host:port
	Reads     int64           // that a replica answered
	Fallbacks int64           // reads that the primary answered because no replica could
}

// UseReplicas lets searches and exports read from the servers in url (see CheckReplicaURL), until Close. It does not wait
// for them. Call it at most once, before other goroutines use db.
func (db *DB) UseReplicas(url string) error { return db.useReplicas(url, defaultReplicaTimes) }

func (db *DB) useReplicas(url string, times replicaTimes) (err error) {
	set := &db.replicas
	if set.all, err = openReplicas(url, times); err != nil {
		return err
	}
	var ctx context.Context
	ctx, set.stop = context.WithCancel(context.Background())
	set.times = times
	for _, r := range set.all {
		go db.watchReplica(ctx, r)
	}
	return nil
}

// ReplicaStats returns the current figures.
func (db *DB) ReplicaStats() ReplicaStats {
	set := &db.replicas
	s := ReplicaStats{Usable: map[string]bool{}, Reads: set.reads.Load(), Fallbacks: set.fallbacks.Load()}
	for _, r := range set.all {
		s.Usable[r.address] = r.usable.Load()
	}
	return s
}

// next returns the usable replica whose turn it is, or nil.
func (set *replicaSet) next() *replica {
	usable := slices.DeleteFunc(slices.Clone(set.all), func(r *replica) bool { return !r.usable.Load() })
	if len(usable) == 0 {
		return nil
	}
	return usable[set.turn.Add(1)%uint64(len(usable))]
}

// readPreferringReplica runs read in a read-only transaction with one snapshot, which has everything that was committed
// before the call. If a replica fails or takes longer than timeout, read runs again on the primary, with a new timeout.
// So it must start from scratch and have no effects. A *protocol.Error from read is final.
func (db *DB) readPreferringReplica(ctx context.Context, timeout time.Duration, read func(context.Context, pgx.Tx) error) error {
	set := &db.replicas
	if r := set.next(); r != nil {
		err := db.readReplica(ctx, r, timeout, read)
		_, isFinal := errors.AsType[*protocol.Error](err)
		switch {
		case err == nil || isFinal:
			set.reads.Add(1)
			return err
		case ctx.Err() != nil: // the caller has given up, which says nothing about the replica
			return err
		case !errors.Is(err, errNoPrimaryPosition):
			db.replicaFailed(r, err)
		}
	}
	if len(set.all) > 0 {
		set.fallbacks.Add(1)
	}
	return readSnapshot(ctx, db.pool, timeout, read)
}

func (db *DB) readReplica(ctx context.Context, r *replica, timeout time.Duration, read func(context.Context, pgx.Tx) error) error {
	conn, _, err := db.acquireCaughtUp(ctx, r, db.replicas.times)
	if err != nil {
		return err
	}
	defer conn.Release()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	r.mu.Lock()
	r.reads[conn] = cancel
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.reads, conn)
	}()
	return readSnapshot(ctx, conn, timeout, read)
}

// txStarter is a pool or one of its connections.
type txStarter interface {
	BeginTx(context.Context, pgx.TxOptions) (pgx.Tx, error)
}

func readSnapshot(ctx context.Context, on txStarter, timeout time.Duration, read func(context.Context, pgx.Tx) error) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	opts := pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly}
	return pgx.BeginTxFunc(ctx, on, opts, func(tx pgx.Tx) error { return read(ctx, tx) })
}

// watchReplica checks r until ctx ends, so that no request has to find out whether a replica works again. Then it closes
// the pool. DB.Close does not wait for that, because it takes many seconds if the replica hangs.
func (db *DB) watchReplica(ctx context.Context, r *replica) {
	defer r.pool.Close()
	for ctx.Err() == nil {
		db.updateUsable(ctx, r)
		select {
		case <-ctx.Done():
		case <-time.After(db.replicas.times.check):
		}
	}
}

func (db *DB) updateUsable(ctx context.Context, r *replica) {
	switch err := db.checkReplica(ctx, r, db.replicas.times); {
	case ctx.Err() != nil, errors.Is(err, errNoPrimaryPosition): // neither says anything about the replica
	case err != nil:
		db.replicaFailed(r, err)
	default:
		db.replicaPassed(r)
	}
}

func (db *DB) replicaFailed(r *replica, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.failedAt.IsZero() {
		db.log.Warn("a read replica is not used until it recovers; searches and exports go to other replicas or the primary",
			"replica", r.address, "error", OneLine(err))
	}
	r.failedAt = time.Now()
	r.usable.Store(false)
	if errors.Is(err, ErrReplicaLags) { // running reads have their snapshots already
		return
	}
	// The other connections may hang too, or lead to a server that the address no longer names.
	r.pool.Reset()
	for _, cancel := range r.reads {
		cancel()
	}
}

func (db *DB) replicaPassed(r *replica) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.failedAt.IsZero() && time.Since(r.failedAt) >= db.replicas.times.stable {
		db.log.Info("a read replica has recovered", "replica", r.address)
		r.failedAt = time.Time{}
	}
	r.usable.Store(true)
}
