package auth

import (
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// expiringCache keeps each entry for the same time, and evicts the oldest when it's full. It has a timer only while it has
// entries: the library's expirable.LRU wakes the process 100 times per lifetime, even when it's empty.
type expiringCache[K comparable, V any] struct {
	lifetime time.Duration

	mu      sync.Mutex
	entries *simplelru.LRU[K, cacheEntry[V]] // in the order of expiry
}

type cacheEntry[V any] struct {
	value   V
	expires time.Time
}

func newExpiringCache[K comparable, V any](size int, lifetime time.Duration) *expiringCache[K, V] {
	entries, _ := simplelru.NewLRU[K, cacheEntry[V]](size, nil /* onEvict */) // fails only for a size below 1
	return &expiringCache[K, V]{lifetime: lifetime, entries: entries}
}

func (c *expiringCache[K, V]) Get(key K) (value V, found bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry, ok := c.entries.Peek(key); ok && time.Now().Before(entry.expires) {
		return entry.value, true
	}
	return value, false
}

func (c *expiringCache[K, V]) Add(key K, value V) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.entries.Len() == 0 {
		time.AfterFunc(c.lifetime, c.sweep)
	}
	c.entries.Add(key, cacheEntry[V]{value, time.Now().Add(c.lifetime)})
}

// sweep frees the expired entries. While others remain, it runs often, so that it holds the lock only briefly.
func (c *expiringCache[K, V]) sweep() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.entries.Len() > 0 {
		_, oldest, _ := c.entries.GetOldest()
		if remaining := time.Until(oldest.expires); remaining > 0 {
			time.AfterFunc(max(remaining, c.lifetime/100), c.sweep)
			return
		}
		c.entries.RemoveOldest()
	}
}
