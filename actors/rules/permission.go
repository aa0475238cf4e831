package rules

import "github.com/rookery-chat/rookery/protocol"

// This file decides what a user may do in a community and its channels. Queries use the same rule in the form of the SQL
// functions community_permission and channel_permission. TestPermissionsAgreeWithRules in package persistence compares them.

// Member is a user's standing in a community.
type Member struct {
	Joined        bool // false for outsiders, and so for banned users
	InstanceOwner bool
	RoleActions   protocol.ActionSet // of all the user's roles in the community
}

// Channel is what decides about a channel for one user. The zero value is any public channel.
type Channel struct {
	Private bool
	Entered bool // the user is a member of the channel; matters only if it is private
}

// Excludes reports whether the channel is closed to the user, whatever their roles.
func (c Channel) Excludes() bool { return c.Private && !c.Entered }

// CommunityActions returns what a member may do in the community itself. An instance owner needs no role.
func CommunityActions(m Member) protocol.ActionSet {
	switch {
	case !m.Joined:
		return protocol.ActionSet{}
	case m.InstanceOwner:
		return protocol.EveryAction()
	}
	return m.RoleActions
}

// ChannelActions returns what a member may do in a channel. It also decides what reaches a user unasked, such as events,
// notifications and unread counts. So it gives nothing to an instance owner who has not joined; see CallerActions.
func ChannelActions(m Member, c Channel) protocol.ActionSet {
	if c.Excludes() {
		return protocol.ActionSet{}
	}
	return CommunityActions(m)
}

// CallerActions returns what a request may do in the community or channel that it names. asMember is the result of
// CommunityActions or ChannelActions. An instance owner may do everything there, even without having joined.
func CallerActions(caller protocol.Caller, asMember protocol.ActionSet) protocol.ActionSet {
	if caller.Owner {
		return protocol.EveryAction()
	}
	return asMember
}

// ListsChannel reports whether a channel is in a member's list of channels. Members who manage channels find all of them
// there, also private ones in which they may do nothing.
func ListsChannel(m Member, c Channel) bool {
	return CommunityActions(m).Has(protocol.ActionUpdateChannel) || ChannelActions(m, c).Has(protocol.ActionReadChannel)
}
