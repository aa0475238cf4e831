package operation

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// changePassword changes the caller's password and starts a new session for the caller. All earlier sessions of the
// user end, including the one that sent this request, because somebody else might know its access token.
func (s *Service) changePassword(ctx context.Context, c *Call) (*LoginReply, error) {
	if _, err := s.Perform(ctx, c, &protocol.AccountPassword.Operation); err != nil {
		return nil, err
	}
	// The operation has closed the sockets of the user's other sessions. Those of the caller's session close when the
	// event oldSessionEnd is published.
	oldSessionEnd := sessionEnd("Password has been changed", c.Caller.Session)
	reply, err := s.startSessionAfterChange(ctx, c)
	if err != nil { // there is no new session, but the password has changed and the old session has ended
		s.publishSessionEnd(ctx, c, c.Caller.UserID, oldSessionEnd)
		return nil, err
	}
	oldSessionEnd.HasNewLogin = true // the client connects again at once, so the user stays online
	reply.EndOldSession = func() { s.publishSessionEnd(ctx, c, c.Caller.UserID, oldSessionEnd) }
	return reply, nil
}

// startSessionAfterChange starts a session for the caller after changePassword. Another request may have changed
// the password again since then. So the caller gets a session only if the password that they have set is still valid.
func (s *Service) startSessionAfterChange(ctx context.Context, c *Call) (*LoginReply, error) {
	user := c.Caller.UserID
	// The operation normally ends the caller's old session. But during an upgrade it might have run on a node of the
	// previous release, which does not.
	sessions, accessTokens := []protocol.SessionID{c.Caller.Session}, []protocol.AnyID{c.Caller.Token}
	err := s.cfg.DB.LogOut(ctx, user, sessions, accessTokens, protocol.InstantOf(s.cfg.Now()))
	if err != nil {
		return nil, err
	}
	account, err := s.cfg.DB.LoginByID(ctx, user) // has the current hash of the password
	if err != nil {
		return nil, err
	}
	password, _ := c.BodyFields()["newPassword"].(string)
	isCorrect, _, err := s.cfg.Auth.Verify(ctx, account.Hash, password)
	switch {
	case err != nil:
		return nil, err
	case !isCorrect:
		return nil, protocol.ErrUnauthorized
	}
	return s.startSession(ctx, c, account)
}

// deleteAccount returns a Login that performs op, which deletes the caller's account. It also makes the
// browser delete its tokens.
func (s *Service) deleteAccount(op *protocol.Operation) Login {
	return func(ctx context.Context, c *Call) (*LoginReply, error) {
		reply, err := s.Perform(ctx, c, op)
		if err != nil {
			return nil, err
		}
		return &LoginReply{Body: reply, ClearAccess: true, ClearRefresh: true}, nil
	}
}
