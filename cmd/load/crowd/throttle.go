package crowd

import (
	"math/rand/v2"
	"sync"
	"time"
)

// throttle calls run once for many calls of trigger: delay after the first one, and at most once in each interval.
type throttle struct {
	delay, interval time.Duration
	run             func()

	mu  sync.Mutex
	due time.Time // of the last or next call of run
}

// stagger pretends that the last call of run was at a random moment of the past interval.
func (t *throttle) stagger() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.due = time.Now().Add(-rand.N(t.interval))
}

func (t *throttle) trigger() {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	if t.due.After(now) {
		return
	}
	wait := t.due.Add(t.interval).Sub(now)
	if wait <= 0 {
		wait = t.delay
	}
	t.due = now.Add(wait)
	time.AfterFunc(wait, t.run)
}
