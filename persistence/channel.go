package persistence

import (
	"cmp"
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// channelColumns are the fields of protocol.Channel.
var channelColumns = `c.id, c.name, c.community_id, c.created_at, c.type, c.position, c.slowmode_seconds, ` + isGated + `,
	` + chosenDays("c", "message") + `, ` + chosenDays("c", "file") + `,
	c.category_id, c.topic, c.archived_at, c.preset, c.permissions_synced, c.forum,
	c.user_limit, c.slowmode_in_threads, c.publication, c.created_by_bot, c.open_roles, c.hidden_by`

var (
	// selectChannels lists the channels of a community, text channels before voice channels.
	selectChannels = query(`
		SELECT ` + channelColumns + `
		FROM channel c WHERE community_id = $1 AND deleted_at IS NULL ORDER BY type, position, created_at, id`)

	selectDeletedChannels = query(`
		SELECT id FROM channel WHERE community_id = $1 AND deleted_at IS NOT NULL
			AND (kept_until IS NULL OR deleted_at > now() - interval '1 hour') ORDER BY deleted_at DESC LIMIT $2`)

	selectCommunityOfChannel = query(`SELECT community_id FROM channel WHERE id = $1 AND deleted_at IS NULL`)

	insertChannel = query(`
		INSERT INTO channel (id, name, community_id, created_at, type, position, slowmode_seconds, is_private,
			category_id, topic, preset, permissions_synced, forum, user_limit, created_by_bot)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15)`)

	updateChannel = query(`
		UPDATE channel SET name = $2, position = $3, slowmode_seconds = $4, message_retention_days = $5, file_retention_days = $6,
			topic = $7, archived_at = $8, user_limit = $9, slowmode_in_threads = $10
		WHERE id = $1`)
)

// queueChannel adds the inserts of a channel and of its creator's membership to a batch.
func queueChannel(b *pgx.Batch, c protocol.Channel, creator protocol.UserID) {
	b.Queue(insertChannel, c.ID, c.Name, c.CommunityID, c.CreatedAt, c.Type, c.Position, c.SlowmodeSeconds, c.IsPrivate,
		c.CategoryID, c.Topic, cmp.Or(c.Preset, protocol.PresetNormal), c.PermissionsSynced, c.Forum, c.UserLimit, c.CreatedByBot)
	if c.IsPrivate {
		b.Queue(listInChannel, protocol.NewRandomID[protocol.AnyID](), c.CreatedAt, creator, c.ID, creator /* added by */)
	}
}

// CreateChannel stores a channel, and lists its creator if it is private. It returns a conflict if the name is taken. layout has
// its overrides, and the channels that make room for it.
func (db *DB) CreateChannel(ctx context.Context, lease Lease, c protocol.Channel, creator protocol.UserID,
	layout LayoutChange) error {
	b := &pgx.Batch{}
	queueChannel(b, c, creator)
	queueLayoutChange(b, layout)
	return db.fencedBatch(ctx, lease, "create channel", b)
}

// UpdateChannel stores the settings of a channel. It returns a conflict if the name is taken. layout has what changes about its access.
func (db *DB) UpdateChannel(ctx context.Context, lease Lease, c protocol.Channel, layout LayoutChange) error {
	b := &pgx.Batch{}
	b.Queue(updateChannel, c.ID, c.Name, c.Position, c.SlowmodeSeconds, c.MessageRetentionDays, c.FileRetentionDays,
		c.Topic, c.ArchivedAt, c.UserLimit, c.SlowmodeInThreads)
	queueLayoutChange(b, layout)
	return db.fencedBatch(ctx, lease, "update channel", b)
}

// DeletedChannels lists the most recently deleted channels of a community, at most protocol.MaxChannels. After a
// crash, the next owner publishes these deletions again, because some nodes may have missed them.
func (db *DB) DeletedChannels(ctx context.Context, community protocol.CommunityID) ([]protocol.ChannelID, error) {
	return listRows(ctx, db, "list deleted channels of "+community.String(),
		pgx.RowTo[protocol.ChannelID], selectDeletedChannels, community, protocol.MaxChannels)
}

// CommunityOfChannel finds the community of a channel, which never changes. It returns NotFound for a deleted channel.
func (db *DB) CommunityOfChannel(ctx context.Context, id protocol.ChannelID) (protocol.CommunityID, error) {
	return readRowOrError(ctx, db, "find community of channel "+id.String(), protocol.NotFound(protocol.ReasonChannelNotFound, "Channel not found"),
		pgx.RowTo[protocol.CommunityID], selectCommunityOfChannel, id)
}
