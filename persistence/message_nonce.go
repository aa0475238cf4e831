package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// recordDeletedNonces is a part of deleteMessages, whose parameters it uses.
const recordDeletedNonces = `
	INSERT INTO deleted_nonce (hash, deleted_at)
	SELECT sha256(uuid_send(coalesce(channel_id, direct_message_group_id)) || uuid_send(author_id) || textsend(nonce)), $2::timestamptz
	FROM message WHERE id = ANY ($1::uuid[]) AND nonce IS NOT NULL AND author_id IS NOT NULL
	ON CONFLICT (hash) DO NOTHING`

var (
	selectSentWithNonce = query(`
		(SELECT id, deleted_at IS NOT NULL FROM message
			WHERE author_id = $2 AND nonce COLLATE "C" = $3 AND coalesce(channel_id, direct_message_group_id) = $1 LIMIT 1)
		UNION ALL SELECT NULL, true FROM deleted_nonce WHERE hash = sha256(uuid_send($1) || uuid_send($2) || textsend($3))
		LIMIT 1`)

	sweepDeletedNonces = query(`DELETE FROM deleted_nonce WHERE deleted_at < $1::timestamptz - interval '90 days'`)
)

// EarlierSend says what became of a send. It's zero if the message was never stored.
type EarlierSend struct {
	Message    protocol.MessageID
	WasDeleted bool
}

// SentWithNonce finds the message that an author has sent to a conversation with a nonce.
func (db *DB) SentWithNonce(ctx context.Context, in protocol.Place, author protocol.UserID, nonce string) (EarlierSend, error) {
	var sent EarlierSend
	err := db.pool.QueryRow(ctx, selectSentWithNonce, in.ID(), author, nonce).Scan(&sent.Message, &sent.WasDeleted)
	return sent, TranslateError(replaceNoRows(err, nil), "find message by nonce")
}
