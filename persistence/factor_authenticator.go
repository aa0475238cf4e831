package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	setAuthenticator = query(`
		UPDATE two_factor SET encrypted_secret = $2, last_step = $3, secret_added_at = $4, failures = 0 WHERE user_id = $1`)

	clearAuthenticator = query(`
		UPDATE two_factor SET encrypted_secret = NULL, secret_added_at = NULL WHERE user_id = $1 AND encrypted_secret IS NOT NULL`)

	lockAuthenticator = query(`
		SELECT encrypted_secret, last_step, failures, failed_at FROM two_factor
		WHERE user_id = $1 AND encrypted_secret IS NOT NULL FOR NO KEY UPDATE`)

	storeCodeAttempt = query(`UPDATE two_factor SET last_step = $2, failures = $3, failed_at = $4 WHERE user_id = $1`)
)

// AuthenticatorApp is what the server needs to check the codes of a user's app.
type AuthenticatorApp struct {
	EncryptedSecret []byte
	LastStep        int64 // the time step of the last accepted code
	Failures        int   // wrong codes in a row
	FailedAt        protocol.Instant
}

// AddAuthenticator stores an app in place of the user's previous one, and reports whether it is the first factor.
func (db *DB) AddAuthenticator(ctx context.Context, e Enrollment, app AuthenticatorApp) (isFirst bool, err error) {
	return db.enroll(ctx, e, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, setAuthenticator, e.User, app.EncryptedSecret, app.LastStep, e.At)
		return err
	})
}

// RemoveAuthenticator removes a user's app, or returns protocol.ErrFactorNotFound.
func (db *DB) RemoveAuthenticator(ctx context.Context, user protocol.UserID) error {
	return db.unenroll(ctx, user, func(tx pgx.Tx) error {
		return execExpectingChange(ctx, tx, protocol.ErrFactorNotFound, clearAuthenticator, user)
	})
}

// AttemptCode lets attempt update the step and the failures of a user's app, and returns the result. Attempts on all nodes
// run one at a time. It returns protocol.ErrCodeIncorrect if the user has no app.
func (db *DB) AttemptCode(ctx context.Context, user protocol.UserID, attempt func(*AuthenticatorApp) error) (AuthenticatorApp, error) {
	var app AuthenticatorApp
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if err := tx.QueryRow(ctx, lockAuthenticator, user).Scan(fieldPointers(&app)...); err != nil {
			return replaceNoRows(err, protocol.ErrCodeIncorrect)
		}
		if err := attempt(&app); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, storeCodeAttempt, user, app.LastStep, app.Failures, app.FailedAt)
		return err
	})
	return app, TranslateError(err, "check code")
}
