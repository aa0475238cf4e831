package community

import (
	"maps"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) overridesOf(channel protocol.ChannelID) *rules.Overrides {
	return s.overrides[protocol.AnyID(channel)]
}

func (s *State) overridesOfCategory(category protocol.CategoryID) *rules.Overrides {
	return s.overrides[protocol.AnyID(category)]
}

// putOverrides sets the overrides of a channel or category.
func (s *State) putOverrides(of protocol.AnyID, o *rules.Overrides) {
	if o == nil {
		delete(s.overrides, of)
	} else {
		s.overrides[of] = o
	}
}

func (s *State) loadOverrides(lists []persistence.OverrideList) {
	s.overrides = map[protocol.AnyID]*rules.Overrides{}
	for _, list := range lists {
		o := rules.NewOverrides(list.Overrides)
		for _, id := range list.Of {
			s.putOverrides(id, o)
		}
	}
}

// editOverrides repeats in the state what a foreign key or a trigger has done to each list for which applies is true.
func (s *State) editOverrides(applies func(*rules.Overrides) bool, edit func(*protocol.Override)) {
	edited := map[*rules.Overrides]*rules.Overrides{} // channels that shared a list go on sharing it
	for id, o := range s.overrides {
		if !applies(o) {
			continue
		}
		if _, isDone := edited[o]; !isDone {
			list := o.List()
			for i := range list {
				edit(&list[i])
			}
			edited[o] = rules.NewOverrides(list)
		}
		s.putOverrides(id, edited[o])
	}
}

func (s *State) dropOverridesOfRole(role protocol.RoleID) {
	s.editOverrides(func(o *rules.Overrides) bool { return o.NameRole(role) }, func(o *protocol.Override) {
		if o.RoleID != nil && *o.RoleID == role {
			o.Allow, o.Deny = nil, nil
		}
	})
}

// dropOverridesOfMember removes what a user's overrides allow, and what they deny unless keepDenials is true.
func (s *State) dropOverridesOfMember(user protocol.UserID, keepDenials bool) {
	s.editOverrides(func(o *rules.Overrides) bool { return o.NameMember(user) }, func(o *protocol.Override) {
		if o.UserID != nil && *o.UserID == user {
			o.Allow = nil
			if !keepDenials {
				o.Deny = nil
			}
		}
	})
}

// reloadOverridesOfMember replaces a user's overrides with the stored ones, and reports whether they differed.
func (s *State) reloadOverridesOfMember(user protocol.UserID, stored []persistence.OverrideList) (changed bool) {
	before := maps.Clone(s.overrides)
	s.dropOverridesOfMember(user, false /* keepDenials */)
	for _, own := range stored {
		for _, id := range own.Of {
			s.putOverrides(id, rules.NewOverrides(append(s.overrides[id].List(), own.Overrides...)))
		}
	}
	return !maps.EqualFunc(before, s.overrides, (*rules.Overrides).Equal)
}

// allowedByOverrides returns what the overrides of a role allow anywhere.
func (s *State) allowedByOverrides(role protocol.RoleID) (allowed protocol.ActionSet) {
	for _, o := range s.overrides {
		allowed = allowed.Union(o.AllowedTo(role))
	}
	return allowed
}

// actionsAtStake returns the actions that a member has gained or lost with a change of their roles, here or in any channel.
func (s *State) actionsAtStake(before, after rules.Member) protocol.ActionSet {
	changed := before.RoleActions.SymmetricDifference(after.RoleActions)
	if s.changesExemptions(before.Roles, after.Roles) { // AutoMod limits what the member can send
		changed = changed.Union(protocol.NewActionSet(protocol.ActionCreateMessage))
	}
	for _, channel := range s.channels {
		c := s.channelFor(channel, after.User)
		changed = changed.Union(rules.ChannelActions(before, c).SymmetricDifference(rules.ChannelActions(after, c))).
			Union(rules.DeniedByOverrides(before, c).SymmetricDifference(rules.DeniedByOverrides(after, c)))
	}
	return changed
}

// sharedOverrides returns o, or the equal overrides of a channel's category. Work for shared overrides is done only once.
func (s *State) sharedOverrides(c protocol.Channel, o *rules.Overrides) *rules.Overrides {
	if c.CategoryID != nil && o.Equal(s.overridesOfCategory(*c.CategoryID)) {
		return s.overridesOfCategory(*c.CategoryID)
	}
	return o
}
