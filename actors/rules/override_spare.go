package rules

import "github.com/rookery-chat/rookery/protocol"

// Sparing returns the overrides next, changed so that the holders of a role keep what they could do under old. base is
// the role Member.
func Sparing(old, next *Overrides, role, base protocol.Role) *Overrides {
	own, holder := next.orEmpty().roles[role.ID], HolderOf(role, base)
	kept := lostDirectly(old, next, holder, own)
	return next.With(protocol.Override{
		TargetType: protocol.TargetRole, RoleID: &role.ID, Allow: own.allow.Union(kept).Names(), Deny: own.deny.Without(kept).Names(),
	})
}

// SparingMember is Sparing for one member.
func SparingMember(old, next *Overrides, m Member) *Overrides {
	own := next.orEmpty().members[m.User]
	kept := lostDirectly(old, next, m, own)
	return next.With(protocol.Override{
		TargetType: protocol.TargetMember, UserID: &m.User, Allow: own.allow.Union(kept).Names(), Deny: own.deny.Without(kept).Names(),
	})
}

// lostDirectly returns the actions that a member had under old, and that an entry of next denies with effect.
func lostDirectly(old, next *Overrides, m Member, own effect) protocol.ActionSet {
	o := next.orEmpty()
	ofRoles := o.ofRoles(m.Roles)
	denied := o.everyone.deny.Union(ofRoles.deny).Without(ofRoles.allow).Union(own.deny)
	return denied.Without(denied.Without(ChannelActions(m, Channel{Overrides: old})))
}
