package httpapi

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// attemptLimits are for login attempts at one account from one network. A successful login resets their counters.
	// Each Limit has a name, the number of attempts that it allows, and the period in which it allows them.
	attemptLimits = []Limit{{"short", 10, time.Minute}, {"medium", 20, 10 * time.Minute}, {"long", 50, time.Hour}}
	// newNetworkLimits are for login attempts at one account from all new networks together. A network is new if nobody
	// has logged in to the account from it. These limits stop an attacker who has many networks, while the user can
	// still log in from a known network.
	newNetworkLimits = []Limit{{"long", 100, time.Hour}}
)

// loginAttempt has the keys under which the limiter counts the attempts at an account.
type loginAttempt struct {
	newNetworksKey string // for attempts from all new networks, see newNetworkLimits
	networkKey     string // for attempts from one network, see attemptLimits
}

// countLoginAttempt counts an attempt to log in, and returns an error if there were too many. It must be called before
// the password is checked, because otherwise parallel attempts would exceed the limits. If no account has the user
// name, the parameter user must be zero. Such attempts are counted too, so that the errors do not reveal which accounts
// exist.
func (s *Server) countLoginAttempt(
	ctx context.Context, c *operationCall, username string, user protocol.UserID,
) (loginAttempt, error) {
	sum := sha256.Sum256([]byte(username))                // keeps the keys short, because clients may send long names
	accountKey := "guess|" + hex.EncodeToString(sum[:16]) // password guesses; other limits have other prefixes
	network := c.caller.Network()
	a := loginAttempt{newNetworksKey: accountKey, networkKey: accountKey + "|" + network}
	if s.limiter == nil { // rate limits are switched off
		return a, nil
	}
	hit := s.countHit(ctx, a.networkKey, attemptLimits)
	if err := hit.errorIfRefused(attemptLimits); err != nil {
		return a, err
	}
	isKnown, err := s.cfg.DB.IsKnownNetwork(ctx, user, network)
	if err != nil {
		return a, err
	}
	// A refresh token, even one whose session has ended, proves that this browser has logged in before. Such a
	// browser is treated as if it came from a known network. It may send two tokens, because the cookie has two names.
	for _, token := range c.tokenCookies.refresh {
		tokenUser, _, err := s.cfg.Auth.ReadRefresh(token)
		if err == nil && tokenUser == user {
			isKnown = true
		}
	}
	if isKnown {
		return a, nil
	}
	hit = s.countHit(ctx, a.newNetworksKey, newNetworkLimits)
	return a, hit.errorIfRefused(newNetworkLimits)
}

// clearLoginAttempts resets the limits for a network after a successful login.
func (s *Server) clearLoginAttempts(ctx context.Context, a loginAttempt) {
	if s.limiter != nil {
		s.limiter.clear(ctx, a.networkKey)
	}
}
