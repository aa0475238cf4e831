package persistence

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
)

// Each node polls for a dozen things. While no node uses the database for anything else, their answers can only change with time.

const (
	// idlePollInterval covers what changes with time, and other programs.
	idlePollInterval = time.Minute
	// takeOverPeriod is how long the work of a node that has ended may take to become due, such as a claim that must expire.
	takeOverPeriod = 30 * time.Second
)

// activity says whether anything happens.
type activity struct {
	own, foreign atomic.Uint64 // rise when this node or another one uses the database
	nodesChanged atomic.Pointer[time.Time]
}

type backgroundKey struct{}

// InBackground marks the statements of a context as routine, so that they don't count as activity.
func InBackground(ctx context.Context) context.Context {
	return context.WithValue(ctx, backgroundKey{}, true)
}

// countUse is the pool's PrepareConn.
func (a *activity) countUse(ctx context.Context, _ *pgx.Conn) (bool, error) {
	if ctx.Value(backgroundKey{}) == nil {
		a.own.Add(1)
	}
	return true, nil
}

// ExpectLeftovers keeps polls running for a while. Call it when a node has started or ended.
func (db *DB) ExpectLeftovers() { db.activity.nodesChanged.Store(new(time.Now())) }

// UnlessIdle returns a function that calls poll if anything has happened since its last call, and otherwise once a minute.
// Calls must not overlap.
func (db *DB) UnlessIdle(poll func(context.Context)) func(context.Context) {
	var seen uint64
	var polledAt time.Time
	return func(ctx context.Context) {
		current := db.activity.own.Load() + db.activity.foreign.Load()
		if current != seen || time.Since(polledAt) >= idlePollInterval || time.Since(*db.activity.nodesChanged.Load()) < takeOverPeriod {
			seen, polledAt = current, time.Now()
			poll(InBackground(ctx))
		}
	}
}
