package service

import (
	"context"

	"github.com/rookery-chat/rookery/actors/service/sso"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.SSOStart, (*Service).startSSO)
	atEdge(protocol.SSOStartOwn, (*Service).startOwnSSO)
	atEdge(protocol.SSOFinishOwn, (*Service).finishOwnSSO)
	atEdge(protocol.SSOIdentities, (*Service).ssoIdentities)
	atEdge(protocol.SSOUnlink, (*Service).unlinkSSO)
}

var (
	errNotLinked    = protocol.Forbidden(protocol.ReasonSSONotLinked, "No account here is linked to this account at the identity provider")
	errOtherAccount = protocol.Forbidden(protocol.ReasonSSOOtherAccount, "This account at the identity provider is not linked to yours")
)

func (s *Service) startSSO(c command[protocol.StartSSO]) (protocol.SSOAttempt, error) {
	ticket := ssoTicket{ProviderID: c.Req.ProviderID, Purpose: protocol.SSOForLogin, InviteCode: c.Req.InviteCode}
	return s.startAttempt(c, protocol.SessionID{}, ticket)
}

// IdentifyBySSO finishes an attempt to log in. It finds or creates the account and updates its roles. Package login
// then decides whether the user gets a session.
func (s *Service) IdentifyBySSO(ctx context.Context, req protocol.FinishSSO) (login protocol.SSOLoginResult, err error) {
	r, err := s.finishAttempt(ctx, protocol.SessionID{}, req)
	if err != nil {
		return login, err
	}
	isNew := r.identity.User.IsZero()
	switch {
	case r.ticket.Purpose != protocol.SSOForLogin:
		err = sso.ErrAttemptInvalid
	case isNew && !r.provider.AllowsRegistration:
		err = errNotLinked
	case r.provider.IsDiscord() && isNew && r.ticket.InviteCode != "":
		r.identity, err = s.arriveOrRegister(ctx, r)
	case r.provider.IsDiscord():
		r.identity, err = s.arrive(ctx, r.identity.User, r)
	case isNew:
		r.identity, err = s.registerBySSO(ctx, r)
	}
	if err != nil {
		return login, err
	}
	login = protocol.SSOLoginResult{User: r.identity.User, IsNew: isNew, IsDiscord: r.provider.IsDiscord()}
	return login, s.syncMappedRoles(ctx, r.identity, r.roles)
}

func (s *Service) registerBySSO(ctx context.Context, r ssoResult) (identity persistence.Identity, err error) {
	register := &protocol.RegisterBySSO{ID: protocol.NewID[protocol.UserID](), InviteCode: r.ticket.InviteCode, Profile: r.profile}
	_, refusal := s.cfg.Cluster.Ask(ctx, string(protocol.KindInstance), protocol.InstanceKey, register)
	identity, err = s.cfg.DB.UseIdentity(ctx, r.profile) // also after a refusal, in case another tab has registered first
	switch {
	case err != nil || !identity.User.IsZero():
		return identity, err
	case refusal == nil, r.ticket.InviteCode == "" && protocol.HasCode(refusal, protocol.CodeNotFound): // an invite is needed
		return identity, errNotLinked
	}
	return identity, refusal
}

func (s *Service) startOwnSSO(c command[protocol.StartOwnSSO]) (protocol.SSOAttempt, error) {
	if c.Req.Purpose == protocol.SSOForLink {
		if err := s.cfg.DB.CheckReauthenticated(c, c.Caller, now()); err != nil {
			return protocol.SSOAttempt{}, err
		}
	}
	if c.Caller.Session.IsZero() { // the command line; its ticket would pass for that of a login
		return protocol.SSOAttempt{}, protocol.ErrForbidden
	}
	return s.startAttempt(c, c.Caller.Session, ssoTicket{ProviderID: c.Req.ProviderID, Purpose: c.Req.Purpose})
}

func (s *Service) finishOwnSSO(c command[protocol.FinishSSO]) (protocol.Success, error) {
	r, err := s.finishAttempt(c, c.Caller.Session, c.Req)
	switch {
	case err != nil:
	case r.ticket.Purpose == protocol.SSOForLink:
		err = s.linkSSO(c, c.Caller.UserID, r)
	case r.ticket.Purpose == protocol.SSOForReauthentication:
		err = s.reauthenticateBySSO(c, c.Caller, r)
	default:
		err = sso.ErrAttemptInvalid
	}
	return protocol.Success{Success: true}, err
}

func (s *Service) linkSSO(ctx context.Context, user protocol.UserID, r ssoResult) (err error) {
	isNew := r.identity.User != user
	if r.provider.IsDiscord() {
		r.identity, err = s.arrive(ctx, user, r)
	} else if isNew {
		r.identity = persistence.Identity{ID: protocol.NewID[protocol.AnyID](), User: user}
		err = s.cfg.DB.LinkIdentity(ctx, r.identity, r.profile, now())
	}
	if err != nil {
		return err
	}
	if isNew {
		s.cfg.DB.QueueSecurityNotice(ctx, user, persistence.EmailProviderLinked, r.provider.Name)
	}
	return s.syncMappedRoles(ctx, r.identity, r.roles)
}

func (s *Service) reauthenticateBySSO(ctx context.Context, caller protocol.Caller, r ssoResult) error {
	if r.identity.User != caller.UserID {
		return errOtherAccount
	}
	if err := s.syncMappedRoles(ctx, r.identity, r.roles); err != nil {
		return err
	}
	return s.cfg.DB.Reauthenticate(ctx, caller.UserID, caller.Session, now())
}

func (s *Service) ssoIdentities(c command[protocol.None]) ([]protocol.SSOIdentity, error) {
	return s.cfg.DB.SSOIdentities(c, c.Caller.UserID)
}

// unlinkSSO removes the mapped roles first, because nothing could take them away once the identity is deleted.
func (s *Service) unlinkSSO(c command[protocol.UnlinkSSO]) (done protocol.Success, err error) {
	identity := persistence.Identity{ID: c.Req.ID, User: c.Caller.UserID}
	if err := s.cfg.DB.CheckUnlink(c, identity, s.cfg.PasskeyDomain); err != nil {
		return done, err
	}
	if err := s.syncMappedRoles(c, identity, sso.Roles{}); err != nil {
		return done, err
	}
	providerName, err := s.cfg.DB.UnlinkIdentity(c, identity, s.cfg.PasskeyDomain)
	if err != nil {
		return done, err
	}
	s.cfg.DB.QueueSecurityNotice(c, identity.User, persistence.EmailProviderUnlinked, providerName)
	return protocol.Success{Success: true}, nil
}
