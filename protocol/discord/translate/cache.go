package translate

import (
	"maps"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol/expiring"
)

// cache is a bounded map whose entries expire. A nil *cache stores nothing.
type cache[K comparable, V any] struct {
	mu            sync.Mutex
	entries       expiring.Cache[K, cached[V]]
	invalidations uint64 // so far; a value that was being read during one may be stale
}

type cached[V any] struct {
	value  V
	exists bool // false: the key is known to have no value
}

func newCache[K comparable, V any](size uint64, lifetime time.Duration) *cache[K, V] {
	return &cache[K, V]{entries: expiring.New[K, cached[V]](size, lifetime)}
}

// detailsOf returns c if the view may use the caches of things that change, and otherwise nil.
func detailsOf[K comparable, V any](v *View, c *cache[K, V]) *cache[K, V] {
	if !v.usesCaches {
		return nil
	}
	return c
}

// getAll returns the values of keys. It calls read at most once, with each missing key once. It also remembers which
// keys have no value.
func (c *cache[K, V]) getAll(keys []K, read func(missing []K) (map[K]V, error)) (map[K]V, error) {
	values, missing, invalidations := c.lookUp(keys)
	if len(missing) == 0 {
		return values, nil
	}
	found, err := read(missing)
	if err != nil {
		return nil, err
	}
	c.store(missing, found, invalidations)
	maps.Copy(values, found)
	return values, nil
}

func (c *cache[K, V]) lookUp(keys []K) (values map[K]V, missing []K, invalidations uint64) {
	if c != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		invalidations = c.invalidations
	}
	values, isMissing := make(map[K]V, len(keys)), map[K]bool{}
	for _, key := range keys {
		var e cached[V]
		var isValid bool
		if c != nil {
			e, isValid = c.entries.Get(key)
		}
		switch {
		case isValid && e.exists:
			values[key] = e.value
		case !isValid && !isMissing[key]:
			missing, isMissing[key] = append(missing, key), true
		}
	}
	return values, missing, invalidations
}

// store adds what was read after lookUp has returned this count of invalidations.
func (c *cache[K, V]) store(keys []K, found map[K]V, invalidations uint64) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.invalidations != invalidations {
		return
	}
	for _, key := range keys {
		value, exists := found[key]
		c.entries.Add(key, cached[V]{value, exists})
	}
}

func (c *cache[K, V]) forget(key K) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.invalidations++
	c.entries.Remove(key)
}

// forgetIf passes the zero value for a key that has none.
func (c *cache[K, V]) forgetIf(matches func(K, V) bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.invalidations++
	c.entries.RemoveIf(func(key K, e cached[V]) bool { return matches(key, e.value) })
}
