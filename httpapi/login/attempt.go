package login

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// attempt is a try of a password. An account's username and email address share its limits. But if tries with one caused a 429
// for the other, anyone could find out whose address it is. So each name is also counted by itself, and only those limits are shown.
type attempt struct {
	nameKey, accountKey string
	from                ratelimit.Source
	// hiddenRefusal is a limit of the account. To anonymous callers, it must look like a wrong password.
	hiddenRefusal error
}

// guessKey hashes a name, because clients may send long ones.
func guessKey(name string) string {
	sum := sha256.Sum256([]byte(name))
	return "guess|" + hex.EncodeToString(sum[:16])
}

// countAttempt counts an attempt to log in, and returns an error if there were too many. It must be called before
// the password is checked, because otherwise parallel attempts would exceed the limits. If no account has the
// name, account must be zero. Such attempts are counted too, so that the errors do not reveal which accounts exist.
func (s *Service) countAttempt(ctx context.Context, r *Request, name string, account persistence.LoginRow) (attempt, error) {
	nameKey := guessKey(name)
	accountKey := "account " + guessKey(cmp.Or(account.Username, name))
	a := attempt{nameKey: nameKey, accountKey: accountKey, from: ratelimit.SourceOf(r.Caller)}
	a.from.Factor = ratelimit.LoginFactor
	if s.cfg.Limiter == nil { // rate limits are switched off
		return a, nil
	}
	if _, err := s.cfg.Limiter.HitFrom(ctx, nameKey, a.from, ratelimit.LoginAttempts); err != nil {
		return a, err
	}
	isKnown, err := s.isKnownClient(ctx, r, account.ID)
	if err != nil {
		return a, err
	}
	if !isKnown && !strings.Contains(name, "@") { // being exempt from this limit would show that an address has an account
		if _, err := s.cfg.Limiter.Hit(ctx, "new|"+nameKey, ratelimit.LoginAttemptsFromNewNetworks); err != nil {
			return a, err
		}
	}
	_, a.hiddenRefusal = s.cfg.Limiter.HitFrom(ctx, accountKey, a.from, ratelimit.LoginAttempts)
	if !isKnown && a.hiddenRefusal == nil {
		_, a.hiddenRefusal = s.cfg.Limiter.Hit(ctx, "new|"+accountKey, ratelimit.LoginAttemptsFromNewNetworks)
	}
	return a, nil
}

// isKnownClient reports whether a user has logged in from the caller's network or browser before. A refresh token proves the
// latter, even if its session has ended. A browser may send two, because the cookie has two names.
func (s *Service) isKnownClient(ctx context.Context, r *Request, user protocol.UserID) (bool, error) {
	for _, token := range r.Cookies.Refresh {
		if tokenUser, _, err := s.cfg.Auth.ReadRefresh(token); err == nil && tokenUser == user {
			return true, nil
		}
	}
	return s.cfg.DB.IsKnownNetwork(ctx, user, r.Caller.Network())
}

// clearAttempts resets the limits of the caller's network after the right password.
func (s *Service) clearAttempts(ctx context.Context, a attempt) {
	s.cfg.Limiter.Clear(ctx, a.nameKey, a.from)
	s.cfg.Limiter.Clear(ctx, a.accountKey, a.from)
}
