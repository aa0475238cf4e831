package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectIsCommunityMember = query(`
		SELECT EXISTS (SELECT FROM membership m JOIN community c ON c.id = m.community_id
			WHERE m.user_id = $1 AND c.id = $2 AND c.deleted_at IS NULL)`)

	// selectChannelEnds returns the last message of each channel of the community $2 in which a mark changes something for
	// the user $1. It scans at most $3 rows of a channel. If they are all replies or deleted, the newest of them has to do.
	selectChannelEnds = query(`
		SELECT c.id, last.id, last.seq, last.sent_at
		FROM readable_channels($1) AS readable JOIN channel c ON c.id = readable.id AND c.community_id = $2
		LEFT JOIN read_receipt r ON r.user_id = $1 AND r.channel_id = c.id
		CROSS JOIN LATERAL (
			(SELECT id, seq, sent_at FROM (
				SELECT id, seq, sent_at, parent_message_id IS NULL AND deleted_at IS NULL AS is_listed FROM message m
				WHERE m.channel_id = c.id ORDER BY seq DESC LIMIT $3
			) AS newest WHERE is_listed LIMIT 1)
			UNION ALL (SELECT id, seq, sent_at FROM message m WHERE m.channel_id = c.id ORDER BY seq DESC LIMIT 1)
			LIMIT 1
		) AS last
		WHERE CASE WHEN r.id IS NULL OR ` + hasUnreadMark + ` THEN true ELSE last.seq > r.last_read_seq END
			OR c.id IN (SELECT channel_id FROM notification WHERE user_id = $1 AND NOT read AND NOT dismissed)`)
)

// ChannelEnds returns the progress with which a user has read all of a community, for the channels in which anything may
// be unread. It returns ErrForbidden if the user is not a member.
func (db *DB) ChannelEnds(ctx context.Context, user protocol.UserID, community protocol.CommunityID, now protocol.Instant) ([]ReadProgress, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return nil, err
	}
	const maxScanned = 200
	var isMember bool
	var ends []ReadProgress
	b := &pgx.Batch{}
	queueRowOrZero(b, &isMember, selectIsCommunityMember, user, community)
	queueList(b, &ends, func(row pgx.CollectableRow) (ReadProgress, error) {
		p := ReadProgress{User: user, At: now, MarkNotifications: true, MarkThreads: true}
		err := row.Scan(&p.In.Channel, &p.Message, &p.Seq, &p.SentAt)
		return p, err
	}, selectChannelEnds, user, community, maxScanned)
	err := db.pool.SendBatch(ctx, b).Close()
	if err == nil && !isMember {
		err = protocol.ErrForbidden
	}
	return ends, TranslateError(err, "find the last messages of "+community.String())
}
