package community

import (
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

const maxChannelName = 100 // characters

var errChannelNameTaken = protocol.Conflict(protocol.ReasonChannelNameTaken, "Channel with this name already exists in the community")

// checkChannelName refuses a name that is taken. c has its present name, which is empty for a new channel.
func (s *State) checkChannelName(c protocol.Channel, name string) error {
	if slices.ContainsFunc(s.channels, func(other protocol.Channel) bool { return other.Name == name && !c.MayTakeNameOf(&other) }) {
		return errChannelNameTaken
	}
	return nil
}

func hasNamesake(c *protocol.Channel, channels []protocol.Channel) bool {
	return slices.ContainsFunc(channels, func(other protocol.Channel) bool { return other.Name == c.Name && c.IsSiblingOf(&other) })
}

// checkArrival refuses a layout in which a person has moved a channel next to its namesake. Bots don't expect that error,
// because Discord allows equal names, so numberNamesakes applies to them.
func checkArrival(caller protocol.Caller, id protocol.ChannelID, layout []protocol.Channel) error {
	if c, _ := find(layout, func(c protocol.Channel) bool { return c.ID == id }); !caller.Bot && hasNamesake(&c, layout) {
		return errChannelNameTaken
	}
	return nil
}

// numberNamesakes adds a number to each channel that has entered a category in which its name is taken.
func (s *State) numberNamesakes(layout []protocol.Channel) []protocol.Channel {
	for i := range layout {
		c := &layout[i]
		if old, _ := s.channelByID(c.ID); categoryOf(old) != categoryOf(*c) {
			numberIfTaken(c, layout)
		}
	}
	return layout
}

func numberIfTaken(c *protocol.Channel, channels []protocol.Channel) {
	for n, name := 2, c.Name; hasNamesake(c, channels); n++ {
		suffix := fmt.Sprint("-", n)
		c.Name = fmt.Sprintf("%.*s%s", maxChannelName-len(suffix), name, suffix)
	}
}
