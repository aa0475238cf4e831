package service

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Mailer is the part of *email.Sender that handlers need. Other emails than the test are queued in the database.
type Mailer interface {
	Status(ctx context.Context) (protocol.EmailStatus, error)
	SendTest(ctx context.Context, to persistence.EmailRecipient) (protocol.TestEmailResult, error)
	IsEnabled() bool
	SaveSettings(ctx context.Context, req protocol.SaveEmailSettings, base *protocol.Base) error
	DeleteSettings(ctx context.Context) error
}

const (
	// forgotPasswordDelay is much longer than queuing an email, so that the time of the reply doesn't reveal an account.
	forgotPasswordDelay = 300 * time.Millisecond
	testEmailTimeout    = 9 * time.Second // shorter than the operation's deadline, so that the caller learns what has failed
)

func init() {
	atEdge(protocol.EmailGet, func(s *Service, c command[protocol.None]) (protocol.AccountEmail, error) {
		return s.cfg.DB.AccountEmail(c, c.Caller.UserID)
	})
	changesOwnEmail(protocol.EmailSet, func(db *persistence.DB, c command[protocol.SetEmail]) error {
		return db.RequestEmailConfirmation(c, emailRecipient(c.Caller.UserID, c.Req))
	})
	changesOwnEmail(protocol.EmailSetSummary, func(db *persistence.DB, c command[protocol.SetEmailSummary]) error {
		return db.SetEmailSummary(c, c.Caller.UserID, c.Req.Summary)
	})
	changesOwnEmail(protocol.EmailRemove, func(db *persistence.DB, c command[protocol.None]) error {
		return db.RemoveEmail(c, c.Caller.UserID)
	})
	changesOwnEmail(protocol.EmailCancel, func(db *persistence.DB, c command[protocol.None]) error {
		return db.CancelEmailConfirmation(c, c.Caller.UserID)
	})
	changesOwnEmail(protocol.EmailSetLanguage, func(db *persistence.DB, c command[protocol.SetEmailLanguage]) error {
		_, err := db.SetLanguage(c, c.Caller.UserID, protocol.SetLanguage{Language: c.Req.Language})
		return err
	})
	atEdge(protocol.EmailConfirm, (*Service).confirmEmail)
	atEdge(protocol.EmailForgotPassword, (*Service).forgotPassword)
	atEdge(protocol.EmailResetPassword, (*Service).resetPasswordByEmail)
	atEdge(protocol.EmailStatusGet, (*Service).emailStatus)
	atEdge(protocol.EmailTest, (*Service).sendTestEmail)
	atEdge(protocol.EmailSaveSettings, func(s *Service, c command[protocol.SaveEmailSettings]) (protocol.Success, error) {
		return protocol.Success{Success: true}, s.cfg.Email.SaveSettings(c, c.Req, c.Base)
	})
	atEdge(protocol.EmailDeleteSettings, func(s *Service, c command[protocol.None]) (protocol.Success, error) {
		return protocol.Success{Success: true}, s.cfg.Email.DeleteSettings(c)
	})
	afterActor(protocol.UserRegister, (*Service).confirmRegisteredEmail)
}

// changesOwnEmail registers a handler whose reply is the caller's address after the change.
func changesOwnEmail[Req any](op *protocol.Op[Req, protocol.AccountEmail], change func(*persistence.DB, command[Req]) error) {
	atEdge(op, func(s *Service, c command[Req]) (protocol.AccountEmail, error) {
		if err := change(s.cfg.DB, c); err != nil {
			return protocol.AccountEmail{}, err
		}
		return s.cfg.DB.AccountEmail(c, c.Caller.UserID)
	})
}

func emailRecipient(user protocol.UserID, req protocol.SetEmail) persistence.EmailRecipient {
	return persistence.EmailRecipient{User: user, Address: req.Email, Language: req.Language}
}

// confirmRegisteredEmail sends a confirmation link to a new user. Clients of Semaphore Chat can't ask for one later.
func (s *Service) confirmRegisteredEmail(c command[protocol.RegisterUser], user *protocol.PublicUser) (*protocol.PublicUser, error) {
	if !s.cfg.Email.IsEnabled() || c.Req.Email == nil || *c.Req.Email == "" {
		return user, nil
	}
	if err := s.cfg.DB.RequestEmailConfirmation(c, emailRecipient(user.ID, protocol.SetEmail{Email: *c.Req.Email})); err != nil {
		s.cfg.Log.Warn("a new user gets no link to confirm their email address", "user", user.ID, "error", err)
	}
	return user, nil
}

func (s *Service) confirmEmail(c command[protocol.ConfirmEmail]) (protocol.Success, error) {
	return protocol.Success{Success: true}, s.cfg.DB.ConfirmEmail(c, c.Caller.UserID, sha256.Sum256([]byte(c.Req.Token)))
}

func (s *Service) forgotPassword(c command[protocol.ForgotPassword]) (protocol.Text, error) {
	if !s.cfg.Email.IsEnabled() {
		return protocol.Text{Message: "This server doesn't send email. Ask a server admin for a reset link."}, nil
	}
	replyAt := time.After(forgotPasswordDelay)
	err := s.cfg.DB.RequestPasswordReset(c, c.Req.Email)
	<-replyAt
	return protocol.Text{Message: "If an account has confirmed this address, a reset link is on its way."}, err
}

func (s *Service) resetPasswordByEmail(c command[protocol.ResetPassword]) (protocol.Text, error) {
	body, _ := json.Marshal(c.Req) // cannot fail
	_, err := s.dispatcher.Do(c, &protocol.AccountReset.Operation, c.Caller, protocol.Input{Body: body})
	return protocol.Text{Message: "Password changed. Log in with your new password."}, err
}

func (s *Service) emailStatus(c command[protocol.None]) (protocol.EmailStatus, error) {
	return s.cfg.Email.Status(c)
}

func (s *Service) sendTestEmail(c command[protocol.SendTestEmail]) (protocol.TestEmailResult, error) {
	if s.cfg.DB.IsCopy() {
		return protocol.TestEmailResult{Answer: persistence.CopySendsNoEmail}, nil
	}
	own, err := s.cfg.DB.Language(c, c.Caller.UserID)
	if err != nil {
		return protocol.TestEmailResult{}, err
	}
	c.Req.Language = cmp.Or(c.Req.Language, own)
	ctx, cancel := context.WithTimeout(c, testEmailTimeout)
	defer cancel()
	return s.cfg.Email.SendTest(ctx, emailRecipient(c.Caller.UserID, protocol.SetEmail(c.Req)))
}
