package service

import (
	"context"
	"crypto/sha256"

	"github.com/rookery-chat/rookery/protocol"
)

// No plaintext password may reach an actor. These handlers verify the caller's current password, and replace a new one
// by its hash, because hashing is too slow for an actor.

func init() {
	beforeActor(protocol.UserRegister, (*Service).prepareRegistration)
	beforeActor(protocol.OnboardingSetup, (*Service).prepareSetup)
	beforeActor(protocol.AccountPassword, (*Service).preparePasswordChange)
	beforeActor(protocol.AccountReset, (*Service).preparePasswordReset)
	beforeActor(protocol.AccountDelete, (*Service).confirmDeletion)
	beforeActor(protocol.AccountErase, (*Service).confirmErasure)
}

var errNoPassword = protocol.Invalid([]protocol.FieldError{{Field: "currentPassword", Rule: "isNotEmpty", Message: "currentPassword should not be empty"}})

// Hasher hashes and verifies passwords. *auth.Passwords is one.
type Hasher interface {
	// Hash returns the hash of a new password. It refuses passwords that are too long.
	Hash(ctx context.Context, password string) (string, error)
	// Verify reports whether a password matches the hash. renew means that the hash is outdated and should be replaced.
	Verify(ctx context.Context, hash, password string) (ok, renew bool, err error)
}

func (s *Service) prepareRegistration(c command[protocol.RegisterUser]) error {
	return s.hashInto(c, c.Req.Username, &c.Req.Password, &c.Req.Hash, c.Invalid)
}

func (s *Service) prepareSetup(c command[protocol.SetupInstance]) error {
	return s.hashInto(c, c.Req.AdminUsername, &c.Req.AdminPassword, &c.Req.Hash, c.Invalid)
}

func (s *Service) confirmDeletion(c command[protocol.DeleteOwnAccount]) error {
	_, err := s.verifyOwnPassword(c, c.Caller, &c.Req.CurrentPassword, c.Invalid)
	return err
}

func (s *Service) confirmErasure(c command[protocol.EraseOwnAccount]) error {
	_, err := s.verifyOwnPassword(c, c.Caller, &c.Req.CurrentPassword, c.Invalid)
	return err
}

// preparePasswordChange verifies the current password and hashes the new one. VerifiedHash is the stored hash that was
// checked. The user actor refuses the command if the stored hash has changed since then.
func (s *Service) preparePasswordChange(c command[protocol.ChangePassword]) (err error) {
	if c.Req.VerifiedHash, err = s.verifyOwnPassword(c, c.Caller, &c.Req.CurrentPassword, c.Invalid); err != nil {
		return err
	}
	account, err := s.cfg.DB.LoginByID(c, c.Caller.UserID)
	if err != nil {
		return err
	}
	return s.hashInto(c, account.Username, &c.Req.NewPassword, &c.Req.Hash, c.Invalid)
}

// preparePasswordReset replaces the link's token and the new password by their hashes. It refuses unknown or used links.
func (s *Service) preparePasswordReset(c command[protocol.ResetPassword]) (err error) {
	c.Req.TokenHash = sha256.Sum256([]byte(c.Req.Token))
	c.Req.Token = ""
	var username string
	if c.Invalid == nil {
		if username, err = s.cfg.DB.UsernameOfReset(c, c.Req.TokenHash); err != nil {
			return err
		}
		if username == "" {
			return protocol.BadRequest(protocol.ReasonResetLinkInvalid, "Invalid or expired reset link")
		}
	}
	return s.hashInto(c, username, &c.Req.NewPassword, &c.Req.Hash, c.Invalid)
}

// hashInto empties *password. Unless the request is invalid, it checks the new password and stores its hash in *hash.
func (s *Service) hashInto(ctx context.Context, username string, password, hash *string, invalid *protocol.Error) (err error) {
	plain := *password
	*password = ""
	if invalid != nil {
		return nil //nolint:nilerr // the actor reports it, after it has checked the permission
	}
	if err = protocol.CheckNewPassword(plain, username); err == nil {
		*hash, err = s.cfg.Passwords.Hash(ctx, plain)
	}
	return err
}

// verifyOwnPassword checks that *password is the caller's current password, and returns the stored hash. It always
// empties *password. If the request is invalid, it checks nothing and returns the validation error.
func (s *Service) verifyOwnPassword(ctx context.Context, caller protocol.Caller, password *string, invalid *protocol.Error) (string, error) {
	plain := *password
	*password = ""
	if invalid != nil { // the caller may see the validation error at once, because users need no permission to change their own account
		return "", invalid
	}
	hash, err := s.cfg.DB.PasswordHash(ctx, caller.UserID)
	switch {
	case err != nil:
		return "", err
	case hash == "": // the account was created by single sign-on
		return "", s.cfg.DB.CheckReauthenticated(ctx, caller, now())
	case plain == "":
		return "", errNoPassword
	}
	ok, _, err := s.cfg.Passwords.Verify(ctx, hash, plain) // renew is ignored: the hash will be replaced or deleted
	if err == nil && !ok {
		err = protocol.ErrPasswordIncorrect
	}
	return hash, err
}
