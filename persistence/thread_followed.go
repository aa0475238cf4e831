package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// selectFollowedThreads returns a list of followedThread for the user $1 as one value; see protocol.ThreadFollowed.
var selectFollowedThreads = query(followedThreadsWhere(readsChannel("$1", "head.channel_id")))

func followedThreadsWhere(isReadable string) string {
	return `
	SELECT json_agg(json_build_object('id', id, 'channelId', channel_id, 'title', name, 'spans', CASE WHEN name = '' THEN spans END) ORDER BY at DESC, id)
	FROM (
		SELECT * FROM (SELECT parent_message_id, subscribed_at FROM thread_subscriber WHERE user_id = $1 ORDER BY subscribed_at DESC LIMIT 500) AS s,
		LATERAL (
			SELECT id, channel_id, spans, coalesce(extra #>> '{thread,name}', '') AS name, greatest(last_reply_at, s.subscribed_at) AS at FROM message
			WHERE id = s.parent_message_id AND deleted_at IS NULL AND (reply_count > 0 OR extra -> 'thread' IS NOT NULL) OFFSET 0
		) AS head
		WHERE at > now() - interval '7 days' AND ` + isReadable + ` ORDER BY at DESC LIMIT 50
	) AS followed`
}

type followedThread struct {
	protocol.FollowedThread
	Spans []protocol.Span `json:"spans"` // only without a title
}

func withTitles(rows []followedThread) []protocol.FollowedThread {
	const maxTitle = 100
	list := make([]protocol.FollowedThread, len(rows))
	for i, row := range rows {
		if list[i] = row.FollowedThread; row.Title == "" {
			line := []rune(markdown.Line(protocol.ParseSpans(row.Spans)))
			list[i].Title = string(line[:min(len(line), maxTitle)])
		}
	}
	return list
}

// FollowedThreads answers protocol.ThreadFollowed.
func (db *DB) FollowedThreads(ctx context.Context, user protocol.UserID) ([]protocol.FollowedThread, error) {
	rows, err := readRowOrZero(ctx, db, "list followed threads", pgx.RowTo[[]followedThread], selectFollowedThreads, user)
	return withTitles(rows), err
}
