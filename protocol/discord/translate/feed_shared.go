package translate

import (
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// maxSharedResults limits the results that wait for slower sessions of the node. One that lags further computes its own.
const maxSharedResults = 2048

// sharedResults lets the sessions of a node do the work for an event once. The zero value works.
type sharedResults struct {
	mu      sync.Mutex
	results *simplelru.LRU[resultKey, *sharedResult]
}

type resultKey struct {
	position uint64
	purpose  string
	variant  any
}

type sharedResult struct {
	lock  chan struct{} // full while a session uses value; unlike a mutex, a canceled session can stop waiting for it
	value any           // nil until a session has succeeded
}

func (r *sharedResults) get(key resultKey) *sharedResult {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.results == nil {
		r.results, _ = simplelru.NewLRU[resultKey, *sharedResult](maxSharedResults, nil /* onEvict */) // never fails
	}
	result, exists := r.results.Get(key)
	if !exists {
		result = &sharedResult{lock: make(chan struct{}, 1)}
		r.results.Add(key, result)
	}
	return result
}

// shared returns what compute has returned for the step's event in any session, or else calls it. Errors are not shared,
// because they can depend on the bot. compute must return only what every receiver of the event may know.
func shared[T any](s *step, purpose string, variant any, compute func() (T, error)) (value T, err error) {
	if s.position == 0 {
		return compute()
	}
	result := s.t.results.get(resultKey{s.position, purpose, variant})
	select {
	case result.lock <- struct{}{}:
		defer func() { <-result.lock }()
	case <-s.Ctx.Done():
		return value, s.Ctx.Err()
	}
	if result.value != nil {
		return result.value.(T), nil
	}
	if value, err = compute(); err == nil {
		result.value = value
	}
	return value, err
}

// invalidateOnce calls forget for the first session that has the event. Otherwise each would read the same anew.
func (s *step) invalidateOnce(forget func()) error {
	_, err := shared(s, "invalidate", nil, func() (bool, error) { forget(); return true, nil })
	return err
}
