package community

import (
	"cmp"
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// restoreMembers undoes a kick, a ban, or the removal of a role from many members. It adds no one to the community.
func (s *State) restoreMembers(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) ([]persistence.Holdings, error) {
		return s.db.TrashedHoldings(ctx, item.ID)
	}, func(_ turn.Turn, trashed []persistence.Holdings) (turn.Outcome, error) {
		for _, h := range trashed {
			if err := s.checkHoldings(t, h); err != nil {
				return turn.Outcome{}, err
			}
		}
		by := t.Caller.UserID
		limit := s.rankLimit(t.Caller)
		var restored persistence.RestoredMembers
		return s.awaitSanction(func(ctx context.Context) (err error) {
			restored, err = s.db.RestoreMembers(ctx, t.Lease, item, by, limit, t.Now)
			return err
		}, func(t turn.Turn, logReaders []protocol.UserID) (turn.Outcome, error) {
			unbans := make([]sanction, len(restored.Unbanned))
			for i, user := range restored.Unbanned {
				unbans[i] = s.endOfBan(persistence.ModerationAct{Moderator: by, Target: user})
				unbans[i].botsOnly = i > 0 // clients reload after each
			}
			out, err := s.membersRestored(t, restored.Members)
			return s.withSanctionEvents(out, t.Now, logReaders, unbans...), err
		})
	})
}

// checkHoldings returns an error unless the caller could give a user the roles and private channels that they lack.
func (s *State) checkHoldings(t turn.Turn, h persistence.Holdings) (err error) {
	roles := slices.Clone(s.roster.rolesOf(h.User))
	for _, role := range s.missingRoles(h) {
		roles = append(roles, role.ID)
		if !s.isSelfAssignable(role) {
			err = cmp.Or(err, s.checkMayRestore(t, protocol.ActionUpdateMember), s.checkAssignment(t, role, h.User))
		}
	}
	for _, entry := range h.Listed {
		c, exists := s.channelByID(entry.Channel)
		if !exists && !s.decidesSight(t.Caller) { // it may return from the trash
			return errHiddenFromEditor
		}
		if !c.IsPrivate || s.isOnList(c.ID, h.User) {
			continue
		}
		if _, err := s.managedChannel(t.Caller, c.ID); err != nil {
			return errHiddenFromEditor
		}
		err = cmp.Or(err, s.checkMayRestore(t, protocol.ActionCreateMember))
	}
	return cmp.Or(err, s.checkSightWithRoles(t.Caller, h.User, roles))
}

// missingRoles returns the roles in h that exist, and that its user doesn't have.
func (s *State) missingRoles(h persistence.Holdings) (missing []protocol.Role) {
	for _, role := range s.roles {
		if slices.Contains(h.Roles, role.ID) && !slices.Contains(s.roster.rolesOf(h.User), role.ID) {
			missing = append(missing, role)
		}
	}
	return missing
}

// membersRestored sends all members one event for each role, because clients reload after each.
func (s *State) membersRestored(t turn.Turn, members []persistence.Holdings) (turn.Outcome, error) {
	var events []protocol.Event
	var users []protocol.UserID
	sights := sightChange{channels: s.channelIDs()}
	isAnnounced := map[protocol.RoleID]bool{}
	for _, h := range members {
		if !s.roster.has(h.User) { // added by another actor, so reloadMember follows
			continue
		}
		for _, role := range s.missingRoles(h) {
			events = append(events, s.roleAssignedEvent(h.User, role).To(protocol.UserTopic(h.User)))
			if !isAnnounced[role.ID] {
				isAnnounced[role.ID] = true
				events = append(events, s.roleMembersChangedEvent(role))
			}
		}
		watch := s.watchSightOf(h.User)
		events = append(events, s.withMemberUpdate(t.Now, h.User, s.applyHoldings(h)...)...)
		sights.groups = append(sights.groups, watch().groups...)
		users = append(users, h.User)
	}
	if len(users) == 0 {
		return restoredOutcome(events...), nil
	}
	out, err := s.invalidateAccess(t, users, replyIfAcknowledged(restoredOutcome()), events...)
	return s.publishSight(out, sights), err
}

// holdingsReturned applies what has waited for a member who rejoins, and returns the events.
func (s *State) holdingsReturned(list []persistence.Holdings) (events []protocol.Event) {
	for _, h := range list {
		for _, role := range s.missingRoles(h) {
			events = append(events, s.roleAssignedEvent(h.User, role))
		}
		events = append(events, s.applyHoldings(h)...)
	}
	return events
}

// applyHoldings puts stored holdings into the state, and returns the events about private channels and the nickname.
func (s *State) applyHoldings(h persistence.Holdings) (events []protocol.Event) {
	s.roster.put(h.User, h.Roles)
	for _, entry := range h.Listed {
		if c, exists := s.channelByID(entry.Channel); exists && !s.isOnList(c.ID, h.User) {
			s.recordListed(entry)
			events = append(events, s.channelMembersChangedEvents(c)...)
		}
	}
	return append(events, s.changeNickname(h.User, h.Nickname)...)
}
