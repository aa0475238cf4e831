package httpapi

import (
	"context"
	"testing"
	"time"
)

// The result of a check that ran into its timeout is reused. Otherwise requests would queue up during an outage.
func TestSlowCheckIsCached(t *testing.T) {
	now, checks := time.Now(), 0
	var c cached[int]
	get := func() int {
		return c.get(t.Context(), func() time.Time { return now }, func(context.Context) int {
			now = now.Add(healthTimeout)
			checks++
			return checks
		})
	}
	if first, second := get(), get(); first != 1 || second != 1 {
		t.Errorf("two requests got the results of checks %d and %d, want the first one", first, second)
	}
	now = now.Add(healthCacheTime)
	if later := get(); later != 2 {
		t.Errorf("a later request got the result of check %d, want a new one", later)
	}
}
