package httpapi

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// changePassword changes the caller's password and starts a new session for the caller. All earlier sessions of the
// user end, including the one that sent this request, because somebody else might know its access token.
func (s *Server) changePassword(ctx context.Context, c *operationCall) (*loginReply, error) {
	if _, err := s.perform(ctx, c, &protocol.AccountPassword.Operation); err != nil {
		return nil, err
	}
	// The operation has closed the sockets of the user's other sessions. Those of the caller's session close when the
	// event oldSessionEnd is published.
	oldSessionEnd := sessionEnd("Password has been changed", c.caller.Session)
	reply, err := s.startSessionAfterChange(ctx, c)
	if err != nil { // there is no new session, but the password has changed and the old session has ended
		s.publishSessionEnd(ctx, c, c.caller.UserID, oldSessionEnd)
		return nil, err
	}
	oldSessionEnd.HasNewLogin = true // the client connects again at once, so the user stays online
	reply.ended = &oldSessionEnd     // published after the reply, because the client needs the new tokens to reconnect
	return reply, nil
}

// startSessionAfterChange starts a session for the caller after changePassword. Another request may have changed
// the password again since then. So the caller gets a session only if the password that they have set is still valid.
func (s *Server) startSessionAfterChange(ctx context.Context, c *operationCall) (*loginReply, error) {
	user := c.caller.UserID
	// The operation normally ends the caller's old session. But during an upgrade it might have run on a node of the
	// previous release, which does not.
	sessions, accessTokens := []protocol.SessionID{c.caller.Session}, []protocol.AnyID{c.caller.Token}
	err := s.cfg.DB.LogOut(ctx, user, sessions, accessTokens, protocol.InstantOf(s.now()))
	if err != nil {
		return nil, err
	}
	account, err := s.cfg.DB.LoginByID(ctx, user) // has the current hash of the password
	if err != nil {
		return nil, err
	}
	password, _ := bodyFields(c.body)["newPassword"].(string)
	isCorrect, _, err := s.cfg.Auth.Verify(ctx, account.Hash, password)
	switch {
	case err != nil:
		return nil, err
	case !isCorrect:
		return nil, protocol.ErrUnauthorized
	}
	return s.startSession(ctx, c, account)
}

// deleteAccount returns a loginOperation that performs op, which deletes the caller's account. It also makes the
// browser delete its tokens.
func (s *Server) deleteAccount(op *protocol.Operation) loginOperation {
	return func(ctx context.Context, c *operationCall) (*loginReply, error) {
		reply, err := s.perform(ctx, c, op)
		if err != nil {
			return nil, err
		}
		return &loginReply{body: reply, clearAccess: true, clearRefresh: true}, nil
	}
}

// makeResetLink makes a link with which a user can set a new password. The operation returns only the
// path of the link, so this handler prepends the address at which browsers reach the server.
func (s *Server) makeResetLink(x *exchange) error {
	op := &protocol.AccountResetLink.Operation
	link, err := performAs[protocol.ResetLink](x, op)
	if err != nil {
		return err
	}
	link.URL = s.origin(x.r) + link.URL
	x.w.Header()["Cache-Control"] = []string{"no-store"}
	return writeReply(x.w, x.r, op.SuccessStatus(), link)
}
