package community

import (
	"context"
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errTooManyRoles         = protocol.Conflict(protocol.ReasonTooManyRoles, "The community has as many roles as it can have")
	errRenameDefault        = protocol.BadRequest(protocol.ReasonDefaultRole, "Cannot change the name of default roles. Only permissions can be modified.")
	errKeepAdmin            = protocol.BadRequest(protocol.ReasonAdminPermissionRequired, "Community Admin must keep UPDATE_ROLE, or nobody could change it back")
	errDeleteDefault        = protocol.BadRequest(protocol.ReasonDefaultRole, "Cannot delete default roles.")
	errNoRole               = protocol.NotFound(protocol.ReasonRoleNotFound, "Role not found in this community")
	errNoAssignment         = protocol.NotFound(protocol.ReasonRoleNotAssigned, "User role assignment not found")
	errRoleAssigned         = protocol.Conflict(protocol.ReasonRoleAlreadyAssigned, "User already has this role")
	errLastAdmin            = protocol.BadRequest(protocol.ReasonLastAdmin, "Cannot remove the last Community Admin")
	errTooManyRolesOfMember = protocol.Conflict(protocol.ReasonTooManyAssignedRoles, "The user has as many roles as a member can have")
)

func errRoleNameTaken(name string) *protocol.Error {
	return protocol.Conflict(protocol.ReasonRoleNameTaken, `Role with name "`+name+`" already exists in this community`)
}

func (s *State) roleByID(id protocol.RoleID) (protocol.Role, bool) {
	return find(s.roles, func(r protocol.Role) bool { return r.ID == id })
}

func (s *State) setRoles(roles []protocol.Role) {
	s.roles = roles
	s.roster.updateRights(roles)
}

// replaceRoles puts each changed role in place of the role with the same ID.
func (s *State) replaceRoles(changed ...protocol.Role) {
	roles := slices.Clone(s.roles)
	for _, r := range changed {
		// The role exists: nobody can delete it during the change, because changes run one after the other.
		roles[slices.IndexFunc(roles, func(o protocol.Role) bool { return o.ID == r.ID })] = r
	}
	s.setRoles(roles)
}

func (s *State) listRoles(turn.Turn, protocol.ListRoles) (turn.Outcome, error) {
	return turn.Outcome{Reply: s.communityRoles()}, nil
}

// communityRoles returns the reply with all roles. The list is never nil, which would be null in JSON.
func (s *State) communityRoles() *protocol.CommunityRoles {
	return &protocol.CommunityRoles{CommunityID: s.id, Roles: append([]protocol.Role{}, s.roles...)}
}

func (s *State) getMemberRoles(_ turn.Turn, req protocol.GetMemberRoles) (turn.Outcome, error) {
	return s.replyRoles(req.UserID, protocol.RolesOfCommunity, protocol.AnyID(s.id)), nil
}

func (s *State) getChannelRoles(t turn.Turn, req protocol.GetChannelRoles) (turn.Outcome, error) {
	if _, err := s.accessibleChannel(t.Caller, req.ChannelID); err != nil {
		return turn.Outcome{}, err
	}
	return s.replyRoles(req.UserID, protocol.RolesOfChannel, protocol.AnyID(req.ChannelID)), nil
}

// replyRoles replies with a member's roles, oldest first. resourceType and resource are only copied into the reply.
func (s *State) replyRoles(user protocol.UserID, resourceType string, resource protocol.AnyID) turn.Outcome {
	reply := &protocol.UserRoles{UserID: user, ResourceID: &resource, ResourceType: resourceType, Roles: []protocol.Role{}}
	for _, r := range s.roles {
		if slices.Contains(s.roster.rolesOf(user), r.ID) {
			reply.Roles = append(reply.Roles, r)
		}
	}
	return turn.Outcome{Reply: reply}
}

// authorizeRoleUsers allows package service to read the users with a role from Postgres. For a role of another
// community the id in the reply is zero, and the client gets an empty list.
func (s *State) authorizeRoleUsers(_ turn.Turn, req protocol.ListRoleUsers) (turn.Outcome, error) {
	grant := &protocol.RoleUsersGrant{}
	if _, ok := s.roleByID(req.RoleID); ok {
		grant.RoleID = req.RoleID
	}
	return turn.Outcome{Reply: grant}, nil
}

// createRole creates a custom role. The caller must have every action that the role allows.
func (s *State) createRole(t turn.Turn, req protocol.CreateRole) (turn.Outcome, error) {
	if role, isRetry := s.roleByID(req.ID); isRetry {
		return turn.Outcome{Reply: &role}, nil
	}
	if err := s.checkRoleName(req.Name); err != nil {
		return turn.Outcome{}, err
	}
	if err := s.checkCallerHasActions(t, req.Actions); err != nil {
		return turn.Outcome{}, err
	}
	if len(s.roles) >= protocol.MaxRoles {
		return turn.Outcome{}, errTooManyRoles
	}
	role := protocol.Role{ID: req.ID, Name: req.Name, Actions: rules.Distinct(req.Actions), CreatedAt: t.Now}
	return turn.Await(func(ctx context.Context) error {
		return s.db.CreateRole(ctx, t.Lease, s.id, role)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.addRole(role)
		e := s.toMembers(protocol.EventRoleCreated.With(protocol.RoleChanged{CommunityID: s.id, RoleID: role.ID, RoleName: role.Name}))
		return turn.Outcome{Reply: &role, Events: []protocol.Event{e}}, nil
	})
}

func (s *State) checkRoleName(name string) error {
	if _, taken := s.roleNamed(name); taken {
		return errRoleNameTaken(name)
	}
	if rules.ReservedRole(name) {
		return protocol.BadRequest(protocol.ReasonRoleNameReserved, `The role name "`+name+`" is reserved`)
	}
	return nil
}

// checkCallerHasActions enforces the rule that callers may grant or revoke only actions that they have themselves.
func (s *State) checkCallerHasActions(t turn.Turn, actions []string) error {
	return rules.CheckGrant(t.Caller.Owner, s.roster.actions(t.Caller.UserID), actions)
}

// refuseUnknownRole refuses a request about an unknown role. If another community has the role, the error text differs.
func (s *State) refuseUnknownRole(id protocol.RoleID) (turn.Outcome, error) {
	exists := func(ctx context.Context) (bool, error) { return s.db.RoleExists(ctx, id) }
	text := "Role with ID " + id.String() + " not found"
	errIfExists, errOtherwise := protocol.NotFound(protocol.ReasonRoleNotFound, text+" in this community"), protocol.NotFound(protocol.ReasonRoleNotFound, text)
	return refuseDependingOn(exists, errIfExists, errOtherwise)
}

// updateRole changes the name or the actions of a role, or both. An empty name changes nothing.
func (s *State) updateRole(t turn.Turn, req protocol.UpdateRole) (turn.Outcome, error) {
	role, ok := s.roleByID(req.RoleID)
	if !ok {
		return s.refuseUnknownRole(req.RoleID)
	}
	renamed := req.Name != nil && *req.Name != "" && *req.Name != role.Name
	if renamed && role.IsDefault {
		return turn.Outcome{}, errRenameDefault
	}
	before := protocol.ParseActionSet(role.Actions)
	if req.Actions != nil {
		// The caller needs both the new and the old actions: nobody may change a role that has rights which they lack.
		if err := s.checkCallerHasActions(t, slices.Concat(*req.Actions, role.Actions)); err != nil {
			return turn.Outcome{}, err
		}
		role.Actions = rules.Distinct(*req.Actions)
		lost := before.Without(protocol.ParseActionSet(role.Actions))
		if !t.Caller.Owner && role.Kind == protocol.RoleCommunityAdmin && lost.Has(protocol.ActionUpdateRole) {
			return turn.Outcome{}, errKeepAdmin
		}
	}
	if renamed {
		if err := s.checkRoleName(*req.Name); err != nil {
			return turn.Outcome{}, err
		}
		role.Name = *req.Name
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateRoles(ctx, t.Lease, s.id, []protocol.Role{role}, nil /* no new roles */)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.replaceRoles(role)
		after := protocol.ParseActionSet(role.Actions)
		lost, gained := before.Without(after), after.Without(before)
		return s.publishRoleChanges(t, []protocol.Role{role}, lost, gained, &role)
	})
}

// publishRoleChanges publishes the changed roles and invalidates cached rights. lost and gained are the actions that the
// roles have lost and gained. If the right to read is among them, sockets leave or join the topics of the channels.
func (s *State) publishRoleChanges(t turn.Turn, changed []protocol.Role, lost, gained protocol.ActionSet,
	reply any) (turn.Outcome, error) {
	events := make([]protocol.Event, len(changed))
	for i, r := range changed {
		events[i] = s.toMembers(protocol.EventRoleUpdated.With(protocol.RoleChanged{CommunityID: s.id, RoleID: r.ID, RoleName: r.Name}))
	}
	out, err := s.publishAndInvalidate(t, allUsers, lost.Union(gained), turn.Outcome{Reply: reply}, events...)
	if lost.Has(protocol.ActionReadMessage) {
		out.MoveSockets = s.removeNonReaders()
	}
	if gained.Has(protocol.ActionReadMessage) {
		out.MoveSockets = append(out.MoveSockets, s.addReadersToTopics()...)
	}
	return out, err
}

// publishAndInvalidate publishes the events and replies with out.Reply. If the users have gained or lost any actions,
// the reply waits until the channels have acknowledged that they dropped the users' cached rights.
func (s *State) publishAndInvalidate(t turn.Turn, users []protocol.UserID, gainedOrLost protocol.ActionSet,
	out turn.Outcome, events ...protocol.Event) (turn.Outcome, error) {
	if gainedOrLost.IsEmpty() {
		out.Events = events
		return out, nil
	}
	return s.invalidateAccess(t, users, replyIfAcknowledged(out), events...)
}

func (s *State) deleteRole(t turn.Turn, req protocol.DeleteRole) (turn.Outcome, error) {
	role, ok := s.roleByID(req.RoleID)
	if !ok {
		return s.refuseUnknownRole(req.RoleID)
	}
	if role.IsDefault {
		return turn.Outcome{}, errDeleteDefault
	}
	if n := s.roster.membersWithRole(role.ID); n > 0 {
		return turn.Outcome{}, protocol.BadRequest(protocol.ReasonRoleInUse, fmt.Sprintf(
			`Cannot delete role "%s" because it is assigned to %d user(s). Remove all role assignments first.`, role.Name, n))
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteRole(ctx, t.Lease, role.ID)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.setRoles(slices.DeleteFunc(slices.Clone(s.roles), func(o protocol.Role) bool { return o.ID == role.ID }))
		e := s.toMembers(protocol.EventRoleDeleted.With(protocol.RoleDeleted{CommunityID: s.id, RoleID: role.ID}))
		return turn.Outcome{Events: []protocol.Event{e}}, nil
	})
}

// resetRoles restores the default roles and their original actions. The caller needs all actions that a role gains or
// loses: admins must not restore an action that an instance owner has revoked from them.
func (s *State) resetRoles(t turn.Turn, _ protocol.ResetRoles) (turn.Outcome, error) {
	var changed, added []protocol.Role
	var lost, gained protocol.ActionSet
	for _, original := range rules.DefaultCommunityRoles(t.Now) {
		role, exists := s.defaultRole(original.Kind)
		if !exists { // names are unique, so an imported custom role that has the name must become the default role
			role, exists = s.roleNamed(original.Name)
		}
		if !exists {
			added = append(added, original)
			continue
		}
		before, after := protocol.ParseActionSet(role.Actions), protocol.ParseActionSet(original.Actions)
		lost = lost.Union(before.Without(after))
		gained = gained.Union(after.Without(before))
		role.Actions, role.IsDefault, role.Kind = original.Actions, true, original.Kind
		changed = append(changed, role)
	}
	if err := s.checkCallerHasActions(t, lost.Union(gained).Names()); err != nil {
		return turn.Outcome{}, err
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateRoles(ctx, t.Lease, s.id, changed, added)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.replaceRoles(changed...)
		for _, role := range added {
			s.addRole(role)
		}
		return s.publishRoleChanges(t, slices.Concat(changed, added), lost, gained, s.communityRoles())
	})
}

const maxRolesOfMember = 50

// assignRole gives a member a role. The caller must have every action that the role allows.
func (s *State) assignRole(t turn.Turn, req protocol.AssignRole) (turn.Outcome, error) {
	role, ok := s.roleByID(req.RoleID)
	if !ok {
		return turn.Outcome{}, errNoRole
	}
	if err := s.checkCallerHasActions(t, role.Actions); err != nil {
		return turn.Outcome{}, err
	}
	roles := s.roster.rolesOf(req.UserID)
	switch {
	case !s.roster.has(req.UserID):
		return s.refuseNonMember(req.UserID, errNotInCommunity) // uses another error if the user does not exist at all
	case slices.Contains(roles, role.ID):
		return turn.Outcome{}, errRoleAssigned
	case len(roles) >= maxRolesOfMember:
		return turn.Outcome{}, errTooManyRolesOfMember
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.AssignRole(ctx, t.Lease, s.id, req.UserID, role.ID)
	}, func(t turn.Turn) (turn.Outcome, error) {
		newRoles := slices.Concat(roles, []protocol.RoleID{role.ID})
		return s.setMemberRoles(t, req.UserID, newRoles, s.roleAssignedEvent(req.UserID, role))
	})
}

func (s *State) roleAssignedEvent(user protocol.UserID, role protocol.Role) protocol.Event {
	payload := protocol.RoleAssigned{CommunityID: s.id, UserID: user, RoleID: role.ID, RoleName: role.Name}
	return s.toMembers(protocol.EventRoleAssigned.With(payload))
}

// unassignRole takes a role from a member. The caller needs all actions of the role. Only an instance owner may take the
// role Community Admin from the last member who has it.
func (s *State) unassignRole(t turn.Turn, req protocol.UnassignRole) (turn.Outcome, error) {
	roles := s.roster.rolesOf(req.UserID)
	role, ok := s.roleByID(req.RoleID)
	if !ok || !slices.Contains(roles, role.ID) {
		return turn.Outcome{}, errNoAssignment
	}
	if err := s.checkCallerHasActions(t, role.Actions); err != nil {
		return turn.Outcome{}, err
	}
	var errIfLastAdmin error
	if !t.Caller.Owner && role.Kind == protocol.RoleCommunityAdmin {
		errIfLastAdmin = errLastAdmin
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UnassignRole(ctx, t.Lease, s.id, req.UserID, role.ID, errIfLastAdmin)
	}, func(t turn.Turn) (turn.Outcome, error) {
		payload := protocol.RoleUnassigned{CommunityID: s.id, UserID: req.UserID, RoleID: role.ID}
		remaining := slices.DeleteFunc(slices.Clone(roles), func(id protocol.RoleID) bool { return id == role.ID })
		return s.setMemberRoles(t, req.UserID, remaining, s.toMembers(protocol.EventRoleUnassigned.With(payload)))
	})
}

// setMemberRoles replaces the roles of a member in the state after the change was stored, and publishes the event. It
// invalidates the cached rights of the member, and moves the member's sockets if the right to read changed.
func (s *State) setMemberRoles(t turn.Turn, user protocol.UserID, roles []protocol.RoleID,
	e protocol.Event) (turn.Outcome, error) {
	before, couldRead := s.roster.actions(user), s.canReadPublic(user)
	s.roster.put(user, roles)
	changed := before.SymmetricDifference(s.roster.actions(user))
	out, err := s.publishAndInvalidate(t, []protocol.UserID{user}, changed, turn.Outcome{}, e)
	out.MoveSockets = s.updateTopics(user, couldRead)
	return out, err
}
