package community

import (
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// errBotOverrides names the permission, which is not the one of the operation.
var errBotOverrides = protocol.Forbidden(protocol.ReasonForbidden, "Overwrites need the permission to manage channel permissions")

// spareSuperiors completes overrides so that they restrict only those below the caller, as the presets do. Members have several
// roles, so a denial for a low one would reach them too. The top role can restrict itself, and a sync the caller's equals.
func (s *State) spareSuperiors(caller protocol.Caller, old, next *rules.Overrides, isSync bool) *rules.Overrides {
	if caller.Bot && !isSync {
		return s.spareAdminsAndBot(caller, old, next)
	}
	if caller.Bot || s.decidesSight(caller) || old.Equal(next) {
		return next
	}
	own := s.roster.rank(caller.UserID)
	isSpared := func(rank int) bool { return rank > own || rank == own && rank > rules.RankMember && !isSync }
	for _, r := range rules.HighestFirst(s.roles) {
		if isSpared(s.roster.rights[r.ID].rank) {
			next = rules.Exempting(old, next, r.ID, s.holderOf(r))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(s.roster.sets)) { // in order, so that a retry has the same result
		if set := s.roster.sets[key]; isSpared(set.rank) {
			holder := rules.Member{Joined: true, Roles: set.roles, RoleActions: set.actions, FromDiscord: s.fromDiscord}
			next = rules.Exempting(old, next, s.highestOf(set.roles), holder)
		}
	}
	return next
}

// spareAdminsAndBot completes the overrides that a bot asks for, so that they take nothing from admins or from the bot
// itself. Bots expect both, because they are written for Discord's permission Administrator.
func (s *State) spareAdminsAndBot(caller protocol.Caller, old, next *rules.Overrides) *rules.Overrides {
	if old.Equal(next) {
		return next
	}
	admin, hasAdmin := s.defaultRole(protocol.RoleCommunityAdmin)
	if hasAdmin {
		member, _ := s.defaultRole(protocol.RoleMember)
		next = rules.Exempting(old, rules.Sparing(old, next, admin, member), admin.ID, s.holderOf(admin))
	}
	for _, o := range next.List() {
		if o.UserID == nil || len(o.Deny) == 0 {
			continue
		}
		if m := s.member(*o.UserID); m.InstanceOwner || slices.Contains(m.Roles, admin.ID) {
			next = rules.SparingMember(old, next, m)
		}
	}
	return rules.SparingMember(old, next, s.member(caller.UserID))
}

// protectingOnlyStaff returns an editor for a bot. Its role is usually the lowest, so it could otherwise neither lock a
// channel nor close the ticket of a member with any role. It still can't single out higher roles and members that moderate,
// except in a channel that it has created.
func protectingOnlyStaff(e rules.OverrideEditor, bot protocol.UserID, c protocol.Channel) rules.OverrideEditor {
	isProtected := func(actions protocol.ActionSet) bool { return c.CreatedByBot != bot && rules.Moderates(actions) }
	limited := rules.OverrideEditor{Actions: e.Actions, Peer: func(user protocol.UserID) (rules.Member, bool) {
		m, isPeer := e.Peer(user)
		return m, isPeer && user != bot && isProtected(m.RoleActions)
	}}
	for _, r := range slices.Concat(e.RolesAbove, e.PeerRoles) {
		switch {
		case r.Kind == protocol.RoleCommunityAdmin:
			limited.RolesAbove = append(limited.RolesAbove, r)
		case isProtected(protocol.ParseActionSet(r.Actions)) && protocol.ValueOr(r.BotID, protocol.UserID{}) != bot:
			limited.PeerRoles = append(limited.PeerRoles, r)
		}
	}
	return limited
}
