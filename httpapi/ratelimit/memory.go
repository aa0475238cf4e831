package ratelimit

import (
	"context"
	"math"
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// bucket counts the hits of one key against one limit. Times are Unix milliseconds.
type bucket struct {
	hits         int
	windowEnd    int64
	blockedUntil int64 // 0: not blocked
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
	maxLimitKeys = 1 << 18 // most keys in a memoryCounter; each takes about 200 bytes
	evictSample  = 16      // how many keys evict compares
)

// memoryCounter counts the hits of this node in memory.
type memoryCounter struct {
	mu       sync.Mutex
	keys     map[string]*[maxLimits]bucket
	attempts *simplelru.LRU[string, []attemptEntry]
}

func newMemoryCounter() *memoryCounter {
	attempts, _ := simplelru.NewLRU[string, []attemptEntry](maxAttemptKeys, nil) // fails only without a size
	return &memoryCounter{keys: map[string]*[maxLimits]bucket{}, attempts: attempts}
}

func (m *memoryCounter) hit(_ context.Context, key string, limits []Limit, now int64) hitResult {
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

func (m *memoryCounter) clear(_ context.Context, key string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.keys, key)
}

// evict removes one of evictSample random keys: the one whose windows and blocks end first.
func (m *memoryCounter) evict() {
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
