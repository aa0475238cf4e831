package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// channel_membership has the lists of private channels. A channel that is opened keeps its list, which has no effect then.

// ListEntry is a member on the list of a channel.
type ListEntry struct {
	Channel      protocol.ChannelID
	User         protocol.UserID
	FollowsRoles bool // see rules.ListedByRoles
}

// listEntryJSON is an SQL expression: the row cm as a ListEntry.
const listEntryJSON = `jsonb_build_object('channel', cm.channel_id, 'user', cm.user_id, 'followsRoles', cm.follows_roles)`

const listEntries = `
	SELECT cm.channel_id, cm.user_id, cm.follows_roles FROM channel c JOIN channel_membership cm ON cm.channel_id = c.id
	WHERE c.community_id = $1 AND ` + isGated + ` AND c.deleted_at IS NULL`

var (
	selectListEntries         = query(listEntries)
	selectListEntriesOfMember = query(listEntries + ` AND cm.user_id = $2`)

	// selectFormerList leaves out channels that were never private, for which earlier releases stored rows too.
	selectFormerList = query(`
		SELECT cm.user_id FROM channel_membership cm JOIN channel c ON c.id = cm.channel_id WHERE c.id = $1 AND c.opened_at IS NOT NULL`)

	listInChannel = query(`
		INSERT INTO channel_membership (id, joined_at, user_id, channel_id, added_by) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT (user_id, channel_id) DO UPDATE
		SET id = excluded.id, joined_at = excluded.joined_at, added_by = excluded.added_by, follows_roles = false`)

	// listAllInChannel skips accounts that were just deleted.
	listAllInChannel = query(`
		INSERT INTO channel_membership (id, joined_at, user_id, channel_id, added_by)
		SELECT gen_random_uuid(), $1, u.id, $3, $4 FROM app_user u WHERE u.id = ANY ($2)
		ON CONFLICT (user_id, channel_id) DO UPDATE SET follows_roles = false, added_by = coalesce(channel_membership.added_by, $4)`)

	deleteOtherChannelMembers = query(`
		DELETE FROM channel_membership WHERE channel_id = $1 AND user_id <> ALL (coalesce($2::uuid[], '{}'))`)

	updatePrivacy = query(`
		WITH hidden AS (SELECT FROM permission_override WHERE channel_id = $1 AND 'READ_CHANNEL' = ANY (deny))
		UPDATE channel SET is_private = $2 OR EXISTS (SELECT FROM hidden), private_by_override = NOT $2 AND EXISTS (SELECT FROM hidden),
			open_roles = $3, hidden_by = $4
		WHERE id = $1`)
)

// PrivacyChange stores IsPrivate, OpenRoles and HiddenBy of a channel, and changes its list.
type PrivacyChange struct {
	Channel      protocol.Channel
	Listed       []protocol.UserID
	Unlisted     []protocol.UserID
	ReplacesList bool
	By           protocol.UserID
	At           protocol.Instant
}

func (p PrivacyChange) queue(b *pgx.Batch) {
	c := p.Channel
	if p.ReplacesList {
		b.Queue(deleteOtherChannelMembers, c.ID, p.Listed)
	}
	b.Queue(updatePrivacy, c.ID, c.IsPrivate, c.OpenRoles, c.HiddenBy)
	if len(p.Listed) > 0 {
		b.Queue(listAllInChannel, p.At, p.Listed, c.ID, p.By)
	}
	if len(p.Unlisted) > 0 {
		b.Queue(deleteChannelMembers, c.ID, p.Unlisted)
	}
}

// FormerList returns who was on the list of a channel when it was last private.
func (db *DB) FormerList(ctx context.Context, channel protocol.ChannelID) ([]protocol.UserID, error) {
	return listRows(ctx, db, "read former list of channel", pgx.RowTo[protocol.UserID], selectFormerList, channel)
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

	deleteChannelMembers = query(`DELETE FROM channel_membership WHERE channel_id = $1 AND user_id = ANY ($2)`)
	selectUserExists     = query(`SELECT EXISTS (SELECT FROM app_user WHERE id = $1)`)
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
	return readRowOrError(ctx, db, "read channel membership",
		protocol.NotFound(protocol.ReasonMemberNotFound, "Channel membership not found"),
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
	return db.fencedExec(ctx, lease, "add channel member", listInChannel, m.ID, m.JoinedAt, m.UserID, m.ChannelID, m.AddedBy)
}

// RemoveChannelMember ends the membership of a user in a channel.
func (db *DB) RemoveChannelMember(ctx context.Context, lease Lease, channel protocol.ChannelID,
	user protocol.UserID) error {
	return db.fencedExec(ctx, lease, "remove channel member", deleteChannelMembers, channel, []protocol.UserID{user})
}
