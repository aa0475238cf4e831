package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// Messages are ordered by seq, and usually their times grow with it. The exception is a backdated message, which an import
// has appended after newer ones. Code that relies on the order of times must use PositionTime, and find backdated messages
// by their own index.

// PositionTime is an SQL expression: the latest time of the message m and of all messages before it.
const PositionTime = `coalesce(m.position_at, m.sent_at)`

// isBackdatedIn returns an SQL condition: m is a backdated message of the channel or group with this ID.
func isBackdatedIn(place string) string {
	return `m.position_at IS NOT NULL AND coalesce(m.channel_id, m.direct_message_group_id) = ` + place
}

// bisection begins a query that searches the place $1 by seq, because times have no index. isEarly is a condition for the
// message m. It holds for all messages up to the largest low in the table "bisection".
func bisection(column, isEarly string) string { return bisectionIn("$1", column, isEarly) }

func bisectionIn(place, column, isEarly string) string {
	return `
		WITH RECURSIVE bisection (low, high) AS (
			SELECT 0::bigint, (SELECT max(seq) + 1 FROM message WHERE ` + column + ` = ` + place + `)
			UNION ALL
			SELECT CASE WHEN middle.is_early THEN (low + high) / 2 ELSE low END, CASE WHEN middle.is_early THEN high ELSE (low + high) / 2 END
			FROM bisection, LATERAL (
				SELECT ` + isEarly + ` AS is_early FROM message m
				WHERE m.` + column + ` = ` + place + ` AND m.seq >= (low + high) / 2 ORDER BY m.seq LIMIT 1
			) AS middle WHERE high - low > 1
		)`
}

// selectFirstSince returns the seq of the earliest message in the history of the place $1 that was sent at the time $2 or later.
var selectFirstSince = forChannelsAndGroups(func(column string) string {
	const matches = ` AND m.sent_at >= $2 AND m.parent_message_id IS NULL AND m.deleted_at IS NULL`
	return query(bisection(column, PositionTime+` < $2`) + `
		SELECT seq FROM (
			(SELECT m.seq, m.sent_at FROM message m
				WHERE m.` + column + ` = $1 AND m.seq > (SELECT max(low) FROM bisection)` + matches + ` ORDER BY m.seq LIMIT 1)
			UNION ALL
			(SELECT m.seq, m.sent_at FROM message m WHERE ` + isBackdatedIn("$1") + matches + ` ORDER BY m.sent_at, m.seq LIMIT 1)
		) AS candidates ORDER BY sent_at, seq LIMIT 1`)
})

// MessagePageSince is like MessagePage. Its page runs towards newer messages, and begins with the earliest one that was
// sent at the time since or later.
func (db *DB) MessagePageSince(ctx context.Context, in protocol.Place, since protocol.Instant, limit int) (*StoredPage, error) {
	seq, err := readValueOrZero[int64](ctx, db, "look for a date in "+in.String(), selectFirstSince.forPlace(in), in.ID(), max(since, 1) /* 0 is NULL */)
	if err != nil || seq == 0 {
		return &StoredPage{Text: []byte(`{"messages":[]}`)}, err
	}
	return db.MessagePage(ctx, in, protocol.PageGrant{Limit: limit, Newer: true, Cursor: seq - 1})
}
