package preview

import (
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/time/rate"
)

// Limits on each node.
const (
	linksPerAuthor    = 30        // a minute
	avatarsPerWebhook = 120       // a minute
	bytesPerAuthor    = 200 << 20 // of stored images, a day
	linksPerHost      = 120       // a minute, so that many users together can't flood a website

	maxBudgets = 16384 // authors or hosts that are remembered
)

// budgets has a token bucket for each key.
type budgets[K comparable] struct {
	amount  int
	refill  rate.Limit
	buckets *lru.Cache[K, *rate.Limiter]
}

func newBudgets[K comparable](amount int, per time.Duration) *budgets[K] {
	buckets, _ := lru.New[K, *rate.Limiter](maxBudgets) // fails only if the size is not positive
	return &budgets[K]{amount: amount, refill: rate.Limit(float64(amount) / per.Seconds()), buckets: buckets}
}

// spend takes n from the budget of a key, if it has that much left.
func (b *budgets[K]) spend(key K, n int, now time.Time) bool {
	bucket, exists := b.buckets.Get(key)
	if !exists {
		bucket = rate.NewLimiter(b.refill, b.amount)
		if earlier, exists, _ := b.buckets.PeekOrAdd(key, bucket); exists {
			bucket = earlier
		}
	}
	return bucket.AllowN(now, n)
}
