package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// insertPoll stores the poll of the message $1, which ends at $2, with the answers $4 of the users $3.
var insertPoll = query(`
	WITH stored AS (
		INSERT INTO poll (message_id, ends_at, ended_at) SELECT m.id, $2::timestamptz, CASE WHEN $2::timestamptz <= now() THEN $2::timestamptz END
		FROM message m WHERE m.id = $1 AND m.deleted_at IS NULL AND m.extra -> 'poll' IS NOT NULL
		ON CONFLICT (message_id) DO UPDATE SET ended_at = coalesce(poll.ended_at, excluded.ended_at) RETURNING message_id
	)
	INSERT INTO poll_vote (message_id, user_id, answers, voted_at)
	SELECT stored.message_id, u.id, bit_or(1 << v.answer), least($2::timestamptz, now())
	FROM stored, unnest($3::uuid[], $4::integer[]) AS v (user_id, answer) JOIN app_user u ON u.id = v.user_id GROUP BY 1, 2
	ON CONFLICT DO NOTHING`)

// Poll has the votes of a message with a protocol.Poll.
type Poll struct {
	Message protocol.MessageID
	EndsAt  protocol.Instant
	Voters  []protocol.UserID
	Answers []int // of the voter with the same index
}

// Store must follow the message. It keeps the votes that are already here.
func (p Poll) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, insertPoll, p.Message, p.EndsAt, p.Voters, p.Answers)
	return persistence.TranslateError(err, "store poll")
}
