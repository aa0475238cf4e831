package community

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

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

// mentionRight stands for what members gain or lose when a role becomes mentionable or stops being so.
var mentionRight = protocol.NewActionSet(protocol.ActionMentionEveryone)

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
	role, moved, err := s.newRole(t, req)
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateRoles(ctx, t.Lease, s.id, moved, []protocol.Role{role}, nil /* no lost sight */)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.replaceRoles(moved...)
		s.addRole(role)
		e := s.toMembers(protocol.EventRoleCreated.With(protocol.RoleChanged{CommunityID: s.id, RoleID: role.ID, RoleName: role.Name}))
		var gained protocol.ActionSet
		if role.Mentionable {
			gained = mentionRight
		}
		return s.publishAndInvalidate(t, allUsers, gained, turn.Outcome{Reply: &role}, append(s.roleUpdatedEvents(moved), e)...)
	})
}

// newRole returns the role that a request describes, and the roles that move down to make room for it.
func (s *State) newRole(t turn.Turn, req protocol.CreateRole) (role protocol.Role, moved []protocol.Role, err error) {
	role = protocol.Role{
		ID: req.ID, Name: req.Name, Actions: rules.RoleActions(req.Actions), CreatedAt: t.Now, Color: lowerCase(req.Color),
		Hoist: protocol.ValueOr(req.Hoist, true), Mentionable: protocol.ValueOr(req.Mentionable, false),
		SelfAssignable: protocol.ValueOr(req.SelfAssignable, false),
	}
	if !protocol.ValueOr(req.ExactActions, false) {
		role.Actions = rules.WithoutDeclinedSplits(t.Caller, rules.NewRoleActions(req.Actions, s.grantable(t, role)), req.Actions)
	}
	role.Actions = rules.DecideReplies(role.Actions, protocol.ActionSet{}, s.grantable(t, role), req.ReplyInThreads)
	role = s.inGroup(role, req.Group, req.PickOne)
	var sharesLast bool
	if req.Position == nil {
		role.Position, sharesLast = rules.PositionOfNewRole(s.roles, s.callerStanding(t.Caller))
	} else {
		role.Position = *req.Position
		err = s.checkPlacement(t, role)
	}
	if !sharesLast {
		moved = rules.MakeRoomFor(s.roles, role)
	}
	moved, errGroup := s.withGroupOf(t, role, moved)
	return role, moved, cmp.Or(s.checkCallerHasActions(t, role.Actions), err, errGroup, rules.CheckSelfAssignable(role, protocol.ActionSet{} /* no overrides yet */))
}

func lowerCase(color *string) *string {
	if color == nil {
		return nil
	}
	return new(strings.ToLower(*color))
}

// grantable returns the actions that the caller could add to a role.
func (s *State) grantable(t turn.Turn, role protocol.Role) protocol.ActionSet {
	held := rules.CallerActions(t.Caller, s.roster.actions(t.Caller.UserID))
	if role.SelfAssignable {
		return held.Without(held.Without(rules.SelfAssignableActions()))
	}
	return held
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
	return rules.CheckGrant(t.Caller.Owner, rules.Grantable(s.roster.actions(t.Caller.UserID)), actions)
}

// refuseUnknownRole refuses a request about an unknown role. If another community has the role, the error text differs.
func (s *State) refuseUnknownRole(id protocol.RoleID) (turn.Outcome, error) {
	exists := func(ctx context.Context) (bool, error) { return s.db.RoleExists(ctx, id) }
	text := "Role with ID " + id.String() + " not found"
	errIfExists, errOtherwise := protocol.NotFound(protocol.ReasonRoleNotFound, text+" in this community"), protocol.NotFound(protocol.ReasonRoleNotFound, text)
	return refuseDependingOn(exists, errIfExists, errOtherwise)
}

// updateRole changes a role. An empty name changes nothing.
func (s *State) updateRole(t turn.Turn, req protocol.UpdateRole) (turn.Outcome, error) {
	old, ok := s.roleByID(req.RoleID)
	if !ok {
		return s.refuseUnknownRole(req.RoleID)
	}
	if err := mergeRoleEdit(t.Base, &req, old); err != nil {
		return turn.Outcome{}, err
	}
	role := s.changedRole(t, old, req)
	if err := s.checkRoleChange(t, old, role, req.Actions != nil); err != nil {
		return turn.Outcome{}, err
	}
	if err := s.checkSightEverywhere(t.Caller, func(draft *State) { draft.replaceRoles(role) }); err != nil {
		return turn.Outcome{}, err
	}
	changed := []protocol.Role{role}
	if role.Position != old.Position {
		changed = append(changed, rules.MakeRoomFor(s.roles, role)...)
	}
	changed, err := s.withGroupOf(t, role, changed)
	if err != nil {
		return turn.Outcome{}, err
	}
	lostSight := s.lostSightByRoles(changed)
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateRoles(ctx, t.Lease, s.id, changed, nil /* no new roles */, lostSight)
	}, func(t turn.Turn) (turn.Outcome, error) {
		gainedOrLost := protocol.ParseActionSet(old.Actions).SymmetricDifference(protocol.ParseActionSet(role.Actions))
		if role.Mentionable != old.Mentionable {
			gainedOrLost = gainedOrLost.Union(mentionRight)
		}
		return s.rolesChanged(t, changed, nil /* no new roles */, gainedOrLost, func() any { return &role })
	})
}

// mergeRoleEdit is Base.Merge, except that ReplyInThreads doesn't undo what someone else has decided about that action.
func mergeRoleEdit(base *protocol.Base, req *protocol.UpdateRole, stored protocol.Role) error {
	hasReplies := func() bool {
		return protocol.ParseActionSet(protocol.ValueOr(req.Actions, nil)).Has(protocol.ActionReplyInThreads)
	}
	wasSent := hasReplies()
	err := base.Merge(req, stored)
	if req.ReplyInThreads != nil && hasReplies() != wasSent {
		req.ReplyInThreads = new(hasReplies())
	}
	return err
}

// changedRole returns a role with the changes of a request.
func (s *State) changedRole(t turn.Turn, role protocol.Role, req protocol.UpdateRole) protocol.Role {
	role.Name = cmp.Or(protocol.ValueOr(req.Name, ""), role.Name)
	role.Color = lowerCase(req.Color.Or(role.Color))
	role.Hoist = protocol.ValueOr(req.Hoist, role.Hoist)
	role.Mentionable = protocol.ValueOr(req.Mentionable, role.Mentionable)
	role.SelfAssignable = protocol.ValueOr(req.SelfAssignable, role.SelfAssignable)
	if role.Kind != protocol.RoleMember {
		role.Position = protocol.ValueOr(req.Position, role.Position)
	}
	if req.Actions != nil {
		actions, before := *req.Actions, protocol.ParseActionSet(role.Actions)
		if !protocol.ValueOr(req.ExactActions, false) {
			actions = rules.WithoutDeclinedSplits(t.Caller, rules.ChangedRoleActions(actions, before, s.grantable(t, role)), actions)
		}
		role.Actions = rules.DecideReplies(actions, before, s.grantable(t, role), req.ReplyInThreads)
	}
	return s.inGroup(role, req.Group, req.PickOne)
}

// checkRoleChange returns an error unless the caller may turn the role old into role.
func (s *State) checkRoleChange(t turn.Turn, old, role protocol.Role, setsActions bool) error {
	if role.Name != old.Name && old.IsDefault {
		return errRenameDefault
	}
	if role.SelfAssignable && role.BotID != nil {
		return rules.ErrManagedRole
	}
	var needed []string
	if setsActions { // the new and the old ones: nobody may change a role that has rights which they lack
		needed = slices.Concat(role.Actions, old.Actions)
	}
	if role.SelfAssignable && !old.SelfAssignable { // like assigning it
		needed = append(needed, s.actionsGivenBy(role).Names()...)
	}
	err := cmp.Or(s.checkCallerHasActions(t, needed), s.checkManagesRole(t, old), rules.CheckSelfAssignable(role, s.actionsGivenBy(role)))
	lost := protocol.ParseActionSet(old.Actions).Without(protocol.ParseActionSet(role.Actions))
	if !t.Caller.Owner && role.Kind == protocol.RoleCommunityAdmin && lost.Has(protocol.ActionUpdateRole) {
		err = cmp.Or(err, error(errKeepAdmin))
	}
	err = cmp.Or(err, s.checkWeakensOwner(t.Caller, role, lost))
	if role.Position != old.Position || role.SelfAssignable != old.SelfAssignable { // both change the rank that it gives
		err = cmp.Or(err, s.checkAboveRole(t, old), s.checkPlacement(t, role))
	}
	if role.Name != old.Name {
		err = cmp.Or(err, s.checkRoleName(role.Name))
	}
	return err
}

func (s *State) roleUpdatedEvents(changed []protocol.Role) []protocol.Event {
	events := make([]protocol.Event, len(changed))
	for i, r := range changed {
		events[i] = s.toMembers(protocol.EventRoleUpdated.With(protocol.RoleChanged{CommunityID: s.id, RoleID: r.ID, RoleName: r.Name}))
	}
	return events
}

// rolesChanged applies and publishes stored roles, and invalidates cached rights. gainedOrLost are the actions in which the
// changed roles differ from their old versions. It calls reply for the answer when the state has changed.
func (s *State) rolesChanged(
	t turn.Turn, changed, added []protocol.Role, gainedOrLost protocol.ActionSet, reply func() any,
) (turn.Outcome, error) {
	var affected []protocol.ChannelID
	if gainedOrLost.Without(sightActions) != gainedOrLost {
		affected = s.channelIDs()
	}
	sightChange := s.watchSight(affected...)
	s.replaceRoles(changed...)
	for _, role := range added {
		s.addRole(role)
	}
	events := s.roleUpdatedEvents(slices.Concat(changed, added))
	out, err := s.publishAndInvalidate(t, allUsers, gainedOrLost, turn.Outcome{Reply: reply()}, events...)
	return s.publishSight(out, sightChange()), err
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
	if err := s.checkRoleDeletion(t, role); err != nil {
		return turn.Outcome{}, err
	}
	if n := s.roster.membersWithRole(role.ID); n > 0 {
		return turn.Outcome{}, protocol.BadRequest(protocol.ReasonRoleInUse, fmt.Sprintf(
			`Cannot delete role "%s" because it is assigned to %d user(s). Remove all role assignments first.`, role.Name, n))
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteRole(ctx, t.Lease, s.trashItemFor(ctx, t, protocol.TrashedRole, role.ID), nil /* no lost sight */)
	}, func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{Events: []protocol.Event{s.forgetRole(role.ID)}}, nil
	})
}

// forgetRole removes a deleted role and its overrides from the state, and returns the event.
func (s *State) forgetRole(id protocol.RoleID) protocol.Event {
	s.dropOverridesOfRole(id)
	s.setRoles(slices.DeleteFunc(slices.Clone(s.roles), func(o protocol.Role) bool { return o.ID == id }))
	return s.toMembers(protocol.EventRoleDeleted.With(protocol.RoleDeleted{CommunityID: s.id, RoleID: id}))
}

// resetRoles restores the default roles and their original actions, but not their order or look.
// The caller needs all actions that a role gains or
// loses: admins must not restore an action that an instance owner has revoked from them.
func (s *State) resetRoles(t turn.Turn, _ protocol.ResetRoles) (turn.Outcome, error) {
	var changed, added []protocol.Role
	var lost, gained protocol.ActionSet
	var errRank error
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
		if before != after {
			errRank = cmp.Or(errRank, s.checkManagesRole(t, role))
		}
		lost = lost.Union(before.Without(after))
		gained = gained.Union(after.Without(before))
		role.Actions, role.IsDefault, role.Kind, role.SelfAssignable = original.Actions, true, original.Kind, false
		changed = append(changed, role)
	}
	if err := cmp.Or(s.checkCallerHasActions(t, lost.Union(gained).Names()), errRank); err != nil {
		return turn.Outcome{}, err
	}
	if err := s.checkSightEverywhere(t.Caller, func(draft *State) { draft.replaceRoles(changed...) }); err != nil {
		return turn.Outcome{}, err
	}
	lostSight := s.lostSightByRoles(changed)
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateRoles(ctx, t.Lease, s.id, changed, added, lostSight)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.rolesChanged(t, changed, added, lost.Union(gained), func() any { return s.communityRoles() })
	})
}
