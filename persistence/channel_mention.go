package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// isHiddenFromSome is an SQL condition: a member may be unable to see the channel c, so no message may have its name.
var isHiddenFromSome = `(c.is_private OR NOT ` + isOpenToMembers + `)`

var selectHiddenChannels = query(`SELECT c.id FROM channel c WHERE c.id = ANY ($1::uuid[]) AND ` + isHiddenFromSome)

// HiddenChannelsIn returns those of the IDs that belong to channels whose names a message must not have.
func HiddenChannelsIn(ctx context.Context, tx pgx.Tx, ids []protocol.AnyID) ([]protocol.AnyID, error) {
	return Collect(ctx, tx, pgx.RowTo[protocol.AnyID], selectHiddenChannels, ids)
}

// HiddenChannels is HiddenChannelsIn without a transaction.
func (db *DB) HiddenChannels(ctx context.Context, ids []protocol.AnyID) ([]protocol.AnyID, error) {
	return listRows(ctx, db, "find hidden channels", pgx.RowTo[protocol.AnyID], selectHiddenChannels, ids)
}

// selectMentionedChannels returns those of the channels $3 that are in the community of the channel $2 and that the user $1
// can see; $4: the user is an instance owner or a webhook, who may mention all. The name is null unless every member can see the channel.
var selectMentionedChannels = query(`
	SELECT c.id, CASE WHEN NOT ` + isHiddenFromSome + ` THEN c.name END
	FROM channel c JOIN channel here ON here.id = $2 AND here.community_id = c.community_id
	WHERE c.id = ANY ($3::uuid[]) AND c.deleted_at IS NULL AND ($4::boolean
		OR EXISTS (SELECT FROM channel_permission($1, 'READ_CHANNEL', c.community_id, c.id, ` + isGated + `, c.view_overridden)))`)

// ChannelMentionTexts returns the text of a mention for each of the channels that the author may mention in a channel.
func (db *DB) ChannelMentionTexts(
	ctx context.Context, author protocol.Caller, in protocol.ChannelID, mentioned []protocol.ChannelID,
) (map[protocol.ChannelID]string, error) {
	type channel struct {
		ID   protocol.ChannelID
		Name *string
	}
	channels, err := listRows(ctx, db, "find mentioned channels", scanStruct[channel], selectMentionedChannels, author.UserID, in, mentioned,
		author.Owner || author.Webhook != nil)
	texts := make(map[protocol.ChannelID]string, len(channels))
	for _, c := range channels {
		texts[c.ID] = protocol.PrivateChannelMention
		if c.Name != nil {
			texts[c.ID] = "#" + *c.Name
		}
	}
	return texts, err
}
