package login

import (
	"context"

	"github.com/rookery-chat/rookery/httpapi/login/passkey"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	register(protocol.SessionPasskeyChallenge, (*Service).challengePasskey)
	register(protocol.SessionPasskey, (*Service).logInWithPasskey)
	register(protocol.AccountBeginPasskey, (*Service).beginPasskey)
	register(protocol.AccountAddPasskey, (*Service).addPasskey)
	register(protocol.AccountRenamePasskey, (*Service).renamePasskey)
	register(protocol.AccountRemovePasskey, (*Service).removePasskey)
}

func (s *Service) challengePasskey(ctx context.Context, _ *Request, req *protocol.GetPasskeyChallenge) (*Reply, error) {
	if req.Ticket == "" {
		return replyWith(s.passkeys.Challenge(ctx, passkey.OnlyStep()))
	}
	pending, err := s.cfg.DB.Challenge(ctx, ticketKey(req.Ticket), s.now())
	if err != nil {
		return nil, err
	}
	return replyWith(s.passkeys.Challenge(ctx, passkey.SecondStep(pending.User, req.Ticket)))
}

func (s *Service) logInWithPasskey(ctx context.Context, r *Request, req *protocol.PasskeyLogin) (*Reply, error) {
	user, err := s.passkeys.Verify(ctx, passkey.OnlyStep(), req.Passkey)
	if err != nil {
		return nil, err
	}
	account, err := s.cfg.DB.LoginByID(ctx, user)
	if err != nil {
		return nil, err
	}
	return s.finishLogin(ctx, r, account, proof{method: byPasskey, isMultiFactor: true})
}

func (s *Service) beginPasskey(ctx context.Context, r *Request, _ *protocol.BeginPasskey) (*Reply, error) {
	account, err := s.cfg.DB.LoginByID(ctx, r.Caller.UserID)
	if err != nil {
		return nil, err
	}
	return replyWith(s.passkeys.BeginRegistration(ctx, r.Caller, account.Username))
}

func (s *Service) addPasskey(ctx context.Context, r *Request, req *protocol.AddPasskey) (*Reply, error) {
	credential, err := s.passkeys.FinishRegistration(ctx, r.Caller, req.Passkey)
	if err != nil {
		return nil, err
	}
	return s.enroll(ctx, r, persistence.EmailPasskeyAdded, req.Name, func(e persistence.Enrollment) (bool, error) {
		return s.cfg.DB.AddPasskey(ctx, e, req.Name, s.passkeys.Domain(), credential)
	})
}

func (s *Service) renamePasskey(ctx context.Context, r *Request, req *protocol.RenamePasskey) (*Reply, error) {
	return successUnless(s.cfg.DB.RenamePasskey(ctx, r.Caller.UserID, req.ID, req.Name))
}

func (s *Service) removePasskey(ctx context.Context, r *Request, req *protocol.RemovePasskey) (*Reply, error) {
	name, err := s.cfg.DB.RemovePasskey(ctx, r.Caller.UserID, req.ID, s.passkeys.Domain())
	if err == nil {
		s.publishFactorChange(ctx, r, r.Caller.UserID, persistence.EmailPasskeyRemoved, name)
	}
	return successUnless(err)
}
