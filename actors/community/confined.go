package community

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// These checks refuse only the members for whom rules.Member.IsConfined is true.

// confinementAllows reports whether the caller can use an action of their roles in a channel.
func (s *State) confinementAllows(caller protocol.Caller, c protocol.Channel, action protocol.Action) bool {
	return !s.callerAsMember(caller).IsConfined() || s.channelActions(caller, c).Has(action)
}

// channelToManage returns a channel for a request that managers may otherwise make without seeing it.
func (s *State) channelToManage(caller protocol.Caller, id protocol.ChannelID, action protocol.Action) (protocol.Channel, error) {
	c, exists := s.channelByID(id)
	switch {
	case !exists:
		return c, errNoChannel
	case !s.confinementAllows(caller, c, action):
		return c, protocol.ErrForbidden
	}
	return c, nil
}

// categoryToManage is channelToManage for a category, which counts as a public channel with its overrides.
func (s *State) categoryToManage(caller protocol.Caller, id protocol.CategoryID, action protocol.Action) (protocol.Category, error) {
	k, exists := s.categoryByID(id)
	switch {
	case !exists:
		return k, errNoCategory
	case !s.confinementAllows(caller, protocol.Channel{ID: protocol.ChannelID(id)}, action):
		return k, protocol.ErrForbidden
	}
	return k, nil
}

func (s *State) checkOverrides(list []protocol.Override) error {
	if s.fromDiscord {
		return rules.CheckOverrides(list, rules.ManagingActions...)
	}
	return rules.CheckOverrides(list)
}
