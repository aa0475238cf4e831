package persistence

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// joinedRead lets concurrent reads share one statement: all calls of get that arrive while a statement runs join the
// next one. When all clients of a node connect at once, this saves Postgres most of the work.
type joinedRead[K comparable, V any] struct {
	// read returns the values of distinct keys. Keys without a value are missing in the map.
	read func(ctx context.Context, keys []K) (map[K]V, error)

	mu      sync.Mutex
	running bool // a goroutine answers the waiting calls
	waiting []*joinedCall[K, V]
}

const (
	// joinedReadPause is the pause after a statement that served several calls. It lets more calls join the next statement.
	joinedReadPause   = 20 * time.Millisecond
	maxJoinedKeys     = 500 // of one statement
	joinedReadTimeout = 10 * time.Second
	// maxJoinedWait is how long a slow statement, for example on a lost connection, can delay the next statement.
	maxJoinedWait = 2 * time.Second
)

type joinedCall[K comparable, V any] struct {
	ctx  context.Context
	key  K
	done chan struct{} // is closed when the fields below are set

	value V
	found bool
	err   error
}

// get returns the value of a key, or found == false if it has none. A call never joins a statement that already runs.
// Calls with the same key can share one value, so callers must not change it.
func (j *joinedRead[K, V]) get(ctx context.Context, key K) (value V, found bool, err error) {
	call := &joinedCall[K, V]{ctx: ctx, key: key, done: make(chan struct{})}
	j.mu.Lock()
	j.waiting = append(j.waiting, call)
	if !j.running {
		j.running = true
		go j.answerWaiting()
	}
	j.mu.Unlock()
	select {
	case <-call.done:
		return call.value, call.found, call.err
	case <-ctx.Done():
		return value, false, ctx.Err()
	}
}

// answerWaiting runs statements until no call waits. If a statement is slow, a new goroutine takes over the loop.
func (j *joinedRead[K, V]) answerWaiting() {
	for {
		j.mu.Lock()
		calls := j.waiting[:min(len(j.waiting), maxJoinedKeys)]
		j.waiting = j.waiting[len(calls):]
		if len(j.waiting) == 0 {
			j.waiting = nil // frees the array
		}
		j.running = len(calls) > 0
		j.mu.Unlock()
		if len(calls) == 0 {
			return
		}
		takeoverTimer := time.AfterFunc(maxJoinedWait, j.answerWaiting)
		j.answer(calls)
		if wasTakenOver := !takeoverTimer.Stop(); wasTakenOver {
			return
		}
		if len(calls) > 1 {
			time.Sleep(joinedReadPause)
		}
	}
}

// answer runs one statement for the given calls. If one caller gives up, the statement continues for the others.
func (j *joinedRead[K, V]) answer(calls []*joinedCall[K, V]) {
	// The context of the first call is used so that its trace shows the statement.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(calls[0].ctx), joinedReadTimeout)
	defer cancel()
	keySet := make(map[K]bool, len(calls))
	for _, c := range calls {
		keySet[c.key] = true
	}
	keys := slices.Collect(maps.Keys(keySet))
	values, err := j.readWithRetry(ctx, keys)
	for _, c := range calls {
		c.err = err
		c.value, c.found = values[c.key]
		close(c.done)
	}
}

func (j *joinedRead[K, V]) readWithRetry(ctx context.Context, keys []K) (values map[K]V, err error) {
	defer panics.Recover(&err)
	values, err = j.read(ctx, keys)
	if IsUnreachable(err) && ctx.Err() == nil { // probably a connection that broke while it was idle
		return j.read(ctx, keys)
	}
	return values, err
}

// usersArg stands in SQL for $1, an array of user IDs. The subquery hides the length of the array from the planner, so
// Postgres reuses one plan. Planning each call would take longer than running the query.
const usersArg = `(SELECT $1::uuid[])::uuid[]` // without the second cast, = ANY would expect a set of rows

// forEachUser returns a query that runs sql for each user in the array $1, and puts the user's ID before each row.
// In sql, $1 is one user.
func forEachUser(sql string) string {
	return `SELECT of_user.id, result.* FROM unnest(` + usersArg + `) AS of_user (id), LATERAL (` +
		strings.ReplaceAll(sql, "$1", "of_user.id") + `) AS result`
}

// useGenericPlan makes Postgres reuse a statement's first plan, for the rest of the transaction. By default, a connection
// plans each of the first five executions anew. After a restart, that would take longer than the executions themselves.
var useGenericPlan = query(`SELECT set_config('plan_cache_mode', 'force_generic_plan', true)`)

// forEachJoinedRow runs the statement of a joinedRead. It scans each row into the pointers in columns, and calls onRow.
func (db *DB) forEachJoinedRow(ctx context.Context, sql string, args, columns []any, onRow func()) error {
	b := &pgx.Batch{} // Postgres runs a batch as one transaction
	b.Queue(useGenericPlan)
	b.Queue(sql, args...).Query(func(rows pgx.Rows) error {
		_, err := pgx.ForEachRow(rows, columns, func() error { onRow(); return nil })
		return err
	})
	return db.pool.SendBatch(ctx, b).Close()
}
