package expiring

import (
	"time"

	"github.com/jellydator/ttlcache/v3"
)

// Cache keeps each entry for the same time. When it's full, it evicts the least recently used one.
// It is an interface so that ttlcache isn't compiled again in every package that imports the owner of a cache.
type Cache[K comparable, V any] interface {
	// Get returns the value of a key, unless it has expired.
	Get(key K) (value V, found bool)
	// Add stores a value, whose lifetime starts now.
	Add(key K, value V)
	// Remove deletes the entry of a key, if it has one.
	Remove(key K)
	// RemoveIf deletes the entries that match. It may miss those that are added meanwhile.
	RemoveIf(matches func(K, V) bool)
	// Len returns the number of entries that haven't expired.
	Len() int
}

type cache[K comparable, V any] struct{ items *ttlcache.Cache[K, V] }

// New returns an empty Cache. Size and lifetime must be positive, because zero means no limit.
func New[K comparable, V any](size uint64, lifetime time.Duration) Cache[K, V] {
	items := ttlcache.New(ttlcache.WithCapacity[K, V](size), ttlcache.WithTTL[K, V](lifetime), ttlcache.WithDisableTouchOnHit[K, V]())
	return cache[K, V]{items}
}

func (c cache[K, V]) Get(key K) (value V, found bool) {
	if item := c.items.Get(key); item != nil {
		return item.Value(), true
	}
	return value, false
}

func (c cache[K, V]) Add(key K, value V) {
	c.items.DeleteExpired()
	c.items.Set(key, value, ttlcache.DefaultTTL)
}

func (c cache[K, V]) Remove(key K) { c.items.Delete(key) }

func (c cache[K, V]) RemoveIf(matches func(K, V) bool) {
	for key, item := range c.items.Items() {
		if matches(key, item.Value()) {
			c.items.Delete(key)
		}
	}
}

func (c cache[K, V]) Len() int { return c.items.Len() }
