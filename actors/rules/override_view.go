package rules

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// The view of a channel is what its overrides say about seeing it. It changes only when a request says so, so these functions
// take it apart from the rest.

// ViewList is like List, but has only the view.
func (o *Overrides) ViewList() []protocol.Override { return o.ListAbout(protocol.ActionReadChannel) }

// WithViewOf returns the overrides with the view of other in place of their own.
func (o *Overrides) WithViewOf(other *Overrides) *Overrides {
	rest := o.listOf(func(e effect) effect { return e.without(seeing) })
	return NewOverrides(append(rest, other.ViewList()...))
}

// NarrowingViewOf is like WithViewOf, but keeps what o denies.
func (o *Overrides) NarrowingViewOf(other *Overrides) *Overrides {
	denials := o.listOf(func(e effect) effect { return effect{deny: e.about(protocol.ActionReadChannel).deny} })
	return o.WithViewOf(NewOverrides(other.ViewList()).With(denials...))
}

// HideFrom reports whether the overrides deny a member to see the channel.
func (o *Overrides) HideFrom(m Member) bool {
	return DeniedByOverrides(m, Channel{Overrides: o}).Has(protocol.ActionReadChannel)
}

// isDormant reports whether an entry of the view allows something, but doesn't open the channel while it is private.
func (c Channel) isDormant(entry protocol.Override) bool {
	return c.Private && len(entry.Allow) > 0 && (entry.RoleID == nil || !c.isOpenTo(*entry.RoleID))
}

// EffectiveOverrides returns the overrides without the allows that open nothing. Those count again when the channel isn't private.
func (c Channel) EffectiveOverrides() *Overrides {
	if !c.Private {
		return c.Overrides
	}
	return c.Overrides.WithViewOf(NewOverrides(slices.DeleteFunc(c.Overrides.ViewList(), c.isDormant)))
}

// Audience is whom a request lets into a private channel.
type Audience struct {
	Roles   []protocol.RoleID
	Members []protocol.UserID
}

// SplitAudience returns whom requested overrides allow to see a private channel, and the overrides to store. These have no allows for
// members, who go on the list. They keep what is dormant in the channel before, which the request's author hasn't seen.
func SplitAudience(requested *Overrides, before Channel) (a Audience, stored *Overrides) {
	var view []protocol.Override
	for _, entry := range requested.ViewList() {
		switch {
		case len(entry.Allow) > 0 && entry.UserID != nil:
			a.Members = append(a.Members, *entry.UserID)
			continue
		case len(entry.Allow) > 0 && entry.RoleID != nil:
			a.Roles = append(a.Roles, *entry.RoleID)
		}
		view = append(view, entry)
	}
	dormant := slices.DeleteFunc(before.Overrides.ViewList(), func(entry protocol.Override) bool { return !before.isDormant(entry) })
	return a, requested.WithViewOf(NewOverrides(dormant).With(view...))
}
