package translate

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// scheduledEventRule returns the rule for a change that becomes the dispatch with this name.
func scheduledEventRule(name string) eventRule {
	return becomes(func(s *step, e protocol.ScheduledEvent) error {
		if guild, err := s.guild(e.CommunityID); guild == nil {
			return err
		}
		if e.ChannelID != nil {
			if sees, err := s.seesChannel(*e.ChannelID); !sees {
				return err
			}
		}
		return s.sendShared(name, nil, func() (any, error) { return s.ScheduledEvent(e) })
	}, name)
}

func (s *step) interestChanged(e protocol.Interest) error {
	guild, err := s.guild(e.CommunityID)
	if guild == nil {
		return err
	}
	name := discord.EventScheduledUserRemove
	if e.IsInterested {
		name = discord.EventScheduledUserAdd
	}
	return s.sendShared(name, nil, func() (any, error) {
		event, user := discord.RefTo(discord.KindEvent, e.EventID), discord.RefTo(discord.KindUser, e.UserID)
		ids, err := s.IDs(event, user)
		return discord.EventUser{GuildID: guild.ID, EventID: ids[event], UserID: ids[user]}, err
	})
}
