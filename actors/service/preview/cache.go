package preview

import (
	"time"

	"github.com/jellydator/ttlcache/v3"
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
	entries  *ttlcache.Cache[string, cached]
}

type cached struct {
	result *result
	err    error
}

func imageBytes(item ttlcache.CostItem[string, cached]) uint64 {
	if r := item.Value.result; r != nil && r.image != nil {
		return uint64(cap(r.image.content))
	}
	return 0
}

func newCache() *cache {
	return &cache{entries: ttlcache.New(ttlcache.WithCapacity[string, cached](maxCached),
		ttlcache.WithMaxCost(maxCachedBytes, imageBytes), ttlcache.WithDisableTouchOnHit[string, cached]())}
}

// get returns the cached result for a link, or calls fetch. Callers must not change the result.
func (c *cache) get(link string, fetch func() (*result, error)) (*result, error) {
	found, err, _ := c.fetching.Do(link, func() (any, error) {
		if item := c.entries.Get(link); item != nil {
			return item.Value().result, item.Value().err
		}
		fetched, err := fetch()
		lifetime := resultLifetime
		if err != nil {
			lifetime = errorLifetime
		}
		c.entries.DeleteExpired()
		c.entries.Set(link, cached{fetched, err}, lifetime)
		return fetched, err
	})
	return found.(*result), err
}
