package workers

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// runTogether runs n functions that wait for each other, so it returns only if none of them waits for a worker.
func runTogether(p *pool, n int) {
	var running sync.WaitGroup
	running.Add(n)
	for range n {
		p.run(func() { running.Done(); running.Wait() })
	}
	synctest.Wait()
}

// synctest fails if a worker is left at the end.
func TestWorkersAreReusedAndEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pool{sweepInterval: time.Second}
		expectIdle := func(want int) {
			t.Helper()
			synctest.Wait()
			p.mu.Lock()
			defer p.mu.Unlock()
			if len(p.idle) != want {
				t.Fatalf("%d workers are idle, want %d", len(p.idle), want)
			}
		}
		runTogether(p, 100)
		runTogether(p, 100)
		expectIdle(100)
		for range 5 { // a lower load keeps only the workers that it needs
			time.Sleep(p.sweepInterval / 2)
			runTogether(p, 3)
		}
		expectIdle(3)
		time.Sleep(2 * p.sweepInterval)
		expectIdle(0)
	})
}

func TestWorkerSurvivesPanic(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pool{sweepInterval: time.Second}
		p.run(func() { panic("as the test wants") })
		synctest.Wait()
		p.mu.Lock()
		if len(p.idle) != 1 {
			t.Errorf("%d workers are idle, want 1", len(p.idle))
		}
		p.mu.Unlock()
		time.Sleep(3 * p.sweepInterval) // the worker ends
	})
}
