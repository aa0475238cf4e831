package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errRolesOfHigherMember = protocol.Forbidden(protocol.ReasonOutranked, "Cannot change the roles of a user with equal or higher role")

func (s *State) standing(user protocol.UserID) rules.Standing {
	return rules.Standing{Rank: s.roster.rank(user), InstanceOwner: s.instanceOwners[user], CommunityOwner: s.isOwner(user)}
}

// callerStanding is standing for a request, whose caller says who is an instance owner.
func (s *State) callerStanding(caller protocol.Caller) rules.Standing {
	return rules.Standing{Rank: s.roster.rank(caller.UserID), InstanceOwner: caller.Owner, CommunityOwner: s.isOwner(caller.UserID)}
}

// checkManagesRole returns an error unless the caller's rank allows editing and assigning a role.
func (s *State) checkManagesRole(t turn.Turn, role protocol.Role) error {
	if !s.roster.order.MayManageRole(s.callerStanding(t.Caller), role) {
		return rules.ErrRoleNotBelow
	}
	return nil
}

// checkAboveRole returns an error unless the caller may move or delete a role.
func (s *State) checkAboveRole(t turn.Turn, role protocol.Role) error {
	if !s.roster.order.IsAbove(s.callerStanding(t.Caller), role) {
		return rules.ErrRoleNotBelow
	}
	return nil
}

// checkPlacement returns an error unless the caller may put a role at its position, which is always above Member.
func (s *State) checkPlacement(t turn.Turn, role protocol.Role) error {
	if !t.Caller.Owner && s.roster.rank(t.Caller.UserID) <= rules.RankMember {
		return rules.ErrRoleNotBelow
	}
	return s.checkAboveRole(t, role)
}

// checkAssignment returns an error unless the caller may give a role to a member, or take it away.
func (s *State) checkAssignment(t turn.Turn, role protocol.Role, member protocol.UserID) error {
	if role.BotID != nil {
		return rules.ErrManagedRole
	}
	if err := s.checkCallerHasActions(t, s.actionsGivenBy(role).Names()); err != nil {
		return err
	}
	if err := s.checkManagesRole(t, role); err != nil {
		return err
	}
	if t.Caller.Bot && !s.isRestricting(role) { // reaction roles and levels must work for moderators too
		return nil
	}
	if member != t.Caller.UserID && !s.roster.order.MayChangeRolesOf(s.callerStanding(t.Caller), s.standing(member)) {
		return errRolesOfHigherMember
	}
	return nil
}

// isRestricting reports whether an override denies anything to a role.
func (s *State) isRestricting(role protocol.Role) bool {
	for _, o := range s.overrides {
		if !o.DeniedTo(role.ID).IsEmpty() {
			return true
		}
	}
	return false
}

// actionsGivenBy returns all that a role allows anywhere in the community.
func (s *State) actionsGivenBy(role protocol.Role) protocol.ActionSet {
	return protocol.ParseActionSet(role.Actions).Union(s.allowedByOverrides(role.ID))
}

// reorderRoles changes no permissions, so channels need not know.
func (s *State) reorderRoles(t turn.Turn, req protocol.ReorderRoles) (turn.Outcome, error) {
	var order []protocol.RoleID
	for _, r := range rules.HighestFirst(s.roles) {
		if r.Kind != protocol.RoleMember {
			order = append(order, r.ID)
		}
	}
	if err := t.Base.Merge(&req, map[string]any{"roleIds": order}); err != nil {
		return turn.Outcome{}, err
	}
	moved, err := rules.Reorder(s.roles, req.RoleIDs, s.callerStanding(t.Caller))
	if err != nil {
		return turn.Outcome{}, err
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.UpdateRoles(ctx, t.Lease, s.id, moved, nil /* no new roles */, nil /* no lost sight */)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.replaceRoles(moved...)
		return turn.Outcome{Reply: new(rules.HighestFirst(s.roles)), Events: s.roleUpdatedEvents(moved)}, nil
	})
}
