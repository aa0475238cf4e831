package service

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.InviteGet, (*Service).getInvite)
	atEdge(protocol.InviteList, (*Service).listInvites)
	atEdge(protocol.InvitePublic, (*Service).publicInvite)
	atEdge(protocol.InviteAccept, (*Service).acceptInvite)
	afterActor(protocol.CommunityInviteList, (*Service).communityInvites)
}

func (s *Service) getInvite(c command[protocol.GetInvite]) (protocol.Invite, error) {
	return s.cfg.DB.Invite(c, c.Req.Code)
}

func (s *Service) listInvites(c command[protocol.None]) ([]protocol.Invite, error) {
	if c.Caller.Owner {
		return s.cfg.DB.Invites(c, protocol.UserID{}) // the zero id selects the invites of all users
	}
	return s.cfg.DB.Invites(c, c.Caller.UserID)
}

// publicInvite returns an invite to anybody who has its code. A valid invite also describes the communities that it leads
// to. Only members may read a community's avatar, so AvatarLink is a signed link in the name of the invite's creator.
func (s *Service) publicInvite(c command[protocol.GetInvite]) (protocol.Invite, error) {
	invite, err := s.cfg.DB.InvitePublic(c, c.Req.Code)
	if err != nil {
		return invite, err
	}
	isValid := invite.IsOpen(now()) // not disabled, expired or used up
	for i := range invite.DefaultCommunities {
		community := invite.DefaultCommunities[i].Community
		if !isValid {
			invite.DefaultCommunities[i].Community = nil
		} else if community != nil && community.Avatar != nil && invite.CreatedByID != nil {
			community.AvatarLink = &s.cfg.Files.Link(*community.Avatar, *invite.CreatedByID, time.Now()).URL
		}
	}
	return invite, nil
}

// communityInvites returns the caller's invites that lead to a community.
func (s *Service) communityInvites(c command[protocol.ListCommunityInvites], _ *protocol.InvitesGrant) ([]protocol.Invite, error) {
	isRequested := func(to protocol.InviteCommunity) bool { return to.CommunityID == c.Req.CommunityID }
	leadsElsewhere := func(i protocol.Invite) bool { return !slices.ContainsFunc(i.DefaultCommunities, isRequested) }
	list, err := s.cfg.DB.Invites(c, c.Caller.UserID)
	return slices.DeleteFunc(list, leadsElsewhere), err
}

// acceptInvite adds the caller to the communities that an invite leads to, and returns their ids. It skips communities
// that have banned the caller. Repeated requests count as one use of the invite.
func (s *Service) acceptInvite(c command[protocol.AcceptInvite]) (protocol.AcceptedInvite, error) {
	accepted := protocol.AcceptedInvite{CommunityIDs: []protocol.CommunityID{}}
	communities, err := s.cfg.DB.AcceptInvite(c, c.Req.Code, c.Caller.UserID, now()) // checks bans, and counts the use
	if err != nil {
		return accepted, err
	}
	for _, community := range communities {
		if !community.IsMember { // the caller has not joined it yet
			if err := s.admit(c, community.ID, c.Caller.UserID); err != nil {
				return accepted, err
			}
		}
		accepted.CommunityIDs = append(accepted.CommunityIDs, community.ID)
	}
	return accepted, nil
}

// admit makes a user a member of a community. It succeeds when the user already is one.
func (s *Service) admit(ctx context.Context, community protocol.CommunityID, user protocol.UserID) error {
	_, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindCommunity), community.String(), &protocol.AdmitMember{
		ID: protocol.NewID[protocol.AnyID](), User: user, // ID: of the new membership
	})
	if protocol.HasCode(err, protocol.CodeConflict) { // the user is already a member
		return nil
	}
	return err
}
