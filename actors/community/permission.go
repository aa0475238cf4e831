package community

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// Package rules decides what a user may do. The methods below give it the facts.

func (s *State) member(user protocol.UserID) rules.Member {
	roles := s.roster.roleSetOf(user)
	return rules.Member{Joined: roles != noRoles, InstanceOwner: s.instanceOwners[user], RoleActions: roles.actions}
}

// callerAsMember is member for a request. Its caller says who is an instance owner, because s.instanceOwners learns of a
// change later. An instance owner who lists or searches channels finds what they would after joining.
func (s *State) callerAsMember(caller protocol.Caller) rules.Member {
	m := s.member(caller.UserID)
	m.Joined, m.InstanceOwner = m.Joined || caller.Owner, caller.Owner
	return m
}

func (s *State) channelFor(c protocol.Channel, user protocol.UserID) rules.Channel {
	return rules.Channel{Private: c.IsPrivate, Entered: s.privateMembers[c.ID][user]}
}

// callerActions returns what a request may do in the community itself.
func (s *State) callerActions(caller protocol.Caller) protocol.ActionSet {
	return rules.CommunityActions(s.callerAsMember(caller))
}

// channelActions returns what a caller may do in a channel as a member. rules.CallerActions can add to it.
func (s *State) channelActions(caller protocol.Caller, c protocol.Channel) protocol.ActionSet {
	return rules.ChannelActions(s.callerAsMember(caller), s.channelFor(c, caller.UserID))
}

// canRead reports whether a user's sockets get the events of a channel.
func (s *State) canRead(c protocol.Channel, user protocol.UserID) bool {
	return rules.ChannelActions(s.member(user), s.channelFor(c, user)).Has(protocol.ActionReadMessage)
}

// canReadPublic is canRead for all public channels. A user who cannot read those can read no private one either.
func (s *State) canReadPublic(user protocol.UserID) bool { return s.canRead(protocol.Channel{}, user) }
