package pgtest

import "os"

// Size returns soak during "make soak", and otherwise usual. It is for the number of repetitions or rows of a test.
func Size(usual, soak int) int {
	if os.Getenv("ROOKERY_TEST_SOAK") != "" {
		return soak
	}
	return usual
}
