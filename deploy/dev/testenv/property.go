package testenv

import (
	"flag"
	"os"
	"testing"

	"pgregory.net/rapid"
)

// Property tests check the same cases in each run, so that a commit passes or fails for its own sake. The soak draws new ones.
// rapid's own variables and flags override both numbers.
func init() {
	if os.Getenv("RAPID_CHECKS") == "" {
		_ = flag.Set("rapid.checks", Size("15", "500"))
	}
	if os.Getenv("RAPID_SEED") == "" {
		_ = flag.Set("rapid.seed", Size("1", "0"))
	}
}

// Check is rapid.Check with 15 fixed cases, and 500 new ones in "make soak".
func Check(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	for _, variable := range []string{soakVariable, "RAPID_CHECKS", "RAPID_SEED"} {
		_ = os.Getenv(variable) // the cache of go test doesn't see what init reads
	}
	rapid.Check(t, property)
}
