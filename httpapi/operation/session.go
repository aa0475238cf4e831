package operation

import (
	"context"
	"crypto/sha256"
	"fmt"
	"log/slog"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Errors of login operations. Clients depend on their texts.
var (
	errBanned         = protocol.Unauthorized(protocol.ReasonAccountBanned, "Account has been banned")
	errNoRefreshToken = protocol.Unauthorized(protocol.ReasonRefreshTokenInvalid, "No refresh token provided")
	errBadRefresh     = protocol.Unauthorized(protocol.ReasonRefreshTokenInvalid, "Invalid refresh token")
	errNoUser         = protocol.Unauthorized(protocol.ReasonUserNotFound, "Could not find user")
	errNoSession      = protocol.NotFound(protocol.ReasonSessionNotFound, "Session not found")
	errUnknownSession = protocol.Unauthorized(protocol.ReasonCurrentSessionUnknown, "Could not determine current session")
)

// maxAgent is how many bytes of a User-Agent are stored.
const maxAgent = 512

// login starts a session for a user name and a password. An unknown user, a wrong password and a malformed request get
// the same error. The first two also take the same time, so that nobody can find out which users exist.
func (s *Service) login(ctx context.Context, c *Call) (*LoginReply, error) {
	fields := c.BodyFields()
	username, _ := fields["username"].(string)
	username = strings.ToLower(strings.TrimSpace(username)) // phone keyboards append a space
	password, _ := fields["password"].(string)
	if username == "" || password == "" || strings.ContainsRune(username, 0) { // Postgres accepts no zero bytes
		return nil, protocol.ErrUnauthorized
	}
	account, err := s.cfg.DB.LoginByUsername(ctx, username)
	// An unknown user is no reason to return yet: account.Hash is then empty, so Verify below refuses every password.
	if err != nil && !isNotFound(err) {
		return nil, err
	}
	attempt, err := s.countLoginAttempt(ctx, c, username, account.ID)
	if err != nil {
		return nil, err
	}
	isCorrect, isHashOutdated, err := s.cfg.Auth.Verify(ctx, account.Hash, password)
	switch {
	case err != nil:
		return nil, err
	case !isCorrect:
		return nil, protocol.ErrUnauthorized
	case account.Banned:
		return nil, errBanned
	}
	reply, err := s.startSession(ctx, c, account)
	if err != nil {
		return nil, err
	}
	if isHashOutdated {
		s.renewPasswordHash(ctx, c, account, password)
	}
	s.cfg.Limiter.Clear(ctx, attempt.networkKey)
	return reply, nil
}

// startSession starts a session for an account whose password was checked against account.Hash. If the request has a
// refresh token of this account, the new session replaces the session of that token. Only the token can identify the
// client's previous session, because many clients share a device name and an IP address.
func (s *Service) startSession(
	ctx context.Context, c *Call, account persistence.LoginRow,
) (*LoginReply, error) {
	row, refreshToken, err := s.newRefreshToken(c, account.ID)
	if err != nil {
		return nil, err
	}
	previous, err := s.sessionsOfRefreshTokens(ctx, c, account.ID)
	if err != nil {
		return nil, err
	}
	row.Session = protocol.NewRandomID[protocol.SessionID]()
	// The client's network is stored, because later logins of this user from there have less strict rate limits.
	row.Network = c.Caller.Network()
	if len(previous) > 0 {
		row.ReplacedSession = previous[0] // if a browser has sent two refresh cookies, the first may be the newer one
	}
	isStored, err := s.cfg.DB.OpenSession(ctx, row, account.Hash)
	switch {
	case err != nil:
		return nil, err
	case !isStored: // the account was banned, or its password changed, since the check
		return nil, protocol.ErrUnauthorized
	}
	return s.tokenReply(c, account.ID, account.Username, account.Role, row.Session, refreshToken)
}

// renewPasswordHash replaces a password hash that was made by an older method. If this fails, the next login tries it
// again.
func (s *Service) renewPasswordHash(ctx context.Context, c *Call, account persistence.LoginRow, password string) {
	renewed, err := s.cfg.Auth.Hash(ctx, password)
	if err == nil {
		err = s.cfg.DB.RenewPasswordHash(ctx, account.ID, account.Hash, renewed)
	}
	if err != nil {
		s.logCall(ctx, c, slog.LevelWarn, "old password hash could not be replaced; the next login tries again", err)
	}
}

// refresh exchanges a refresh token for new tokens. Browsers keep the token in two cookies. All instances on a host name
// share the first cookie, so another instance may have overwritten it. If its token is refused, refresh tries the second.
func (s *Service) refresh(ctx context.Context, c *Call) (*LoginReply, error) {
	var lastRefusal error = errNoRefreshToken
	for _, token := range c.refreshTokensToExchange() {
		reply, err := s.exchangeRefreshToken(ctx, c, token)
		tryNext := err == errBadRefresh || err == errNoUser //nolint:errorlint // errors.Is compares only codes
		if !tryNext {
			return reply, err
		}
		lastRefusal = err
	}
	return nil, lastRefusal
}

// exchangeRefreshToken invalidates a refresh token and issues new tokens for its session.
func (s *Service) exchangeRefreshToken(ctx context.Context, c *Call, token string) (*LoginReply, error) {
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
	newRow, newToken, err := s.newRefreshToken(c, user)
	if err != nil {
		return nil, err
	}
	rotation, err := s.cfg.DB.RotateSession(ctx, tokenID, sha256.Sum256([]byte(token)), newRow)
	switch {
	case err != nil:
		return nil, err
	case rotation.Stolen:
		s.logCall(ctx, c, slog.LevelWarn, "a refresh token was used twice and may be stolen; its session was ended",
			fmt.Errorf("session %s of user %s", rotation.Session, user))
		s.publishSessionEnd(ctx, c, user, sessionEnd("session revoked", rotation.Session))
		return nil, errBadRefresh
	case !rotation.Valid:
		return nil, errBadRefresh
	}
	return s.tokenReply(c, user, account.Username, account.Role, rotation.Session, newToken)
}

// newRefreshToken issues a refresh token. It returns the token and its row for Postgres, which does not name a session
// yet.
func (s *Service) newRefreshToken(
	c *Call, user protocol.UserID,
) (row persistence.RefreshToken, token string, err error) {
	token, id, err := s.cfg.Auth.IssueRefresh(user)
	if err != nil {
		return persistence.RefreshToken{}, "", err
	}
	// Postgres stores only UTF-8 without zero bytes. Truncating can split a character, so ToValidUTF8 runs again
	// afterwards.
	agent := strings.ToValidUTF8(strings.ReplaceAll(c.Caller.Agent, "\x00", ""), "")
	storedAgent := strings.ToValidUTF8(agent[:min(len(agent), maxAgent)], "")
	now := s.cfg.Now()
	return persistence.RefreshToken{
		ID: id, User: user, TokenHash: sha256.Sum256([]byte(token)),
		At: protocol.InstantOf(now), Expires: protocol.InstantOf(now.Add(protocol.RefreshLifetime)),
		DeviceName: deviceName(agent), UserAgent: storedAgent, IPAddress: c.Caller.Address,
	}, token, nil
}

// tokenReply issues an access token for a session and returns the reply with this token and the given refresh token.
func (s *Service) tokenReply(
	c *Call, user protocol.UserID, username, role string, session protocol.SessionID, refreshToken string,
) (*LoginReply, error) {
	accessToken, err := s.cfg.Auth.IssueAccess(user, username, role, session)
	if err != nil {
		return nil, err
	}
	body := protocol.Tokens{AccessToken: accessToken}
	if c.TokensInBody { // the client has no cookies
		body.RefreshToken = refreshToken
	}
	return &LoginReply{Body: body, AccessToken: accessToken, RefreshToken: refreshToken}, nil
}

// logout ends the caller's session, and other sessions of the caller if the client has sent their tokens.
func (s *Service) logout(ctx context.Context, c *Call) (*LoginReply, error) {
	user := c.Caller.UserID
	sessions, err := s.sessionsOfRefreshTokens(ctx, c, user)
	if err != nil {
		return nil, err
	}
	sessions = append(sessions, c.Caller.Session)
	accessTokenIDs := []protocol.AnyID{c.Caller.Token} // the id of the access token that authenticated this request
	for _, token := range c.Cookies.Access {
		if holder, _, err := s.cfg.Auth.ReadAccess(token); err == nil && holder.UserID == user {
			sessions = append(sessions, holder.Session)
			accessTokenIDs = append(accessTokenIDs, holder.Token)
		}
	}
	now := protocol.InstantOf(s.cfg.Now())
	if err := s.cfg.DB.LogOut(ctx, user, sessions, accessTokenIDs, now); err != nil {
		return nil, err
	}
	s.publishSessionEnd(ctx, c, user, sessionEnd("logged out", sessions...))
	reply := &LoginReply{Body: protocol.Text{Message: "Logged out successfully"}, ClearAccess: true}
	// Existing clients expect the refresh cookie to be deleted only if they have sent a refresh token.
	_, sentRefreshToken := c.refreshTokens()
	reply.ClearRefresh = sentRefreshToken
	return reply, nil
}

// refreshTokens returns the refresh tokens in the cookies of a request or, if there are none, the one in its body.
// If the body's refreshToken is not a string, tokens is empty but wasSent is true.
func (c *Call) refreshTokens() (tokens []string, wasSent bool) {
	if len(c.Cookies.Refresh) > 0 {
		return c.Cookies.Refresh, true
	}
	field := c.BodyFields()["refreshToken"]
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
func (c *Call) refreshTokensToExchange() []string {
	if !c.TokensInBody {
		return c.Cookies.Refresh
	}
	tokens, _ := c.refreshTokens()
	return tokens
}

// refreshingUser returns the user id of a valid refresh token in a request, or "". The rate limit needs the id to count
// the refreshes of each user separately.
func (s *Service) refreshingUser(c *Call) string {
	for _, token := range c.refreshTokensToExchange() {
		if user, _, err := s.cfg.Auth.ReadRefresh(token); err == nil {
			return user.String()
		}
	}
	return ""
}

// sessionsOfRefreshTokens returns the sessions to which the refresh tokens of a request belong. It ignores tokens of
// other users. A token that was already exchanged for a new one still identifies its session.
func (s *Service) sessionsOfRefreshTokens(
	ctx context.Context, c *Call, user protocol.UserID,
) ([]protocol.SessionID, error) {
	tokens, _ := c.refreshTokens()
	var sessions []protocol.SessionID
	for _, token := range tokens {
		owner, tokenID, err := s.cfg.Auth.ReadRefresh(token)
		if err != nil || owner != user {
			continue
		}
		session, err := s.cfg.DB.SessionByToken(ctx, user, tokenID, sha256.Sum256([]byte(token)))
		switch {
		case err == nil:
			sessions = append(sessions, session)
		case !isNotFound(err):
			return nil, err
		}
	}
	return sessions, nil
}

// publishSessionEnd makes all nodes reject the access tokens of ended sessions, and closes their sockets. It must be
// called after the end of the sessions was stored.
func (s *Service) publishSessionEnd(ctx context.Context, c *Call, user protocol.UserID, end protocol.EndSessions) {
	s.cfg.Auth.InvalidateAccount(ctx, user)
	if err := s.cfg.EndSockets(context.WithoutCancel(ctx), user, end); err != nil {
		s.logCall(ctx, c, slog.LevelWarn, "sockets of an ended session could not be closed and may still receive events", err)
	}
}

// sessionEnd returns the message that closes the sockets of the given sessions.
func sessionEnd(reason string, sessions ...protocol.SessionID) protocol.EndSessions {
	return protocol.EndSessions{Logins: protocol.Logins{Only: sessions}, Reason: reason}
}

// isNotFound reports whether err is a *protocol.Error with the code NotFound, whatever its text.
func isNotFound(err error) bool { return protocol.HasCode(err, protocol.CodeNotFound) }
