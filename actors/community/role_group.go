package community

import (
	"context"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// groupOf returns the other self-assignable roles in the group of a role.
func (s *State) groupOf(role protocol.Role) []protocol.Role {
	return slices.DeleteFunc(slices.Clone(s.roles), func(r protocol.Role) bool {
		return r.ID == role.ID || r.Group == "" || !strings.EqualFold(r.Group, role.Group) || !s.isSelfAssignable(r)
	})
}

// inGroup applies the fields of a request, which may be nil. A role that joins a group gets its spelling and its PickOne.
func (s *State) inGroup(role protocol.Role, name *string, pickOne *bool) protocol.Role {
	if role.Group = protocol.ValueOr(name, role.Group); !role.SelfAssignable {
		role.Group = ""
	}
	if others := s.groupOf(role); len(others) > 0 {
		role.Group, role.PickOne = others[0].Group, others[0].PickOne
	}
	role.PickOne = protocol.ValueOr(pickOne, role.PickOne) && role.Group != ""
	return role
}

// withGroupOf adds to a list of changed roles those that get the PickOne of a role.
func (s *State) withGroupOf(t turn.Turn, role protocol.Role, changed []protocol.Role) ([]protocol.Role, error) {
	for _, other := range s.groupOf(role) {
		if other.PickOne == role.PickOne {
			continue
		}
		if err := s.checkManagesRole(t, other); err != nil {
			return nil, err
		}
		i := slices.IndexFunc(changed, func(r protocol.Role) bool { return r.ID == other.ID })
		if i < 0 {
			i, changed = len(changed), append(changed, other)
		}
		changed[i].PickOne = role.PickOne
	}
	return changed, nil
}

// pickRole gives the caller a role in place of the others of its group.
func (s *State) pickRole(t turn.Turn, role protocol.Role) (turn.Outcome, error) {
	user := t.Caller.UserID
	roles := append(s.otherRoles(user, role.ID), role.ID)
	var dropped []protocol.RoleID
	var events []protocol.Event
	for _, other := range s.groupOf(role) {
		if i := slices.Index(roles, other.ID); i >= 0 {
			roles, dropped, events = slices.Delete(roles, i, i+1), append(dropped, other.ID), append(events, s.roleUnassignedEvent(user, other))
		}
	}
	if len(dropped) == 0 {
		return s.addAssignment(t, user, role)
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.ChangeAssignments(ctx, t.Lease, s.id, user, []protocol.RoleID{role.ID}, dropped, nil /* no admin role */)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.setMemberRoles(t, user, roles, append(events, s.roleAssignedEvent(user, role))...)
	})
}
