package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errAdminsInBulk = protocol.BadRequest(protocol.ReasonDefaultRole, "Remove Community Admin from one member at a time")

func (s *State) assignMany(t turn.Turn, req protocol.AssignMany) (turn.Outcome, error) {
	role, exists := s.roleByID(req.RoleID)
	if !exists {
		return turn.Outcome{}, errNoRole
	}
	if err := s.checkAssignment(t, role, t.Caller.UserID); err != nil {
		return turn.Outcome{}, err
	}
	if !req.Assigned && role.Kind == protocol.RoleCommunityAdmin {
		return turn.Outcome{}, errAdminsInBulk
	}
	change := protocol.RoleMembersChanged{CommunityID: s.id, RoleID: role.ID, UserIDs: []protocol.UserID{}, Assigned: req.Assigned}
	for _, user := range rules.Distinct(slices.Clone(req.UserIDs)) {
		roles := s.rolesAfter(change, user)
		differs := s.roster.has(user) && len(roles) != len(s.roster.rolesOf(user))
		fits := !req.Assigned || len(roles) <= maxRolesOfMember
		if differs && fits && s.checkAssignment(t, role, user) == nil && s.checkSightWithRoles(t.Caller, user, roles) == nil {
			change.UserIDs = append(change.UserIDs, user)
		}
	}
	t.Audit.Add("userIds", nil, change.UserIDs)
	if len(change.UserIDs) == 0 {
		return turn.Outcome{Reply: &change}, nil
	}
	return turn.Await(func(ctx context.Context) error {
		if req.Assigned {
			return s.db.AssignMany(ctx, t.Lease, change)
		}
		item := s.trashItemFor(ctx, t, protocol.TrashedHolders, role.ID)
		item.Name = role.Name
		item.Count = len(change.UserIDs)
		return s.db.UnassignMany(ctx, t.Lease, item, change.UserIDs)
	}, func(t turn.Turn) (turn.Outcome, error) { return s.manyAssigned(t, role, change) })
}

func (s *State) rolesAfter(change protocol.RoleMembersChanged, user protocol.UserID) []protocol.RoleID {
	if change.Assigned {
		return append(s.otherRoles(user, change.RoleID), change.RoleID)
	}
	return s.otherRoles(user, change.RoleID)
}

// manyAssigned is setMemberRoles for many members, with one request to each channel.
func (s *State) manyAssigned(t turn.Turn, role protocol.Role, change protocol.RoleMembersChanged) (turn.Outcome, error) {
	eventFor := s.roleUnassignedEvent
	if change.Assigned {
		eventFor = s.roleAssignedEvent
	}
	events := []protocol.Event{s.roleMembersChangedEvent(role)}
	sights := sightChange{channels: s.channelIDs()}
	for _, user := range change.UserIDs {
		watch := s.watchSightOf(user)
		s.roster.put(user, s.rolesAfter(change, user))
		sights.groups = append(sights.groups, watch().groups...)
		events = append(events, s.withMemberUpdate(t.Now, user, eventFor(user, role).To(protocol.UserTopic(user)))...)
	}
	out, err := s.invalidateAccess(t, change.UserIDs, replyIfAcknowledged(turn.Outcome{Reply: &change}), events...)
	return s.publishSight(out, sights), err
}

func (s *State) roleMembersChangedEvent(role protocol.Role) protocol.Event {
	return s.toMembers(protocol.EventRoleMembersChanged.With(protocol.RoleChanged{CommunityID: s.id, RoleID: role.ID, RoleName: role.Name}))
}
