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
	c.user_limit, c.slowmode_in_threads, c.publication, c.created_by_bot`

var (
	// selectChannels lists the channels of a community, text channels before voice channels.
	selectChannels = query(`
		SELECT ` + channelColumns + `
		FROM channel c WHERE community_id = $1 AND deleted_at IS NULL ORDER BY type, position, created_at, id`)

	// selectPrivateChannels lists the private channels of a community, each with the ids of its members.
	selectPrivateChannels = query(`
		SELECT cm.channel_id, array_agg(cm.user_id) FROM channel c JOIN channel_membership cm ON cm.channel_id = c.id
		WHERE c.community_id = $1 AND ` + isGated + ` AND c.deleted_at IS NULL GROUP BY cm.channel_id`)

	selectDeletedChannels = query(`
		SELECT id FROM channel WHERE community_id = $1 AND deleted_at IS NOT NULL
			AND (kept_until IS NULL OR deleted_at > now() - interval '1 hour') ORDER BY deleted_at DESC LIMIT $2`)

	selectCommunityOfChannel = query(`SELECT community_id FROM channel WHERE id = $1 AND deleted_at IS NULL`)

	insertChannel = query(`
		INSERT INTO channel (id, name, community_id, created_at, type, position, slowmode_seconds, is_private,
			category_id, topic, preset, permissions_synced, forum, user_limit, created_by_bot)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15)`)

	updateChannel = query(`
		WITH hidden AS (SELECT FROM permission_override WHERE channel_id = $1 AND 'READ_CHANNEL' = ANY (deny))
		UPDATE channel SET name = $2, position = $3, slowmode_seconds = $4, message_retention_days = $6,
			is_private = $5 OR EXISTS (SELECT FROM hidden), private_by_override = NOT $5 AND EXISTS (SELECT FROM hidden),
			file_retention_days = $7, topic = $8, archived_at = $9, user_limit = $10, slowmode_in_threads = $11
		WHERE id = $1`)

	selectChannelUsers = query(`SELECT user_id FROM channel_membership WHERE channel_id = $1`)

	// deleteMembersIfHidden keeps the memberships from before an override hid the channel $1 from taking effect.
	deleteMembersIfHidden = query(`
		DELETE FROM channel_membership cm USING channel c WHERE c.id = $1 AND c.private_by_override AND cm.channel_id = c.id`)

	ensureChannelMembership = query(`
		INSERT INTO channel_membership (id, joined_at, user_id, channel_id, added_by) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT (user_id, channel_id) DO NOTHING`)

	// ensureChannelMemberships skips accounts that were just deleted.
	ensureChannelMemberships = query(`
		INSERT INTO channel_membership (id, joined_at, user_id, channel_id, added_by)
		SELECT gen_random_uuid(), $1, u.id, $3, $4 FROM app_user u WHERE u.id = ANY ($2)
		ON CONFLICT (user_id, channel_id) DO NOTHING`)
)

// queueChannel adds the inserts of a channel and of its creator's membership to a batch. The memberships of a public
// channel have no effect until it becomes private: then only members may enter it.
func queueChannel(b *pgx.Batch, c protocol.Channel, creator protocol.UserID) {
	b.Queue(insertChannel, c.ID, c.Name, c.CommunityID, c.CreatedAt, c.Type, c.Position, c.SlowmodeSeconds, c.IsPrivate,
		c.CategoryID, c.Topic, cmp.Or(c.Preset, protocol.PresetNormal), c.PermissionsSynced, c.Forum, c.UserLimit, c.CreatedByBot)
	b.Queue(ensureChannelMembership, protocol.NewRandomID[protocol.AnyID](), c.CreatedAt, creator, c.ID, creator /* added by */)
}

// CreateChannel stores a channel and makes its creator a member. It returns a conflict if the name is taken. layout has
// its overrides, and the channels that make room for it.
func (db *DB) CreateChannel(ctx context.Context, lease Lease, c protocol.Channel, creator protocol.UserID,
	layout LayoutChange) error {
	b := &pgx.Batch{}
	queueChannel(b, c, creator)
	queueLayoutChange(b, layout)
	return db.fencedBatch(ctx, lease, "create channel", b)
}

// UpdateChannel stores the settings of a channel. It returns a conflict if the name is taken. If the channel becomes
// private, UpdateChannel adds firstMembers in the name of editor, and returns all its members.
func (db *DB) UpdateChannel(ctx context.Context, lease Lease, old, updated protocol.Channel,
	editor protocol.UserID, firstMembers []protocol.UserID, now protocol.Instant) (members []protocol.UserID, err error) {
	b := &pgx.Batch{}
	if updated.IsPrivate && !old.IsPrivate {
		b.Queue(deleteMembersIfHidden, updated.ID)
	}
	b.Queue(updateChannel, updated.ID, updated.Name, updated.Position, updated.SlowmodeSeconds, updated.IsPrivate,
		updated.MessageRetentionDays, updated.FileRetentionDays, updated.Topic, updated.ArchivedAt, updated.UserLimit, updated.SlowmodeInThreads)
	if updated.IsPrivate && !old.IsPrivate {
		b.Queue(ensureChannelMemberships, now, firstMembers, updated.ID, editor)
		queueList(b, &members, pgx.RowTo[protocol.UserID], selectChannelUsers, updated.ID)
	}
	err = db.fencedBatch(ctx, lease, "update channel", b)
	return members, err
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

// channelMemberColumns are all fields of protocol.ChannelMembership except the last one, the profile of the user.
const channelMemberColumns = `cm.id, cm.user_id, cm.channel_id, cm.joined_at, cm.added_by`

var (
	// selectChannelMembers returns up to $4 members of the channel $1 that follow the cursor (joined_at $2, id $3).
	selectChannelMembers = query(`
		SELECT ` + channelMemberColumns + `, ` + publicUserColumns + `
		FROM channel_membership cm JOIN app_user u ON u.id = cm.user_id
		WHERE cm.channel_id = $1 AND (cm.joined_at, cm.id) > (coalesce($2, '-infinity'::timestamptz), $3::uuid)
		ORDER BY cm.joined_at, cm.id LIMIT $4`)

	selectChannelMember = query(`
		SELECT ` + channelMemberColumns + ` FROM channel_membership cm WHERE cm.channel_id = $1 AND cm.user_id = $2`)

	selectChannelMembershipsOf = query(`
		SELECT ` + channelMemberColumns + ` FROM channel_membership cm JOIN channel c ON c.id = cm.channel_id
		WHERE cm.user_id = $1 AND ` + isGated + ` AND c.deleted_at IS NULL ORDER BY cm.joined_at, cm.id`)

	deleteChannelMember = query(`DELETE FROM channel_membership WHERE channel_id = $1 AND user_id = $2`)
	selectUserExists    = query(`SELECT EXISTS (SELECT FROM app_user WHERE id = $1)`)
)

func scanChannelMember(row pgx.CollectableRow) (protocol.ChannelMembership, error) {
	m := protocol.ChannelMembership{User: &protocol.PublicUser{}}
	err := row.Scan(fieldPointers(&m.ID, &m.UserID, &m.ChannelID, &m.JoinedAt, &m.AddedBy, m.User)...)
	return m, err
}

// ChannelMembers lists at most limit members of a channel with their profiles, in the order in which they joined.
func (db *DB) ChannelMembers(ctx context.Context, channel protocol.ChannelID, after protocol.MemberCursor,
	limit int) ([]protocol.ChannelMembership, error) {
	return listRows(ctx, db, "list channel members",
		scanChannelMember, selectChannelMembers, channel, after.JoinedAt, zeroNotNull(after.ID), limit)
}

// ChannelMembership reads the membership of a user in a channel. It returns NotFound if there is none.
func (db *DB) ChannelMembership(ctx context.Context, channel protocol.ChannelID,
	user protocol.UserID) (protocol.ChannelMembership, error) {
	return readRowOrError(ctx, db, "read channel membership", protocol.NotFound(protocol.ReasonMemberNotFound, "Channel membership not found"),
		scanLeadingFields[protocol.ChannelMembership], selectChannelMember, channel, user)
}

// ChannelMembershipsOf lists the memberships of a user in private channels.
func (db *DB) ChannelMembershipsOf(ctx context.Context, user protocol.UserID) ([]protocol.ChannelMembership, error) {
	return listRows(ctx, db, "list channel memberships of user",
		scanLeadingFields[protocol.ChannelMembership], selectChannelMembershipsOf, user)
}

// UserExists reports whether an account exists.
func (db *DB) UserExists(ctx context.Context, id protocol.UserID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for user", selectUserExists, id)
}

// AddChannelMember makes a user a member of a channel. It returns NotFound if the user does not exist.
func (db *DB) AddChannelMember(ctx context.Context, lease Lease, m protocol.ChannelMembership) error {
	return db.fencedExec(ctx, lease, "add channel member", ensureChannelMembership, m.ID, m.JoinedAt, m.UserID, m.ChannelID, m.AddedBy)
}

// RemoveChannelMember ends the membership of a user in a channel.
func (db *DB) RemoveChannelMember(ctx context.Context, lease Lease, channel protocol.ChannelID,
	user protocol.UserID) error {
	return db.fencedExec(ctx, lease, "remove channel member", deleteChannelMember, channel, user)
}
