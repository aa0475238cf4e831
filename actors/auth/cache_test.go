package auth

import (
	"runtime"
	"testing"
	"testing/synctest"
	"time"
	"weak"

	"github.com/rookery-chat/rookery/protocol/expiring"
)

// synctest also fails if the cache leaves a goroutine behind.
func TestCacheIsBoundedAndFreesExpiredEntries(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := expiring.New[int, *accessToken](2, 10*time.Second)
		token := &accessToken{}
		stored := weak.Make(token)
		c.Add(0, token)
		for _, want := range []bool{true, false} { // the first read must not extend the lifetime
			time.Sleep(6 * time.Second)
			if _, found := c.Get(0); found != want {
				t.Fatalf("found = %t, want %t", found, want)
			}
		}
		c.Add(1, nil)
		if runtime.GC(); stored.Value() != nil {
			t.Error("the expired entry is still in memory")
		}
		c.Add(2, nil)
		c.Add(3, nil)
		if _, hasOldest := c.Get(1); hasOldest || c.Len() != 2 {
			t.Errorf("%d entries, has the oldest: %t", c.Len(), hasOldest)
		}
	})
}
