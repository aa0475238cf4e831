package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectHasFactor = query(`SELECT EXISTS (SELECT FROM two_factor WHERE user_id = u.id) FROM app_user u WHERE u.id = $1`)

	selectFactors = query(`
		SELECT u.password_hash <> '', f.secret_added_at, coalesce(cardinality(f.backup_codes), 0), ` + factorRequired + `
		FROM app_user u LEFT JOIN two_factor f ON f.user_id = u.id WHERE u.id = $1`)

	selectSessionRevoked = query(`SELECT EXISTS (SELECT FROM revoked_token WHERE id = $1)`)

	enableTwoFactor  = query(`INSERT INTO two_factor (user_id, backup_codes) VALUES ($1, $2) ON CONFLICT DO NOTHING`)
	disableTwoFactor = query(`DELETE FROM two_factor WHERE user_id = $1`)

	disableWithoutFactors = query(`
		DELETE FROM two_factor WHERE user_id = $1 AND encrypted_secret IS NULL AND NOT EXISTS (SELECT FROM passkey WHERE user_id = $1)`)

	replaceBackupCodes = query(`UPDATE two_factor SET backup_codes = $2 WHERE user_id = $1`)

	useBackupCode = query(`
		UPDATE two_factor SET backup_codes = array_remove(backup_codes, $2), failures = 0
		WHERE user_id = $1 AND $2 = ANY (backup_codes) RETURNING cardinality(backup_codes)`)
)

// HasFactor reports whether an account has a second factor. It returns NotFound if there is no such account.
func (db *DB) HasFactor(ctx context.Context, user protocol.UserID) (bool, error) {
	return readRowOrError(ctx, db, "look for second factor", errNoUser, pgx.RowTo[bool], selectHasFactor, user)
}

// Factors reads how a user can log in. It leaves PasskeyDomain empty.
func (db *DB) Factors(ctx context.Context, user protocol.UserID) (protocol.Factors, error) {
	factors, err := readRowOrError(ctx, db, "read second factors", errNoUser, scanLeadingFields[protocol.Factors], selectFactors, user)
	if err == nil {
		factors.Passkeys, err = listRows(ctx, db, "list passkeys", scanStruct[protocol.Passkey], selectPasskeys, user)
	}
	return factors, err
}

// Enrollment describes who adds a second factor. With the first one, the account gets the backup codes, and its other
// sessions end, because they have never proved a factor.
type Enrollment struct {
	User        protocol.UserID
	Session     protocol.SessionID
	BackupCodes [][]byte // hashes
	At          protocol.Instant
}

// enroll runs the transaction in which insert adds a factor.
func (db *DB) enroll(ctx context.Context, e Enrollment, insert func(pgx.Tx) error) (isFirst bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, errNoUser, lockAccount, e.User); err != nil {
			return err
		}
		// A thief whose session has just been ended must not leave a passkey behind.
		if err := refuseIf(ctx, tx, protocol.ErrUnauthorized, selectSessionRevoked, e.Session); err != nil {
			return err
		}
		enabled, err := tx.Exec(ctx, enableTwoFactor, e.User, e.BackupCodes)
		if err != nil {
			return err
		}
		if isFirst = enabled.RowsAffected() > 0; isFirst {
			if _, err := endSessionsExcept(ctx, tx, e.User, e.Session, e.At); err != nil {
				return err
			}
		}
		return insert(tx)
	})
	return isFirst, TranslateError(err, "add second factor")
}

// unenroll runs the transaction in which remove deletes a factor. The backup codes go with the last one.
func (db *DB) unenroll(ctx context.Context, user protocol.UserID, remove func(pgx.Tx) error) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockAccount, user); err != nil {
			return err
		}
		if err := remove(tx); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, disableWithoutFactors, user)
		return err
	})
	return TranslateError(err, "remove second factor")
}

// RemoveFactors removes all factors and backup codes of a user who has lost them. It ends all sessions, because a lost
// device may have one. It returns protocol.ErrFactorNotFound if the user has no factor.
func (db *DB) RemoveFactors(ctx context.Context, user protocol.UserID, now protocol.Instant) error {
	return db.unenroll(ctx, user, func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, protocol.ErrFactorNotFound, disableTwoFactor, user); err != nil {
			return err
		}
		_, err := endSessionsExcept(ctx, tx, user, protocol.SessionID{} /* keep none */, now)
		return err
	})
}

// ReplaceBackupCodes stores the hashes of new codes. It returns protocol.ErrFactorNotFound if the user has no factor.
func (db *DB) ReplaceBackupCodes(ctx context.Context, user protocol.UserID, hashes [][]byte) error {
	err := execExpectingChange(ctx, db.pool, protocol.ErrFactorNotFound, replaceBackupCodes, user, hashes)
	return TranslateError(err, "replace backup codes")
}

// UseBackupCode deletes the code with a hash, or returns protocol.ErrCodeIncorrect.
func (db *DB) UseBackupCode(ctx context.Context, user protocol.UserID, hash []byte) (left int, err error) {
	return readRowOrError(ctx, db, "use backup code", protocol.ErrCodeIncorrect, pgx.RowTo[int], useBackupCode, user, hash)
}
