package rules

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// ErrRoleNotBelow refuses to change a role, or to put it in a place, that is not below the caller's highest role.
var ErrRoleNotBelow = protocol.Forbidden(protocol.ReasonRoleNotBelow, "You can only manage roles that are below your highest role")

var errIncompleteOrder = invalid("roleIds", "isEveryRole", "roleIds must list each role of the community exactly once")

// lastPosition returns the position of Member, which the roles share that were created before roles had an order.
func lastPosition(roles []protocol.Role) int {
	if i := slices.IndexFunc(roles, func(r protocol.Role) bool { return r.Kind == protocol.RoleMember }); i >= 0 {
		return roles[i].Position
	}
	return protocol.PositionMember
}

// PositionOfNewRole returns the lowest position above Member. A creator who is not above Member can't place a role there,
// so that role shares Member's position.
func PositionOfNewRole(roles []protocol.Role, creator Standing) (position int, sharesLast bool) {
	last := lastPosition(roles)
	if !creator.InstanceOwner && creator.Rank <= RankMember {
		return last, true
	}
	for _, r := range roles {
		if r.Position < last {
			position = max(position, r.Position)
		}
	}
	return min(position+1, protocol.MaxPosition), false
}

// MakeRoomFor returns the roles that must move down, with their new positions, so that they stay below a role that
// gets a position: Member, and the roles that share its position.
func MakeRoomFor(roles []protocol.Role, placed protocol.Role) (moved []protocol.Role) {
	last := lastPosition(roles)
	for _, r := range roles {
		if placed.Position >= last && r.Position == last && r.ID != placed.ID {
			r.Position = placed.Position + 1
			moved = append(moved, r)
		}
	}
	return moved
}

// Displace returns the roles that must move down by one, with their new positions, to free a position and keep their order.
func Displace(roles []protocol.Role, position int) (moved []protocol.Role) {
	for isTaken := true; isTaken; position++ {
		isTaken = false
		for _, r := range roles {
			if r.Position == position {
				r.Position++
				moved, isTaken = append(moved, r), true
			}
		}
	}
	return moved
}

// Reorder returns the roles whose positions change, with the new ones, if an actor puts the roles in the order of ids.
// The positions are 10, 20, 30 and so on, or closer if they would not stay below that of Member.
func Reorder(roles []protocol.Role, ids []protocol.RoleID, actor Standing) (moved []protocol.Role, err error) {
	ordered, err := inOrderOf(roles, ids)
	if err != nil {
		return nil, err
	}
	if !actor.InstanceOwner && actor.Rank <= RankMember { // no role is below the actor
		return nil, ErrRoleNotBelow
	}
	order := OrderOf(roles)
	step := min(max((protocol.PositionMember-1)/max(len(ordered)-1, 1), 1), 10)
	position := 0
	for i, r := range ordered {
		isFixed := i > 0 && !order.IsAbove(actor, r)
		switch {
		case r.Kind == protocol.RoleMember:
			position = max(position+1, protocol.PositionMember)
		case isFixed && r.Position < ordered[i-1].Position:
			return nil, ErrRoleNotBelow
		case isFixed && r.Position == ordered[i-1].Position: // equals stay equals
		default:
			position += step
		}
		if r.Position != position {
			r.Position = position
			moved = append(moved, r)
		}
	}
	return moved, nil
}

// inOrderOf returns the roles in the order of ids, and then Member.
func inOrderOf(roles []protocol.Role, ids []protocol.RoleID) ([]protocol.Role, error) {
	unlisted := make(map[protocol.RoleID]protocol.Role, len(roles))
	var ordered, member []protocol.Role
	for _, r := range roles {
		unlisted[r.ID] = r
		if r.Kind == protocol.RoleMember {
			member = append(member, r)
		}
	}
	for _, id := range ids {
		r, exists := unlisted[id]
		if !exists {
			return nil, errIncompleteOrder
		}
		delete(unlisted, id)
		if r.Kind != protocol.RoleMember {
			ordered = append(ordered, r)
		}
	}
	if ordered = append(ordered, member...); len(ordered) != len(roles) {
		return nil, errIncompleteOrder
	}
	return ordered, nil
}
