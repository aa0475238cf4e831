package public

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// For 100 simulated seconds, 20 visitors ask two cores for pages that take 100 ms.
func TestVisitorsGetTheirShare(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s, end := newShare(16, 2), time.Now().Add(100*time.Second)
		var pages atomic.Int64
		var visitors sync.WaitGroup
		for range 20 {
			visitors.Go(func() {
				for ; time.Now().Before(end); time.Sleep(time.Millisecond) {
					_, _ = s.run(t.Context(), func() (Response, error) {
						pages.Add(1)
						time.Sleep(100 * time.Millisecond)
						return Response{}, nil
					})
				}
			})
		}
		visitors.Wait()
		if got := pages.Load(); got < 500 || got > 550 {
			t.Errorf("got %d pages, want 500 plus the burst and the queue", got)
		}
	})
}
