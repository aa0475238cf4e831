package ratelimit

import (
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/redistest"
)

func TestAttempts(t *testing.T) {
	testenv.Part(t, "packages")
	limits, allowance := []Limit{{"long", 4, time.Hour}}, []Limit{{"long", 5, time.Hour}}
	for name, c := range map[string]counter{"memory": newMemoryCounter(), "redis": sharedCounter(redistest.New(t))} {
		l := &Limiter{counter: c, now: time.Now}
		// Each step is a result and a target: - fails, + succeeds, ! is canceled, ? still runs.
		for steps, wantLeft := range map[string]int32{
			"": 4, "+a +a +b +c +d": 4, "!a !a !a !a !a !a": 4, "-a -a +a": 4,
			"-a +me -b +me": 2, "- +": 3, "?a +a": 3, "+a +a +a +a +a -a +a": 2,
		} {
			for step := range strings.FieldsSeq(steps) {
				switch a, _, err := l.Begin(t.Context(), steps, Source{}, step[1:], limits); {
				case err != nil:
					t.Fatalf("%s, %q: %v", name, steps, err)
				case step[0] == '-':
					a.Keep(t.Context())
				case step[0] == '+':
					a.Refund(t.Context(), allowance, true)
				case step[0] == '!':
					a.Cancel(t.Context())
				}
			}
			var left atomic.Int32
			var guesses sync.WaitGroup
			for range 20 {
				guesses.Go(func() {
					if _, _, err := l.Begin(t.Context(), steps, Source{}, "", limits); err == nil {
						left.Add(1)
					} else if wait := waitOf(err); wait != time.Second {
						t.Errorf("%s: a wait of %v for running attempts", name, wait)
					}
				})
			}
			if guesses.Wait(); left.Load() != wantLeft {
				t.Errorf("%s: %d parallel guesses after %q, want %d", name, left.Load(), steps, wantLeft)
			}
		}
	}
}

func waitOf(err error) time.Duration {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Refusal.RetryAfter
	}
	return 0
}

func TestFailedAttemptsExpireOneByOne(t *testing.T) {
	var second int64
	l := NewInMemory(func() time.Time { return time.Unix(second, 0) })
	for _, step := range []struct{ at, wait int64 }{{0, 0}, {0, 1}, {20, 0}, {20, 40}, {59, 1}, {60, 0}, {61, 19}} {
		second = step.at
		a, _, err := l.Begin(t.Context(), "k", Source{}, "", standardLimits(1, 2))
		if err == nil {
			a.Keep(t.Context())
		}
		if got := waitOf(err); got != time.Duration(step.wait)*time.Second {
			t.Errorf("at %d s: a wait of %v, want %d s", step.at, got, step.wait)
		}
	}
}

func TestRefundWhileRedisIsPaused(t *testing.T) {
	testenv.Part(t, "packages")
	c := sharedCounter(redistest.New(t))
	l := &Limiter{counter: c, now: time.Now}
	for range 2 {
		c.pausedUntil.Store(0)
		a, _, err := l.Begin(t.Context(), "k", Source{}, "", []Limit{{"long", 1, time.Hour}})
		if err != nil {
			t.Fatal(err)
		}
		c.pause(time.Now().UnixMilli(), nil)
		a.Refund(t.Context(), Refunds, true)
	}
}
