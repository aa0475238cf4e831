package rest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol/retry"
)

const (
	defaultFirstDelay, longestDelay = 100 * time.Millisecond, 30 * time.Second
	// maxRateLimit is how long rate limits may hold up one request. After a day, the files of an unstored batch count as orphans.
	maxRateLimit = 12 * time.Hour

	// maxFailures is how often a request that the import can do without is tried. That takes 13 seconds.
	maxFailures = 8
	// outageFailures in a row pause a host. A few broken files can't cause that many.
	outageFailures = 5 * maxFailures
	// maxOutagePauses last five minutes together. Afterwards such requests are tried once, until one succeeds.
	maxOutagePauses = 5
)

// Retry says how a Client repeats requests.
type Retry struct {
	Window     time.Duration // how long a request may keep failing
	FirstDelay time.Duration // all other delays are multiples of it; optional
	// OnWait announces a long wait, on any goroutine. Without it, no one would know why nothing happens, so rate limits
	// count against Window.
	OnWait func(until time.Time)
}

func (r Retry) longWait() time.Duration { return 100 * r.FirstDelay }

// host is a server whose requests pause together.
type host struct {
	Retry

	mu                     sync.Mutex
	pausedUntil            time.Time
	failures, outagePauses int // since the last success
}

// retry repeats an attempt until it succeeds or is refused. The attempt must begin with awaitResume, and returns
// importer.ErrUnavailable for a failure that the import can go on with.
func (h *host) retry(ctx context.Context, attempt func() error) error {
	began, failures := time.Now(), 0
	deadline := began.Add(h.Window)
	delays := retry.Schedule{First: h.FirstDelay, Longest: longestDelay}.Delays()
	for {
		err := attempt()
		_, isRefused := errors.AsType[*Refusal](err)
		limited, isLimited := errors.AsType[rateLimit](err)
		wait := max(delays.NextBackOff(), time.Duration(limited))
		switch {
		case err == nil:
			h.endOutage()
			return nil
		case isRefused || isAboutDisk(err):
			return err
		case errors.Is(err, importer.ErrUnavailable):
			failures++
			if isOutage, hasGivenUp := h.countFailure(); hasGivenUp || !isOutage && failures >= maxFailures {
				return err
			}
			wait = min(wait, h.longWait())
		case isLimited && h.OnWait != nil && wait < maxRateLimit-time.Since(began):
			deadline = time.Now().Add(wait + h.Window)
		case time.Until(deadline) < wait: // as text, because callers would take a network error for one of Postgres
			return cmp.Or(ctx.Err(), fmt.Errorf("%w (%s)", importer.ErrUnreachable, err.Error()))
		}
		if err := h.sleep(ctx, wait); err != nil {
			return err
		}
	}
}

func (h *host) countFailure() (isOutage, hasGivenUp bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.failures++
	switch {
	case h.failures < outageFailures:
		return false, false
	case time.Now().Before(h.pausedUntil): // the request was sent before the pause
	case h.outagePauses == maxOutagePauses:
		return true, true
	default:
		h.pausedUntil = time.Now().Add(h.longWait() << h.outagePauses)
		h.outagePauses++
	}
	return true, false
}

func (h *host) endOutage() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.failures, h.outagePauses = 0, 0
}

func (h *host) pause(d time.Duration) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.pausedUntil = time.Now().Add(max(d, time.Until(h.pausedUntil)))
}

func (h *host) pauseLeft() time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()
	return time.Until(h.pausedUntil)
}

func (h *host) awaitResume(ctx context.Context) (err error) {
	for err == nil && h.pauseLeft() > 0 {
		err = h.sleep(ctx, h.pauseLeft())
	}
	return err
}

func (h *host) sleep(ctx context.Context, d time.Duration) error {
	if h.OnWait != nil && d > h.longWait()/2 && ctx.Err() == nil {
		h.OnWait(time.Now().Add(d))
	}
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}
