package community

import (
	"maps"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// Before a handler stores a change that can hide a channel or open one for its caller, checkSight tries it on a draft of the state.

var (
	errHidesFromSuperior = protocol.Forbidden(protocol.ReasonHidesFromHigherRole, "This change would hide a channel from a member with a higher role")
	errOpensHidden       = protocol.Forbidden(protocol.ReasonChannelHidden, "This change would give you access to a channel that is hidden from you")
	errHiddenFromEditor  = protocol.Forbidden(protocol.ReasonChannelHidden, "Cannot change who sees a channel that is hidden from you")
	errHiddenBySuperior  = protocol.Forbidden(protocol.ReasonHiddenByHigherRole, "A higher role has hidden this channel")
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

// checkSight refuses a change of a draft that hides one of its channels from a superior of the caller, opens one for the caller, or
// opens one to everyone that a superior has hidden.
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
	return s.checkOpening(caller, before, after)
}

// checkOpening is the part of checkSight about opening channels to everyone.
func (s *State) checkOpening(caller protocol.Caller, before, after *State) error {
	hasRank := s.hasRankOfHider(caller)
	for _, c := range before.channels {
		next, _ := after.channelByID(c.ID)
		_, exists := s.channelByID(c.ID) // unlike a new channel, or one that stands for a category
		opens := exists && before.isClosed(c) && (c.IsPrivate && !next.IsPrivate || !after.isClosed(next))
		if opens && c.CreatedByBot != caller.UserID && !hasRank(c) {
			return errHiddenBySuperior
		}
	}
	return nil
}

// isClosed reports whether a channel is hidden, and a new member can't get in by choosing roles.
func (s *State) isClosed(c protocol.Channel) bool {
	member, _ := s.defaultRole(protocol.RoleMember)
	return s.isHidden(c) && s.attainableSightIn(c, futureMember, []protocol.RoleID{member.ID}) == 0
}

// hasRankOfHider returns a function that reports whether the caller ranks at least as high as the role that hid a channel. If that
// isn't known, it is the highest rank among those who are in the channel.
func (s *State) hasRankOfHider(caller protocol.Caller) func(protocol.Channel) bool {
	rank := s.roster.rank(caller.UserID)
	superiors := sync.OnceValue(func() (users []protocol.UserID) {
		for user, set := range s.roster.members {
			if set.rank > rank {
				users = append(users, user)
			}
		}
		return users
	})
	return func(c protocol.Channel) bool {
		if hider, isKnown := s.roster.rights[c.HiddenBy]; isKnown {
			return rank >= hider.rank
		}
		return !slices.ContainsFunc(superiors(), func(user protocol.UserID) bool { return s.isOnList(c.ID, user) || s.canRead(c, user) })
	}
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
	list := make([]sight, len(s.channels))
	for i, c := range s.channels {
		list[i] = s.attainableSightIn(c, user, s.roster.rolesOf(user))
	}
	return list
}

func (s *State) attainableSightIn(c protocol.Channel, user protocol.UserID, held []protocol.RoleID) sight {
	facts := s.channelFor(c, user)
	avoiding := func(denials ...protocol.Action) sight {
		var roles []protocol.RoleID
		for _, r := range s.roles {
			isChosen := s.isSelfAssignable(r) && !slices.ContainsFunc(denials, facts.Overrides.DeniedTo(r.ID).Has)
			if isChosen || !s.isSelfAssignable(r) && slices.Contains(held, r.ID) {
				roles = append(roles, r.ID)
			}
		}
		return s.sightWithRoles(user, roles, facts)
	}
	if s.readingNeedsJoining(c) {
		return avoiding(protocol.ActionReadChannel) | avoiding(protocol.ActionReadChannel, protocol.ActionJoinChannel)
	}
	return avoiding(protocol.ActionReadChannel)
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
	sightFactsOf := func(draft *State) sightFacts {
		f := draft.sightFacts(before.channelIDs())
		for _, set := range s.roster.sets {
			if matches(set) {
				f.actions[set] = draft.viewActionsOf(set.roles)
			}
		}
		return f
	}
	return s.compareSight(sightFactsOf(before), sightFactsOf(after), matches)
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

// checkSightWithAccess is checkSight for giving a channel other overrides, privacy or members. Only those who see a channel decide
// who else does.
func (s *State) checkSightWithAccess(caller protocol.Caller, old, next channelAccess, keepAccess bool) error {
	before := s.draft(caller, old.Channel)
	before.putAccess(old)
	after := before.draft(caller, old.Channel)
	after.putAccess(next)
	sees := func(draft *State) bool {
		facts := draft.channelFor(draft.channels[0], caller.UserID)
		return rules.ChannelActions(s.callerAsMember(caller), facts).Has(protocol.ActionReadChannel)
	}
	switch {
	case !s.changesView(old, next):
		return nil
	case before.isRestricted(old.Channel) && !sees(before) && !s.decidesSight(caller):
		return errHiddenFromEditor
	}
	err := s.checkSight(caller, before, func(draft *State) { draft.putAccess(next) })
	if err == nil && keepAccess && !caller.Owner && sees(before) && !sees(after) {
		return errLocksOut
	}
	return err
}
