package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// languageOf returns an SQL expression: the language tag of a user, or the fallback. Both arguments are SQL text.
func languageOf(user, fallback string) string {
	return `coalesce((SELECT l.language FROM account_language l WHERE l.user_id = ` + user + `), ` + fallback + `)`
}

// recipientLanguage is an SQL expression: the language of the user whose row of confirmed_email has the alias c.
var recipientLanguage = languageOf("c.user_id", "'"+protocol.DefaultLanguage+"'")

var (
	selectLanguage = query(`SELECT ` + languageOf("$1", "$2"))

	// upsertLanguage keeps an existing language if $3 is true.
	upsertLanguage = query(`
		INSERT INTO account_language (user_id, language) SELECT id, $2 FROM app_user WHERE id = $1
		ON CONFLICT (user_id) DO UPDATE SET language = excluded.language WHERE NOT $3`)
)

// Language returns the language tag of a user, or protocol.DefaultLanguage.
func (db *DB) Language(ctx context.Context, user protocol.UserID) (string, error) {
	return readRowOrZero(ctx, db, "read language", pgx.RowTo[string], selectLanguage, user, protocol.DefaultLanguage)
}

// SetLanguage returns the language that the user has afterward.
func (db *DB) SetLanguage(ctx context.Context, user protocol.UserID, req protocol.SetLanguage) (protocol.AccountLanguage, error) {
	var stored protocol.AccountLanguage
	b := &pgx.Batch{}
	b.Queue(upsertLanguage, user, req.Language, req.OnlyIfUnset)
	queueRowOrZero(b, &stored, selectLanguage, user, protocol.DefaultLanguage)
	err := db.pool.SendBatch(ctx, b).Close()
	return stored, TranslateError(err, "store language")
}
