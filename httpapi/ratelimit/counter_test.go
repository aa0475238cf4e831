package ratelimit

import (
	"context"
	"log/slog"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/redistest"
)

// TestCounters checks that memoryCounter and redisCounter return the same results. The windows are long, so that none
// ends during the test.
func TestCounters(t *testing.T) {
	testenv.Part(t, "packages")
	const hour = int64(time.Hour / time.Millisecond)
	limits := []Limit{{"short", 2, time.Hour}, {"medium", 3, 2 * time.Hour}}
	for name, l := range map[string]counter{
		"memory": newMemoryCounter(),
		"redis":  sharedCounter(redistest.New(t)),
	} {
		t.Run(name, func(t *testing.T) {
			now := time.Now().UnixMilli()
			for i, want := range []hitResult{
				{notRefused, [maxLimits]limitState{{1, hour}, {2, 2 * hour}}},
				{notRefused, [maxLimits]limitState{{0, hour}, {1, 2 * hour}}},
				{0, [maxLimits]limitState{{0, hour}}},
				{0, [maxLimits]limitState{{0, hour}}},
			} {
				got := l.hit(t.Context(), "k", limits, now)
				for j, state := range got.states { // rounded up to hours, because the clock of Redis goes on
					got.states[j].resetIn = (state.resetIn + hour - 1) / hour * hour
				}
				if got != want {
					t.Errorf("hit %d = %+v, want %+v", i+1, got, want)
				}
			}
			if v := l.hit(t.Context(), "other", limits, now); v.refusedBy != notRefused {
				t.Error("the hits of one key count against another")
			}
			// A hit that the first limit allows counts against the second one.
			wide := []Limit{{"short", 100, time.Hour}, {"long", 1, time.Hour}}
			l.hit(t.Context(), "w", wide, now)
			if v := l.hit(t.Context(), "w", wide, now); v.refusedBy != 1 {
				t.Errorf("refused by %d, want the second limit", v.refusedBy)
			}
		})
	}
}

// TestBlocksEnd checks that a block lasts one window, that hits do not prolong it, and that
// counting starts again afterwards.
func TestBlocksEnd(t *testing.T) {
	m := newMemoryCounter()
	limits := []Limit{{"short", 1, time.Second}}
	for _, hit := range []struct {
		at      int64 // milliseconds
		refused bool
	}{{0, false}, {900, true}, {1200, true}, {1899, true}, {1900, false}, {1901, true}, {2901, false}} {
		if refused := m.hit(t.Context(), "k", limits, hit.at).refusedBy != notRefused; refused != hit.refused {
			t.Errorf("at %d ms: refused = %v, want %v", hit.at, refused, hit.refused)
		}
	}
}

// TestMemoryCounterIsBounded adds more keys than a counter may keep. It must evict those that end first.
func TestMemoryCounterIsBounded(t *testing.T) {
	m := newMemoryCounter()
	blocked := []Limit{{"short", 0, time.Hour}}
	m.hit(t.Context(), "blocked", blocked, 0)
	for i := range 2 * maxLimitKeys {
		m.hit(t.Context(), strconv.Itoa(i), []Limit{{"short", 1, time.Second}}, 0)
	}
	if len(m.keys) != maxLimitKeys {
		t.Errorf("%d keys were kept, want %d", len(m.keys), maxLimitKeys)
	}
	if m.hit(t.Context(), "blocked", blocked, 1).refusedBy != 0 {
		t.Error("a block was evicted before keys that end earlier")
	}
}

// TestRedisOutage checks that the node counts in memory while Redis is down, and uses Redis again
// afterwards.
func TestRedisOutage(t *testing.T) {
	testenv.Part(t, "packages")
	r := redistest.New(t)
	l := sharedCounter(r)
	limits := []Limit{{"short", 1, time.Hour}}
	now := time.Now().UnixMilli()
	if l.hit(t.Context(), "k", limits, now).refusedBy != notRefused || l.hit(t.Context(), "k", limits, now).refusedBy != 0 {
		t.Fatal("Redis does not count")
	}
	r.Kill()
	if v := l.hit(t.Context(), "k", limits, now); v.refusedBy != notRefused {
		t.Error("hits in Redis count in memory too")
	}
	if v := l.hit(t.Context(), "k", limits, now); v.refusedBy != 0 {
		t.Error("hits are not counted while Redis is down")
	}
	r.Start()
	afterPause := now + redisPause.Milliseconds() + 1
	if v := l.hit(t.Context(), "new", limits, afterPause); v.refusedBy != notRefused {
		t.Error("a new key was refused")
	}
	if n := r.Client().Exists(context.Background(), redisPrefix+"new").Val(); n != 1 {
		t.Error("Redis is not used again")
	}
}

// TestRedisCounterIsShared sends hits to two nodes at the same time. Together they must allow the limit.
func TestRedisCounterIsShared(t *testing.T) {
	testenv.Part(t, "packages")
	r := redistest.New(t)
	a := sharedCounter(r)
	b := sharedCounter(r)
	limits := []Limit{{"short", 50, time.Hour}}
	var allowed atomic.Int64
	var all sync.WaitGroup
	for range 100 {
		for _, l := range []*redisCounter{a, b} {
			all.Go(func() {
				v, err := l.hitRedis(context.Background(), "k", limits)
				if err != nil {
					t.Error(err)
				} else if v.refusedBy == notRefused {
					allowed.Add(1)
				}
			})
		}
	}
	all.Wait()
	if n := allowed.Load(); n != 50 {
		t.Errorf("%d of 200 hits were allowed by two nodes, want 50", n)
	}
}

// sharedCounter returns a redisCounter with a long timeout, because the machine may be busy.
func sharedCounter(r *redistest.Server) *redisCounter {
	l := newRedisCounter(r.Client(), slog.New(slog.DiscardHandler))
	l.timeout = time.Minute
	return l
}

// TestClearHits checks that clear allows a key again that was refused.
func TestClearHits(t *testing.T) {
	testenv.Part(t, "packages")
	limits := []Limit{{"short", 1, time.Hour}}
	for name, l := range map[string]counter{"memory": newMemoryCounter(), "redis": sharedCounter(redistest.New(t))} {
		now := time.Now().UnixMilli()
		l.hit(t.Context(), "k", limits, now)
		if v := l.hit(t.Context(), "k", limits, now); v.refusedBy != 0 {
			t.Errorf("%s: not refused", name)
		}
		l.clear(t.Context(), "k")
		if v := l.hit(t.Context(), "k", limits, now); v.refusedBy != notRefused {
			t.Errorf("%s: not cleared", name)
		}
	}
}
