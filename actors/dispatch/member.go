package dispatch

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// membershipsOf lists the communities of a user, who must be the caller.
func (d *Dispatcher) membershipsOf(c command[protocol.ListMemberships]) ([]protocol.Membership, error) {
	if c.Req.UserID != c.Caller.UserID {
		return nil, protocol.Forbidden(protocol.ReasonForbidden, "Cannot view other users memberships")
	}
	return d.cfg.DB.MembershipsOf(c, c.Caller.UserID)
}

// channelMembershipsOf lists the private channels of a user, who must be the caller.
func (d *Dispatcher) channelMembershipsOf(c command[protocol.ListChannelMemberships]) ([]protocol.ChannelMembership, error) {
	if c.Req.UserID != c.Caller.UserID {
		return nil, protocol.Forbidden(protocol.ReasonForbidden, "Cannot view other users channel memberships")
	}
	return d.cfg.DB.ChannelMembershipsOf(c, c.Caller.UserID)
}

// completeRoster adds names and avatars to a community's member list. The community actor knows only ids and roles.
func (d *Dispatcher) completeRoster(c command[protocol.GetRoster], grant *protocol.RosterGrant) (*protocol.Roster, error) {
	ids := make([]protocol.UserID, len(grant.Members))
	for i, m := range grant.Members {
		ids[i] = m.User
	}
	list, err := d.cfg.DB.PublicUsers(c, ids)
	if err != nil {
		return nil, err
	}
	users := make(map[protocol.UserID]protocol.PublicUser, len(list))
	for _, u := range list {
		users[u.ID] = u
	}
	roster := &protocol.Roster{
		Groups: append([]protocol.RosterGroup{}, grant.Groups...), // an empty list is [] in JSON, not null
		Offset: c.Req.Offset, Rows: make([]protocol.RosterRow, 0, len(grant.Members)),
	}
	for _, m := range grant.Members {
		if u, exists := users[m.User]; exists { // otherwise the account has just been deleted
			roster.Rows = append(roster.Rows, protocol.RosterRow{
				UserID: m.User, User: u, RoleIDs: append([]protocol.RoleID{}, m.Roles...), Online: m.Online,
			})
		}
	}
	return roster, nil
}

func (d *Dispatcher) ownCommunityRoles(c command[protocol.MyCommunityRoles]) (protocol.UserRoles, error) {
	roles, err := d.cfg.DB.RolesInCommunity(c, c.Caller.UserID, c.Req.CommunityID)
	return rolesReply(c.Caller.UserID, (*protocol.AnyID)(&c.Req.CommunityID), protocol.RolesOfCommunity, roles), err
}

func (d *Dispatcher) ownChannelRoles(c command[protocol.MyChannelRoles]) (protocol.UserRoles, error) {
	roles, err := d.cfg.DB.RolesInChannel(c, c.Caller.UserID, c.Req.ChannelID)
	return rolesReply(c.Caller.UserID, (*protocol.AnyID)(&c.Req.ChannelID), protocol.RolesOfChannel, roles), err
}

func (d *Dispatcher) instanceRolesOf(ctx context.Context, user protocol.UserID) (protocol.UserRoles, error) {
	roles, err := d.cfg.DB.InstanceRolesOf(ctx, user)
	return rolesReply(user, nil /* resource */, protocol.RolesOfInstance, roles), err
}

// rolesReply lists a user's roles. resource is the id of a community or channel, or nil for the instance.
func rolesReply(user protocol.UserID, resource *protocol.AnyID, kind string, roles []protocol.Role) protocol.UserRoles {
	return protocol.UserRoles{
		UserID: user, ResourceID: resource, ResourceType: kind,
		Roles: append([]protocol.Role{}, roles...), // an empty list is [] in JSON, not null
	}
}

// roleHolders returns a page of the users who have a role. token is the continuation token; empty for the first page.
func (d *Dispatcher) roleHolders(ctx context.Context, role protocol.RoleID, token string) ([]protocol.RoleHolder, error) {
	return readPage(token, func(after protocol.UserID) ([]protocol.RoleHolder, error) {
		return d.cfg.DB.RoleHolders(ctx, role, after, protocol.MaxRoleUsers)
	})
}

// timeoutStatus adds the reason for the caller's own timeout to the reply of the community actor, which keeps no reasons.
func (d *Dispatcher) timeoutStatus(c command[protocol.GetTimeout], status *protocol.TimeoutStatus) (*protocol.TimeoutStatus, error) {
	if !status.IsTimedOut || c.Req.UserID != c.Caller.UserID {
		return status, nil
	}
	reason, err := d.cfg.DB.TimeoutReason(c, c.Req.CommunityID, c.Req.UserID)
	return &protocol.TimeoutStatus{IsTimedOut: true, ExpiresAt: status.ExpiresAt, Reason: reason}, err
}
