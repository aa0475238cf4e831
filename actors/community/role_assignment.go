package community

import (
	"cmp"
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const maxRolesOfMember = persistence.MaxRolesOfMember

// assignRole gives a member a role. The caller must have every action that the role allows, and be above both.
func (s *State) assignRole(t turn.Turn, req protocol.AssignRole) (turn.Outcome, error) {
	role, ok := s.roleByID(req.RoleID)
	if !ok {
		return turn.Outcome{}, errNoRole
	}
	if err := s.checkAssignment(t, role, req.UserID); err != nil {
		return turn.Outcome{}, err
	}
	switch {
	case !s.roster.has(req.UserID):
		return s.refuseNonMember(req.UserID, errNotInCommunity) // uses another error if the user does not exist at all
	case slices.Contains(s.roster.rolesOf(req.UserID), role.ID):
		return turn.Outcome{}, errRoleAssigned
	}
	if err := s.checkSightWithRoles(t.Caller, req.UserID, append(s.otherRoles(req.UserID, role.ID), role.ID)); err != nil {
		return turn.Outcome{}, err
	}
	return s.addAssignment(t, req.UserID, role)
}

// addAssignment gives a member a role that they don't have.
func (s *State) addAssignment(t turn.Turn, user protocol.UserID, role protocol.Role) (turn.Outcome, error) {
	roles := s.roster.rolesOf(user)
	if len(roles) >= maxRolesOfMember {
		return turn.Outcome{}, errTooManyRolesOfMember
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.AssignRole(ctx, t.Lease, s.id, user, role.ID)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.setMemberRoles(t, user, slices.Concat(roles, []protocol.RoleID{role.ID}), s.roleAssignedEvent(user, role))
	})
}

func (s *State) roleAssignedEvent(user protocol.UserID, role protocol.Role) protocol.Event {
	payload := protocol.RoleAssigned{CommunityID: s.id, UserID: user, RoleID: role.ID, RoleName: role.Name}
	return s.toMembers(protocol.EventRoleAssigned.With(payload))
}

// unassignRole takes a role from a member, if the caller could give it.
func (s *State) unassignRole(t turn.Turn, req protocol.UnassignRole) (turn.Outcome, error) {
	role, ok := s.roleByID(req.RoleID)
	if !ok || !slices.Contains(s.roster.rolesOf(req.UserID), role.ID) {
		return turn.Outcome{}, errNoAssignment
	}
	if err := cmp.Or(s.checkAssignment(t, role, req.UserID), s.checkKeepsOwner(t.Caller, req.UserID, role)); err != nil {
		return turn.Outcome{}, err
	}
	if err := s.checkSightWithRoles(t.Caller, req.UserID, s.otherRoles(req.UserID, role.ID)); err != nil {
		return turn.Outcome{}, err
	}
	return s.removeAssignment(t, req.UserID, role)
}

func (s *State) roleUnassignedEvent(user protocol.UserID, role protocol.Role) protocol.Event {
	return s.toMembers(protocol.EventRoleUnassigned.With(protocol.RoleUnassigned{CommunityID: s.id, UserID: user, RoleID: role.ID}))
}

// lastAdminRefusal returns the error for taking a role from the last member who has it, or nil. Only an instance owner
// may take the last Community Admin.
func lastAdminRefusal(caller protocol.Caller, role protocol.Role) error {
	if !caller.Owner && role.Kind == protocol.RoleCommunityAdmin {
		return errLastAdmin
	}
	return nil
}

// removeAssignment takes a role from a member who has it.
func (s *State) removeAssignment(t turn.Turn, user protocol.UserID, role protocol.Role) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.UnassignRole(ctx, t.Lease, s.id, user, role.ID, lastAdminRefusal(t.Caller, role))
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.setMemberRoles(t, user, s.otherRoles(user, role.ID), s.roleUnassignedEvent(user, role))
	})
}

// otherRoles returns a copy of a member's roles without one.
func (s *State) otherRoles(user protocol.UserID, role protocol.RoleID) []protocol.RoleID {
	return slices.DeleteFunc(slices.Clone(s.roster.rolesOf(user)), func(id protocol.RoleID) bool { return id == role })
}

// setMemberRoles replaces the roles of a member in the state after the change was stored, and publishes the events. It
// invalidates the cached rights of the member, and shows and hides channels.
func (s *State) setMemberRoles(t turn.Turn, user protocol.UserID, roles []protocol.RoleID,
	events ...protocol.Event) (turn.Outcome, error) {
	before, sightChange := s.member(user), s.watchSightOf(user)
	s.roster.put(user, roles)
	events = append(events, s.endLostOwnership(user)...)
	changed := s.actionsAtStake(before, s.member(user))
	if s.timeouts[user] > t.Now { // a new owner is no longer suspended
		changed = protocol.EveryAction()
	}
	out, err := s.publishAndInvalidate(t, []protocol.UserID{user}, changed, turn.Outcome{}, s.withMemberUpdate(t.Now, user, events...)...)
	if changed.IsEmpty() {
		out.Messages = s.outdateSender(user)
	}
	return s.publishSight(out, sightChange()), err
}

// replaceMemberRoles gives and takes roles in one transaction, so that no channel is shown or hidden halfway.
func (s *State) replaceMemberRoles(t turn.Turn, req protocol.SetMemberRoles) (turn.Outcome, error) {
	user := req.UserID
	switch {
	case slices.ContainsFunc(req.RoleIDs, func(id protocol.RoleID) bool { _, exists := s.roleByID(id); return !exists }):
		return turn.Outcome{}, errNoRole
	case !s.roster.has(user):
		return turn.Outcome{}, errNoMembership
	}
	var roles, given, taken []protocol.RoleID
	var events []protocol.Event
	var errIfLastAdmin error
	for _, role := range s.roles {
		had, has := slices.Contains(s.roster.rolesOf(user), role.ID), slices.Contains(req.RoleIDs, role.ID)
		if role.Kind == protocol.RoleMember {
			has = had
		}
		if has {
			roles = append(roles, role.ID)
		}
		if had == has {
			continue
		}
		if err := cmp.Or(s.checkAssignment(t, role, user), s.checkKeepsOwner(t.Caller, user, role)); err != nil {
			return turn.Outcome{}, err
		}
		if has {
			given, events = append(given, role.ID), append(events, s.roleAssignedEvent(user, role))
		} else {
			taken, events = append(taken, role.ID), append(events, s.roleUnassignedEvent(user, role))
			errIfLastAdmin = cmp.Or(errIfLastAdmin, lastAdminRefusal(t.Caller, role))
		}
	}
	switch {
	case len(events) == 0:
		return turn.Outcome{}, nil
	case len(given) > 0 && len(roles) > maxRolesOfMember:
		return turn.Outcome{}, errTooManyRolesOfMember
	}
	if err := s.checkSightWithRoles(t.Caller, user, roles); err != nil {
		return turn.Outcome{}, err
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.ChangeAssignments(ctx, t.Lease, s.id, user, given, taken, errIfLastAdmin)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.setMemberRoles(t, user, roles, events...)
	})
}

// forceDeleteRole deletes a role that members may have. The caller must be allowed to take it from them.
func (s *State) forceDeleteRole(t turn.Turn, req protocol.ForceDeleteRole) (turn.Outcome, error) {
	role, exists := s.roleByID(req.RoleID)
	if !exists {
		return s.refuseUnknownRole(req.RoleID)
	}
	if err := cmp.Or(s.checkRoleDeletion(t, role), s.checkCallerHasActions(t, s.actionsGivenBy(role).Names())); err != nil {
		return turn.Outcome{}, err
	}
	lostSight := s.lostSight(s.channels, func(draft *State) { draft.forgetRole(role.ID) })
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteRole(ctx, t.Lease, s.trashItemFor(ctx, t, protocol.TrashedRole, role.ID), lostSight)
	}, func(t turn.Turn) (turn.Outcome, error) {
		watch := s.watchSight(s.channelIDs()...)
		deleted := s.forgetRole(role.ID)
		sightChange := watch() // while the holders are still listed with the role, which no longer gives anything
		s.roster.dropRole(role.ID)
		out, err := s.invalidateAccess(t, allUsers, replyIfAcknowledged(turn.Outcome{}), deleted)
		return s.publishSight(out, sightChange), err
	})
}

func (s *State) checkRoleDeletion(t turn.Turn, role protocol.Role) error {
	switch {
	case role.IsDefault:
		return errDeleteDefault
	case role.BotID != nil:
		return rules.ErrManagedRole
	}
	if err := s.checkAboveRole(t, role); err != nil {
		return err
	}
	return s.checkSightEverywhere(t.Caller, func(draft *State) { draft.forgetRole(role.ID) })
}

// dropRole takes a role from all members.
func (r *roster) dropRole(role protocol.RoleID) {
	for user, set := range r.members {
		if i := slices.Index(set.roles, role); i >= 0 {
			r.put(user, slices.Concat(set.roles[:i], set.roles[i+1:]))
		}
	}
}
