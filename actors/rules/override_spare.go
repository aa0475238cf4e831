package rules

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

var protectedActions = slices.Concat(protocol.OverridableActions, ManagingActions)

// lostActions returns what the overrides next take from a member that old gave them. An action comes before those that depend on it.
// The member counts as seeing the channel, because a list, a role or an override of their own may let them in.
func lostActions(old, next *Overrides, m Member) []protocol.Action {
	under := func(o *Overrides) protocol.ActionSet {
		d := decision{actions: m.granted()}
		d.applyOverrides(m, Channel{Overrides: o})
		return d.actions
	}
	lost := under(old).Without(under(next))
	if lost.IsEmpty() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(protectedActions), func(a protocol.Action) bool { return !lost.Has(a) })
}

// Exempting returns the overrides next, with allows for a role so that one of its holders keeps what they could do under old. It
// leaves out the view, where an allow would let others in, and what next denies to the role itself.
func Exempting(old, next *Overrides, role protocol.RoleID, holder Member) *Overrides {
	for _, a := range lostActions(old, next, holder) {
		own := next.orEmpty().roles[role]
		if a != protocol.ActionReadChannel && !own.named().Has(a) && slices.Contains(lostActions(old, next, holder), a) {
			next = next.With(protocol.Override{
				TargetType: protocol.TargetRole, RoleID: &role, Allow: append(own.allow.Names(), a.String()), Deny: own.deny.Names(),
			})
		}
	}
	return next
}

// Sparing is Exempting for all holders of a role, which also keeps their view and drops their own denials. base is the role Member.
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
