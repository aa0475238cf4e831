package discord

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/access"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// ChannelsWithHistory implements importer.Sampler. It leaves out forums, whose posts are sorted by time.
func (g *Guild) ChannelsWithHistory() (keys []importer.Key) {
	for _, c := range g.channels {
		if g.source.History && c.Type != discord.ChannelCategory && !access.IsForum(c.Type) && !g.unreadable[c.ID] {
			keys = append(keys, keyOf(c.ID))
		}
	}
	return keys
}

// Sample implements importer.Sampler.
func (g *Guild) Sample(ctx context.Context, channel importer.Key, cursor string) ([]importer.Message, error) {
	after, sample := discord.Snowflake(numberOf(cursor)), map[discord.Snowflake]importer.Message{}
	newest := fmt.Sprintf("/channels/%s/messages?limit=%d", channel, messagesPerPage)
	for _, path := range []string{newest + "&after=" + after.String(), newest} {
		var page []apiMessage
		if err := g.client.Get(ctx, path, &page); err != nil && !rest.IsInaccessible(err) {
			return nil, err
		}
		for i := range page {
			if m := &page[i]; m.ID > after && (m.Type == discord.MessageDefault || m.Type == discord.MessageReply) {
				sample[m.ID] = importer.Message{Key: keyOf(m.ID), SentAt: m.ID.Time().Time()}
			}
		}
		if len(page) < messagesPerPage {
			break
		}
	}
	return slices.Collect(maps.Values(sample)), nil
}
