package service

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.RoleMine, (*Service).ownCommunityRoles)
	atEdge(protocol.RoleMineInChannel, (*Service).ownChannelRoles)
	atEdge(protocol.RoleMineOfInstance, (*Service).ownInstanceRoles)
	atEdge(protocol.RoleOfUser, (*Service).userInstanceRoles)
	atEdge(protocol.InstanceRoleList, (*Service).listInstanceRoles)
	atEdge(protocol.InstanceRoleUsers, (*Service).listInstanceRoleUsers)
	afterActor(protocol.RoleUsers, (*Service).listRoleUsers)
}

func (s *Service) ownInstanceRoles(c command[protocol.None]) (protocol.UserRoles, error) {
	return s.instanceRolesOf(c, c.Caller.UserID)
}

func (s *Service) userInstanceRoles(c command[protocol.GetInstanceRoles]) (protocol.UserRoles, error) {
	return s.instanceRolesOf(c, c.Req.UserID)
}

func (s *Service) listInstanceRoles(c command[protocol.None]) ([]protocol.Role, error) {
	return s.cfg.DB.InstanceRoles(c)
}

func (s *Service) listInstanceRoleUsers(c command[protocol.ListInstanceRoleUsers]) ([]protocol.RoleHolder, error) {
	return s.roleHolders(c, c.Req.RoleID, c.Req.ContinuationToken, protocol.MaxRoleUsers)
}

func (s *Service) listRoleUsers(c command[protocol.ListRoleUsers], g *protocol.RoleUsersGrant) ([]protocol.RoleHolder, error) {
	return s.roleHolders(c, g.RoleID, c.Req.ContinuationToken, c.Req.Limit)
}

func (s *Service) ownCommunityRoles(c command[protocol.MyCommunityRoles]) (protocol.UserRoles, error) {
	roles, err := s.cfg.DB.RolesInCommunity(c, c.Caller.UserID, c.Req.CommunityID)
	return rolesReply(c.Caller.UserID, (*protocol.AnyID)(&c.Req.CommunityID), protocol.RolesOfCommunity, roles), err
}

func (s *Service) ownChannelRoles(c command[protocol.MyChannelRoles]) (protocol.UserRoles, error) {
	roles, err := s.cfg.DB.RolesInChannel(c, c.Caller.UserID, c.Req.ChannelID)
	return rolesReply(c.Caller.UserID, (*protocol.AnyID)(&c.Req.ChannelID), protocol.RolesOfChannel, roles), err
}

func (s *Service) instanceRolesOf(ctx context.Context, user protocol.UserID) (protocol.UserRoles, error) {
	roles, err := s.cfg.DB.InstanceRolesOf(ctx, user)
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
func (s *Service) roleHolders(ctx context.Context, role protocol.RoleID, token string, limit int) ([]protocol.RoleHolder, error) {
	return readPage(token, func(after protocol.UserID) ([]protocol.RoleHolder, error) {
		return s.cfg.DB.RoleHolders(ctx, role, after, limit)
	})
}
