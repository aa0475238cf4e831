package community

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// Package rules decides what a user may do. The methods below give it the facts.

func (s *State) member(user protocol.UserID) rules.Member {
	roles := s.roster.roleSetOf(user)
	return rules.Member{
		User: user, Joined: roles != noRoles, InstanceOwner: s.instanceOwners[user], Roles: roles.roles, RoleActions: roles.actions,
		Pending: s.pending[user], FromDiscord: s.fromDiscord,
	}
}

// callerAsMember is member for a request. Its caller says who is an instance owner, because s.instanceOwners learns of a
// change later. An instance owner who lists or searches channels finds what they would after joining.
func (s *State) callerAsMember(caller protocol.Caller) rules.Member {
	m := s.member(caller.UserID)
	m.Joined, m.InstanceOwner = m.Joined || caller.Owner, caller.Owner
	m.Suspended = s.isSuspended(caller.UserID)
	return m
}

// isSuspended reports whether a timeout keeps a user from moderating and managing. It needs no clock, because each command
// begins with dropExpiredTimeout for its caller. Package persistence has the same rule for queries.
func (s *State) isSuspended(user protocol.UserID) bool {
	return s.timeouts[user] != 0 && !s.isOwner(user)
}

func (s *State) dropExpiredTimeout(user protocol.UserID, now protocol.Instant) {
	if s.timeouts[user] <= now {
		delete(s.timeouts, user)
	}
}

func (s *State) channelFor(c protocol.Channel, user protocol.UserID) rules.Channel {
	return factsOf(c, s.overridesOf(c.ID), s.privateMembers[c.ID][user])
}

func factsOf(c protocol.Channel, o *rules.Overrides, listing rules.Listing) rules.Channel {
	return rules.Channel{
		Private: c.IsPrivate, Listing: listing, OpenRoles: c.OpenRoles, Archived: c.ArchivedAt != nil, Overrides: o,
		Voice: c.Type == protocol.ChannelVoice,
	}
}

// effectiveOverrides returns the overrides of a channel as clients get them.
func (s *State) effectiveOverrides(c protocol.Channel) *rules.Overrides {
	return factsOf(c, s.overridesOf(c.ID), rules.NotListed).EffectiveOverrides()
}

// readingNeedsJoining takes the zero channel for a category, whose overrides may be those of voice channels.
func (s *State) readingNeedsJoining(c protocol.Channel) bool {
	return rules.ReadingNeedsJoining(s.fromDiscord, c.Type == protocol.ChannelVoice || c.Type == "")
}

// hasOwnReaders reports whether more than the roles' permission to read decides who reads a channel.
func (s *State) hasOwnReaders(c protocol.Channel) bool {
	return c.IsPrivate || s.overridesOf(c.ID).NameView() || s.readingNeedsJoining(c)
}

// isHidden reports whether a channel is hidden from everyone, and open only to some: it is private, or its overrides say the same.
func (s *State) isHidden(c protocol.Channel) bool {
	return c.IsPrivate || s.overridesOf(c.ID).HideFrom(s.holderOf(protocol.Role{}))
}

// isRestricted reports whether a channel is private or hidden from anyone. Events about it must not go to all members.
func (s *State) isRestricted(c protocol.Channel) bool {
	return c.IsPrivate || s.overridesOf(c.ID).Hide()
}

// lists reports whether a channel is in the caller's list.
func (s *State) lists(caller protocol.Caller, c protocol.Channel) bool {
	return rules.ListsChannel(s.callerAsMember(caller), s.channelFor(c, caller.UserID))
}

// channelManagement has the actions of the requests that use managedChannel.
var channelManagement = protocol.NewActionSet(protocol.ActionUpdateChannel, protocol.ActionDeleteChannel,
	protocol.ActionReadMember, protocol.ActionCreateMember, protocol.ActionDeleteMember)

// managesAllChannels reports whether a member with these actions in the community also manages the private and hidden
// channels that they can't read. People with the top role do, so that they can undo whatever hid a channel.
func (s *State) managesAllChannels(m rules.Member, actions protocol.ActionSet) bool {
	isTop := func(id protocol.RoleID) bool {
		return s.roster.order.IsTop(rules.Standing{Rank: s.roster.rights[id].rank, CommunityOwner: s.isOwner(m.User)})
	}
	if !actions.Has(protocol.ActionUpdateChannel) || m.IsConfined() || !slices.ContainsFunc(m.Roles, isTop) {
		return false
	}
	_, isBot := s.roleOfBot(m.User)
	return !isBot
}

// mayRequest reports whether the caller has the permission of an operation. An override can show a channel to a member
// whose roles show none. So one channel suffices for the permissions to read, and handlers check each channel.
func (s *State) mayRequest(caller protocol.Caller, permission protocol.Action) bool {
	if s.callerActions(caller).Has(permission) {
		return true
	}
	isReading := permission == protocol.ActionReadChannel || permission == protocol.ActionReadMessage
	return isReading && s.roster.has(caller.UserID) &&
		slices.ContainsFunc(s.channels, func(c protocol.Channel) bool { return s.channelActions(caller, c).Has(permission) })
}

// refusal returns why the caller lacks a permission, or nil if there is nothing more to say.
func (s *State) refusal(caller protocol.Caller) *protocol.Error {
	if m := s.callerAsMember(caller); m.Joined && m.Pending {
		return rules.ErrPending
	}
	return nil
}

// callerActions returns what a request may do in the community itself.
func (s *State) callerActions(caller protocol.Caller) protocol.ActionSet {
	return caller.Usable(rules.CommunityActions(s.callerAsMember(caller)))
}

// channelActions returns what a caller may do in a channel as a member. rules.CallerActions can add to it.
func (s *State) channelActions(caller protocol.Caller, c protocol.Channel) protocol.ActionSet {
	return caller.Usable(rules.ChannelActions(s.callerAsMember(caller), s.channelFor(c, caller.UserID)))
}

// canRead reports whether a user's sockets get the events of a channel.
func (s *State) canRead(c protocol.Channel, user protocol.UserID) bool {
	return rules.ChannelActions(s.member(user), s.channelFor(c, user)).Has(protocol.ActionReadMessage)
}

// canReadPublic is canRead for a public channel without overrides.
func (s *State) canReadPublic(user protocol.UserID) bool { return s.canRead(protocol.Channel{}, user) }
