package auth

import (
	"sync"
	"time"
)

// recent is a cache with two generations. At the end of each period, older is dropped and newer becomes older. So an
// unused entry is deleted after one to two periods. That frees memory soon after thousands of users have logged in.
type recent[K comparable, V any] struct {
	lifetime time.Duration // length of a period, and so the shortest life of an entry unless the cache is full
	maxSize  int           // of each generation; when newer is full, it becomes older early

	mu           sync.Mutex
	newer, older map[K]V // entries that were used in the present period, and in the one before
	timerRuns    bool    // a timer will call endPeriod; an empty cache needs none
}

func (r *recent[K, V]) get(key K) (value V, found bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if value, found = r.newer[key]; found {
		return value, true
	}
	if value, found = r.older[key]; found {
		r.addLocked(key, value)
	}
	return value, found
}

func (r *recent[K, V]) add(key K, value V) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.addLocked(key, value)
}

func (r *recent[K, V]) addLocked(key K, value V) {
	if len(r.newer) >= r.maxSize {
		r.older, r.newer = r.newer, nil
	}
	if r.newer == nil {
		r.newer = map[K]V{}
	}
	r.newer[key] = value
	if !r.timerRuns {
		r.timerRuns = true
		time.AfterFunc(r.lifetime, r.endPeriod)
	}
}

// endPeriod deletes the entries that were not used in this period. If any entries remain, it starts the next period.
func (r *recent[K, V]) endPeriod() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.older, r.newer = r.newer, nil
	r.timerRuns = r.older != nil
	if r.timerRuns {
		time.AfterFunc(r.lifetime, r.endPeriod)
	}
}
