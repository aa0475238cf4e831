package community

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) restoreRole(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	if len(s.roles) >= protocol.MaxRoles {
		return turn.Outcome{}, errTooManyRoles
	}
	return turn.AwaitResult(func(ctx context.Context) (persistence.TrashedRole, error) {
		return s.db.TrashedRole(ctx, item.ID)
	}, func(_ turn.Turn, trashed persistence.TrashedRole) (turn.Outcome, error) {
		role, moved := s.placeRestoredRole(t, *trashed.Role)
		if err := s.checkRestoredRole(t, role, trashed); err != nil {
			return turn.Outcome{}, err
		}
		changed := moved
		if !reflect.DeepEqual(role, *trashed.Role) {
			changed = append(changed, role)
		}
		return turn.AwaitResult(func(ctx context.Context) (persistence.RestoredRole, error) {
			return s.db.RestoreRole(ctx, t.Lease, item, changed)
		}, func(t turn.Turn, r persistence.RestoredRole) (turn.Outcome, error) {
			return s.roleRestored(t, role.ID, moved, r)
		})
	})
}

// placeRestoredRole keeps a role between the top role and Member, although the roles may have been renumbered.
// It goes above a role that has taken its position, because neither of two equal roles outranks the other.
func (s *State) placeRestoredRole(t turn.Turn, role protocol.Role) (placed protocol.Role, moved []protocol.Role) {
	if s.decidesSight(t.Caller) && s.checkAboveRole(t, role) != nil {
		top, _ := find(s.roles, func(r protocol.Role) bool { return s.roster.order.Rank(r) == s.roster.rank(t.Caller.UserID) })
		role.Position = max(role.Position, top.Position+1)
	}
	if member, _ := s.defaultRole(protocol.RoleMember); role.Position > member.Position {
		moved = rules.MakeRoomFor(s.roles, role)
	} else if role.Position < member.Position {
		moved = rules.Displace(s.roles, role.Position)
	}
	return s.inGroup(role, nil, nil), moved
}

// checkRestoredRole returns an error unless the caller could create a role, set its overrides and assign it. As for bots, the
// ranks of the holders count only if it restricts them: otherwise no admin could restore a role that the owner had.
func (s *State) checkRestoredRole(t turn.Turn, role protocol.Role, trashed persistence.TrashedRole) error {
	err := cmp.Or(s.checkMayRestore(t, protocol.ActionCreateRole), s.checkPlacement(t, role), s.checkCallerHasActions(t, role.Actions))
	restricts := false
	for _, list := range trashed.Overrides {
		restricts = restricts || len(list.Overrides[0].Deny) > 0
		err = cmp.Or(err, s.checkRestoredOverrides(t.Caller, list))
	}
	if len(trashed.Holders) > 0 {
		err = cmp.Or(err, s.checkMayRestore(t, protocol.ActionUpdateMember))
	}
	own := s.roster.rolesOf(t.Caller.UserID)
	for _, h := range trashed.Holders {
		if h.User == t.Caller.UserID {
			own = append(slices.Clone(own), role.ID)
		} else if restricts && !s.decidesSight(t.Caller) && !s.outranks(t.Caller, h.User) {
			return errRolesOfHigherMember
		}
	}
	return cmp.Or(err, s.checkSightEverywhere(t.Caller, func(draft *State) {
		draft.addRole(role)
		draft.roster.put(t.Caller.UserID, own)
		for _, list := range trashed.Overrides {
			draft.putOverrides(list.Of[0], s.overrides[list.Of[0]].With(list.Overrides...))
		}
	}))
}

// checkRestoredOverrides returns an error unless the caller could add entries to a channel or category, which may be in the trash.
func (s *State) checkRestoredOverrides(caller protocol.Caller, added persistence.OverrideList) error {
	next := s.overrides[added.Of[0]].With(added.Overrides...)
	place, _ := s.channelByID(protocol.ChannelID(added.Of[0]))
	place.ID = protocol.ChannelID(added.Of[0]) // see categoryToManage
	switch {
	case len(next.List()) > protocol.MaxOverrides:
		return errTooManyOverrides
	case !s.confinementAllows(caller, place, protocol.ActionManageChannelPermissions):
		return errHiddenFromEditor
	}
	return s.checkRestoredAccess(caller, s.accessOf(place), channelAccess{Channel: place, overrides: next})
}

func (s *State) roleRestored(t turn.Turn, id protocol.RoleID, moved []protocol.Role, r persistence.RestoredRole) (turn.Outcome, error) {
	for _, h := range r.Holders { // first, while the role gives nothing: see watchSight
		if s.roster.has(h.User) && slices.Contains(h.Roles, id) {
			s.roster.put(h.User, append(s.otherRoles(h.User, id), id))
		}
	}
	sightChange := s.watchSight(s.channelIDs()...)
	s.setRoles(r.Roles)
	s.loadOverrides(r.Overrides)
	unsynced := s.channelsWhere(func(c protocol.Channel) bool { return slices.Contains(r.Unsynced, c.ID) })
	for i := range unsynced {
		unsynced[i].PermissionsSynced = false
	}
	s.replaceChannels(unsynced...)

	role, _ := s.roleByID(id)
	payload := protocol.RoleChanged{CommunityID: s.id, RoleID: id, RoleName: role.Name}
	events := append(s.roleUpdatedEvents(moved), s.toMembers(protocol.EventRoleCreated.With(payload)), s.roleMembersChangedEvent(role))
	events = append(events, s.toMembers(protocol.EventRoleUpdated.With(payload))) // makes clients reload their own permissions
	for _, k := range s.categories {
		if s.overridesOfCategory(k.ID).NameRole(id) {
			events = append(events, s.categoryEvent(protocol.EventCategoryUpdated, k))
		}
	}
	for _, c := range s.channels {
		if s.overridesOf(c.ID).NameRole(id) {
			events = append(events, s.overridesChangedEvents(c)...)
		}
	}
	for _, h := range r.Holders[:min(len(r.Holders), maxMemberEventsForBots)] {
		events = append(events, s.withMemberUpdate(t.Now, h.User)...)
	}
	out, err := s.invalidateAccess(t, allUsers, replyIfAcknowledged(restoredOutcome()), events...)
	return s.publishSight(out, sightChange()), err
}
