package loadtest

import (
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
)

// kind is a kind of latency.
type kind int

const (
	arrival kind = iota // from sending a message until a user receives it
	storage             // from sending a message until the server has stored it
	history             // from requesting a page of messages until the reply
	kinds               // number of kinds
)

// latencies collects how long users wait.
type latencies struct {
	mu     sync.Mutex
	waits  [kinds]load.Histogram
	failed int   // number of failed requests
	err    error // the first failure
}

func (l *latencies) add(k kind, d time.Duration) {
	l.mu.Lock()
	l.waits[k].Add(d.Nanoseconds())
	l.mu.Unlock()
}

func (l *latencies) fail(err error) {
	l.mu.Lock()
	l.failed++
	if l.err == nil {
		l.err = err
	}
	l.mu.Unlock()
}

// result is the outcome of one measurement.
type result struct {
	users  int
	waits  [kinds]time.Duration // 99th percentile of each kind of latency
	failed int                  // number of failed requests
	err    error                // the first failure
}

// take returns what was collected since the previous call, and resets l. users is the number of users in the round.
func (l *latencies) take(users int) result {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := result{users: users, failed: l.failed, err: l.err}
	for k := range l.waits {
		milliseconds := l.waits[k].Quantile(0.99)
		r.waits[k] = time.Duration(milliseconds * float64(time.Millisecond))
		l.waits[k] = load.Histogram{}
	}
	l.failed, l.err = 0, nil
	return r
}

// worst returns the highest of the three percentiles.
func (r result) worst() time.Duration {
	return max(r.waits[arrival], r.waits[storage], r.waits[history])
}
