package login

import (
	"cmp"
	"context"

	"github.com/rookery-chat/rookery/httpapi/login/passkey"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	register(protocol.SessionReauthChallenge, (*Service).challengeReauthentication)
	register(protocol.SessionReauthenticate, (*Service).reauthenticate)
}

func (s *Service) challengeReauthentication(ctx context.Context, r *Request, _ *protocol.None) (*Reply, error) {
	return replyWith(s.passkeys.Challenge(ctx, passkey.Reauthentication(r.Caller)))
}

func (s *Service) reauthenticate(ctx context.Context, r *Request, req *protocol.Reauthenticate) (_ *Reply, err error) {
	if req.Passkey != nil {
		_, err = s.passkeys.Verify(ctx, passkey.Reauthentication(r.Caller), req.Passkey)
	} else {
		err = s.confirmPassword(ctx, r, req.Password)
	}
	if err != nil {
		return nil, err
	}
	return successUnless(s.cfg.DB.Reauthenticate(ctx, r.Caller.UserID, r.Caller.Session, s.now()))
}

// confirmPassword checks the caller's password, within the limits for attempts to log in.
func (s *Service) confirmPassword(ctx context.Context, r *Request, password string) error {
	account, err := s.cfg.DB.LoginByID(ctx, r.Caller.UserID)
	if err != nil {
		return err
	}
	attempt, err := s.countAttempt(ctx, r, account.Username, account)
	if err := cmp.Or(err, attempt.hiddenRefusal); err != nil {
		return err
	}
	isCorrect, _, err := s.cfg.Auth.Verify(ctx, account.Hash, password)
	if err != nil {
		return err
	}
	if !isCorrect {
		return protocol.ErrPasswordIncorrect
	}
	s.clearAttempts(ctx, attempt)
	return nil
}
