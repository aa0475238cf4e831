package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// isUndecided is an SQL condition: the user u has yet to say whether imported messages can be published.
const isUndecided = `NOT (u.decided_on_imported OR u.publishes_imported OR u.public_as = 'hidden' OR u.banned OR u.bot OR u.placeholder)`

var (
	selectPublicationStatus = query(withPublished(`c.id = $1`) + `
		SELECT posts.*, (invite.registers AND NOT invite.is_full) IS TRUE, coalesce(invite.daily_limit, 0),
			(SELECT count(*) FROM invite_registration WHERE is_visitor AND inviter_id = invite.created_by AND ` + isWithinDay("now()") + `)
		FROM published JOIN channel c USING (id) LEFT JOIN LATERAL (` + visitorInvite + `) AS invite ON true, LATERAL (
			SELECT count(*), count(*) FILTER (WHERE ` + hasPublicPage + `),
				count(*) FILTER (WHERE NOT (published.periods + c.private_periods) @> m.sent_at),
				count(*) FILTER (WHERE u.placeholder AND NOT u.bot), count(*) FILTER (WHERE ` + isUndecided + ` AND ` + wasImported + `)
			FROM (
				SELECT message_id FROM thread_listing WHERE channel_id = $1 AND tag_id = $3 AND c.forum IS NOT NULL
				ORDER BY created_at DESC LIMIT $2
			) AS listed JOIN message m ON m.id = listed.message_id LEFT JOIN app_user u ON u.id = m.author_id
		) AS posts`)

	// selectConsentChannels also finds messages that are still being moved from a placeholder that the user $1 has claimed.
	selectConsentChannels = query(withPublished(`c.community_id IN (SELECT community_id FROM membership WHERE user_id = $1)`) + `
		SELECT id FROM published WHERE (SELECT ` + isUndecided + ` FROM app_user u WHERE u.id = $1)
			AND ` + RowExists(`FROM import_row r WHERE r.kind = 'channel' AND r.id = published.id`) + ` AND ` + RowExists(`FROM (
				SELECT id FROM message WHERE channel_id = published.id
					AND author_id = ANY (ARRAY (SELECT id FROM app_user WHERE merging_into = $1) || $1::uuid) OFFSET 0
			) AS m WHERE `+wasImported) + ` ORDER BY id LIMIT $2`)
)

// PublicationStatus reads the status of a channel.
func (db *DB) PublicationStatus(ctx context.Context, channel protocol.ChannelID) (protocol.PublicationStatus, error) {
	return readRowOrZero(ctx, db, "read publication status", scanStruct[protocol.PublicationStatus], selectPublicationStatus,
		channel, protocol.MaxCountedPosts, zeroNotNull(protocol.AnyID{}))
}

// ConsentQuestion reads what to ask a user.
func (db *DB) ConsentQuestion(ctx context.Context, user protocol.UserID) (protocol.ConsentQuestion, error) {
	ids, err := listRows(ctx, db, "find imported messages", pgx.RowTo[protocol.ChannelID], selectConsentChannels,
		user, protocol.MaxChannels)
	return protocol.ConsentQuestion{ChannelIDs: ids}, err
}
