package login

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

// attemptKeys has the keys under which the limiter counts the attempts at an account.
type attemptKeys struct {
	newNetworksKey string // for attempts from all new networks
	networkKey     string // for attempts from one network
}

// countAttempt counts an attempt to log in, and returns an error if there were too many. It must be called before
// the password is checked, because otherwise parallel attempts would exceed the limits. If no account has the user
// name, the parameter user must be zero. Such attempts are counted too, so that the errors do not reveal which accounts
// exist.
func (s *Service) countAttempt(
	ctx context.Context, r *Request, username string, user protocol.UserID,
) (attemptKeys, error) {
	sum := sha256.Sum256([]byte(username))                // keeps the keys short, because clients may send long names
	accountKey := "guess|" + hex.EncodeToString(sum[:16]) // password guesses; other limits have other prefixes
	network := r.Caller.Network()
	a := attemptKeys{newNetworksKey: accountKey, networkKey: accountKey + "|" + network}
	if s.cfg.Limiter == nil { // rate limits are switched off
		return a, nil
	}
	if _, err := s.cfg.Limiter.Hit(ctx, a.networkKey, ratelimit.LoginAttempts); err != nil {
		return a, err
	}
	isKnown, err := s.cfg.DB.IsKnownNetwork(ctx, user, network)
	if err != nil {
		return a, err
	}
	// A refresh token, even one whose session has ended, proves that this browser has logged in before. Such a
	// browser is treated as if it came from a known network. It may send two tokens, because the cookie has two names.
	for _, token := range r.Cookies.Refresh {
		tokenUser, _, err := s.cfg.Auth.ReadRefresh(token)
		if err == nil && tokenUser == user {
			isKnown = true
		}
	}
	if isKnown {
		return a, nil
	}
	_, err = s.cfg.Limiter.Hit(ctx, a.newNetworksKey, ratelimit.LoginAttemptsFromNewNetworks)
	return a, err
}
