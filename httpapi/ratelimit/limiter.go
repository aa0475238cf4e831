package ratelimit

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/rookery-chat/rookery/protocol"
)

// Limiter counts hits. A nil *Limiter refuses no hit, and can begin no Attempt.
type Limiter struct {
	counter  counter
	now      func() time.Time
	refusals atomic.Uint64
}

// counter keeps the hits of keys, in memory or in Redis.
type counter interface {
	// hit counts a hit of a key against each of the limits. now is in Unix milliseconds.
	hit(ctx context.Context, key string, limits []Limit, now int64) hitResult
	// clear deletes the hits and blocks of a key.
	clear(ctx context.Context, key string)
	// begin adds an attempt to those of a key, unless a limit refuses it.
	begin(ctx context.Context, key string, limits []Limit, entry attemptEntry) hitResult
	// end ends an attempt, unless it has expired.
	end(ctx context.Context, key string, entry attemptEntry, end attemptEnd)
}

// hitResult says whether a hit was refused, and how many more hits the limits allow.
type hitResult struct {
	refusedBy int                   // index of the limit that refused the hit, or notRefused
	states    [maxLimits]limitState // by index of the limit; zero for the limits after the one that refused
}

const notRefused = -1

// limitState is the state of one limit after a hit.
type limitState struct {
	remaining int   // hits that the limit still allows in this window; 0 during a block
	resetIn   int64 // milliseconds until the window or the block ends
}

// NewInMemory returns a Limiter that counts the hits of this node. now is its clock.
func NewInMemory(now func() time.Time) *Limiter {
	return &Limiter{counter: newMemoryCounter(), now: now}
}

// NewInRedis returns a Limiter that counts the hits of all nodes together.
func NewInRedis(client redis.UniversalClient, log *slog.Logger) *Limiter {
	return &Limiter{counter: newRedisCounter(client, log), now: time.Now}
}

// Usage says what the limits of a key still allow after a hit.
type Usage struct {
	Limits []Limit // nil: the hit was not counted
	states [maxLimits]limitState
}

// Remaining returns how many more hits Limits[i] allows, and when its window ends.
func (u *Usage) Remaining(i int) (hits int, resetIn time.Duration) {
	return u.states[i].remaining, wholeSeconds(u.states[i].resetIn)
}

// Error refuses a hit that exceeds a limit.
type Error struct {
	Refusal *protocol.Error // for the client
	Limit   string          // Name of the exceeded Limit
}

func (e *Error) Error() string { return e.Refusal.Error() }
func (e *Error) Unwrap() error { return e.Refusal }

// Hit counts a hit of a key against each of the limits. If one of them refuses it, the error is an *Error.
func (l *Limiter) Hit(ctx context.Context, key string, limits []Limit) (Usage, error) {
	return l.HitFrom(ctx, key, Source{}, limits)
}

func (l *Limiter) usageOf(r hitResult, limits []Limit) (Usage, error) {
	if r.refusedBy == notRefused {
		return Usage{Limits: limits, states: r.states}, nil
	}
	l.refusals.Add(1)
	return Usage{}, &Error{Refusal: RefusalError(wholeSeconds(r.states[r.refusedBy].resetIn)), Limit: limits[r.refusedBy].Name}
}

// RefusalCount returns how many hits were refused.
func (l *Limiter) RefusalCount() uint64 {
	if l == nil {
		return 0
	}
	return l.refusals.Load()
}

// RefusalError returns protocol.ErrRateLimited with a time to wait.
func RefusalError(retryAfter time.Duration) *protocol.Error {
	e := *protocol.ErrRateLimited
	e.RetryAfter = retryAfter
	return &e
}

// wholeSeconds rounds milliseconds up, so that no client retries too early.
func wholeSeconds(ms int64) time.Duration { return time.Duration((ms+999)/1000) * time.Second }
