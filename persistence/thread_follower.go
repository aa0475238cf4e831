package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// follows returns an SQL condition: a user is subscribed to the replies to a message.
func follows(user, parent string) string {
	return RowExists(`FROM thread_subscriber t WHERE t.user_id = ` + user + ` AND t.parent_message_id = ` + parent)
}

var (
	selectFollowers = query(`
		SELECT s.user_id, s.subscribed_at FROM thread_subscriber s
		JOIN message m ON m.id = s.parent_message_id
		WHERE s.parent_message_id = $1 AND ` + readsChannel("s.user_id", "m.channel_id") + ` ORDER BY s.subscribed_at, s.user_id LIMIT $2`)

	// insertFollower changes nothing in an existing row, but returns it.
	insertFollower = query(`
		INSERT INTO thread_subscriber (id, user_id, parent_message_id, subscribed_at)
		SELECT gen_random_uuid(), $2::uuid, m.id, $3 FROM message m
		WHERE m.id = $1 AND ` + readsChannel("$2::uuid", "m.channel_id") + `
		ON CONFLICT (user_id, parent_message_id) DO UPDATE SET subscribed_at = thread_subscriber.subscribed_at RETURNING true`)
)

// Followers lists the subscribers of a thread who can read its channel, the earliest first.
func (db *DB) Followers(ctx context.Context, parent protocol.MessageID) ([]protocol.Follower, error) {
	return listRows(ctx, db, "list followers of "+parent.String(), scanStruct[protocol.Follower], selectFollowers, parent, protocol.MaxListedFollowers)
}

// AddFollower subscribes a user to a thread, unless the user cannot read its channel.
func (db *DB) AddFollower(ctx context.Context, parent protocol.MessageID, user protocol.UserID, at protocol.Instant) (canRead bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		err := tx.QueryRow(ctx, insertFollower, parent, user, at).Scan(&canRead)
		if !canRead {
			AuditOf(ctx).Skip()
		}
		return replaceNoRows(err, nil)
	})
	return canRead, TranslateError(err, "add a follower to "+parent.String())
}
