package login

import (
	"context"
	"crypto/sha256"
	"errors"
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

// startSession is the last step of finishLogin. It fails if the password has changed since the account was read. If the request has a
// refresh token of this account, the new session replaces the session of that token. Only the token or the ID of a device can
// identify the client's previous session, because many clients share a device name and an IP address.
func (s *Service) startSession(
	ctx context.Context, r *Request, account persistence.LoginRow, p proof,
) (*Reply, error) {
	row, refreshToken, err := s.newRefreshToken(r, account.ID)
	if err != nil {
		return nil, err
	}
	previous, err := s.sessionsOfRefreshTokens(ctx, r, account.ID)
	if err != nil {
		return nil, err
	}
	row.Session = protocol.NewRandomID[protocol.SessionID]()
	row.IsMultiFactor = p.isMultiFactor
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
	if p.isArrival {
		_ = s.cfg.DB.Reauthenticate(ctx, account.ID, row.Session, s.now()) // after a failure, the user is asked to
	}
	s.cfg.DB.QueueLoginNotice(ctx, account.ID, row.DeviceName, row.Network)
	return s.tokenReply(r, account.ID, account.Username, account.Role, row.Session, refreshToken)
}

// newRefreshToken issues a refresh token. It returns the token and its row for Postgres, which does not name a session
// yet.
func (s *Service) newRefreshToken(
	r *Request, user protocol.UserID,
) (row persistence.RefreshToken, token string, err error) {
	token, id, err := s.cfg.Auth.IssueRefresh(user)
	if err != nil {
		return persistence.RefreshToken{}, "", err
	}
	// Postgres stores only UTF-8 without zero bytes. Truncating can split a character, so ToValidUTF8 runs again
	// afterwards.
	agent := strings.ToValidUTF8(strings.ReplaceAll(r.Caller.Agent, "\x00", ""), "")
	storedAgent := strings.ToValidUTF8(agent[:min(len(agent), maxAgent)], "")
	now := s.cfg.Now()
	return persistence.RefreshToken{
		ID: id, User: user, TokenHash: sha256.Sum256([]byte(token)),
		At: protocol.InstantOf(now), Expires: protocol.InstantOf(now.Add(protocol.RefreshLifetime)),
		DeviceID: r.Device.ID, DeviceName: r.Device.nameFor(storedAgent), UserAgent: storedAgent, IPAddress: r.Caller.Address,
		Network: r.Caller.Network(), // later logins of this user from there have less strict rate limits
	}, token, nil
}

// tokenReply issues an access token for a session and returns the reply with this token and the given refresh token.
func (s *Service) tokenReply(
	r *Request, user protocol.UserID, username, role string, session protocol.SessionID, refreshToken string,
) (*Reply, error) {
	accessToken, err := s.cfg.Auth.IssueAccess(user, username, role, session, r.Caller.UsesFlags || !r.Device.ID.IsZero())
	if err != nil {
		return nil, err
	}
	body := protocol.Tokens{AccessToken: accessToken}
	if r.TokensInBody { // the client has no cookies
		body.RefreshToken = refreshToken
	}
	return &Reply{Body: body, AccessToken: accessToken, RefreshToken: refreshToken}, nil
}

// logout ends the caller's session, and other sessions of the caller if the client has sent their tokens.
func (s *Service) logout(ctx context.Context, r *Request) (*Reply, error) {
	user := r.Caller.UserID
	sessions, err := s.sessionsOfRefreshTokens(ctx, r, user)
	if err != nil {
		return nil, err
	}
	sessions = append(sessions, r.Caller.Session)
	accessTokenIDs := []protocol.AnyID{r.Caller.Token} // the id of the access token that authenticated this request
	for _, token := range r.Cookies.Access {
		if holder, _, err := s.cfg.Auth.ReadAccess(token); err == nil && holder.UserID == user {
			sessions = append(sessions, holder.Session)
			accessTokenIDs = append(accessTokenIDs, holder.Token)
		}
	}
	if r.Device.isApp() || r.Caller.UsesFlags { // unlike other clients, they subscribe again after each login
		if err := s.cfg.DB.EndPushSubscriptions(ctx, user, sessions); err != nil {
			return nil, err
		}
	}
	now := protocol.InstantOf(s.cfg.Now())
	if err := s.cfg.DB.LogOut(ctx, user, sessions, accessTokenIDs, now); err != nil {
		return nil, err
	}
	if err := s.confirmSessionEnd(ctx, r, user, sessionEnd(protocol.EndLoggedOut, sessions...)); err != nil {
		return nil, err
	}
	reply := &Reply{Body: protocol.Text{Message: "Logged out successfully"}, ClearAccess: true}
	// Existing clients expect the refresh cookie to be deleted only if they have sent a refresh token.
	_, sentRefreshToken := r.refreshTokens()
	reply.ClearRefresh = sentRefreshToken
	return reply, nil
}

// sessionsOfRefreshTokens returns the sessions to which the refresh tokens of a request belong. It ignores tokens of
// other users. A token that was already exchanged for a new one still identifies its session.
func (s *Service) sessionsOfRefreshTokens(
	ctx context.Context, r *Request, user protocol.UserID,
) ([]protocol.SessionID, error) {
	tokens, _ := r.refreshTokens()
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

// confirmSessionEnd makes all nodes reject the access tokens of ended sessions, and closes their sockets. It must be
// called after the end of the sessions was stored. It returns protocol.ErrNotConfirmed if a node may still accept them.
func (s *Service) confirmSessionEnd(ctx context.Context, r *Request, user protocol.UserID, end protocol.EndSessions) error {
	err := errors.Join(s.cfg.Auth.InvalidateAccount(ctx, user), s.cfg.EndSockets(context.WithoutCancel(ctx), user, end))
	if err != nil {
		s.logProblem(ctx, r, "a node has not confirmed the end of a session, and may accept it for some more seconds", err)
		return protocol.ErrNotConfirmed
	}
	return nil
}

// publishSessionEnd is confirmSessionEnd for requests that fail anyway, or whose reply must not get lost.
func (s *Service) publishSessionEnd(ctx context.Context, r *Request, user protocol.UserID, end protocol.EndSessions) {
	_ = s.confirmSessionEnd(ctx, r, user, end) // it has logged the error
}

// sessionEnd returns the message that closes the sockets of the given sessions.
func sessionEnd(reason string, sessions ...protocol.SessionID) protocol.EndSessions {
	return protocol.EndSessions{Only: sessions, Reason: reason}
}

// isNotFound reports whether err is a *protocol.Error with the code NotFound, whatever its text.
func isNotFound(err error) bool { return protocol.HasCode(err, protocol.CodeNotFound) }
