package loadtest

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"
	"time"
)

// The test ends with the first number of users that the server does not carry, and reports the one before.
func TestLimit(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		maxLatency time.Duration
		maxUsers   int
		accepted   int // users that the server accepts
		want       []string
	}{
		"latency":          {250 * time.Millisecond, 1000, 1000, []string{"30 users are too many: p99 latency is 300 ms, and --max-latency is 250ms", "handles 20 users", "p99 latency of 200 ms"}},
		"latency at first": {50 * time.Millisecond, 1000, 1000, []string{"10 users are too many: p99 latency is 100 ms, and --max-latency is 50ms"}},
		"refused users":    {time.Minute, 1000, 45, []string{"does not accept 67 users: full", "handles 45 users"}},
		"number of users":  {time.Minute, 35, 1000, []string{"Stopped at --max-users", "handles 35 users"}},
	} {
		var out bytes.Buffer
		test := &test{cfg: Config{MaxUsers: tt.maxUsers, MaxLatency: tt.maxLatency, Interval: time.Second, Out: &out}}
		present := 0
		add := func(_ context.Context, n int) error {
			if present += n; present > tt.accepted {
				return errors.New("full")
			}
			return nil
		}
		measure := func(_ context.Context, users int) (result, error) { // each user makes all others wait 10 ms longer
			if users != present {
				t.Errorf("%s: %d users are measured, but there are %d", name, users, present)
			}
			return result{users: users, storage: time.Duration(users) * 10 * time.Millisecond}, nil
		}
		if err := test.grow(t.Context(), add, measure); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		for _, text := range tt.want {
			if !strings.Contains(out.String(), text) {
				t.Errorf("%s: the output lacks %q:\n%s", name, text, out.String())
			}
		}
		if len(tt.want) == 1 && strings.Contains(out.String(), "handles") {
			t.Errorf("%s: the server handles no one:\n%s", name, out.String())
		}
	}
}
