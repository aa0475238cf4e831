package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectPasskeys       = query(`SELECT id, name, domain, created_at, last_used_at FROM passkey WHERE user_id = $1 ORDER BY created_at, id`)
	selectCredentials    = query(`SELECT credential FROM passkey WHERE user_id = $1 AND domain = $2 ORDER BY created_at, id`)
	selectPasskeysFull   = query(`SELECT count(*) >= $2 FROM passkey WHERE user_id = $1`)
	countPasskeysOutside = query(`SELECT count(*) FROM passkey WHERE domain <> $1`)

	insertPasskey = query(`
		INSERT INTO passkey (id, user_id, name, domain, credential_id, credential, created_at) VALUES ($1, $2, $3, $4, $5, $6, $7)
		ON CONFLICT (credential_id) DO NOTHING`)

	usePasskey    = query(`UPDATE passkey SET credential = $3, last_used_at = $4 WHERE user_id = $1 AND credential_id = $2`)
	renamePasskey = query(`UPDATE passkey SET name = $3 WHERE user_id = $1 AND id = $2`)
	deletePasskey = query(`DELETE FROM passkey WHERE user_id = $1 AND id = $2 RETURNING name`)
)

var errTooManyPasskeys = protocol.Conflict(protocol.ReasonTooManyPasskeys, fmt.Sprintf("An account can have at most %d passkeys", protocol.MaxPasskeys))

// PasskeyCredential is the public part of a passkey.
type PasskeyCredential struct {
	ID     []byte // chosen by the device
	Record []byte // opaque to this package
}

// PasskeyRecords lists the PasskeyCredential.Record of each passkey that a user has for a domain.
func (db *DB) PasskeyRecords(ctx context.Context, user protocol.UserID, domain string) ([][]byte, error) {
	return listRows(ctx, db, "read passkeys", pgx.RowTo[[]byte], selectCredentials, user, domain)
}

// CountPasskeysOutside counts the passkeys that were created for other domains.
func (db *DB) CountPasskeysOutside(ctx context.Context, domain string) (int, error) {
	return readValueOrZero[int](ctx, db, "count passkeys", countPasskeysOutside, domain)
}

// AddPasskey stores a passkey, and reports whether it is the first factor.
func (db *DB) AddPasskey(ctx context.Context, e Enrollment, name, domain string, c PasskeyCredential) (isFirst bool, err error) {
	return db.enroll(ctx, e, func(tx pgx.Tx) error {
		if err := refuseIf(ctx, tx, errTooManyPasskeys, selectPasskeysFull, e.User, protocol.MaxPasskeys); err != nil {
			return err
		}
		id := protocol.NewID[protocol.AnyID]()
		return execExpectingChange(ctx, tx, protocol.ErrPasskeyRefused, insertPasskey, id, e.User, name, domain, c.ID, c.Record, e.At)
	})
}

// UsePasskey stores a credential as a login has left it. It returns protocol.ErrPasskeyRefused if the passkey was removed.
func (db *DB) UsePasskey(ctx context.Context, user protocol.UserID, c PasskeyCredential, now protocol.Instant) error {
	return TranslateError(execExpectingChange(ctx, db.pool, protocol.ErrPasskeyRefused, usePasskey, user, c.ID, c.Record, now), "use passkey")
}

// RenamePasskey renames a user's passkey, or returns protocol.ErrFactorNotFound.
func (db *DB) RenamePasskey(ctx context.Context, user protocol.UserID, id protocol.AnyID, name string) error {
	return TranslateError(execExpectingChange(ctx, db.pool, protocol.ErrFactorNotFound, renamePasskey, user, id, name), "rename passkey")
}

// RemovePasskey removes a user's passkey, unless it is the last way to log in at a domain.
func (db *DB) RemovePasskey(ctx context.Context, user protocol.UserID, id protocol.AnyID, domain string) (name string, err error) {
	err = db.unenroll(ctx, user, func(tx pgx.Tx) error {
		if err := tx.QueryRow(ctx, deletePasskey, user, id).Scan(&name); err != nil {
			return replaceNoRows(err, protocol.ErrFactorNotFound)
		}
		return keepWayIn(ctx, tx, user, domain)
	})
	return name, err
}
