package persistence

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// batched is the method get of a batcher. DB holds these instead of the batchers, whose methods would otherwise be compiled
// again in every package that uses DB.
type batched[K comparable, V any] func(context.Context, K) (value V, found bool, err error)

func inBatches[K comparable, V any](run func(context.Context, []K) (map[K]V, error), timing batchTiming) batched[K, V] {
	return (&batcher[K, V]{run: run, batchTiming: timing}).get
}

type batchTiming struct {
	// After a statement, the batcher waits this long for each call but the first, up to maxDelayingCalls, so that more calls
	// join the next one. So batches grow when calls are closer together than this, and shrink otherwise.
	delayPerCall time.Duration
	// delay is how long a call to an idle batcher waits for others. It is for calls that come in bursts, and that no user awaits.
	delay time.Duration
}

// batcher lets concurrent calls share one statement: all calls of get that arrive while a statement runs join the next
// one. When a crowd connects or reads the same message, this saves Postgres most of the work.
type batcher[K comparable, V any] struct {
	// run returns the values of distinct keys. Keys without a value are missing in the map. It may be repeated after an error.
	run func(ctx context.Context, keys []K) (map[K]V, error)
	batchTiming

	mu      sync.Mutex
	running bool // a goroutine answers the waiting calls
	waiting []*batchedCall[K, V]
}

const (
	defaultDelayPerCall = 2 * time.Millisecond
	maxDelayingCalls    = 10
	maxBatchKeys        = 500 // of one statement
	batchTimeout        = 10 * time.Second
	// maxBatchWait is how long a slow statement, for example on a lost connection, can delay the next statement.
	maxBatchWait = 2 * time.Second
)

type batchedCall[K comparable, V any] struct {
	ctx  context.Context
	key  K
	done chan struct{} // is closed when the fields below are set

	value V
	found bool
	err   error
}

// get returns the value of a key, or found == false if it has none. A call never joins a statement that already runs.
// Calls with the same key can share one value, so callers must not change it.
func (b *batcher[K, V]) get(ctx context.Context, key K) (value V, found bool, err error) {
	call := &batchedCall[K, V]{ctx: ctx, key: key, done: make(chan struct{})}
	b.mu.Lock()
	b.waiting = append(b.waiting, call)
	if !b.running {
		b.running = true
		go func() {
			time.Sleep(b.delay)
			b.answerWaiting()
		}()
	}
	b.mu.Unlock()
	select {
	case <-call.done:
		return call.value, call.found, call.err
	case <-ctx.Done():
		return value, false, ctx.Err()
	}
}

// answerWaiting runs statements until no call waits. If a statement is slow, a new goroutine takes over the loop.
func (b *batcher[K, V]) answerWaiting() {
	for {
		b.mu.Lock()
		b.waiting = slices.DeleteFunc(b.waiting, func(c *batchedCall[K, V]) bool { return c.ctx.Err() != nil })
		calls := b.waiting[:min(len(b.waiting), maxBatchKeys)]
		b.waiting = b.waiting[len(calls):]
		if len(b.waiting) == 0 {
			b.waiting = nil // frees the array
		}
		b.running = len(calls) > 0
		b.mu.Unlock()
		if len(calls) == 0 {
			return
		}
		takeoverTimer := time.AfterFunc(maxBatchWait, b.answerWaiting)
		b.answer(calls)
		if wasTakenOver := !takeoverTimer.Stop(); wasTakenOver {
			return
		}
		if len(calls) < maxBatchKeys {
			time.Sleep(cmp.Or(b.delayPerCall, defaultDelayPerCall) * time.Duration(min(len(calls)-1, maxDelayingCalls)))
		}
	}
}

// answer runs one statement for the given calls. If one caller gives up, the statement continues for the others.
func (b *batcher[K, V]) answer(calls []*batchedCall[K, V]) {
	// The context of the first call is used so that its trace shows the statement.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(calls[0].ctx), batchTimeout)
	defer cancel()
	keySet := make(map[K]bool, len(calls))
	for _, c := range calls {
		keySet[c.key] = true
	}
	keys := slices.Collect(maps.Keys(keySet))
	values, err := b.runWithRetry(ctx, keys)
	for _, c := range calls {
		c.err = err
		c.value, c.found = values[c.key]
		close(c.done)
	}
}

func (b *batcher[K, V]) runWithRetry(ctx context.Context, keys []K) (values map[K]V, err error) {
	defer panics.Recover(&err)
	values, err = b.run(ctx, keys)
	// A connection can break while it is idle, and a row that was deleted under one key must not fail the others.
	if (IsUnreachable(err) || IsForeignKeyViolation(err)) && ctx.Err() == nil {
		return b.run(ctx, keys)
	}
	return values, err
}

// usersArg stands in SQL for $1, an array of user IDs. The subquery hides the length of the array from the planner, so
// Postgres reuses one plan. Planning each call would take longer than running the query.
const usersArg = `(SELECT $1::uuid[])::uuid[]` // without the second cast, = ANY would expect a set of rows

// hiddenCount hides the value of a LIMIT or OFFSET from the planner, which then reads an index in order and stops early. Otherwise
// it reads and sorts all rows whenever it expects fewer than that, as it does of a channel or community that its statistics lack.
func hiddenCount(count string) string { return `(SELECT ` + count + `::bigint)` }

// useGenericPlan makes Postgres reuse a statement's first plan, for the rest of the transaction. By default, a connection
// plans each of the first five executions anew. After a restart, that would take longer than the executions themselves.
var useGenericPlan = query(`SELECT set_config('plan_cache_mode', 'force_generic_plan', true)`)

// useGenericIndexPlan is useGenericPlan for joins with arrays, whose plan must still be good when the tables have grown.
var useGenericIndexPlan = query(useGenericPlan + `,
	set_config('enable_seqscan', 'off', true), set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true)`)

// forEachBatchedRow runs the statement of a batcher. It scans each row into the pointers in columns, and calls onRow.
// The statement must hide its arguments from the planner, as usersArg does.
func (db *DB) forEachBatchedRow(ctx context.Context, sql string, args, columns []any, onRow func()) error {
	b := &pgx.Batch{}
	queueEach(b, columns, onRow, sql, args...)
	return db.pool.SendBatch(ctx, b).Close()
}
