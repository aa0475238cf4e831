package otp

import (
	"crypto/rand"
	"encoding/base32"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/pquerna/otp/hotp"
)

const (
	secretBytes = 20
	stepSeconds = 30

	// FreeAttempts is how many codes in a row can be wrong before Delay applies.
	FreeAttempts = 5
	firstDelay   = 30 * time.Second
	maxDelay     = 4 * time.Hour
)

// Secret is the key that the server shares with an authenticator app.
type Secret []byte

// NewSecret returns a random secret.
func NewSecret() Secret {
	s := make(Secret, secretBytes)
	_, _ = rand.Read(s) // never fails
	return s
}

// Base32 returns the secret as users type it into an app.
func (s Secret) Base32() string { return base32.StdEncoding.EncodeToString(s) }

// URI returns the content of the QR code for an app, which lists the account under the issuer's name.
func (s Secret) URI(issuer, account string) string {
	// Apps take a colon for the end of the issuer, and some show a plus sign instead of a space.
	escape := func(name string) string {
		return strings.ReplaceAll(url.QueryEscape(strings.ReplaceAll(name, ":", "")), "+", "%20")
	}
	return fmt.Sprintf("otpauth://totp/%[1]s:%[2]s?secret=%[3]s&issuer=%[1]s", escape(issuer), escape(account), s.Base32())
}

// Step returns the number of the 30 seconds that contain t.
func Step(t time.Time) int64 { return t.Unix() / stepSeconds }

// Code returns the six digits that an app shows during a step.
func (s Secret) Code(step int64) string {
	code, _ := hotp.GenerateCode(s.Base32(), uint64(step)) // fails only for invalid base32
	return code
}

// Match returns the step of a typed code. It accepts the current step and its two neighbors, if they come after lastUsed.
func (s Secret) Match(typed string, now time.Time, lastUsed int64) (step int64, ok bool) {
	code := normalize(typed)
	for step = Step(now) + 1; step >= Step(now)-1 && step > lastUsed; step-- {
		if hotp.Validate(code, uint64(step), s.Base32()) {
			return step, true
		}
	}
	return 0, false
}

// Delay returns how long an account accepts no code of its app after a number of wrong ones in a row. In the long run it
// allows six guesses a day, each with a chance of three in a million.
func Delay(failures int) time.Duration {
	if failures < FreeAttempts {
		return 0
	}
	const maxDoublings = 16 // enough to reach maxDelay, and too few to overflow
	return min(firstDelay<<min(failures-FreeAttempts, maxDoublings), maxDelay)
}
