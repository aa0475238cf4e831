package login

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/rookery-chat/rookery/protocol"
)

// refresh exchanges a refresh token for new tokens. Browsers keep the token in two cookies. All instances on a host name
// share the first cookie, so another instance may have overwritten it. If its token is refused, refresh tries the second.
func (s *Service) refresh(ctx context.Context, r *Request) (*Reply, error) {
	var lastRefusal error = errNoRefreshToken
	for _, token := range r.refreshTokensToExchange() {
		reply, err := s.exchangeRefreshToken(ctx, r, token)
		tryNext := err == errBadRefresh || err == errNoUser //nolint:errorlint // errors.Is compares only codes
		if !tryNext {
			return reply, err
		}
		lastRefusal = err
	}
	return nil, lastRefusal
}

// exchangeRefreshToken invalidates a refresh token and issues new tokens for its session.
func (s *Service) exchangeRefreshToken(ctx context.Context, r *Request, token string) (*Reply, error) {
	user, tokenID, err := s.cfg.Auth.ReadRefresh(token)
	if err != nil {
		return nil, errBadRefresh
	}
	account, err := s.cfg.DB.AccountState(ctx, user, protocol.InstantOf(s.cfg.Now()))
	switch {
	case isNotFound(err):
		return nil, errNoUser
	case err != nil:
		return nil, err
	case account.Banned:
		return nil, errBanned
	}
	newRow, newToken, err := s.newRefreshToken(r, user)
	if err != nil {
		return nil, err
	}
	if r.TokensInBody && r.Device.Name == "" {
		newRow.DeviceName = "" // keeps the name that an app has chosen at its login
	}
	if newRow.RequestHash, err = r.retryHash(token); err != nil {
		return nil, err
	}
	rotation, err := s.cfg.DB.RotateSession(ctx, tokenID, sha256.Sum256([]byte(token)), newRow)
	switch {
	case err != nil:
		return nil, err
	case rotation.Stolen:
		s.logProblem(ctx, r, "a refresh token was used twice and may be stolen; its session was ended",
			fmt.Errorf("session %s of user %s", rotation.Session, user))
		s.publishSessionEnd(ctx, r, user, sessionEnd(protocol.EndRevoked, rotation.Session))
		return nil, errBadRefresh
	case !rotation.Valid:
		return nil, errBadRefresh
	}
	return s.tokenReply(r, user, account.Username, account.Role, rotation.Session, newToken)
}

var errBadRetryKey = protocol.Invalid([]protocol.FieldError{{Field: "retryKey", Rule: "isUuid", Message: "retryKey must be a UUID"}})

// retryHash identifies the request to exchange a token, and its retries. It's nil if the client has sent no retry key.
func (r *Request) retryHash(token string) ([]byte, error) {
	field := r.Input.BodyFields()["retryKey"]
	if field == nil {
		return nil, nil
	}
	text, _ := field.(string)
	key, err := protocol.ParseID[protocol.AnyID](text)
	if err != nil {
		return nil, errBadRetryKey
	}
	hash := sha256.Sum256([]byte(key.String() + token))
	return hash[:], nil
}

// refreshTokens returns the refresh tokens in the cookies of a request or, if there are none, the one in its body.
// If the body's refreshToken is not a string, tokens is empty but wasSent is true.
func (r *Request) refreshTokens() (tokens []string, wasSent bool) {
	if len(r.Cookies.Refresh) > 0 {
		return r.Cookies.Refresh, true
	}
	field := r.Input.BodyFields()["refreshToken"]
	if field == nil || field == "" {
		return nil, false
	}
	if token, ok := field.(string); ok {
		tokens = []string{token}
	}
	return tokens, true
}

// refreshTokensToExchange returns the refresh tokens that the client may exchange for new ones.
// Browsers must send theirs as cookies, which scripts cannot read.
func (r *Request) refreshTokensToExchange() []string {
	if !r.TokensInBody {
		return r.Cookies.Refresh
	}
	tokens, _ := r.refreshTokens()
	return tokens
}

// RefreshingUser returns the user id of a valid refresh token in a request, or "". The rate limit needs the id to count
// the refreshes of each user separately.
func (s *Service) RefreshingUser(r *Request) string {
	for _, token := range r.refreshTokensToExchange() {
		if user, _, err := s.cfg.Auth.ReadRefresh(token); err == nil {
			return user.String()
		}
	}
	return ""
}
