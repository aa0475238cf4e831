package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A community can have an owner: a Community Admin who outranks all other members. The owner's permissions come from that role,
// so other admins can neither take it away nor weaken it. An instance owner can take it away, which ends the ownership.

var (
	errOwnerOnly   = protocol.Forbidden(protocol.ReasonCommunityOwnerOnly, "Only the owner of the community can do this")
	errOwnerLeaves = protocol.Conflict(protocol.ReasonCommunityOwner,
		"The owner must stay a Community Admin: transfer the ownership to another member first")
)

func (s *State) isOwner(user protocol.UserID) bool {
	return s.row.OwnerID != nil && *s.row.OwnerID == user
}

// actsAsOwner reports whether the caller may do what is reserved for the owners of the community and the instance.
func (s *State) actsAsOwner(caller protocol.Caller) bool {
	return caller.Owner || s.isOwner(caller.UserID) && !caller.LacksFactor
}

func (s *State) setOwner(t turn.Turn, req protocol.SetCommunityOwner) (turn.Outcome, error) {
	user := req.UserID
	admin, hasAdminRole := s.defaultRole(protocol.RoleCommunityAdmin)
	roles := append(s.otherRoles(user, admin.ID), admin.ID)
	switch {
	case !s.actsAsOwner(t.Caller):
		return turn.Outcome{}, protocol.ErrForbidden
	case !s.roster.has(user):
		return turn.Outcome{}, errNoMembership
	case !hasAdminRole:
		return turn.Outcome{}, errNoRole
	case s.pending[user]:
		return turn.Outcome{}, persistence.ErrCannotOwnCommunity
	case len(roles) > maxRolesOfMember:
		return turn.Outcome{}, errTooManyRolesOfMember
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.SetCommunityOwner(ctx, t.Lease, s.id, user, admin.ID)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.row.OwnerID = &user
		return s.setMemberRoles(t, user, roles, s.roleAssignedEvent(user, admin), s.communityUpdatedEvent())
	})
}

// checkKeepsOwner refuses to take a role from a member who needs it as the owner.
func (s *State) checkKeepsOwner(caller protocol.Caller, member protocol.UserID, role protocol.Role) error {
	if role.Kind == protocol.RoleCommunityAdmin && s.isOwner(member) && !caller.Owner {
		return errOwnerLeaves
	}
	return nil
}

// checkWeakensOwner refuses others to take permissions from the owner's role.
func (s *State) checkWeakensOwner(caller protocol.Caller, role protocol.Role, lost protocol.ActionSet) error {
	if role.Kind == protocol.RoleCommunityAdmin && !lost.IsEmpty() && s.row.OwnerID != nil && !s.actsAsOwner(caller) {
		return errOwnerOnly
	}
	return nil
}

// endLostOwnership repeats in the state what a trigger has done if a user is no longer a Community Admin.
func (s *State) endLostOwnership(user protocol.UserID) []protocol.Event {
	if !s.isOwner(user) {
		return nil
	}
	if admin, _ := s.defaultRole(protocol.RoleCommunityAdmin); slices.Contains(s.roster.rolesOf(user), admin.ID) {
		return nil
	}
	s.row.OwnerID = nil
	return []protocol.Event{s.communityUpdatedEvent()}
}

// regainOwnership repeats in the state what restoring the owner's account has done.
func (s *State) regainOwnership(user protocol.UserID, rows persistence.MemberRows) []protocol.Event {
	if !rows.IsOwner || s.isOwner(user) {
		return nil
	}
	s.row.OwnerID = &user
	return []protocol.Event{s.communityUpdatedEvent()}
}
