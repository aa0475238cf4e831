package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// This file decides what visitors can read. Every statement in public_*.go goes through isPublished and isPublic.

// isOpenToMembers is an SQL condition: no role hides the channel c, and the role Member is enough to read it.
var isOpenToMembers = RowExists(`FROM open_to_members(c.community_id, c.id, ` + isGated + `)`)

const allowsPublishing = `EXISTS (SELECT FROM instance_settings WHERE allows_publishing)`

// isPublished is an SQL condition: visitors can read the channel c now.
var isPublished = `c.publication IS NOT NULL AND c.deleted_at IS NULL AND ` + allowsPublishing + ` AND ` + isOpenToMembers + `
	AND (SELECT deleted_at IS NULL FROM community WHERE id = c.community_id)`

// withPublished begins a statement with the table "published": the channels c that match a condition and isPublished.
func withPublished(condition string) string { return withPeriods(condition + ` AND ` + isPublished) }

// withPeriods is withPublished also for channels that are offline, with what they will show when they return.
func withPeriods(condition string) string {
	return `WITH published AS MATERIALIZED (
		SELECT c.id, c.community_id, (options -> 'includesBots')::boolean AS includes_bots,
			c.public_periods + CASE WHEN (options -> 'includesEarlier')::boolean
				THEN multirange(tstzrange('-infinity', coalesce(c.earlier_until, lower(c.public_periods)))) - c.private_periods
				ELSE '{}' END AS periods
		FROM channel c, coalesce(c.publication, c.former_publication) AS options WHERE ` + condition + `)`
}

// isPublic is an SQL condition: the message m is in the row "published", and visitors can read it. For a reply, hasPublicPage
// must also hold for the post. To check another message, a subquery names that one m.
//
// Placeholders and accounts that are being deleted count as banned. The messages of a deleted account are hidden, because
// its choice is no longer known. A forward has the words of someone who wrote them elsewhere.
var isPublic = `(m.channel_id = published.id AND m.deleted_at IS NULL
	AND published.periods @> m.sent_at AND published.periods @> coalesce(m.edited_at, m.sent_at)
	AND published.periods @> coalesce(` + namedAt + `, m.sent_at)
	AND num_nonnulls(m.extra -> 'forwarded', m.extra -> 'announces', m.extra -> 'thread' -> 'emptied') = 0
	AND NOT ` + RowExists(`FROM cleared_thread t WHERE t.message_id = m.parent_message_id AND t.through_seq >= m.seq`) + `
	AND (published.includes_bots OR m.extra -> 'webhookId' IS NULL)
	AND coalesce((
		SELECT NOT u.banned AND u.public_as <> 'hidden' AND (published.includes_bots OR NOT u.bot)
			AND (u.publishes_imported OR NOT ` + wasImported + `)
		FROM app_user u WHERE u.id = m.author_id
	), m.extra -> 'webhookId' IS NOT NULL AND NOT ` + wasImported + `)) IS TRUE`

// hasPublicPage is an SQL condition like isPublic, for the first message of a post. A post that was public when its
// author deleted the account keeps its page for the replies, but not its content.
var hasPublicPage = `(` + isPublic + ` OR ` + isOrphaned + ` AND m.channel_id = published.id
	AND m.deleted_at IS NULL AND published.periods @> m.sent_at
	AND ` + RowExists(`FROM (SELECT * FROM message WHERE parent_message_id = m.id ORDER BY seq LIMIT 100) AS m WHERE `+isPublic) + `)`

var isOrphaned = RowExists(`FROM orphaned_post o WHERE o.message_id = m.id`)

// recordOrphanedPosts must run before the deletion of the account $1 hides its messages. Replies to a hidden post can repeat
// it, so they stay hidden.
var recordOrphanedPosts = query(withPeriods(`c.forum IS NOT NULL AND c.public_periods IS NOT NULL`) + `
	INSERT INTO orphaned_post (message_id)
	SELECT m.id FROM published JOIN message m ON m.channel_id = published.id
	WHERE m.author_id = $1 AND m.parent_message_id IS NULL AND ` + isPublic + ` FOR KEY SHARE OF m ON CONFLICT DO NOTHING`)

const namedAt = `(m.extra -> 'thread' ->> 'namedAt')::timestamptz`

// isPublicFile is an SQL condition on the attachment f of the public message m. Adding a file doesn't count as an edit.
const isPublicFile = `f.deleted_at IS NULL AND published.periods @> greatest(f.uploaded_at, m.sent_at) AND NOT ` + isQuarantined

// wasImported is IsImported for the message m, in a form for which Postgres never hashes all imported rows.
var wasImported = RowExists(`FROM import_row r WHERE r.kind = 'message' AND r.id = m.id`)

// hasNewAuthor is an SQL condition on the message m. Moderators get a day to delete spam before search engines list it.
var hasNewAuthor = RowExists(`FROM app_user u WHERE u.id = m.author_id AND u.created_at > now() - interval '1 day' AND u.role <> 'OWNER'`)

var (
	selectPublishingOff  = query(`SELECT NOT ` + allowsPublishing)
	selectNotPublishable = query(`SELECT NOT (` + isOpenToMembers + `) FROM channel c WHERE c.id = $1`)

	// updatePublishingPause begins a pause if $1, and otherwise ends it. A trigger adds it to the private periods of channels.
	updatePublishingPause = query(`
		UPDATE instance_settings SET publishing_paused_at = CASE WHEN $1 THEN now() END
		WHERE allows_publishing AND (publishing_paused_at IS NULL) = $1`)

	selectFormerPublication = query(`SELECT former_publication - 'inviteId' FROM channel WHERE id = $1`)
	updatePublication       = query(`
		UPDATE channel SET publication = $2, former_publication = coalesce($2, publication, former_publication),
			earlier_until = CASE WHEN $3 THEN now() ELSE earlier_until END
		WHERE id = $1`)
	// deleteVisitorInvite deletes the invite of the channel $1, unless it is $2.
	deleteVisitorInvite = query(`
		DELETE FROM instance_invite WHERE id = (SELECT (publication ->> 'inviteId')::uuid FROM channel WHERE id = $1) AND id IS DISTINCT FROM $2`)
)

// PublicationChange publishes a channel, changes its publication, or ends it.
type PublicationChange struct {
	Channel  protocol.ChannelID
	Old, New *protocol.Publication // nil: not published
	Invite   *protocol.Invite      // to create

	// AddsEarlier makes IncludesEarlier cover all messages until now. Otherwise it covers the same ones as before.
	AddsEarlier bool
}

// RecordPublicURL notes whether a starting node has a public URL. Without one it serves no public pages, so that time counts as private.
func (db *DB) RecordPublicURL(ctx context.Context, hasURL bool) error {
	return db.exec(ctx, "record a pause in publishing", updatePublishingPause, !hasURL)
}

// FormerPublication returns the options that an unpublished channel had, or nil.
func (db *DB) FormerPublication(ctx context.Context, channel protocol.ChannelID) (*protocol.Publication, error) {
	return readValueOrZero[*protocol.Publication](ctx, db, "read former publication", selectFormerPublication, channel)
}

// ChangePublication returns protocol.ErrPublishingOff or protocol.ErrNotPublishable if a new publication would show nothing.
func (db *DB) ChangePublication(ctx context.Context, lease Lease, c PublicationChange) error {
	return db.fencedTx(ctx, lease, "change publication", func(tx pgx.Tx) error {
		if c.Old == nil && c.New != nil {
			if err := refuseIf(ctx, tx, protocol.ErrPublishingOff, selectPublishingOff); err != nil {
				return err
			}
			if err := refuseIf(ctx, tx, protocol.ErrNotPublishable, selectNotPublishable, c.Channel); err != nil {
				return err
			}
		}
		b := &pgx.Batch{}
		b.Queue(deleteVisitorInvite, c.Channel, protocol.ValueOr(c.New, protocol.Publication{}).InviteID)
		if c.Invite != nil {
			queueInvite(b, *c.Invite)
		}
		b.Queue(updatePublication, c.Channel, c.New, c.AddsEarlier)
		return tx.SendBatch(ctx, b).Close()
	})
}
