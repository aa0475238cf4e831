package community

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// errBotOverrides names the permission, which is not the one of the operation.
var errBotOverrides = protocol.Forbidden(protocol.ReasonForbidden, "Overwrites need the permission to manage channel permissions")

// spareAdminsAndBot completes the overrides that a bot asks for, so that they take nothing from admins or from the bot
// itself. Bots expect both, because they are written for Discord's permission Administrator.
func (s *State) spareAdminsAndBot(caller protocol.Caller, old, next *rules.Overrides) *rules.Overrides {
	if !caller.Bot {
		return next
	}
	admin, hasAdmin := s.defaultRole(protocol.RoleCommunityAdmin)
	if hasAdmin {
		member, _ := s.defaultRole(protocol.RoleMember)
		next = rules.Sparing(old, next, admin, member)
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
