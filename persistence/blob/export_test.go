package blob

import (
	"testing"
	"time"
)

// SetReadTimeout is only for tests that don't run in parallel.
func SetReadTimeout(t *testing.T, timeout time.Duration) {
	before := readTimeout
	readTimeout = timeout
	t.Cleanup(func() { readTimeout = before })
}
