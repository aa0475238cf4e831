package login

import (
	"context"
	"errors"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/login/otp"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// logInWithPassword starts a session for a username or email address. An unknown user, a wrong password and a malformed
// request get the same error. The first two also take the same time, so that nobody can find out which users exist.
func (s *Service) logInWithPassword(ctx context.Context, r *Request) (*Reply, error) {
	username := UsernameOf(r.Input)
	password, _ := r.Input.BodyFields()["password"].(string)
	if username == "" || password == "" || strings.ContainsRune(username, 0) { // Postgres accepts no zero bytes
		return nil, protocol.ErrUnauthorized
	}
	account, err := s.cfg.DB.LoginByUsername(ctx, username)
	// An unknown user is no reason to return yet: account.Hash is then empty, so Verify below refuses every password.
	if err != nil && !isNotFound(err) {
		return nil, err
	}
	attempt, err := s.countAttempt(ctx, r, username, account)
	if err != nil {
		return nil, err
	}
	if attempt.hiddenRefusal != nil {
		account = persistence.LoginRow{} // fails like an unknown user
	}
	typed, isHashOutdated, err := s.matchPassword(ctx, account, password)
	if err != nil {
		return nil, err
	}
	if typed.Code != "" {
		if err := s.useAppendedCode(ctx, account, typed.Code); err != nil {
			return nil, err
		}
	}
	s.clearAttempts(ctx, attempt)
	reply, err := s.finishLogin(ctx, r, account, proof{method: byPassword, isMultiFactor: typed.Code != ""})
	if err != nil && !errors.Is(err, protocol.ErrSecondFactorRequired) {
		return nil, err
	}
	if isHashOutdated {
		s.renewPasswordHash(ctx, r, account, typed.Password)
	}
	return reply, err
}

// UsernameOf returns the username or email address of a login with a password.
func UsernameOf(in protocol.Input) string {
	username, _ := in.BodyFields()["username"].(string)
	return strings.ToLower(strings.TrimSpace(username)) // phone keyboards append a space
}

// matchPassword finds the account's password in a text that may end with a code, from a client that can't ask for one. It
// tries the same readings for every account, so that the time doesn't reveal which accounts have a second factor.
func (s *Service) matchPassword(ctx context.Context, account persistence.LoginRow, text string) (_ otp.Reading, isHashOutdated bool, _ error) {
	for i, reading := range otp.Readings(text) {
		isCorrect, isOutdated, err := s.cfg.Auth.Verify(ctx, account.Hash, reading.Password)
		if i > 0 && protocol.HasCode(err, protocol.CodeUnavailable) {
			err = protocol.ErrUnavailable // rate limits refund SERVER_BUSY, but a guess has been checked already
		}
		if isCorrect || err != nil {
			return reading, isOutdated, err
		}
	}
	return otp.Reading{}, false, protocol.ErrUnauthorized
}

func (s *Service) useAppendedCode(ctx context.Context, account persistence.LoginRow, code string) error {
	hasFactor, err := s.cfg.DB.HasFactor(ctx, account.ID)
	if err != nil {
		return err
	}
	if !hasFactor { // then the text was just a wrong password
		return protocol.ErrUnauthorized
	}
	if err := s.checkLoginAllowed(ctx, account, byPassword); err != nil {
		return err
	}
	return s.useCode(ctx, account.ID, code)
}

// renewPasswordHash replaces a password hash that was made by an older method. If this fails, the next login tries it
// again.
func (s *Service) renewPasswordHash(ctx context.Context, r *Request, account persistence.LoginRow, password string) {
	renewed, err := s.cfg.Auth.Hash(ctx, password)
	if err == nil {
		err = s.cfg.DB.RenewPasswordHash(ctx, account.ID, account.Hash, renewed)
	}
	if err != nil {
		s.logProblem(ctx, r, "old password hash could not be replaced; the next login tries again", err)
	}
}
