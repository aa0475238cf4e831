package loadtest

import (
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/crowd"
)

// result is the outcome of one measurement.
type result struct {
	users                       int
	delivery, storage, pageLoad time.Duration // 99th percentiles of the latencies of a crowd.Report
	failed                      int           // number of failed requests
	err                         error         // the first failure
}

func newResult(users int, r *crowd.Report) result {
	p99 := func(h *load.Histogram) time.Duration {
		return time.Duration(h.Quantile(0.99) * float64(time.Millisecond))
	}
	return result{
		users: users, delivery: p99(&r.Delivery), storage: p99(&r.Storage), pageLoad: p99(&r.PageLoad),
		failed: r.Failed, err: r.FirstFailure,
	}
}

// worst returns the highest of the three percentiles.
func (r result) worst() time.Duration { return max(r.delivery, r.storage, r.pageLoad) }
