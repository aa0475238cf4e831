package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// KeepSeqRow reserves a seq by storing an empty message that is marked as deleted, unless a message with this seq exists.
// Each deletion writes one, because it may remove the row of the newest message. The next activation would then reuse that seq,
// and read receipts would count the new message as read.
type KeepSeqRow struct {
	ID  protocol.MessageID
	In  protocol.Place
	Seq int64
	At  protocol.Instant
}

var keepSeqs = newStatement(Statement{
	Name: "keep seqs",
	SQL: `
	INSERT INTO message (id, channel_id, direct_message_group_id, seq, sent_at, deleted_at)
	SELECT n.id, n.channel_id, n.group_id, n.seq, n.at, n.at
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::bigint[], $5::timestamptz[]) AS n (id, channel_id, group_id, seq, at)
	WHERE NOT EXISTS (SELECT FROM message m WHERE m.channel_id = n.channel_id AND m.seq = n.seq)
		AND NOT EXISTS (SELECT FROM message m WHERE m.direct_message_group_id = n.group_id AND m.seq = n.seq)
	ON CONFLICT (id) DO NOTHING`,
})

// Statement implements Row.
func (*KeepSeqRow) Statement() *Statement { return keepSeqs }

// Key implements Keyed. Two rows for the same seq must not be in one run of keepSeqs, which would try to insert both.
func (r *KeepSeqRow) Key() any { return protocol.Cursor{In: r.In, Seq: r.Seq} }

// SubscribedRow stores that a user wants notifications for the replies to a message.
type SubscribedRow struct {
	ID     protocol.AnyID
	User   protocol.UserID
	Parent protocol.MessageID
	At     protocol.Instant

	UnlessUnfollowed bool // for the message's author: store nothing if they have unsubscribed before
}

var insertSubscribers = newStatement(Statement{
	Name:  "insert thread subscribers",
	Stage: 4, // after messages, replies and what refers to them
	SQL: `
	WITH followed_again AS (
		DELETE FROM unfollowed_thread WHERE message_id = ANY (ARRAY (
			SELECT n.message_id FROM unnest($2::uuid[], $3::uuid[], $5::boolean[]) AS n (user_id, message_id, unless_unfollowed)
			WHERE NOT n.unless_unfollowed AND n.user_id = (SELECT author_id FROM message WHERE id = n.message_id)))
	)
	INSERT INTO thread_subscriber (id, user_id, parent_message_id, subscribed_at)
	SELECT n.id, u.id, m.id, n.at
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::timestamptz[], $5::boolean[]) AS n (id, user_id, message_id, at, unless_unfollowed)
	JOIN message m ON m.id = n.message_id
	JOIN app_user u ON u.id = n.user_id
	WHERE NOT (n.unless_unfollowed AND ` + RowExists(`FROM unfollowed_thread f WHERE f.message_id = m.id`) + `)
	ORDER BY u.id, m.id
	ON CONFLICT (user_id, parent_message_id) DO NOTHING`,
})

// Statement implements Row.
func (*SubscribedRow) Statement() *Statement { return insertSubscribers }

// UnsubscribedRow deletes a subscription to the replies to a message, and records it if the user is the message's author.
type UnsubscribedRow struct {
	User   protocol.UserID
	Parent protocol.MessageID
}

var deleteSubscribers = newStatement(Statement{
	Name: "delete thread subscribers",
	SQL: `
	WITH own AS (
		INSERT INTO unfollowed_thread (message_id)
		SELECT m.id FROM unnest($1::uuid[], $2::uuid[]) AS d (user_id, message_id)
		JOIN message m ON m.id = d.message_id AND m.author_id = d.user_id
		ON CONFLICT DO NOTHING
	)
	DELETE FROM thread_subscriber s USING unnest($1::uuid[], $2::uuid[]) AS d (user_id, message_id)
	WHERE s.user_id = d.user_id AND s.parent_message_id = d.message_id`,
})

// Statement implements Row.
func (*UnsubscribedRow) Statement() *Statement { return deleteSubscribers }

// repliesTo begins a query for the replies to the message $1.
const repliesTo = `SELECT ` + messageColumns + messageTable + ` WHERE m.parent_message_id = $1 AND m.deleted_at IS NULL`

// seqOfReply is the seq of the reply with the ID $4. It is null if that message is not in the thread: then the page is empty.
const seqOfReply = `(SELECT t.seq FROM message t WHERE t.id = $4 AND t.parent_message_id = $1)`

// A page has up to $2 replies. It starts next to the reply with the ID $4. If $4 is null, it starts next to the seq $3.
// selectOlderReplies replaces the seq 0 by the largest bigint, so that the page starts at the newest reply.
var (
	selectNewerReplies = query(repliesTo + `
		AND m.seq > CASE WHEN $4::uuid IS NULL THEN $3::bigint ELSE ` + seqOfReply + ` END ORDER BY m.seq LIMIT $2`)

	selectOlderReplies = query(repliesTo + `
		AND m.seq < CASE WHEN $4::uuid IS NULL THEN coalesce(nullif($3::bigint, 0), 9223372036854775807) ELSE ` + seqOfReply + ` END
		ORDER BY m.seq DESC LIMIT $2`)

	selectSubscribed = query(`SELECT EXISTS (SELECT FROM thread_subscriber WHERE user_id = $1 AND parent_message_id = $2)`)
)

// ThreadPage reads the page of a thread that g describes, oldest reply first. It checks no permissions: the actor of the
// conversation issues a ThreadGrant only if the client may read the thread.
func (db *DB) ThreadPage(ctx context.Context, g protocol.ThreadGrant) (*StoredPage, error) {
	sql, reverse := selectNewerReplies, false
	if g.Older {
		sql, reverse = selectOlderReplies, true // this query returns the newest reply first
	}
	rows, _ := db.pool.Query(ctx, sql, g.Parent, g.Limit+1, g.Cursor, g.CursorID) // an extra row reveals a next page
	page, err := buildPage(rows, "replies" /* JSON field of the list */, g.In, g.Limit, reverse)
	return page, TranslateError(err, "list replies to "+g.Parent.String())
}

// IsSubscribedToThread reports whether a user gets notifications for the replies to a message.
func (db *DB) IsSubscribedToThread(ctx context.Context, user protocol.UserID, parent protocol.MessageID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for a subscription", selectSubscribed, user, parent)
}

// ThreadPosition is the place of a thread in the list of a channel's threads. The zero value is before the first one.
type ThreadPosition struct {
	LastReplyAt protocol.Instant
	ID          protocol.MessageID
}

var selectThreads = query(`SELECT ` + messageColumns + messageTable + `
	WHERE m.channel_id = $1 AND m.reply_count > 0 AND m.deleted_at IS NULL
		AND (m.last_reply_at, m.id) < (coalesce($2::timestamptz, 'infinity'), $3::uuid)
	ORDER BY m.last_reply_at DESC, m.id DESC LIMIT $4`)

// Threads lists at most limit messages of a channel that have replies, the one with the latest reply first.
func (db *DB) Threads(ctx context.Context, channel protocol.ChannelID, after ThreadPosition, limit int) ([]protocol.Message, error) {
	return listRows(ctx, db, "list threads of "+channel.String(), scanThread, selectThreads, channel, after.LastReplyAt, after.ID, limit)
}

func scanThread(row pgx.CollectableRow) (protocol.Message, error) {
	var scan messageScan
	if err := row.Scan(scan.targets()...); err != nil {
		return protocol.Message{}, err
	}
	scanned, err := scan.message()
	return scanned.Message, err
}
