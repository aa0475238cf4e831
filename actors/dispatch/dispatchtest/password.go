package dispatchtest

import "context"

// Hasher returns hashes that contain the password.
type Hasher struct{}

// Verify implements service.Hasher.
func (Hasher) Verify(_ context.Context, hash, password string) (ok, renew bool, err error) {
	return hash == "hash of "+password, false, nil
}

// Hash implements service.Hasher.
func (Hasher) Hash(_ context.Context, password string) (string, error) {
	return "hash of " + password, nil
}
