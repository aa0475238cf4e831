package login

import (
	"context"
	"log/slog"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// logInWithPassword starts a session for a user name and a password. An unknown user, a wrong password and a malformed
// request get the same error. The first two also take the same time, so that nobody can find out which users exist.
func (s *Service) logInWithPassword(ctx context.Context, r *Request) (*Reply, error) {
	fields := r.Input.BodyFields()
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
	attempt, err := s.countAttempt(ctx, r, username, account.ID)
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
	reply, err := s.startSession(ctx, r, account)
	if err != nil {
		return nil, err
	}
	if isHashOutdated {
		s.renewPasswordHash(ctx, r, account, password)
	}
	s.cfg.Limiter.Clear(ctx, attempt.networkKey)
	return reply, nil
}

// renewPasswordHash replaces a password hash that was made by an older method. If this fails, the next login tries it
// again.
func (s *Service) renewPasswordHash(ctx context.Context, r *Request, account persistence.LoginRow, password string) {
	renewed, err := s.cfg.Auth.Hash(ctx, password)
	if err == nil {
		err = s.cfg.DB.RenewPasswordHash(ctx, account.ID, account.Hash, renewed)
	}
	if err != nil {
		s.logProblem(ctx, r, slog.LevelWarn, "old password hash could not be replaced; the next login tries again", err)
	}
}
