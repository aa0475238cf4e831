package service

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"

	"github.com/rookery-chat/rookery/actors/service/sso"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const ssoTicketPurpose = "sso attempt"

var (
	errProviderFailed = protocol.Unavailable(protocol.ReasonSSOProviderFailed, "The identity provider is unreachable or misconfigured")
	errClaimMissing   = protocol.Forbidden(protocol.ReasonSSONotAllowed, "This account at the identity provider has no access to this server")
)

// ssoTicket is the content of protocol.SSOAttempt.Ticket. It can be decrypted only for the session that has started
// the attempt, which is the zero session for a login.
type ssoTicket struct {
	sso.Attempt
	ProviderID protocol.AnyID
	Purpose    string
	InviteCode string
}

// ssoResult is a finished attempt.
type ssoResult struct {
	ticket   ssoTicket
	provider sso.Provider
	profile  protocol.SSOProfile
	roles    sso.Roles
	identity persistence.Identity // zero: no account is linked
	guilds   sso.Memberships      // only from Discord
}

func (s *Service) startAttempt(ctx context.Context, session protocol.SessionID, ticket ssoTicket) (started protocol.SSOAttempt, err error) {
	provider, err := s.withClientSecret(s.cfg.DB.EnabledSSOProvider(ctx, ticket.ProviderID))
	if err != nil {
		return started, err
	}
	mustBeFresh := ticket.Purpose == protocol.SSOForReauthentication
	if ticket.Attempt, started.URL, err = s.sso.Start(ctx, provider, s.redirectPrefix(ctx)+provider.Slug, mustBeFresh); err != nil {
		return started, s.providerError(provider, err)
	}
	plain, _ := json.Marshal(ticket) // cannot fail
	encrypted, err := s.cfg.DB.Encrypt(ssoTicketPurpose, session.String(), plain)
	started.State, started.Ticket = ticket.State, base64.RawURLEncoding.EncodeToString(encrypted)
	return started, err
}

func (s *Service) finishAttempt(ctx context.Context, session protocol.SessionID, req protocol.FinishSSO) (r ssoResult, err error) {
	encrypted, _ := base64.RawURLEncoding.DecodeString(req.Ticket) // Decrypt refuses what is left of a malformed ticket
	plain, err := s.cfg.DB.Decrypt(ssoTicketPurpose, session.String(), encrypted)
	if err != nil || json.Unmarshal(plain, &r.ticket) != nil {
		return r, sso.ErrAttemptInvalid
	}
	if r.provider, err = s.withClientSecret(s.cfg.DB.EnabledSSOProvider(ctx, r.ticket.ProviderID)); err != nil {
		return r, err
	}
	var claims sso.Claims
	if r.provider.IsDiscord() {
		claims, r.guilds, err = s.sso.FinishDiscord(ctx, r.provider, r.ticket.Attempt, req.CallbackURL, func(ctx context.Context, user string) ([]string, error) {
			if r.ticket.Purpose != protocol.SSOForLogin && r.ticket.Purpose != protocol.SSOForLink {
				return nil, nil
			}
			return s.cfg.DB.AwaitingGuilds(ctx, user)
		})
	} else {
		claims, err = s.sso.Finish(ctx, r.provider, r.ticket.Attempt, req.CallbackURL)
	}
	if err != nil {
		return r, s.providerError(r.provider, err)
	}
	r.profile, r.roles = claims.Profile(r.provider.Issuer), claims.Roles(r.provider.RoleMappings)
	if r.identity, err = s.cfg.DB.UseIdentity(ctx, r.profile); err != nil || r.ticket.Purpose == protocol.SSOForErasure {
		return r, err
	}
	if claims.IsWithheld(r.provider.RequiredClaim) {
		return r, s.providerError(r.provider, errors.New("the provider has withheld the required claim; the user may be in too many groups"))
	}
	if len(r.roles.Undecided) > 0 {
		s.cfg.Log.Warn("the identity provider has withheld a claim, so its roles stay as they are; the user may be in too many groups",
			"provider", r.provider.Slug, "user", r.identity.User)
	}
	if r.provider.RequiredClaim != "" && !claims.Has(r.provider.RequiredClaim, r.provider.RequiredValue) {
		if err := s.syncMappedRoles(ctx, r.identity, sso.Roles{}); err != nil { // the user may still have a session or a password
			return r, err
		}
		return r, errClaimMissing
	}
	return r, nil
}

// providerError logs an error that is for the operator, and returns the one for the user.
func (s *Service) providerError(provider sso.Provider, err error) error {
	if refusal, ok := errors.AsType[*protocol.Error](err); ok {
		return refusal
	}
	s.cfg.Log.Warn("single sign-on failed; test the identity provider in the server settings", "provider", provider.Slug, "error", sso.Diagnosis(err))
	return errProviderFailed
}
