package ratelimit

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"math/rand/v2"
)

// Attempt is a request that may be a guess, such as a login. It counts from its start, so that parallel guesses can't
// exceed a limit, and stops counting if it turns out to be none. End it with Keep, Cancel, Refund or RefundRefusal.
type Attempt struct {
	limiter *Limiter
	kind    string
	from    Source
	entry   attemptEntry
}

// attemptEntry is an attempt that counts against the limits of a key.
type attemptEntry struct {
	id        uint64
	target    uint64 // hash of what was attempted; 0: nothing in particular
	startedAt int64  // Unix milliseconds
	isRunning bool
}

// attemptEnd says what becomes of an attempt. endScript relies on the numbers.
type attemptEnd int

const (
	keepAttempt attemptEnd = iota
	refundAttempt
	refundTarget // also the failed attempts at the same target
)

// runningRetryMs is the wait for a limit that running attempts have filled. Most of those will be refunded.
const runningRetryMs = 1000

// Begin counts an attempt at a target, such as a username, which may be empty. Each limit allows Max attempts in any
// period of the length Per, and the last limit must be the longest. A refusal is an *Error, and starts no block.
func (l *Limiter) Begin(ctx context.Context, kind string, from Source, target string, limits []Limit) (*Attempt, Usage, error) {
	entry := attemptEntry{id: rand.Uint64(), startedAt: l.now().UnixMilli(), isRunning: true}
	if target != "" {
		sum := sha256.Sum256([]byte(target))
		entry.target = binary.BigEndian.Uint64(sum[:])
	}
	r := l.counter.begin(ctx, from.Key(kind), limits, entry)
	if from.Forwarded != "" && r.refusedBy == notRefused {
		if shared := l.counter.begin(ctx, from.sharedKey(kind), from.sharedLimits(limits), entry); shared.refusedBy != notRefused {
			l.counter.end(ctx, from.Key(kind), entry, refundAttempt)
			r = shared
		}
	}
	usage, err := l.usageOf(r, limits)
	if err != nil {
		return nil, usage, err
	}
	return &Attempt{l, kind, from, entry}, usage, nil
}

func (a *Attempt) end(ctx context.Context, end attemptEnd) {
	a.limiter.counter.end(ctx, a.from.Key(a.kind), a.entry, end)
	if a.from.Forwarded != "" {
		a.limiter.counter.end(ctx, a.from.sharedKey(a.kind), a.entry, end)
	}
}

// Keep ends an attempt that goes on counting.
func (a *Attempt) Keep(ctx context.Context) { a.end(ctx, keepAttempt) }

// Cancel ends an attempt that the server has refused to check.
func (a *Attempt) Cancel(ctx context.Context) { a.end(ctx, refundAttempt) }

// Refund ends an attempt that was no guess, or keeps it if its source has had all the refunds of the allowance. If it has
// succeeded, the failures at its target were typos, and are refunded too. Failures at other targets never are.
func (a *Attempt) Refund(ctx context.Context, allowance []Limit, hasSucceeded bool) {
	end := refundAttempt
	switch {
	case a.limiter.hitFrom(ctx, "refunds|"+a.kind, a.from, allowance).refusedBy != notRefused:
		end = keepAttempt
	case hasSucceeded && a.entry.target != 0:
		end = refundTarget
	}
	a.end(ctx, end)
}

// RefundRefusal ends an attempt that has failed, but was no guess. These have their own allowance, so that retries don't use up
// that of successes.
func (a *Attempt) RefundRefusal(ctx context.Context) {
	if _, err := a.limiter.HitFrom(ctx, "refusals|"+a.kind, a.from, Refunds); err != nil {
		a.Keep(ctx)
		return
	}
	a.Cancel(ctx)
}

// checkAttempt decides whether the limits allow another attempt. Of several full limits, the one with the longest wait refuses.
func checkAttempt(earlier []attemptEntry, limits []Limit, now int64) hitResult {
	r := hitResult{refusedBy: notRefused}
	for i, l := range limits {
		count, resetIn, hasRunning := 0, l.Per.Milliseconds(), false
		for _, e := range earlier {
			if left := e.startedAt + l.Per.Milliseconds() - now; left > 0 {
				count, resetIn, hasRunning = count+1, min(resetIn, left), hasRunning || e.isRunning
			}
		}
		isFull := count >= l.Max
		if isFull && hasRunning {
			resetIn = min(resetIn, runningRetryMs)
		}
		r.states[i] = limitState{remaining: max(0, l.Max-count-1), resetIn: resetIn}
		if isFull && (r.refusedBy == notRefused || resetIn > r.states[r.refusedBy].resetIn) {
			r.refusedBy = i
		}
	}
	return r
}
