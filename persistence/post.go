package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// PostFilter selects the posts of a list.
type PostFilter struct {
	Channel protocol.ChannelID
	Tags    []protocol.AnyID // a post needs one of them; empty: any post
	Solved  []bool           // the states that a post may have
}

// PostPosition is the place of a post in a list. The zero value is before the first one.
type PostPosition struct {
	At protocol.Instant // of its last activity or its creation
	ID protocol.MessageID
}

// postPositions returns a query for up to $6 posts after the position ($4, $5). It reads the head of one index range for
// each tag $2 and state $3, and merges them, so the size of the forum doesn't matter.
func postPositions(timeColumn string) string {
	return query(`
		SELECT DISTINCT head.at, head.message_id FROM unnest($2::uuid[]) AS tag (id), unnest($3::boolean[]) AS state (solved), LATERAL (
			SELECT l.` + timeColumn + ` AS at, l.message_id FROM thread_listing l
			WHERE l.channel_id = $1 AND l.tag_id = coalesce(tag.id, '00000000-0000-0000-0000-000000000000') AND l.solved = state.solved
				AND (l.` + timeColumn + `, l.message_id) < (coalesce($4::timestamptz, 'infinity'), $5::uuid)
			ORDER BY l.` + timeColumn + ` DESC, l.message_id DESC LIMIT $6
		) AS head ORDER BY head.at DESC, head.message_id DESC LIMIT $6`)
}

var (
	selectPostsByActivity = postPositions("active_at")
	selectPostsByCreation = postPositions("created_at")

	selectPinnedPosts = query(`
		SELECT id FROM message WHERE channel_id = $1 AND pinned AND parent_message_id IS NULL ORDER BY pinned_at DESC LIMIT $2`)

	// selectPosts reads the posts $2 for the user $1, with at most $3 of their replies each. "seen" says up to which seq
	// the user has read a post, and since when they are a member.
	selectPosts = query(`
		SELECT ` + messageColumns + `, m.seq > seen.seq AND m.sent_at >= seen.since AND m.author_id IS DISTINCT FROM $1, unread.count, unread.first_id,
			(SELECT n.author_id FROM message n WHERE n.parent_message_id = m.id AND n.deleted_at IS NULL ORDER BY n.seq DESC LIMIT 1)
		` + messageTable + `
		CROSS JOIN LATERAL (SELECT
			greatest(` + readPostSeq("m.id") + `, ` + readPostSeq("m.channel_id") + `, 0) AS seq,
			coalesce((SELECT joined_at FROM membership WHERE user_id = $1
				AND community_id = (SELECT community_id FROM channel WHERE id = m.channel_id)), 'infinity') AS since
			OFFSET 0
		) AS seen
		CROSS JOIN LATERAL (
			SELECT count(*)::int AS count, (array_agg(id ORDER BY seq))[1] AS first_id FROM (
				SELECT n.id, n.seq, n.author_id, n.sent_at FROM message n
				WHERE n.parent_message_id = m.id AND n.seq > seen.seq AND n.deleted_at IS NULL ORDER BY n.seq DESC LIMIT $3
			) AS newest WHERE sent_at >= seen.since AND author_id IS DISTINCT FROM $1
		) AS unread
		WHERE m.id = ANY ($2::uuid[]) AND m.deleted_at IS NULL AND m.extra -> 'thread' IS NOT NULL
		ORDER BY array_position($2::uuid[], m.id)`)

	exportPostReads = query(withReadable + `
		SELECT json_build_object('channelId', p.channel_id, 'postId', p.message_id, 'lastReadSeq', p.last_read_seq, ` + channelNames + `)
		FROM post_read p JOIN readable ON readable.id = p.channel_id WHERE p.user_id = $1 ORDER BY p.channel_id, p.message_id`)
)

// readPostSeq returns an SQL expression: up to which seq the user $1 has read a post or a whole forum, or null.
func readPostSeq(id string) string {
	return `(SELECT last_read_seq FROM post_read p WHERE p.user_id = $1 AND coalesce(p.message_id, p.channel_id) = ` + id + `)`
}

// PostPositions lists at most limit posts that follow a position, the newest first. sort is a protocol.SortBy constant.
func (db *DB) PostPositions(ctx context.Context, f PostFilter, sort string, after PostPosition, limit int) ([]PostPosition, error) {
	sql, args := postPositionsQuery(f, sort, after, limit)
	return listRows(ctx, db, "list posts of "+f.Channel.String(), scanStruct[PostPosition], sql, args...)
}

func postPositionsQuery(f PostFilter, sort string, after PostPosition, limit int) (sql string, args []any) {
	sql = selectPostsByActivity
	if sort == protocol.SortByCreation {
		sql = selectPostsByCreation
	}
	if len(f.Tags) == 0 {
		f.Tags = []protocol.AnyID{{}} // every post is listed under the nil UUID
	}
	return sql, []any{f.Channel, f.Tags, f.Solved, after.At, after.ID, limit}
}

// PinnedPosts lists the posts of a forum that were pinned last.
func (db *DB) PinnedPosts(ctx context.Context, forum protocol.ChannelID) ([]protocol.MessageID, error) {
	return listRows(ctx, db, "list pinned posts of "+forum.String(), pgx.RowTo[protocol.MessageID], selectPinnedPosts, forum, protocol.MaxPinnedPosts)
}

// Posts reads posts as a user sees them, in the order of ids. It leaves out messages that are not posts, and checks no permissions.
func (db *DB) Posts(ctx context.Context, user protocol.UserID, ids []protocol.MessageID) ([]protocol.Post, error) {
	return listRows(ctx, db, "read posts", scanPost, selectPosts, user, ids, protocol.MaxPostUnread)
}

func scanPost(row pgx.CollectableRow) (p protocol.Post, err error) {
	var scan messageScan
	if err := row.Scan(append(scan.targets(), &p.IsNew, &p.Unread, &p.FirstUnreadID, &p.LastAuthorID)...); err != nil {
		return p, err
	}
	first, err := scan.message()
	p.Message = first.Message
	return p, err
}

// PostReadRow stores that a user has read a post up to a seq. It never moves that mark back.
type PostReadRow struct {
	User    protocol.UserID
	Channel protocol.ChannelID
	Post    *protocol.MessageID // nil: all posts of the channel
	Seq     int64
}

var upsertPostReads = newStatement(Statement{
	Name:  "mark posts as read",
	Stage: 4, // after messages and replies
	SQL: `
	INSERT INTO post_read (id, user_id, channel_id, message_id, last_read_seq)
	SELECT gen_random_uuid(), u.id, c.id, n.message_id, max(n.seq)
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::bigint[]) AS n (user_id, channel_id, message_id, seq)
	JOIN app_user u ON u.id = n.user_id
	JOIN channel c ON c.id = n.channel_id
	WHERE n.message_id IS NULL OR ` + RowExists(`FROM message m WHERE m.id = n.message_id`) + `
	GROUP BY u.id, c.id, n.message_id ORDER BY u.id, c.id, n.message_id
	ON CONFLICT (user_id, coalesce(message_id, channel_id)) DO UPDATE SET last_read_seq = excluded.last_read_seq
	WHERE post_read.last_read_seq < excluded.last_read_seq`,
})

// Statement implements Row.
func (*PostReadRow) Statement() *Statement { return upsertPostReads }
