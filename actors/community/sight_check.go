package community

import (
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// Before a handler stores a change that can hide a channel or open one for its caller, checkSight tries it on a draft of the state.

var (
	errHidesFromSuperior = protocol.Forbidden(protocol.ReasonHidesFromHigherRole, "This change would hide a channel from a member with a higher role")
	errOpensHidden       = protocol.Forbidden(protocol.ReasonChannelHidden, "This change would give you access to a channel that is hidden from you")
	errHiddenFromEditor  = protocol.Forbidden(protocol.ReasonChannelHidden, "Cannot change who sees a channel that is hidden from you")
	errLocksOut          = protocol.Conflict(protocol.ReasonLocksOut, "This change would hide the channel from you")
)

// viewActions leaves out managing channels, which lists a channel without opening it.
var viewActions = protocol.NewActionSet(protocol.ActionReadChannel, protocol.ActionReadMessage, protocol.ActionJoinChannel)

// draft returns a copy of what decides who sees some channels. Its roster has only the caller. It shares each channel's
// map in privateMembers with s, so replace that map instead of modifying it.
func (s *State) draft(caller protocol.Caller, channels ...protocol.Channel) *State {
	d := &State{
		id: s.id, channels: channels, roles: s.roles, roster: newRoster(s.roles, nil, nil),
		overrides: maps.Clone(s.overrides), privateMembers: maps.Clone(s.privateMembers), fromDiscord: s.fromDiscord,
	}
	d.roster.put(caller.UserID, s.roster.rolesOf(caller.UserID))
	return d
}

// checkSight refuses a change of a draft that hides one of its channels from a superior of the caller, or opens one for the caller.
func (s *State) checkSight(caller protocol.Caller, before *State, change func(draft *State)) error {
	if s.decidesSight(caller) {
		return nil
	}
	after := before.draft(caller, before.channels...)
	change(after)
	switch {
	case exceeds(after.attainableSight(caller.UserID), before.attainableSight(caller.UserID)):
		return errOpensHidden
	case len(s.superiorsLosingSight(caller, before, after)) > 0:
		return errHidesFromSuperior
	}
	return nil
}

// decidesSight reports whether the caller may show and hide any channel. Someone must be able to undo every mistake.
func (s *State) decidesSight(caller protocol.Caller) bool {
	return caller.Owner || s.roster.order.IsTop(s.callerStanding(caller)) && !s.isSuspended(caller.UserID)
}

// exceeds reports whether a has anything that b lacks in the same channel.
func exceeds(a, b []sight) bool {
	return !slices.EqualFunc(a, b, func(a, b sight) bool { return a&^b == 0 })
}

// attainableSight returns what a member gets of each channel with the best choice of self-assignable roles. So choosing
// such a role opens nothing, but making a role self-assignable can.
func (s *State) attainableSight(user protocol.UserID) []sight {
	var fixed, optional []protocol.RoleID
	for _, r := range s.roles {
		if s.isSelfAssignable(r) {
			optional = append(optional, r.ID)
		} else if slices.Contains(s.roster.rolesOf(user), r.ID) {
			fixed = append(fixed, r.ID)
		}
	}
	list := make([]sight, len(s.channels))
	for i, c := range s.channels {
		facts, roles := s.channelFor(c, user), slices.Clone(fixed)
		for _, id := range optional {
			if !facts.Overrides.DeniedTo(id).Has(protocol.ActionReadChannel) {
				roles = append(roles, id)
			}
		}
		list[i] = s.sightWithRoles(user, roles, facts)
		if s.readingNeedsJoining(c) {
			list[i] |= s.sightWithRoles(user, slices.DeleteFunc(roles, func(id protocol.RoleID) bool {
				return slices.Contains(optional, id) && facts.Overrides.DeniedTo(id).Has(protocol.ActionJoinChannel)
			}), facts)
		}
	}
	return list
}

func (s *State) sightWithRoles(user protocol.UserID, roles []protocol.RoleID, c rules.Channel) sight {
	return sightOf(rules.Member{User: user, Joined: true, Roles: roles, RoleActions: s.viewActionsOf(roles), FromDiscord: s.fromDiscord}, c)
}

func (s *State) viewActionsOf(roles []protocol.RoleID) protocol.ActionSet {
	missing := viewActions
	for _, id := range roles {
		missing = missing.Without(s.roster.rights[id].actions)
	}
	return viewActions.Without(missing)
}

// superiorsLosingSight returns the members with a higher role than the caller's who see less in the draft after. A bot's
// role is usually the lowest, and it must be able to hide a ticket from members with any role, so only admins count for it.
func (s *State) superiorsLosingSight(caller protocol.Caller, before, after *State) (users []protocol.UserID) {
	admin, _ := s.defaultRole(protocol.RoleCommunityAdmin)
	rank := s.roster.rank(caller.UserID)
	isSuperior := func(set *roleSet) bool {
		return set.rank > rank && (!caller.Bot || slices.Contains(set.roles, admin.ID))
	}
	for _, g := range s.compareDrafts(before, after, isSuperior) {
		if exceeds(g.before, g.after) {
			users = append(users, g.users...)
		}
	}
	return users
}

// compareDrafts is compareSight for two drafts with the same channels.
func (s *State) compareDrafts(before, after *State, matches func(*roleSet) bool) []*sightGroup {
	factsOf := func(draft *State) sightFacts {
		f := draft.sightFacts(before.channelIDs())
		for _, set := range s.roster.sets {
			if matches(set) {
				f.actions[set] = draft.viewActionsOf(set.roles)
			}
		}
		return f
	}
	return s.compareSight(factsOf(before), factsOf(after), matches)
}

// checkSightEverywhere is checkSight for a change of roles, which concerns all channels.
func (s *State) checkSightEverywhere(caller protocol.Caller, change func(draft *State)) error {
	return s.checkSight(caller, s.draft(caller, s.channels...), change)
}

// checkSightWithRoles is checkSight for giving a member exactly these roles. Only the caller's own roles matter:
// checkAssignment protects those of superiors, except from bots, whose reaction roles must work for everyone.
func (s *State) checkSightWithRoles(caller protocol.Caller, user protocol.UserID, roles []protocol.RoleID) error {
	if user != caller.UserID {
		return nil
	}
	return s.checkSightEverywhere(caller, func(draft *State) { draft.roster.put(user, roles) })
}

// checkSightWithOverrides is checkSight for replacing overrides. It tries them on a public channel, which also stands for
// the future channels of a category and the future members of a private channel.
func (s *State) checkSightWithOverrides(caller protocol.Caller, c protocol.Channel, old, next *rules.Overrides, keepAccess bool) error {
	sees := func(o *rules.Overrides) bool {
		return rules.ChannelActions(s.callerAsMember(caller), rules.Channel{Overrides: o}).Has(protocol.ActionReadChannel)
	}
	switch {
	case old.EqualView(next, s.readingNeedsJoining(c)):
		return nil
	case old.Hide() && !sees(old) && !s.decidesSight(caller): // not for others either
		return errHiddenFromEditor
	}
	tryOn := func(channelType string) error {
		before := s.draft(caller, protocol.Channel{Type: channelType})
		before.putOverrides(protocol.AnyID{}, old)
		return s.checkSight(caller, before, func(draft *State) { draft.putOverrides(protocol.AnyID{}, next) })
	}
	err := tryOn(protocol.ChannelText)
	if err == nil && s.readingNeedsJoining(c) {
		err = tryOn(protocol.ChannelVoice)
	}
	if err == nil && keepAccess && sees(old) && !sees(next) {
		return errLocksOut
	}
	return err
}

// maxKeptSuperiors limits how many members a channel gets by becoming private.
const maxKeptSuperiors = 1000

// firstMembers returns who must be in a channel that the caller makes private: the caller, and the superiors who see it.
// A refusal would leave no way to do it, because a public channel can't be given members first.
func (s *State) firstMembers(caller protocol.Caller, public protocol.Channel) (users []protocol.UserID, err error) {
	if !s.decidesSight(caller) {
		closed := public
		closed.IsPrivate = true
		users = s.superiorsLosingSight(caller, s.draft(caller, public), s.draft(caller, closed))
	}
	if len(users) > maxKeptSuperiors {
		return nil, errHidesFromSuperior
	}
	if s.roster.has(caller.UserID) { // false for an instance owner who is not a member
		users = append(users, caller.UserID)
	}
	return users, nil
}
