package persistence

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const smtpPasswordPurpose = "smtp password"

var (
	selectEmailSettings = query(`SELECT host, port, tls, username, sender, public_url, encrypted_password FROM email_settings`)

	// There may be no row to lock.
	lockEmailSettings = query(`SELECT pg_advisory_xact_lock(hashtext('email settings'), 0)`)

	upsertEmailSettings = query(`
		INSERT INTO email_settings (host, port, tls, username, sender, public_url, encrypted_password) VALUES ($1, $2, $3, $4, $5, $6, $7)
		ON CONFLICT (singleton) DO UPDATE
		SET host = $1, port = $2, tls = $3, username = $4, sender = $5, public_url = $6, encrypted_password = $7`)

	deleteEmailSettings = query(`
		WITH deleted AS (DELETE FROM email_settings RETURNING 1)
		DELETE FROM outgoing_email WHERE state = 'QUEUED' AND EXISTS (SELECT FROM deleted)`)

	// Without the username, for which some providers use a token.
	_ = auditSubject(protocol.AuditEmailSettings, `
		SELECT host, port, tls, sender AS "from", public_url AS "publicUrl", encrypted_password AS "smtpSecret" FROM email_settings`)
)

// SavedEmailSettings are the settings that an owner has saved.
type SavedEmailSettings struct {
	protocol.EmailSettings
	EncryptedPassword []byte
}

// smtpLogin is part of a password's encryption, so that the password can't be decrypted for any other destination.
func smtpLogin(s protocol.EmailSettings) string {
	return fmt.Sprintf("%q %d %s %q", s.Host, s.Port, s.TLS, s.Username)
}

// EmailSettings returns nil if none are saved.
func (db *DB) EmailSettings(ctx context.Context) (*SavedEmailSettings, error) {
	return readRowOrNil(ctx, db, "read email settings", scanStruct[SavedEmailSettings], selectEmailSettings)
}

// SMTPPassword returns "" if no password was saved for that destination, or if the encryption key was reset since.
func (db *DB) SMTPPassword(saved *SavedEmailSettings, destination protocol.EmailSettings) (string, error) {
	if saved == nil {
		return "", nil
	}
	password, err := db.Decrypt(smtpPasswordPurpose, smtpLogin(destination), saved.EncryptedPassword)
	if errors.Is(err, protocol.ErrSecretUnreadable) {
		return "", nil
	}
	return string(password), err
}

// SaveEmailSettings replaces the settings and the password with those that change returns. saved is nil if there are none yet.
func (db *DB) SaveEmailSettings(
	ctx context.Context, change func(saved *SavedEmailSettings) (s protocol.EmailSettings, password string, err error),
) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockEmailSettings); err != nil {
			return err
		}
		saved, err := firstRowOrNil(ctx, tx, scanStruct[SavedEmailSettings], selectEmailSettings)
		if err != nil {
			return err
		}
		s, password, err := change(saved)
		var encrypted []byte
		if err == nil && password != "" {
			encrypted, err = db.Encrypt(smtpPasswordPurpose, smtpLogin(s), []byte(password))
		}
		if err != nil {
			return err
		}
		_, err = tx.Exec(ctx, upsertEmailSettings, s.Host, s.Port, s.TLS, s.Username, s.From, s.PublicURL, encrypted)
		return err
	}), "save email settings")
}

// DeleteEmailSettings also deletes the queued emails, which would otherwise go out late when email is set up again.
func (db *DB) DeleteEmailSettings(ctx context.Context) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, deleteEmailSettings)
		return err
	}), "delete email settings")
}
