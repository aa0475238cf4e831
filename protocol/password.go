package protocol

import "strings"

// ErrPasswordGuessable refuses a new password that an attacker would try first.
var ErrPasswordGuessable = BadRequest(ReasonPasswordGuessable,
	"This password is too easy to guess. Don't use the username or a common password.")

// CheckNewPassword returns ErrPasswordGuessable or nil. Logins don't call it, so passwords that are in use keep working.
func CheckNewPassword(password, username string) error {
	for _, guess := range []string{"password", "12345678", username} {
		if strings.EqualFold(strings.TrimSpace(password), guess) {
			return ErrPasswordGuessable
		}
	}
	return nil
}
