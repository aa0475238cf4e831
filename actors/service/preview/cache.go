package preview

import (
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"golang.org/x/sync/singleflight"
)

const (
	maxCached      = 1024     // links
	maxCachedBytes = 32 << 20 // of their images
	resultLifetime = 10 * time.Minute
	errorLifetime  = time.Minute
)

// cache remembers what links have returned, so that a link that many people post is fetched once.
type cache struct {
	fetching singleflight.Group

	mu      sync.Mutex
	entries *simplelru.LRU[string, cached]
	bytes   int
}

type cached struct {
	result  *result
	err     error
	expires time.Time
}

func (c cached) size() int {
	if c.result == nil || c.result.image == nil {
		return 0
	}
	return cap(c.result.image.content)
}

func newCache() *cache {
	c := &cache{}
	c.entries, _ = simplelru.NewLRU(maxCached, func(_ string, evicted cached) { c.bytes -= evicted.size() }) // the size is positive
	return c
}

// get returns the cached result for a link, or calls fetch. Callers must not change the result.
func (c *cache) get(link string, now time.Time, fetch func() (*result, error)) (*result, error) {
	found, err, _ := c.fetching.Do(link, func() (any, error) {
		entry, exists := c.find(link)
		if !exists || !now.Before(entry.expires) {
			entry.expires = now.Add(resultLifetime)
			if entry.result, entry.err = fetch(); entry.err != nil {
				entry.expires = now.Add(errorLifetime)
			}
			c.add(link, entry)
		}
		return entry.result, entry.err
	})
	return found.(*result), err
}

func (c *cache) find(link string) (cached, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.entries.Get(link)
}

func (c *cache) add(link string, entry cached) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries.Remove(link) // replacing an entry would not subtract its size
	c.entries.Add(link, entry)
	for c.bytes += entry.size(); c.bytes > maxCachedBytes; {
		c.entries.RemoveOldest()
	}
}
