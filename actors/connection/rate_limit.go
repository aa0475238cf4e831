package connection

import (
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// rateLimit describes a token bucket, from which each request takes a token. The whole state of a bucket is one number,
// fullAt: the time, by socket.Now, at which the bucket will be full again (GCRA, ITU-T I.371).
type rateLimit struct {
	interval int64 // nanoseconds until a bucket gets another token
	window   int64 // nanoseconds until an empty bucket is full
}

// newRateLimit allows n requests at once, and n in each window from then on.
func newRateLimit(n int, window time.Duration) rateLimit {
	return rateLimit{interval: int64(window) / int64(n), window: int64(window)}
}

// take takes a token from the bucket with the state fullAt. It returns the new state, and false if the bucket is empty.
func (r rateLimit) take(fullAt, now int64) (newFullAt int64, ok bool) {
	newFullAt = max(fullAt, now) + r.interval
	if newFullAt-now > r.window { // refilling would take longer than for an empty bucket, so there was no token to take
		return fullAt, false
	}
	return newFullAt, true
}

// times returns a limit that allows n times as many requests.
func (r rateLimit) times(n int) rateLimit {
	return rateLimit{interval: r.interval / int64(n), window: r.window}
}

// frameFactor multiplies Limits.Frames for a caller, who is nil before the login. A bot serves many people at once.
func frameFactor(caller *protocol.Caller) int {
	if caller != nil && caller.Bot {
		return 5
	}
	return 1
}

// quota limits the requests that a user sends to this node. Requests of the same protocol.EventGroup share a limit.
type quota struct {
	buckets [protocol.EventGroups]atomic.Int64 // for each group, the fullAt of its token bucket

	// Guarded by the mutex of quotas.
	connections int
	releasedAt  int64 // when the user last lost a connection
}

// quotas holds the quotas of users. Each remains until its buckets are full, so that reconnecting gains nothing.
type quotas struct {
	mu             sync.Mutex
	rate           rateLimit
	maxConnections int // of a user
	users          map[protocol.UserID]*quota
	online         int // users with connections

	refused atomic.Uint64 // requests beyond a quota
}

// allow counts a request of a user. It reports false when the user has sent too many.
func (q *quotas) allow(userQuota *quota, group protocol.EventGroup, now int64) bool {
	bucket := &userQuota.buckets[group]
	for {
		fullAt := bucket.Load()
		newFullAt, ok := q.rate.take(fullAt, now)
		if !ok {
			q.refused.Add(1)
			return false
		}
		if bucket.CompareAndSwap(fullAt, newFullAt) { // false: another connection of the user took a token
			return true
		}
	}
}

func (q *quotas) countOnlineUsers() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.online
}

// ConnectedUsers returns the users with a connection to this node.
func (s *Server) ConnectedUsers() []protocol.UserID {
	q := &s.quotas
	q.mu.Lock()
	defer q.mu.Unlock()
	users := make([]protocol.UserID, 0, q.online)
	for user, userQuota := range q.users {
		if userQuota.connections > 0 {
			users = append(users, user)
		}
	}
	return users
}

func (q *quotas) init(rate rateLimit, maxConnections int) {
	q.rate, q.maxConnections, q.users = rate, maxConnections, map[protocol.UserID]*quota{}
}

// acquire counts a connection and returns the user's quota. It returns nil when the user already has maxConnections.
func (q *quotas) acquire(user protocol.UserID) *quota {
	q.mu.Lock()
	defer q.mu.Unlock()
	userQuota := q.users[user]
	if userQuota == nil {
		userQuota = &quota{}
		q.users[user] = userQuota
	}
	if userQuota.connections >= q.maxConnections {
		return nil
	}
	if userQuota.connections++; userQuota.connections == 1 {
		q.online++
	}
	return userQuota
}

// release subtracts a connection that acquire has counted.
func (q *quotas) release(userQuota *quota, now int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if userQuota.connections--; userQuota.connections == 0 {
		q.online--
	}
	userQuota.releasedAt = now
}

// sweep removes the quotas of users without connections whose buckets are full.
func (q *quotas) sweep(now int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	maps.DeleteFunc(q.users, func(_ protocol.UserID, userQuota *quota) bool {
		return userQuota.connections == 0 && now-userQuota.releasedAt >= q.rate.window // after a window every bucket is full
	})
}

// logRateLimit is for native connections what the access log's status 429 is for REST.
func (c *conn) logRateLimit(limit string) {
	if c.caller != nil {
		c.server.cfg.Log.Info("a socket exceeded a rate limit", "limit", limit, "user", c.caller.UserID.String())
	}
}
