package auth

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestCacheFreesExpiredEntries(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := newExpiringCache[string, int](10, 10*time.Second)
		expectLater := func(wantEntries int, wantFirst bool) {
			t.Helper()
			time.Sleep(6 * time.Second)
			_, hasFirst := c.Get("first")
			c.mu.Lock()
			defer c.mu.Unlock()
			if c.entries.Len() != wantEntries || hasFirst != wantFirst {
				t.Fatalf("%d entries, has the first: %t; want %d, %t", c.entries.Len(), hasFirst, wantEntries, wantFirst)
			}
		}
		for range 2 { // the timer must start again
			c.Add("first", 1)
			expectLater(1, true)
			c.Add("second", 2)
			expectLater(1, false)
			expectLater(0, false)
		}
	})
}
