package service

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/rookery-chat/rookery/actors/service/sso"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.ArrivalList, (*Service).listMovedCommunities)
	atEdge(protocol.ArrivalInviteGet, (*Service).arrivalInvite)
	atEdge(protocol.ArrivalStartErasure, (*Service).startImportErasure)
	atEdge(protocol.ArrivalErase, (*Service).eraseImported)
}

func (s *Service) listMovedCommunities(c command[protocol.None]) ([]protocol.MovedCommunity, error) {
	return s.cfg.DB.MovedCommunities(c)
}

func (s *Service) arrivalInvite(c command[protocol.GetArrivalInvite]) (protocol.ArrivalInvite, error) {
	invite, member, err := s.cfg.DB.ArrivalInvite(c, c.Req.ID)
	if icon := invite.Community.Avatar; icon != nil {
		invite.Community.AvatarLink = &s.cfg.Files.Link(*icon, member, time.Now()).URL
	}
	return invite, err
}

// arrive returns the identity of an attempt at Discord. account is zero for a person who has none.
func (s *Service) arrive(ctx context.Context, account protocol.UserID, r ssoResult) (persistence.Identity, error) {
	switch isLinked := !account.IsZero() && account == r.identity.User; {
	case isLinked && len(r.guilds.Confirmed) == 0:
		return r.identity, nil
	case r.guilds.Err != nil && len(r.guilds.Confirmed) == 0:
		return r.identity, s.providerError(r.provider, r.guilds.Err)
	}
	request := &protocol.Arrive{Account: account, Profile: r.profile, Memberships: r.guilds.Confirmed}
	_, refusal := s.cfg.Cluster.Ask(ctx, string(protocol.KindInstance), protocol.InstanceKey, request)
	identity, err := s.cfg.DB.UseIdentity(ctx, r.profile) // also after a refusal, in case another tab has arrived first
	if err != nil || !identity.User.IsZero() && identity.User == cmp.Or(account, identity.User) {
		return identity, err
	}
	return identity, cmp.Or[error](refusal, errNotLinked)
}

// arriveOrRegister is arrive for a person with an invite, which admits them if the Discord server doesn't.
func (s *Service) arriveOrRegister(ctx context.Context, r ssoResult) (persistence.Identity, error) {
	identity, err := s.arrive(ctx, protocol.UserID{}, r)
	if err == nil { // the invite may be for another community; if it fails, they have still arrived
		in := protocol.Input{Path: map[string]string{"code": r.ticket.InviteCode}}
		_, _ = s.dispatcher.Do(ctx, &protocol.InviteAccept.Operation, protocol.Caller{UserID: identity.User}, in)
	}
	refusal, isRefused := errors.AsType[*protocol.Error](err)
	if !isRefused || refusal.Reason != protocol.ErrNotDiscordMember.Reason && refusal.Reason != protocol.ErrDiscordErased.Reason {
		return identity, err
	}
	if err := s.cfg.DB.CheckInvitedDiscordUser(ctx, r.profile.Subject, r.ticket.InviteCode); err != nil {
		return identity, err
	}
	if identity, err = s.registerBySSO(ctx, r); err != nil || refusal.Reason == protocol.ErrDiscordErased.Reason {
		return identity, err
	}
	claim := &protocol.Arrive{Account: identity.User, Profile: r.profile, IsInvited: true}
	if _, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindInstance), protocol.InstanceKey, claim); err != nil {
		s.cfg.Log.Warn("an invited user didn't get their messages from Discord; create a claim link", "user", identity.User, "error", err)
	}
	return identity, nil
}

func (s *Service) startImportErasure(c command[protocol.StartImportErasure]) (protocol.SSOAttempt, error) {
	return s.startAttempt(c, protocol.SessionID{}, ssoTicket{ProviderID: c.Req.ProviderID, Purpose: protocol.SSOForErasure})
}

func (s *Service) eraseImported(c command[protocol.FinishSSO]) (protocol.Success, error) {
	r, err := s.finishAttempt(c, protocol.SessionID{}, c.Req)
	if err != nil || r.ticket.Purpose != protocol.SSOForErasure || !r.provider.IsDiscord() {
		return protocol.Success{}, cmp.Or[error](err, sso.ErrAttemptInvalid)
	}
	return protocol.Success{Success: true}, s.cfg.DB.EraseDiscordUser(c, r.profile.Subject, now())
}
