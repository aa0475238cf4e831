package dispatch

import (
	"context"
	"crypto/sha256"

	"github.com/rookery-chat/rookery/protocol"
)

// Hasher hashes and verifies passwords. *auth.Passwords is one.
type Hasher interface {
	// Hash returns the hash of a new password. It refuses passwords that are too long.
	Hash(ctx context.Context, password string) (string, error)
	// Verify reports whether a password matches the hash. renew means that the hash is outdated and should be replaced.
	Verify(ctx context.Context, hash, password string) (ok, renew bool, err error)
}

// hashPasswords removes all plaintext passwords from a command. It replaces a new password by its hash, because hashing
// is too slow for an actor. If the command includes the caller's current password, it verifies that password.
func (d *Dispatcher) hashPasswords(ctx context.Context, msg any) error {
	switch cmd := msg.(type) {
	case *protocol.Command[protocol.RegisterUser]:
		return d.hashInto(ctx, &cmd.Req.Password, &cmd.Req.Hash, cmd.Invalid)
	case *protocol.Command[protocol.ChangePassword]:
		return d.preparePasswordChange(ctx, cmd)
	case *protocol.Command[protocol.DeleteAccount]:
		_, err := d.verifyOwnPassword(ctx, cmd.Caller, &cmd.Req.CurrentPassword, cmd.Invalid)
		return err
	case *protocol.Command[protocol.EraseAccount]:
		_, err := d.verifyOwnPassword(ctx, cmd.Caller, &cmd.Req.CurrentPassword, cmd.Invalid)
		return err
	case *protocol.Command[protocol.ResetPassword]:
		return d.preparePasswordReset(ctx, cmd)
	case *protocol.Command[protocol.SetupInstance]:
		return d.hashInto(ctx, &cmd.Req.AdminPassword, &cmd.Req.Hash, cmd.Invalid)
	}
	return nil
}

// hashInto empties *password. It stores the hash of the password in *hash, unless the request has a fault.
func (d *Dispatcher) hashInto(ctx context.Context, password, hash *string, fault *protocol.Error) (err error) {
	if fault == nil {
		*hash, err = d.cfg.Passwords.Hash(ctx, *password)
	}
	*password = ""
	return err
}

// preparePasswordChange verifies the current password and hashes the new one. VerifiedHash is the stored hash that was
// checked. The user actor refuses the command if the stored hash has changed since then.
func (d *Dispatcher) preparePasswordChange(ctx context.Context, cmd *protocol.Command[protocol.ChangePassword]) (err error) {
	if cmd.Req.VerifiedHash, err = d.verifyOwnPassword(ctx, cmd.Caller, &cmd.Req.CurrentPassword, cmd.Invalid); err != nil {
		return err
	}
	cmd.Req.EndOwnLogin = true // log out the caller too; package operation then gives them new tokens
	return d.hashInto(ctx, &cmd.Req.NewPassword, &cmd.Req.Hash, cmd.Invalid)
}

// verifyOwnPassword checks that *password is the caller's current password, and returns the stored hash. It always
// empties *password. If the request has a fault, it checks nothing and returns the fault.
func (d *Dispatcher) verifyOwnPassword(ctx context.Context, caller protocol.Caller, password *string, fault *protocol.Error) (string, error) {
	plain := *password
	*password = ""
	if fault != nil { // the caller may see the fault at once, because users need no permission to change their own account
		return "", fault
	}
	hash, err := d.cfg.DB.PasswordHash(ctx, caller.UserID)
	if err != nil {
		return "", err
	}
	ok, _, err := d.cfg.Passwords.Verify(ctx, hash, plain) // renew is ignored: the hash will be replaced or deleted
	if err == nil && !ok {
		err = protocol.Forbidden(protocol.ReasonPasswordIncorrect, "Current password is incorrect")
	}
	return hash, err
}

// preparePasswordReset replaces the link's token and the new password by their hashes. It refuses unknown or used links.
func (d *Dispatcher) preparePasswordReset(ctx context.Context, cmd *protocol.Command[protocol.ResetPassword]) error {
	cmd.Req.TokenHash = sha256.Sum256([]byte(cmd.Req.Token))
	cmd.Req.Token = ""
	if cmd.Invalid == nil {
		linkExists, err := d.cfg.DB.ResetPending(ctx, cmd.Req.TokenHash)
		if err != nil {
			return err
		}
		if !linkExists {
			return protocol.BadRequest(protocol.ReasonResetLinkInvalid, "Invalid or expired reset link")
		}
	}
	return d.hashInto(ctx, &cmd.Req.NewPassword, &cmd.Req.Hash, cmd.Invalid)
}
