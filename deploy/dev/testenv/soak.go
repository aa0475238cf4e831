package testenv

import "os"

// IsSoak reports whether tests run in their long versions, as in "make soak".
func IsSoak() bool { return os.Getenv("ROOKERY_TEST_SOAK") != "" }

// Size returns soak during "make soak", and otherwise usual. It is for the number of repetitions or rows of a test.
func Size(usual, soak int) int {
	if IsSoak() {
		return soak
	}
	return usual
}
