package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	insertPrivateAnswer = query(`
		INSERT INTO private_answer (id, message, file_ids, expires_at, bot_id, user_id, place_id)
		VALUES ($1, $2, $3, now() + $4::interval, $5, $6, $7)`)

	updatePrivateAnswer = query(`UPDATE private_answer SET message = $2, file_ids = $3, expires_at = now() + $4::interval WHERE id = $1`)

	selectPrivateAnswer = query(`SELECT message FROM private_answer WHERE id = $1 AND user_id = $2 AND expires_at > now()`)

	selectPrivateAnswers = query(`
		SELECT message FROM (
			SELECT id, message FROM private_answer WHERE user_id = $1 AND place_id = $2 AND expires_at > now() ORDER BY id DESC LIMIT $3
		) latest ORDER BY id`)

	deletePrivateAnswer = query(`DELETE FROM private_answer WHERE id = $1 AND user_id = $2 RETURNING message`)
)

func lifetimeOf(answer *protocol.Message) time.Duration {
	if len(answer.Extra.Components) > 0 {
		return protocol.PrivateComponentsLifetime
	}
	return protocol.InteractionLifetime
}

// StorePrivateAnswer stores a new answer to the user whom its Extra names.
func (db *DB) StorePrivateAnswer(ctx context.Context, m *protocol.Message) error {
	return db.exec(ctx, "store private answer", insertPrivateAnswer,
		m.ID, m.AppendJSON(nil), fileIDsOf(m.Attachments), lifetimeOf(m), m.AuthorID, m.Extra.Interaction.UserID, m.Place().ID())
}

// UpdatePrivateAnswer replaces an answer. It returns false if that was deleted.
func (db *DB) UpdatePrivateAnswer(ctx context.Context, m *protocol.Message) (bool, error) {
	return db.execAndReportChange(ctx, "edit private answer", updatePrivateAnswer, m.ID, m.AppendJSON(nil), fileIDsOf(m.Attachments), lifetimeOf(m))
}

// PrivateAnswer reads an answer to a user, or returns nil.
func (db *DB) PrivateAnswer(ctx context.Context, id protocol.MessageID, user protocol.UserID) (*protocol.Message, error) {
	return readRowOrNil(ctx, db, "read private answer", pgx.RowTo[protocol.Message], selectPrivateAnswer, id, user)
}

// PrivateAnswers lists the latest answers to a user in a conversation, the oldest first.
func (db *DB) PrivateAnswers(ctx context.Context, user protocol.UserID, in protocol.Place) ([]protocol.Message, error) {
	return listRows(ctx, db, "list private answers", pgx.RowTo[protocol.Message], selectPrivateAnswers, user, in.ID(), protocol.MaxListedPrivateAnswers)
}

// DeletePrivateAnswer deletes an answer to a user and returns it, or nil if there is none.
func (db *DB) DeletePrivateAnswer(ctx context.Context, id protocol.MessageID, user protocol.UserID) (*protocol.Message, error) {
	return readRowOrNil(ctx, db, "delete private answer", pgx.RowTo[protocol.Message], deletePrivateAnswer, id, user)
}
