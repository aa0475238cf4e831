package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Limits of what a public page reads, whether it turns out to be public or not.
const (
	// MaxCountedReplies is how many of a post's newest replies count for PublicMessage.Replies.
	MaxCountedReplies = 100
	maxPublicReplies  = 10_000
	maxCheckedPosts   = 1000
)

// PublicMessage is a message that visitors can read. Spans and Extra still have parts that they must not see.
type PublicMessage struct {
	ID           protocol.MessageID
	ChannelID    protocol.ChannelID
	ParentID     protocol.MessageID
	ReplyToID    protocol.MessageID
	AuthorID     protocol.UserID
	Author       string           // empty: anonymous
	NamedAfter   protocol.Instant // messages until then must not name the author, not even in a mention
	IsBot        bool
	IsImported   bool
	HasNewAuthor bool
	SentAt       protocol.Instant
	EditedAt     protocol.Instant // or renamed; zero: never
	Spans        []protocol.Span
	Extra        *protocol.MessageExtra
	Files        []protocol.Attachment
	Replies      int
	IsByStaff    bool   // only with an Author
	IsOrphaned   bool   // a post whose content went with its author's account
	NewTitle     string // that a moderator has given an orphaned post
}

// Thread returns the zero value if the message has no named thread.
func (m *PublicMessage) Thread() protocol.NamedThread {
	return protocol.ValueOr(protocol.ValueOr(m.Extra, protocol.MessageExtra{}).Thread, protocol.NamedThread{})
}

// PublicCursor is the place of a post in a list. The zero value is before the first one.
type PublicCursor struct {
	Position int64 // in a forum the time of creation, and otherwise the seq
	ID       protocol.MessageID
}

// isPublicWithPost is isPublic for the message m, which may be a reply.
var isPublicWithPost = isPublic + `
	AND (m.parent_message_id IS NULL OR (SELECT ` + hasPublicPage + ` FROM (SELECT * FROM message WHERE id = m.parent_message_id) AS m))`

// publicPosts returns a query that checks up to $4 candidates in their order, and stops after $3 public posts. It also selects
// the last possible candidate if it gets that far, so that the next page can continue there.
func publicPosts(candidates string) string {
	return query(withPublished(`c.id = $1`) + `
		SELECT page.* FROM published, LATERAL (
			SELECT * FROM (
				SELECT position, id,
					(SELECT m.parent_message_id IS NULL AND ` + hasPublicPage + `
						FROM message m WHERE m.id = candidate.id) AS is_public,
					row_number() OVER () = $4 AS is_last
				FROM (` + candidates + ` LIMIT $4) AS candidate (position, id, at) WHERE at >= lower(published.periods) OFFSET 0
			) AS checked WHERE is_public OR is_last LIMIT $3
		) AS page`)
}

// listedPosts returns a query for the posts with the tag $6 after the PublicCursor ($2, $5).
func listedPosts(solved string) string {
	return `(SELECT created_at, message_id FROM thread_listing WHERE channel_id = $1 AND tag_id = $6 AND solved = ` + solved + `
		AND (created_at, message_id) < (to_timestamp($2::bigint / 1000.0)::timestamptz(3), $5) ORDER BY 1 DESC, 2 DESC LIMIT $4)`
}

var (
	selectPublicPosts = publicPosts(`
		SELECT (extract(epoch FROM created_at) * 1000)::bigint, message_id, created_at
		FROM (` + listedPosts("true") + ` UNION ALL ` + listedPosts("false") + `) AS listed ORDER BY created_at DESC, message_id DESC`)
	selectPublicAnnouncements = publicPosts(`
		SELECT seq, id, coalesce(position_at, sent_at) FROM message WHERE channel_id = $1 AND seq < $2 ORDER BY seq DESC`)

	selectPublicThread = query(withPublished(`c.id = $1`) + `
		SELECT thread.id FROM published, message post, json_extract_path_text(post.extra, 'thread', 'answerId') AS answer_id, LATERAL (
			SELECT post.id, NULL AS seq UNION ALL
			SELECT m.id, m.seq FROM (SELECT * FROM message WHERE parent_message_id = post.id ORDER BY seq LIMIT $3) AS m
			WHERE ` + isPublic + `
		) AS thread
		WHERE post.id = (SELECT coalesce(parent_message_id, id) FROM message WHERE id = $2)
			AND (SELECT ` + hasPublicPage + ` FROM message m WHERE m.id = post.id)
		ORDER BY thread.id <> post.id, thread.id::text IS DISTINCT FROM answer_id, thread.seq`)

	selectPublicMessages = query(withPublished(`c.id = ANY ($1::uuid[])`) + `
		SELECT m.id, m.channel_id, m.parent_message_id, m.reply_to_id, m.author_id,
			coalesce(CASE WHEN m.extra -> 'webhookId' IS NOT NULL THEN m.extra ->> 'name' END, (
				SELECT coalesce((SELECT nickname FROM membership WHERE user_id = u.id AND community_id = published.community_id),
					nullif(u.display_name, ''), u.username)
				FROM app_user u WHERE u.id = m.author_id AND u.public_as = 'named' AND m.sent_at > coalesce(ended.at, '-infinity')), ''),
			ended.at,
			coalesce((SELECT bot FROM app_user WHERE id = m.author_id), true), ` + wasImported + `, ` + hasNewAuthor + `,
			m.sent_at, greatest(m.edited_at, nullif(` + namedAt + `, m.sent_at)), m.spans, m.extra,
			(SELECT json_agg((` + attachmentText + `)::json ORDER BY a.position, a.id)
				FROM ` + filesOfMessage + ` AND ` + isPublicFile + `),
			(SELECT count(*) FROM (SELECT * FROM message WHERE parent_message_id = m.id ORDER BY seq DESC LIMIT $3) AS m
				WHERE ` + isPublic + `),
			` + isStaffOf("m.author_id", "published.community_id") + `, ` + isOrphaned + `,
			coalesce((SELECT m.extra -> 'thread' ->> 'name' FROM orphaned_post o
				WHERE o.message_id = m.id AND ` + namedAt + ` > o.orphaned_at AND published.periods @> ` + namedAt + `), '')
		FROM published, message m,
			LATERAL (SELECT max(ended_at) FROM ended_name WHERE community_id = published.community_id AND user_id = m.author_id) AS ended (at)
		WHERE m.id = ANY ($2::uuid[])
			AND CASE WHEN m.parent_message_id IS NULL THEN ` + hasPublicPage + ` ELSE ` + isPublicWithPost + ` END
		ORDER BY array_position($2::uuid[], m.id)`)

	selectPublicFile = query(withPublished(`c.id = (SELECT channel_id FROM message WHERE id = $1)`) + `
		SELECT ` + grantColumns + ` FROM published, message m JOIN message_attachment a ON a.message_id = m.id JOIN file f ON f.id = a.file_id
		WHERE m.id = $1 AND f.id = $2 AND ` + isPublicFile + ` AND ` + isPublicWithPost)
)

// PublicPosts lists up to limit posts after a cursor, the newest first. tag may be zero. next is zero at the end. Among many
// hidden messages, a page can be short or empty although more follow.
func (db *DB) PublicPosts(
	ctx context.Context, c *PublicChannel, tag protocol.AnyID, after PublicCursor, limit int,
) (posts []protocol.MessageID, next PublicCursor, err error) {
	if after.ID.IsZero() {
		after.Position = 1 << 47 // above any seq, and still a valid time
	}
	sql, args := selectPublicAnnouncements, []any{c.ID, after.Position, limit + 1, maxCheckedPosts}
	if c.IsForum {
		sql, args = selectPublicPosts, append(args, zeroNotNull(protocol.AnyID(after.ID)), zeroNotNull(tag))
	}
	type checked struct {
		PublicCursor
		IsPublic, IsLast bool
	}
	rows, err := listByIndex(ctx, db, "list public posts", scanStruct[checked], sql, args...)
	for _, row := range rows[:min(len(rows), limit)] {
		if row.IsPublic {
			posts = append(posts, row.ID)
		}
		if row.IsLast || len(rows) > limit {
			next = row.PublicCursor
		}
	}
	return posts, next, err
}

// PublicThread lists the post to which a message belongs, followed by its public replies with the accepted answer first.
// It is empty unless the post is public.
func (db *DB) PublicThread(ctx context.Context, in protocol.ChannelID, message protocol.MessageID) ([]protocol.MessageID, error) {
	return listByIndex(ctx, db, "list public replies", pgx.RowTo[protocol.MessageID], selectPublicThread, in, message, maxPublicReplies)
}

// PublicMessages reads those of the messages that are public, in the order of ids.
func (db *DB) PublicMessages(ctx context.Context, in []protocol.ChannelID, ids []protocol.MessageID) ([]PublicMessage, error) {
	return listByIndex(ctx, db, "read public messages", scanPublicMessage, selectPublicMessages, in, ids, MaxCountedReplies)
}

func scanPublicMessage(row pgx.CollectableRow) (PublicMessage, error) {
	m, err := scanStruct[PublicMessage](row)
	m.IsByStaff = m.IsByStaff && m.Author != "" && !m.IsBot // the mark would narrow down who an anonymous author is
	if m.IsOrphaned {
		thread := m.Thread()
		m = PublicMessage{
			ID: m.ID, ChannelID: m.ChannelID, SentAt: m.SentAt, Replies: m.Replies, IsOrphaned: true, NewTitle: m.NewTitle,
			Extra: &protocol.MessageExtra{
				Thread: &protocol.NamedThread{TagIDs: thread.TagIDs, Solved: thread.Solved, AnswerID: thread.AnswerID},
			},
		}
	}
	return m, err
}

// PublicFile returns an attachment of a public message, or nil.
func (db *DB) PublicFile(ctx context.Context, message protocol.MessageID, file protocol.FileID) (*protocol.FileGrant, error) {
	return readRowOrNil(ctx, db, "read public file", scanStruct[protocol.FileGrant], selectPublicFile, message, file)
}
