package retry

import (
	"context"
	"errors"
	"time"

	"github.com/cenkalti/backoff/v7"
)

// Schedule describes delays that double from First up to Longest.
type Schedule struct {
	First, Longest time.Duration
	Jitter         float64 // the fraction by which a delay is randomly shorter or longer
	Attempts       uint    // limits Run; 0: no limit
}

// Delays returns the delays for a loop that does its own waiting.
func (s Schedule) Delays() backoff.BackOff {
	return &backoff.ExponentialBackOff{InitialInterval: s.First, MaxInterval: s.Longest, Multiplier: 2, RandomizationFactor: s.Jitter}
}

var errNotDone = errors.New("not done")

// Run calls attempt at least once, and again after each delay. It returns false if the attempts or ctx end before one is done.
func (s Schedule) Run(ctx context.Context, attempt func() (isDone bool)) bool {
	isDone, _ := backoff.Retry(ctx, func() (bool, error) { // the caller knows the errors of its attempts
		if attempt() {
			return true, nil
		}
		return false, errNotDone
	}, backoff.WithBackOff(s.Delays()), backoff.WithMaxTries(s.Attempts), backoff.WithMaxElapsedTime(0))
	return isDone
}
