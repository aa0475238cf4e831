package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	storeDesktopCode = query(`
		INSERT INTO desktop_code (user_id, code_hash, session_id, challenge, expires_at) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT (user_id) DO UPDATE SET code_hash = excluded.code_hash, session_id = excluded.session_id,
			challenge = excluded.challenge, expires_at = excluded.expires_at`)

	// takeDesktopCode deletes the code with the hash $1, whether or not the challenge $2 is the right one.
	takeDesktopCode = query(`
		WITH taken AS (DELETE FROM desktop_code WHERE code_hash = $1 RETURNING user_id, session_id, challenge, expires_at)
		SELECT c.user_id FROM taken c WHERE c.challenge = $2 AND c.expires_at > $3
			AND EXISTS (SELECT FROM refresh_token t WHERE t.user_id = c.user_id AND t.family_id = c.session_id)`)

	sweepDesktopCodes = query(`DELETE FROM desktop_code WHERE expires_at < $1`)
)

// StoreDesktopCode stores a code that logs an app in to the caller's account. It replaces the account's older code.
func (db *DB) StoreDesktopCode(ctx context.Context, caller protocol.Caller, code, challenge string, expires protocol.Instant) error {
	return db.exec(ctx, "store desktop code", storeDesktopCode, caller.UserID, hashToken(code), caller.Session, challenge, expires)
}

// TakeDesktopCode uses up a code and returns its user. It returns ErrUnauthorized if the code is unknown, expired or for
// another challenge, or if the session that created it has ended.
func (db *DB) TakeDesktopCode(ctx context.Context, code, challenge string, now protocol.Instant) (protocol.UserID, error) {
	return readRowOrError(ctx, db, "take desktop code", protocol.ErrUnauthorized, pgx.RowTo[protocol.UserID],
		takeDesktopCode, hashToken(code), challenge, now)
}
