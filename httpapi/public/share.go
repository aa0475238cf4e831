package public

import (
	"context"
	"time"

	"golang.org/x/time/rate"
)

const (
	connectionShare = 8               // visitors get one of this many database connections, and at least one
	coreShare       = 4               // and the time of one of this many cores
	maxBurst        = 2 * time.Second // of work without a pause
	timePerByte     = 10              // nanoseconds, for compressing and sending a response
	maxWaiting      = 256             // requests
	waitTimeout     = 5 * time.Second
)

// share limits what all visitors together take from a node. It counts elapsed time, which includes the work of Postgres.
type share struct {
	admitted     chan struct{} // one element for each request that waits or runs
	running      chan struct{}
	microseconds *rate.Limiter
}

func newShare(connections, cores int) *share {
	return &share{
		admitted:     make(chan struct{}, maxWaiting),
		running:      make(chan struct{}, max(1, connections/connectionShare)),
		microseconds: rate.NewLimiter(rate.Limit(cores)*1e6/coreShare, int(maxBurst.Microseconds())),
	}
}

// newSearchShare returns the part of the visitors' share that searches can take: half of its time, one at a time.
func newSearchShare(cores int) *share {
	s := newShare(1, cores)
	s.microseconds.SetLimit(s.microseconds.Limit() / 2)
	return s
}

// run calls answer when it is its turn, or returns errBusy.
func (s *share) run(ctx context.Context, answer func() (Response, error)) (Response, error) {
	select {
	case s.admitted <- struct{}{}:
		defer func() { <-s.admitted }()
	default:
		return Response{}, errBusy
	}
	ctx, cancel := context.WithTimeout(ctx, waitTimeout)
	defer cancel()
	select {
	case s.running <- struct{}{}:
		defer func() { <-s.running }()
	case <-ctx.Done():
		return Response{}, errBusy
	}
	// The cost is known only afterward, so each request waits until those before it are paid for.
	if s.microseconds.Wait(ctx) != nil {
		return Response{}, errBusy
	}
	start := time.Now()
	response, err := answer()
	cost := time.Since(start) + time.Duration(len(response.Body)*timePerByte)
	s.microseconds.ReserveN(time.Now(), int(min(cost, maxBurst).Microseconds()))
	return response, err
}
