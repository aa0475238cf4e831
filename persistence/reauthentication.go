package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// hasFreshLogin is an SQL condition: the session $2 of the user $1 has reauthenticated or logged in less than $4 before $3.
const hasFreshLogin = `(EXISTS (SELECT FROM reauthentication WHERE user_id = $1 AND session_id = $2 AND expires_at > $3)
	OR EXISTS (SELECT FROM refresh_token WHERE user_id = $1 AND family_id = $2 AND is_from_login AND created_at + $4::interval > $3))`

var (
	selectIsLoginStale = query(`SELECT NOT ` + hasFreshLogin)

	storeReauthentication = query(`
		INSERT INTO reauthentication (user_id, session_id, expires_at) VALUES ($1, $2, $3)
		ON CONFLICT (user_id, session_id) DO UPDATE SET expires_at = excluded.expires_at`)

	selectReauthenticated  = query(`SELECT expires_at > $3 FROM reauthentication WHERE user_id = $1 AND session_id = $2`)
	sweepReauthentications = query(`DELETE FROM reauthentication WHERE expires_at < $1`)
)

// Reauthenticate records that the user of a session has just proved again who they are.
func (db *DB) Reauthenticate(ctx context.Context, user protocol.UserID, session protocol.SessionID, now protocol.Instant) error {
	expires := protocol.InstantOf(now.Time().Add(protocol.ReauthenticationLifetime))
	return db.exec(ctx, "store reauthentication", storeReauthentication, user, session, expires)
}

// CheckReauthenticated returns protocol.ErrReauthenticationRequired unless the caller's session has reauthenticated
// recently. The command line never has to.
func (db *DB) CheckReauthenticated(ctx context.Context, caller protocol.Caller, now protocol.Instant) error {
	if caller.Operator {
		return nil
	}
	isRecent, err := readValueOrZero[bool](ctx, db, "read reauthentication", selectReauthenticated, caller.UserID, caller.Session, now)
	if err == nil && !isRecent {
		return protocol.ErrReauthenticationRequired
	}
	return err
}

// IsLoginStale reports whether the caller's session has neither logged in nor reauthenticated recently.
func (db *DB) IsLoginStale(ctx context.Context, caller protocol.Caller, now protocol.Instant) (bool, error) {
	return readValueOrZero[bool](ctx, db, "check for a fresh login", selectIsLoginStale,
		caller.UserID, caller.Session, now, protocol.ReauthenticationLifetime)
}
