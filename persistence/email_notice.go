package persistence

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Security notices. A comment names the detail, if the notice has one.
const (
	EmailNewDevice            EmailKind = "NEW_DEVICE" // the device and its network
	EmailPasswordChanged      EmailKind = "PASSWORD_CHANGED"
	EmailUsernameChanged      EmailKind = "USERNAME_CHANGED" // the former username
	EmailAddressChanged       EmailKind = "ADDRESS_CHANGED"  // the new address
	EmailAddressRemoved       EmailKind = "ADDRESS_REMOVED"
	EmailAuthenticatorAdded   EmailKind = "AUTHENTICATOR_ADDED"
	EmailAuthenticatorRemoved EmailKind = "AUTHENTICATOR_REMOVED"
	EmailPasskeyAdded         EmailKind = "PASSKEY_ADDED"   // its name
	EmailPasskeyRemoved       EmailKind = "PASSKEY_REMOVED" // its name
	EmailFactorsReset         EmailKind = "FACTORS_RESET"
	EmailTooManyWrongCodes    EmailKind = "TOO_MANY_WRONG_CODES"
	EmailBackupCodesReplaced  EmailKind = "BACKUP_CODES_REPLACED"
	EmailBackupCodeUsed       EmailKind = "BACKUP_CODE_USED"  // how many are left
	EmailProviderLinked       EmailKind = "PROVIDER_LINKED"   // its name
	EmailProviderUnlinked     EmailKind = "PROVIDER_UNLINKED" // its name
)

const (
	maxKnownDevices       = 50 // of one user
	securityNoticeTimeout = 5 * time.Second
)

var (
	selectEmailRecipient = query(`SELECT user_id, address, ` + recipientLanguage + ` FROM confirmed_email c WHERE user_id = $1`)

	touchKnownDevice  = query(`UPDATE known_device SET used_at = now() WHERE user_id = $1 AND name = $2 AND network = $3`)
	insertKnownDevice = query(`INSERT INTO known_device (user_id, name, network) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`)
	trimKnownDevices  = query(`
		DELETE FROM known_device WHERE user_id = $1 AND (name, network) IN (
			SELECT name, network FROM known_device WHERE user_id = $1 ORDER BY used_at DESC OFFSET $2)`)
	insertSessionDevices = query(`
		INSERT INTO known_device (user_id, name, network) SELECT user_id, device_name, ip_address FROM refresh_token
		WHERE user_id = $1 AND consumed_at IS NULL AND device_name IS NOT NULL AND ip_address IS NOT NULL ON CONFLICT DO NOTHING`)
	deleteKnownDevices = query(`DELETE FROM known_device WHERE user_id = $1`)
	sweepKnownDevices  = query(`DELETE FROM known_device WHERE used_at < ` + ipCutoff(`90 days`))
)

// QueueSecurityNotice emails a user about a change that has been committed. It does nothing if the server has no email or
// the user has no confirmed address. It only logs a failure, because the change has succeeded.
func (db *DB) QueueSecurityNotice(ctx context.Context, user protocol.UserID, kind EmailKind, detail string) {
	db.withEmailRecipient(ctx, user, func(ctx context.Context, tx pgx.Tx, to EmailRecipient) error {
		return db.queueEmail(ctx, tx, to, kind, detail)
	})
}

// QueueLoginNotice is QueueSecurityNotice for a login, unless the user has logged in with this kind of device from this
// network before.
func (db *DB) QueueLoginNotice(ctx context.Context, user protocol.UserID, device, network string) {
	db.withEmailRecipient(ctx, user, func(ctx context.Context, tx pgx.Tx, to EmailRecipient) error {
		if known, err := tx.Exec(ctx, touchKnownDevice, user, device, network); err != nil || known.RowsAffected() > 0 {
			return err
		}
		if err := db.queueEmail(ctx, tx, to, EmailNewDevice, device+", "+network); err != nil {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(insertKnownDevice, user, device, network)
		b.Queue(trimKnownDevices, user, maxKnownDevices)
		return tx.SendBatch(ctx, b).Close()
	})
}

func (db *DB) withEmailRecipient(ctx context.Context, user protocol.UserID, queue func(context.Context, pgx.Tx, EmailRecipient) error) {
	if !db.hasEmail() {
		return
	}
	// An intruder must not be able to prevent the notice by closing the connection.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), securityNoticeTimeout)
	defer cancel()
	to, err := firstRowOrNil(ctx, db.pool, scanStruct[EmailRecipient], selectEmailRecipient, user)
	if to != nil {
		err = db.InTx(ctx, func(tx pgx.Tx) error { return queue(ctx, tx, *to) })
	}
	if err != nil && !errors.Is(err, errTooManyEmails) {
		db.log.Error("a user gets no email about a change to their account", "user", user, "error", err)
	}
}
