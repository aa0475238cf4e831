package login

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// changePassword changes the caller's password and starts a new session for the caller. All earlier sessions of the
// user end, including the one that sent this request, because somebody else might know its access token.
func (s *Service) changePassword(ctx context.Context, r *Request) (*Reply, error) {
	_, err := s.perform(ctx, r, &protocol.AccountPassword.Operation)
	if err != nil && !protocol.HasReason(err, protocol.ReasonNotConfirmed) {
		return nil, err
	}
	// The operation has closed the sockets of the user's other sessions. Those of the caller's session close when the
	// event oldSessionEnd is published.
	oldSessionEnd := sessionEnd(protocol.EndPasswordChanged, r.Caller.Session)
	var reply *Reply
	if err == nil {
		reply, err = s.startSessionAfterChange(ctx, r)
	}
	if err != nil { // there is no new session, but the password has changed and the old session has ended
		s.publishSessionEnd(ctx, r, r.Caller.UserID, oldSessionEnd)
		return nil, err
	}
	oldSessionEnd.HasNewLogin = true // the client connects again at once, so the user stays online
	reply.EndOldSession = func() { s.publishSessionEnd(ctx, r, r.Caller.UserID, oldSessionEnd) }
	return reply, nil
}

// startSessionAfterChange starts a session for the caller after changePassword. Another request may have changed
// the password again since then. So the caller gets a session only if the password that they have set is still valid.
func (s *Service) startSessionAfterChange(ctx context.Context, r *Request) (*Reply, error) {
	user := r.Caller.UserID
	// The operation finds sessions by their refresh tokens. The caller's access token may have outlived these.
	sessions, accessTokens := []protocol.SessionID{r.Caller.Session}, []protocol.AnyID{r.Caller.Token}
	err := s.cfg.DB.LogOut(ctx, user, sessions, accessTokens, protocol.InstantOf(s.cfg.Now()))
	if err != nil {
		return nil, err
	}
	account, err := s.cfg.DB.LoginByID(ctx, user) // has the current hash of the password
	if err != nil {
		return nil, err
	}
	password, _ := r.Input.BodyFields()["newPassword"].(string)
	isCorrect, _, err := s.cfg.Auth.Verify(ctx, account.Hash, password)
	switch {
	case err != nil:
		return nil, err
	case !isCorrect:
		return nil, protocol.ErrUnauthorized
	}
	return s.finishLogin(ctx, r, account, proof{method: bySession, isMultiFactor: true})
}

// deleteOwnAccount returns a Handler that performs op, which deletes the caller's account. It also makes the
// browser delete its tokens.
func (s *Service) deleteOwnAccount(op *protocol.Operation) Handler {
	return func(ctx context.Context, r *Request) (*Reply, error) {
		reply, err := s.perform(ctx, r, op)
		if err != nil {
			return nil, err
		}
		return &Reply{Body: reply, ClearAccess: true, ClearRefresh: true}, nil
	}
}
