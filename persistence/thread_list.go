package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// selectActiveThreads merges the heads of two index ranges for each of the channels $1: the named threads that are solved
// or not ($2), and the unnamed ones among those with replies. $3 is the time before which the list starts, and $4 the limit.
var selectActiveThreads = query(`
	SELECT ` + messageColumns + messageTable + ` JOIN (
		SELECT head.at, head.id FROM unnest($1::uuid[]) AS c (id), LATERAL (
			(SELECT l.active_at AS at, l.message_id AS id FROM thread_listing l
			WHERE l.channel_id = c.id AND l.tag_id = '00000000-0000-0000-0000-000000000000' AND l.solved = $2
				AND l.active_at < coalesce($3::timestamptz, 'infinity')
			ORDER BY l.active_at DESC LIMIT $4)
			UNION ALL
			SELECT last_reply_at, id FROM (
				SELECT n.last_reply_at, n.id, n.extra FROM message n
				WHERE NOT $2 AND n.channel_id = c.id AND n.reply_count > 0 AND n.deleted_at IS NULL
					AND n.last_reply_at < coalesce($3::timestamptz, 'infinity')
				ORDER BY n.last_reply_at DESC LIMIT $4
			) AS replied WHERE extra -> 'thread' IS NULL
		) AS head ORDER BY head.at DESC, head.id DESC LIMIT $4
	) AS listed ON listed.id = m.id ORDER BY listed.at DESC, listed.id DESC`)

// ActiveThreads lists the first messages of at most limit threads, the one with the latest activity first. before may
// be 0. It checks no permissions.
func (db *DB) ActiveThreads(ctx context.Context, channels []protocol.ChannelID, solved bool, before protocol.Instant,
	limit int) ([]protocol.Message, error) {
	return listRows(ctx, db, "list active threads", scanThread, selectActiveThreads, channels, solved, before, limit)
}
