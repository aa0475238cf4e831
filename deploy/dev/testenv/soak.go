package testenv

import "os"

const soakVariable = "ROOKERY_TEST_SOAK"

// IsSoak reports whether tests run in their long versions, as in "make soak".
func IsSoak() bool { return os.Getenv(soakVariable) != "" }

// Size returns soak during "make soak", and otherwise usual. It is for the number of repetitions or rows of a test.
func Size[T any](usual, soak T) T {
	if IsSoak() {
		return soak
	}
	return usual
}
