package discord

import (
	"cmp"
	"context"
	"errors"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const codeUnknownMessage = 10008

// endsWith reports whether an empty page after the message last was really the end of a channel. A bot that has lost
// Read Message History gets the same page, so this asks for something that only a reader gets.
func (g *Guild) endsWith(ctx context.Context, c *discord.Channel, last discord.Snowflake) (bool, error) {
	if last > begun {
		page, err := g.page(ctx, c.ID, last-1)
		return err == nil && len(page) == 1 && page[0].ID == last, err
	}
	err := g.client.Get(ctx, messageRoute(c.ID.String(), cmp.Or(c.LastMessageID, c.ID)), new(any))
	if refusal, ok := errors.AsType[*rest.Refusal](err); !ok || refusal.Code != codeUnknownMessage {
		return false, err
	}
	page, err := g.page(ctx, c.ID, 0)
	return err == nil && len(page) == 0, err
}

// RereadChannels implements importer.Remote.
func (g *Guild) RereadChannels() (list []importer.RereadChannel) {
	hasGap := map[discord.Snowflake]bool{}
	for _, b := range g.backlogs {
		channel := b.ID
		if b.isPublicThread() {
			channel = b.ParentID
		}
		hasGap[channel] = hasGap[channel] || !b.isComplete
	}
	for _, c := range g.channels {
		if c.Type != discord.ChannelCategory {
			isComplete := !g.unreadable[c.ID] && !hasGap[c.ID] && (g.hasAllThreads[c.ID] || !hasThreads(c.Type))
			list = append(list, importer.RereadChannel{Key: keyOf(c.ID), Location: locationOf(&c), IsComplete: isComplete})
		}
	}
	return list
}
