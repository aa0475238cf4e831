package login

import (
	"cmp"
	"context"
	"time"

	"github.com/rookery-chat/rookery/httpapi/login/otp"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	register(protocol.AccountFactors, (*Service).listFactors)
	register(protocol.AccountFactorsOf, (*Service).getUserFactors)
	register(protocol.AccountRemoveFactors, (*Service).removeUserFactors)
	register(protocol.InstanceFactorPolicy, (*Service).getFactorPolicy)
	register(protocol.InstanceRequireFactor, (*Service).setFactorPolicy)
}

func (s *Service) listFactors(ctx context.Context, r *Request, _ *protocol.None) (*Reply, error) {
	factors, err := s.cfg.DB.Factors(ctx, r.Caller.UserID)
	if err != nil {
		return nil, err
	}
	factors.PasskeyDomain = s.passkeys.Domain()
	const margin = time.Minute // for the request that follows
	factors.IsLoginStale, err = s.cfg.DB.IsLoginStale(ctx, r.Caller, protocol.InstantOf(s.cfg.Now().Add(margin)))
	return replyWith(factors, err)
}

// enroll adds a factor to the caller's account with store. If it is the first one, the reply has backup codes.
func (s *Service) enroll(
	ctx context.Context, r *Request, notice persistence.EmailKind, name string, store func(persistence.Enrollment) (isFirst bool, err error),
) (*Reply, error) {
	user, session := r.Caller.UserID, r.Caller.Session
	codes, hashes := otp.NewBackupCodes()
	isFirst, err := store(persistence.Enrollment{User: user, Session: session, BackupCodes: hashes, At: s.now()})
	if err != nil {
		return nil, err
	}
	s.publishFactorChange(ctx, r, user, notice, name)
	if !isFirst {
		return &Reply{Body: protocol.BackupCodes{Codes: []string{}}}, nil
	}
	s.publishSessionEnd(ctx, r, user, protocol.EndSessions{Except: session, Reason: protocol.EndRevoked})
	return &Reply{Body: protocol.BackupCodes{Codes: codes}}, nil
}

// publishFactorChange notifies a user of an added or removed factor, and makes all nodes reconsider Caller.LacksFactor.
func (s *Service) publishFactorChange(ctx context.Context, r *Request, user protocol.UserID, notice persistence.EmailKind, name string) {
	s.cfg.DB.QueueSecurityNotice(ctx, user, notice, name)
	accounts, err := s.cfg.DB.UserWithBots(ctx, user)
	if err != nil {
		s.logProblem(ctx, r, "the bots of a user could not be listed; all accounts are reloaded instead", err)
		accounts = []protocol.UserID{protocol.Everybody}
	}
	for _, account := range accounts {
		if err := s.cfg.Auth.InvalidateAccount(ctx, account); err != nil {
			s.logProblem(ctx, r, "a node has not confirmed a changed factor, and may notice it some seconds later", err)
			return
		}
	}
}

func (s *Service) getUserFactors(ctx context.Context, _ *Request, req *protocol.GetUserFactors) (*Reply, error) {
	hasFactor, err := s.cfg.DB.HasFactor(ctx, req.ID)
	return replyWith(protocol.UserFactors{Enabled: hasFactor}, err)
}

func (s *Service) removeUserFactors(ctx context.Context, r *Request, req *protocol.RemoveUserFactors) (*Reply, error) {
	account, err := s.cfg.DB.AccountState(ctx, req.ID, s.now())
	switch {
	case err != nil:
		return nil, err
	case r.Caller.Operator:
		return successUnless(s.rescue(ctx, r, req.ID))
	case req.ID == r.Caller.UserID:
		return nil, protocol.Forbidden(protocol.ReasonTargetIsSelf, "Remove your own factors in your security settings")
	case account.Outranks(r.Caller):
		return nil, protocol.ErrForbidden
	}
	if err = s.cfg.DB.RemoveFactors(ctx, req.ID, s.now()); err == nil {
		err = s.confirmSessionEnd(ctx, r, req.ID, protocol.EndSessions{Reason: protocol.EndRevoked})
		s.publishFactorChange(ctx, r, req.ID, persistence.EmailFactorsReset, "")
	}
	return successUnless(err)
}

// rescue is removeUserFactors for the command line. The account may be stolen, so it also loses every other credential, at the
// same moment: a thief's password must never work without the factor.
func (s *Service) rescue(ctx context.Context, r *Request, user protocol.UserID) error {
	bots, err := s.cfg.DB.RescueAccount(ctx, user, s.now())
	if err != nil {
		return err
	}
	for _, account := range append(bots, user) {
		err = cmp.Or(err, s.confirmSessionEnd(ctx, r, account, protocol.EndSessions{Reason: protocol.EndRevoked}))
	}
	return err
}

func (s *Service) getFactorPolicy(ctx context.Context, _ *Request, _ *protocol.None) (*Reply, error) {
	return replyWith(s.cfg.DB.FactorPolicy(ctx))
}

func (s *Service) setFactorPolicy(ctx context.Context, r *Request, policy *protocol.FactorPolicy) (*Reply, error) {
	hasFactor, err := s.cfg.DB.HasFactor(ctx, r.Caller.UserID)
	if err != nil {
		return nil, err
	}
	if policy.Required && !hasFactor { // the caller couldn't turn it off again
		return nil, protocol.Conflict(protocol.ReasonOwnFactorMissing, "Set up two-factor authentication for your own account first")
	}
	if err := s.cfg.DB.SetFactorPolicy(ctx, *policy); err != nil {
		return nil, err
	}
	return replyWith(policy, s.cfg.Auth.InvalidateAccount(ctx, protocol.Everybody))
}
