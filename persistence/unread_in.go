package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// unreadQuestion has the arguments of UnreadIn.
type unreadQuestion struct {
	User     protocol.UserID
	In       protocol.Place
	Unstored protocol.ReadPosition
}

type unreadAnswer struct {
	Count    protocol.Unread
	IsBehind bool // the user has missed a broadcast, whose mention may be missing
	Opened   protocol.ReceiptLoaded
}

var selectUnreadPlaces = byPlace[string]{
	channel: countForEachQuestion("channel_id", channelsSince("asked.user_id", `channel c`)+` WHERE c.id = asked.channel_id`),
	group: countForEachQuestion("direct_message_group_id",
		countedGroups("asked.user_id")+` AND own.group_id = asked.direct_message_group_id`),
}

// countForEachQuestion runs countUnreadIn for the columns of unreadQuestion, and returns the question's index and the columns of
// unreadAnswer. The two limits are $7 and $8. "notifying" has the channels whose notifications are still being made; if that queue
// is long, any channel may be in it.
func countForEachQuestion(column, place string) string {
	unstored := `ARRAY [asked.` + column + `], ARRAY [asked.seq], ARRAY [asked.message_id], ARRAY [asked.at]`
	const longQueue = "100"
	return query(withBehind + `, notifying AS MATERIALIZED (
		SELECT (SELECT channel_id FROM message WHERE id = message_id) FROM notice ORDER BY queued_at LIMIT ` + longQueue + `
	)
	SELECT asked.i - 1, asked.channel_id, asked.direct_message_group_id,
		coalesce(counted.unread, 0), coalesce(counted.mentions, 0), counted.message_id, counted.at,
		asked.user_id IN (` + usersBehind + `),
		asked.channel_id, r.id, r.last_read_message_id, coalesce(r.last_read_seq, 0), coalesce(r.last_read_at, 'epoch'),
		` + levelOf("asked.user_id", "asked.channel_id") + ` = 'all',
		CASE WHEN ` + hasUnreadMark + `
			OR (SELECT count(*) = ` + longQueue + ` OR bool_or(channel_id = asked.channel_id) FROM notifying)
			OR ` + RowExists(`FROM notification n
				WHERE n.user_id = asked.user_id AND NOT n.read AND NOT n.dismissed AND n.channel_id = asked.channel_id
					AND n.parent_message_id IS NULL`) + `
		THEN 0 ELSE coalesce((SELECT seq FROM message WHERE channel_id = asked.channel_id ORDER BY seq DESC LIMIT 1), 0) END
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::uuid[], $5::bigint[], $6::timestamptz[]) WITH ORDINALITY
		AS asked (user_id, channel_id, direct_message_group_id, message_id, seq, at, i)
	LEFT JOIN LATERAL (SELECT * FROM read_receipt WHERE user_id = asked.user_id AND channel_id = asked.channel_id OFFSET 0) AS r ON true
	LEFT JOIN LATERAL (` + countUnreadIn(column, place, unreadTerms{"asked.user_id", unstored, "$7", "$8"}) + ` OFFSET 0)
		AS counted (channel_id, group_id, unread, mentions, message_id, at) ON true`)
}

// UnreadIn counts the unread messages of a user in one place, which the user must be allowed to read. unstored is the
// user's newest read receipt if it may not be in the database yet.
func (db *DB) UnreadIn(
	ctx context.Context, user protocol.UserID, in protocol.Place, unstored protocol.ReadPosition,
) (protocol.Unread, error) {
	unread, _, err := db.UnreadAtOpening(ctx, user, in, unstored)
	return unread, err
}

// UnreadAtOpening is UnreadIn for a user who will soon mark the place as read.
func (db *DB) UnreadAtOpening(
	ctx context.Context, user protocol.UserID, in protocol.Place, unstored protocol.ReadPosition,
) (protocol.Unread, protocol.ReceiptLoaded, error) {
	counts := db.readers.forPlace(in).counts
	question := unreadQuestion{user, in, unstored}
	answer, _, err := counts(ctx, question)
	if answer.IsBehind {
		if err := db.catchUp(ctx, user); err != nil {
			return protocol.Unread{}, protocol.ReceiptLoaded{}, err
		}
		answer, _, err = counts(ctx, question)
	}
	if answer.IsBehind {
		answer.Opened.NotifiedSeq = 0
	}
	return answer.Count, answer.Opened, TranslateError(err, "count unread messages of "+user.String())
}

func (db *DB) countUnreadPlaces(ctx context.Context, questions []unreadQuestion) (map[unreadQuestion]unreadAnswer, error) {
	args := append(Columns(questions), scannedPerUnread*protocol.MaxUnread, protocol.MaxUnread)
	answers := make(map[unreadQuestion]unreadAnswer, len(questions))
	var i int
	var answer unreadAnswer
	b := &pgx.Batch{}
	b.Queue(useGenericIndexPlan)
	queueEach(b, fieldPointers(&i, &answer), func() { answers[questions[i]] = answer },
		selectUnreadPlaces.forPlace(questions[0].In), args...)
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	return answers, nil
}
