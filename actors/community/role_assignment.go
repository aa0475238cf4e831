package community

import (
	"cmp"
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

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
		if err := s.checkAssignment(t, role, user); err != nil {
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
		return s.db.DeleteRole(ctx, t.Lease, role.ID, lostSight)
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
