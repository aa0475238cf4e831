package translate

import (
	"testing"
	"time"
)

func TestCacheReadsAgainOnlyAfterInvalidation(t *testing.T) {
	c, reads := newCache[string, int](10, time.Hour), 0
	get := func(duringRead func()) int {
		values, _ := c.getAll([]string{"known", "absent"}, func([]string) (map[string]int, error) {
			reads++
			duringRead()
			return map[string]int{"known": reads}, nil
		})
		return values["known"]
	}
	get(func() { c.forget("known") }) // what this read returns may be stale already
	if second, third := get(func() {}), get(func() {}); second != 2 || third != 2 || reads != 2 {
		t.Errorf("got %d and %d with %d reads", second, third, reads)
	}
	if c.forget("known"); get(func() {}) != 3 {
		t.Error("an invalidated value has stayed")
	}
}
