package writebehind

import (
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/persistence"
)

// simulation is a Writer whose transactions only take time. It runs on the fake clock of package synctest.
type simulation struct {
	writer  *Writer
	batches chan []queuedWrite // in the order of their commits
	waits   chan time.Duration // of the first write of each batch
}

type numberedRow struct {
	persistence.Row
	n  int
	at time.Time
}

// simulate sends writes of the actors in turn. commitTimes has the duration of a transaction for each lane.
func simulate(writes, actors int, gap time.Duration, canWait bool, commitTimes ...time.Duration) *simulation {
	w := &Writer{cfg: Config{}.withDefaults(0)}
	s := &simulation{writer: w, batches: make(chan []queuedWrite, writes), waits: make(chan time.Duration, writes)}
	for range commitTimes {
		w.lanes = append(w.lanes, &lane{writer: w, wake: make(chan struct{}, 1), done: make(chan struct{})})
	}
	w.router = newRouter(w.lanes)
	for i, l := range w.lanes {
		go s.run(l, commitTimes[i])
	}
	for n := range writes {
		lease := persistence.Lease{ID: strconv.Itoa(n % actors)}
		_ = w.Enqueue(Write{Lease: lease, Rows: []persistence.Row{numberedRow{n: n, at: time.Now()}}, CanWait: canWait})
		time.Sleep(gap)
	}
	for _, l := range w.lanes {
		l.close()
		<-l.done
	}
	close(s.batches)
	close(s.waits)
	return s
}

func (s *simulation) run(l *lane, commitTime time.Duration) {
	defer close(l.done)
	for batch, _ := l.nextBatch(1, 0); batch != nil; batch, _ = l.nextBatch(1, 0) {
		s.waits <- time.Since(batch[0].Rows[0].(numberedRow).at)
		time.Sleep(commitTime)
		s.batches <- batch
		l.completeAll(batch, nil)
	}
}

func TestCommitsPerWrite(t *testing.T) {
	t.Parallel()
	const writes, commitTime = 1000, time.Millisecond / 2
	for name, c := range map[string]struct {
		actors     int
		gap        time.Duration
		canWait    bool
		maxCommits int
		maxWait    time.Duration
	}{
		"quiet server":    {actors: 60, gap: 25 * time.Millisecond, maxCommits: writes},
		"a few at once":   {actors: 4, gap: commitTime / 3, maxCommits: writes},
		"one fast sender": {actors: 1, gap: time.Millisecond, maxCommits: writes},
		"busy server":     {actors: 60, gap: time.Millisecond, maxCommits: writes * 3 / 10, maxWait: maxBatchWait},
		"read positions":  {actors: writes, gap: 10 * time.Microsecond, canWait: true, maxCommits: 4, maxWait: maxBatchWait},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := simulate(writes, c.actors, c.gap, c.canWait, commitTime, commitTime, commitTime, commitTime)
			if len(s.batches) > c.maxCommits {
				t.Errorf("%s: %d commits, want at most %d", name, len(s.batches), c.maxCommits)
			}
			for wait := range s.waits {
				if wait > c.maxWait {
					t.Fatalf("%s: a write waited for %v", name, wait)
				}
			}
		})
	}
}

// Actors avoid a slow lane, but none overtakes its own writes there.
func TestOrderAcrossLanes(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const writes = 3000
		s := simulate(writes, 60, time.Millisecond, true, 100*time.Millisecond, time.Millisecond)
		if len(s.batches) < 100 {
			t.Errorf("%d commits: the fast lane was hardly used", len(s.batches))
		}
		last := map[persistence.Lease]int{}
		for batch := range s.batches {
			for _, q := range batch {
				n := q.Rows[0].(numberedRow).n
				if n < last[q.Lease] {
					t.Fatalf("write %d was stored after write %d", n, last[q.Lease])
				}
				last[q.Lease] = n
			}
		}
		if stored := s.writer.counters.writes.Load(); stored != writes || len(s.writer.router.routes) > 0 {
			t.Errorf("%d writes are stored, and %d routes remain", stored, len(s.writer.router.routes))
		}
	})
}
