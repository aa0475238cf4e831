package httpapi

import (
	"context"
	"math"
	"net/http"
	"strconv"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Limit allows at most Max hits in a window of length Per, which begins with the first hit. The hit that exceeds the
// limit starts a block, which also has the length Per. Hits during a block are refused and do not extend it.
type Limit struct {
	Name string // short, medium or long; clients see it in the names of headers
	Max  int
	Per  time.Duration
}

// limitsOf has the limits of each rate class. Every operation belongs to one class; the class RateExempt has no limits.
// A hit is counted against the limits of its class one after the other, until one refuses it. Existing clients rely on
// these numbers.
var limitsOf = map[protocol.RateClass][]Limit{
	protocol.RateDefault:  perSecondAndMinute(20, 500),
	protocol.RateLogin:    perSecondAndMinute(4, 10),
	protocol.RateLogout:   perSecondAndMinute(2, 5),
	protocol.RateRegister: perSecondAndMinute(3, 10),
	protocol.RateSetup:    perSecondAndMinute(2, 5),
	protocol.RateInvite:   perSecondAndMinute(5, 20),
	protocol.RatePassword: perSecondAndMinute(2, 5),
	protocol.RateReset:    perSecondAndMinute(3, 10),
	protocol.RatePerItem:  burstLimits, // differs from RateBurst in that it also limits calls over sockets
	protocol.RateBurst:    burstLimits,
	protocol.RateExport:   {{"short", 1, time.Second}, {"medium", 3, time.Minute}, {"long", 10, time.Hour}},
	// The "short" limit of RateCapture is never reached. It exists because clients see it in headers.
	protocol.RateCapture: {{"short", 100, 10 * time.Second}, {"medium", 3, time.Minute}, {"long", 15, time.Hour}},
}

// burstLimits are for operations that clients call many times at once: they mark up to 100
// notifications as read when a channel is opened, and read every conversation after a reconnect.
var burstLimits = []Limit{{"short", 200, time.Second}, {"medium", 1000, 10 * time.Second}, {"long", 3000, time.Minute}}

// appliesOnlyToREST reports whether calls over sockets skip the limits of a class. Sockets have rate limits of their
// own.
func appliesOnlyToREST(class protocol.RateClass) bool {
	return class == protocol.RateDefault || class == protocol.RateExempt || class == protocol.RateBurst
}

// refreshLimits apply to requests that exchange a valid refresh token for new tokens. They are high, because every
// browser tab refreshes its token, and a client that is refused must log in again.
var refreshLimits = perSecondAndMinute(20, 60)

// perSecondAndMinute returns three limits: the two given ones, and between them a fixed one of 100 hits in 10 seconds.
func perSecondAndMinute(perSecond, perMinute int) []Limit {
	return []Limit{{"short", perSecond, time.Second}, {"medium", 100, 10 * time.Second}, {"long", perMinute, time.Minute}}
}

// maxLimits is the greatest number of limits that a hit is counted against.
const maxLimits = 3

// bucket counts the hits of one key against one limit. Hits with the same key are counted together, such as all calls
// of one operation by one user. Times are Unix milliseconds.
type bucket struct {
	hits         int
	windowEnd    int64
	blockedUntil int64 // 0: not blocked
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

// limiter counts hits by key.
type limiter interface {
	// hit counts a hit of a key against each of the limits. now is in Unix milliseconds.
	hit(ctx context.Context, key string, limits []Limit, now int64) hitResult
	// clear deletes the hits and blocks of a key.
	clear(ctx context.Context, key string)
}

// countHit counts a hit of a key against each of the limits. If the server has no rate limits, it refuses nothing.
func (s *Server) countHit(ctx context.Context, key string, limits []Limit) hitResult {
	if s.limiter == nil {
		return hitResult{refusedBy: notRefused}
	}
	r := s.limiter.hit(ctx, key, limits, s.now().UnixMilli())
	if r.refusedBy != notRefused {
		s.refusals.Add(1)
	}
	return r
}

// hitBuckets counts one hit of a key against its limits, in their order. buckets[i] belongs to limits[i].
func hitBuckets(buckets *[maxLimits]bucket, limits []Limit, now int64) hitResult {
	r := hitResult{refusedBy: notRefused}
	for i, l := range limits {
		b := &buckets[i]
		if b.blockedUntil > now {
			r.refusedBy = i
			r.states[i] = limitState{remaining: 0, resetIn: b.blockedUntil - now}
			return r
		}
		if b.blockedUntil != 0 || b.windowEnd <= now { // the block or the window has ended
			*b = bucket{windowEnd: now + l.Per.Milliseconds()}
		}
		if b.hits++; b.hits > l.Max {
			b.blockedUntil = now + l.Per.Milliseconds()
			r.refusedBy = i
			r.states[i] = limitState{remaining: 0, resetIn: b.blockedUntil - now}
			return r
		}
		r.states[i] = limitState{remaining: l.Max - b.hits, resetIn: b.windowEnd - now}
	}
	return r
}

const (
	maxLimitKeys = 1 << 18 // most keys in a memoryLimiter; each takes about 200 bytes
	evictSample  = 16      // how many keys evict compares
)

// memoryLimiter counts the hits of this node in memory.
type memoryLimiter struct {
	mu   sync.Mutex
	keys map[string]*[maxLimits]bucket
}

func newMemoryLimiter() *memoryLimiter {
	return &memoryLimiter{keys: map[string]*[maxLimits]bucket{}}
}

func (m *memoryLimiter) hit(_ context.Context, key string, limits []Limit, now int64) hitResult {
	m.mu.Lock()
	defer m.mu.Unlock()
	buckets := m.keys[key]
	if buckets == nil {
		if len(m.keys) >= maxLimitKeys {
			m.evict()
		}
		buckets = &[maxLimits]bucket{}
		m.keys[key] = buckets
	}
	return hitBuckets(buckets, limits, now)
}

func (m *memoryLimiter) clear(_ context.Context, key string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.keys, key)
}

// evict removes one of evictSample random keys: the one whose windows and blocks end first.
func (m *memoryLimiter) evict() {
	earliestKey, earliestEnd, compared := "", int64(math.MaxInt64), 0
	for key, buckets := range m.keys { // in random order
		end := int64(0) // of the last window or block of this key
		for _, b := range buckets {
			end = max(end, b.windowEnd, b.blockedUntil)
		}
		if end < earliestEnd {
			earliestKey, earliestEnd = key, end
		}
		if compared++; compared == evictSample {
			break
		}
	}
	delete(m.keys, earliestKey)
}

// limitHeaders are the header names of one limit in canonical form.
type limitHeaders struct{ limit, remaining, reset, retryAfter string }

// headersByLimit has the header names by Limit.Name, so that no request has to build them.
var headersByLimit = func() map[string]limitHeaders {
	m := map[string]limitHeaders{}
	for _, name := range []string{"short", "medium", "long"} {
		m[name] = limitHeaders{
			http.CanonicalHeaderKey("X-RateLimit-Limit-" + name), http.CanonicalHeaderKey("X-RateLimit-Remaining-" + name),
			http.CanonicalHeaderKey("X-RateLimit-Reset-" + name), http.CanonicalHeaderKey("Retry-After-" + name),
		}
	}
	return m
}()

// setHeaders sets the headers that show what the limits still allow. The hit must not have been refused.
func (r *hitResult) setHeaders(h http.Header, limits []Limit) {
	for i, l := range limits {
		names := headersByLimit[l.Name]
		h[names.limit] = []string{strconv.Itoa(l.Max)}
		h[names.remaining] = []string{strconv.Itoa(r.states[i].remaining)}
		h[names.reset] = []string{strconv.Itoa(secondsRoundedUp(r.states[i].resetIn))}
	}
}

// retryAfter returns how long the client must wait. The hit must have been refused.
func (r *hitResult) retryAfter() time.Duration {
	return time.Duration(secondsRoundedUp(r.states[r.refusedBy].resetIn)) * time.Second
}

// secondsRoundedUp converts milliseconds to seconds. It rounds up, so that no client retries too early.
func secondsRoundedUp(ms int64) int { return int((ms + 999) / 1000) }

// rateLimited returns protocol.ErrRateLimited with a time to wait.
func rateLimited(retryAfter time.Duration) *protocol.Error {
	e := *protocol.ErrRateLimited
	e.RetryAfter = retryAfter
	return &e
}

// limitError refuses a call that exceeds a limit.
type limitError struct {
	refusal *protocol.Error
	limit   string // Name of the exceeded Limit
}

func (e *limitError) Error() string { return e.refusal.Error() }
func (e *limitError) Unwrap() error { return e.refusal }

// errorIfRefused returns a *limitError if the hit was refused, else nil.
func (r *hitResult) errorIfRefused(limits []Limit) error {
	if r.refusedBy == notRefused {
		return nil
	}
	return &limitError{refusal: rateLimited(r.retryAfter()), limit: limits[r.refusedBy].Name}
}

// setHeaders sets Retry-After for the exceeded limit. It also removes the X-RateLimit headers. These are already set if
// the route's limits accepted the request and a later limit, such as the one for login attempts, refused it.
func (e *limitError) setHeaders(h http.Header) {
	for _, names := range headersByLimit {
		for _, name := range []string{names.limit, names.remaining, names.reset} {
			delete(h, name)
		}
	}
	h[headersByLimit[e.limit].retryAfter] = []string{strconv.Itoa(int(e.refusal.RetryAfter.Seconds()))}
}
