package persistence

import (
	"cmp"
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// In these queries, $1 is the ID of the channel or group.
var (
	selectNumbered = forChannelsAndGroups(func(column string) string {
		return query(`SELECT ` + messageColumns + messageTable + `
			WHERE m.id = ANY ($2::uuid[] || ARRAY (SELECT id FROM message WHERE ` + column + ` = $1 AND seq = ANY ($3)))
				AND m.` + column + ` = $1 AND m.deleted_at IS NULL AND ` + threadVisible)
	})

	// selectSeqAt returns the lowest seq from which no message lies before the time $2 with the seq $3.
	selectSeqAt = forChannelsAndGroups(func(column string) string {
		return query(bisection(column, `(`+PositionTime+`, m.seq) < ($2, $3)`) + ` SELECT max(low) + 1 FROM bisection`)
	})

	selectRange            = forChannelsAndGroups(func(column string) string { return rangeWhere(column, `m.parent_message_id IS NULL`) })
	selectRangeWithReplies = forChannelsAndGroups(func(column string) string { return rangeWhere(column, threadVisible) })
	selectRangeOfThread    = forChannelsAndGroups(func(column string) string {
		return rangeWhere(column, `m.parent_message_id = $5 AND `+threadVisible)
	})
)

// selectLatest has the IDs of channels in $1, and those of groups in $2.
var selectLatest = query(latestIn("channel_id", "$1") + ` UNION ALL ` + latestIn("direct_message_group_id", "$2"))

func latestIn(column, ids string) string {
	return `SELECT last.* FROM unnest(` + ids + `::uuid[]) AS place (id), LATERAL (
		SELECT m.channel_id, m.direct_message_group_id, m.seq, m.sent_at FROM message m
		WHERE m.` + column + ` = place.id AND m.deleted_at IS NULL AND ` + threadVisible + ` ORDER BY m.seq DESC LIMIT 1) AS last`
}

// LatestMessages reads the newest message of each conversation among the topics.
func (db *DB) LatestMessages(ctx context.Context, topics []protocol.Topic) ([]protocol.LatestMessage, error) {
	ids := map[protocol.TopicKind][]protocol.AnyID{}
	for _, t := range topics {
		ids[t.Kind] = append(ids[t.Kind], t.ID)
	}
	return listRows(ctx, db, "read the latest messages", pgx.RowToStructByPos[protocol.LatestMessage], selectLatest,
		ids[protocol.TopicKindChannel], ids[protocol.TopicKindGroup])
}

// rangeWhere returns a query for the $3 matching messages before the seq $2, and the $4 from it on.
func rangeWhere(column, condition string) string {
	matching := `SELECT ` + messageColumns + messageTable + ` WHERE m.` + column + ` = $1 AND m.deleted_at IS NULL AND ` + condition
	return query(`(` + matching + ` AND m.seq < $2 ORDER BY m.seq DESC LIMIT $3) UNION ALL (` + matching + ` AND m.seq >= $2 ORDER BY m.seq LIMIT $4)`)
}

// NumberedMessages reads those messages of a conversation that have one of the IDs or seqs, the newest first.
func (db *DB) NumberedMessages(ctx context.Context, in protocol.Place, ids []protocol.MessageID, seqs []int64) ([]protocol.NumberedMessage, error) {
	return db.listNumbered(ctx, selectNumbered.forPlace(in), in.ID(), ids, seqs)
}

// MessageRange reads the messages that a request names, the newest first.
func (db *DB) MessageRange(ctx context.Context, in protocol.Place, req protocol.ListMessageRange) (_ []protocol.NumberedMessage, err error) {
	seq := req.Seq
	if req.SentAt != nil {
		at := max(*req.SentAt, 1) // 0 is NULL
		if seq, err = readValueOrZero[int64](ctx, db, "look for a time in "+in.String(), selectSeqAt.forPlace(in), in.ID(), at, seq); err != nil {
			return nil, err
		}
	}
	if req.ParentMessageID != nil {
		return db.listNumbered(ctx, selectRangeOfThread.forPlace(in), in.ID(), seq, req.Older, req.Newer, req.ParentMessageID)
	}
	if req.Replies {
		return db.listNumbered(ctx, selectRangeWithReplies.forPlace(in), in.ID(), seq, req.Older, req.Newer)
	}
	return db.listNumbered(ctx, selectRange.forPlace(in), in.ID(), seq, req.Older, req.Newer)
}

func (db *DB) listNumbered(ctx context.Context, sql string, args ...any) ([]protocol.NumberedMessage, error) {
	scan := func(row pgx.CollectableRow) (protocol.NumberedMessage, error) {
		m, err := scanMessage(row)
		return protocol.NumberedMessage{Seq: m.Seq, Message: m.Message}, err
	}
	list, err := listRows(ctx, db, "read messages by seq", scan, sql, args...)
	slices.SortFunc(list, func(a, b protocol.NumberedMessage) int { return cmp.Compare(b.Seq, a.Seq) })
	return list, err
}
