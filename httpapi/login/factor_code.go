package login

import (
	"context"
	"strconv"

	"github.com/rookery-chat/rookery/httpapi/login/otp"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	register(protocol.AccountBeginAuthenticator, (*Service).beginAuthenticator)
	register(protocol.AccountAddAuthenticator, (*Service).addAuthenticator)
	register(protocol.AccountRemoveAuthenticator, (*Service).removeAuthenticator)
	register(protocol.AccountReplaceBackupCodes, (*Service).replaceBackupCodes)
}

// totpPurpose is part of the encryption of stored secrets, so it must not change.
const totpPurpose = "totp"

// useCode accepts a code of the user's authenticator app or a backup code, each only once.
func (s *Service) useCode(ctx context.Context, user protocol.UserID, code string) error {
	hash, isBackupCode := otp.BackupHash(code)
	if !isBackupCode {
		return s.useAppCode(ctx, user, code)
	}
	left, err := s.cfg.DB.UseBackupCode(ctx, user, hash)
	if err == nil {
		s.cfg.DB.QueueSecurityNotice(ctx, user, persistence.EmailBackupCodeUsed, strconv.Itoa(left))
	}
	return err
}

// useAppCode counts failures with the account, so that no new login, address, node or password allows more guesses.
func (s *Service) useAppCode(ctx context.Context, user protocol.UserID, code string) error {
	app, err := s.cfg.DB.AttemptCode(ctx, user, func(app *persistence.AuthenticatorApp) error {
		now, delay := s.cfg.Now(), otp.Delay(app.Failures)
		if wait := app.FailedAt.Time().Add(delay).Sub(now); delay > 0 && wait > 0 {
			return &protocol.Error{
				Code: protocol.CodeRateLimited, Reason: protocol.ReasonTooManyCodes, RetryAfter: wait,
				Message: "Too many incorrect codes. Try again later, or use a backup code.",
			}
		}
		secret, err := s.cfg.DB.Decrypt(totpPurpose, user.String(), app.EncryptedSecret)
		if err != nil {
			return err
		}
		if step, ok := otp.Secret(secret).Match(code, now, app.LastStep); ok {
			app.LastStep, app.Failures = step, 0
		} else {
			app.Failures, app.FailedAt = app.Failures+1, protocol.InstantOf(now)
		}
		return nil
	})
	if err != nil || app.Failures == 0 {
		return err
	}
	if app.Failures == otp.FreeAttempts {
		s.cfg.DB.QueueSecurityNotice(ctx, user, persistence.EmailTooManyWrongCodes, "")
	}
	return protocol.ErrCodeIncorrect
}

func authenticatorSetupKey(c protocol.Caller) persistence.ChallengeKey {
	return persistence.ChallengeKey{Purpose: "authenticator setup", Token: c.Session.String()}
}

func (s *Service) beginAuthenticator(ctx context.Context, r *Request, _ *protocol.None) (*Reply, error) {
	account, err := s.cfg.DB.LoginByID(ctx, r.Caller.UserID)
	if err != nil {
		return nil, err
	}
	settings, err := s.perform(ctx, r, &protocol.InstancePublic.Operation)
	if err != nil {
		return nil, err
	}
	secret := otp.NewSecret()
	encrypted, err := s.cfg.DB.Encrypt(totpPurpose, account.ID.String(), secret)
	if err != nil {
		return nil, err
	}
	err = s.cfg.DB.StoreChallenge(ctx, authenticatorSetupKey(r.Caller), persistence.Challenge{User: account.ID, State: encrypted}, s.now())
	uri := secret.URI(settings.(*protocol.PublicSettings).Name, account.Username)
	return replyWith(protocol.AuthenticatorSetup{Secret: secret.Base32(), URI: uri}, err)
}

func (s *Service) addAuthenticator(ctx context.Context, r *Request, req *protocol.AddAuthenticator) (*Reply, error) {
	key := authenticatorSetupKey(r.Caller)
	setup, err := s.cfg.DB.Challenge(ctx, key, s.now())
	if err != nil {
		return nil, err
	}
	secret, err := s.cfg.DB.Decrypt(totpPurpose, r.Caller.UserID.String(), setup.State)
	if err != nil {
		return nil, err
	}
	step, ok := otp.Secret(secret).Match(req.Code, s.cfg.Now(), 0)
	if !ok {
		return nil, protocol.ErrCodeIncorrect
	}
	if _, err := s.cfg.DB.TakeChallenge(ctx, key, s.now()); err != nil {
		return nil, err
	}
	return s.enroll(ctx, r, persistence.EmailAuthenticatorAdded, "", func(e persistence.Enrollment) (bool, error) {
		return s.cfg.DB.AddAuthenticator(ctx, e, persistence.AuthenticatorApp{EncryptedSecret: setup.State, LastStep: step})
	})
}

func (s *Service) removeAuthenticator(ctx context.Context, r *Request, _ *protocol.None) (*Reply, error) {
	err := s.cfg.DB.RemoveAuthenticator(ctx, r.Caller.UserID)
	if err == nil {
		s.publishFactorChange(ctx, r, r.Caller.UserID, persistence.EmailAuthenticatorRemoved, "")
	}
	return successUnless(err)
}

func (s *Service) replaceBackupCodes(ctx context.Context, r *Request, _ *protocol.None) (*Reply, error) {
	codes, hashes := otp.NewBackupCodes()
	if err := s.cfg.DB.ReplaceBackupCodes(ctx, r.Caller.UserID, hashes); err != nil {
		return nil, err
	}
	s.cfg.DB.QueueSecurityNotice(ctx, r.Caller.UserID, persistence.EmailBackupCodesReplaced, "")
	return &Reply{Body: protocol.BackupCodes{Codes: codes}}, nil
}
