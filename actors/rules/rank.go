package rules

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// The lowest ranks. A member has the highest rank among their roles. Higher ranks can only be compared with each other,
// and only until the roles change.
const (
	RankNone   = 0 // no role in the community
	RankMember = 1
)

// Standing is what decides whom a user may manage in a community.
type Standing struct {
	Rank           int
	InstanceOwner  bool
	CommunityOwner bool
}

func (s Standing) isOwner() bool { return s.InstanceOwner || s.CommunityOwner }

// Outranks reports whether one user may act on another: kick, ban, time out, mute or rename them. The action itself
// needs a permission as well.
func Outranks(actor, target Standing) bool {
	return actor.InstanceOwner || !target.isOwner() && (actor.CommunityOwner || actor.Rank > target.Rank)
}

// RoleOrder turns the positions of a community's roles into ranks.
type RoleOrder struct {
	last    int // the greatest position
	topRank int
}

// OrderOf returns the order of all roles of a community.
func OrderOf(roles []protocol.Role) RoleOrder {
	var o RoleOrder
	for _, r := range roles {
		o.last = max(o.last, r.Position)
	}
	for _, r := range roles {
		o.topRank = max(o.topRank, o.Rank(r))
	}
	return o
}

// Rank returns the rank that a role gives. A self-assignable role gives that of Member wherever it stands, or anybody
// could escape the moderators below it.
func (o RoleOrder) Rank(r protocol.Role) int {
	if r.SelfAssignable {
		return RankMember
	}
	return o.level(r)
}

// level returns the height of a role in the order, on the scale of ranks.
func (o RoleOrder) level(r protocol.Role) int {
	if r.Kind == protocol.RoleMember {
		return RankMember
	}
	return RankMember + o.last - r.Position
}

// IsAbove reports whether a user may move or delete a role.
func (o RoleOrder) IsAbove(actor Standing, r protocol.Role) bool {
	return actor.InstanceOwner || actor.Rank > o.level(r)
}

// IsTop reports whether a user has the top role, or owns the community.
func (o RoleOrder) IsTop(actor Standing) bool { return actor.CommunityOwner || actor.Rank == o.topRank }

// MayManageRole reports whether a user may edit, assign and unassign a role. Nobody is above the top role, so its holders may.
func (o RoleOrder) MayManageRole(actor Standing, r protocol.Role) bool {
	return o.IsAbove(actor, r) || o.IsTop(actor)
}

// MayChangeRolesOf reports whether a user may change the roles of another member. Holders of the top role may change each other's.
func (o RoleOrder) MayChangeRolesOf(actor, target Standing) bool {
	return Outranks(actor, target) || o.IsTop(actor) && !target.isOwner()
}

// MayLift reports whether a role that a user had when they were sanctioned lets the actor lift, shorten or replace that sanction.
// The role counts where it stands now. Holders of the top role may, because they can take any role from each other.
// The actor must also outrank the user as they are now.
func (o RoleOrder) MayLift(actor Standing, formerRole protocol.Role) bool {
	return o.IsTop(actor) || Outranks(actor, Standing{Rank: o.Rank(formerRole)})
}

// HighestFirst returns the roles by position, with Member last. Roles with the same position keep their order.
func HighestFirst(roles []protocol.Role) []protocol.Role {
	o, sorted := OrderOf(roles), append([]protocol.Role{}, roles...)
	key := func(r protocol.Role) int {
		if r.Kind == protocol.RoleMember {
			return RankNone
		}
		return o.level(r)
	}
	slices.SortStableFunc(sorted, func(a, b protocol.Role) int { return cmp.Compare(key(b), key(a)) })
	return sorted
}
