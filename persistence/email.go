package persistence

import (
	"context"
	"errors"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectAccountEmail = query(`
		SELECT coalesce(c.address, u.email), c.address IS NOT NULL, ` + languageOf("$1", "$2") + `,
			e.address, coalesce(e.state = 'REFUSED', false), ` + wantsSummary + `
		FROM app_user u LEFT JOIN confirmed_email c ON c.user_id = u.id
			LEFT JOIN outgoing_email e ON e.user_id = u.id AND e.kind = 'CONFIRMATION' AND ` + emailIsCurrent + `
		WHERE u.id = $1`)

	revokeEmailConfirmations = query(`UPDATE outgoing_email SET revoked = true WHERE user_id = $1 AND kind = 'CONFIRMATION'`)
	revokeEmailLinks         = query(`UPDATE outgoing_email SET revoked = true WHERE user_id = $1 AND kind IN ('CONFIRMATION', 'PASSWORD_RESET')`)

	selectEmailLink = query(`
		SELECT e.user_id, e.address, e.language FROM outgoing_email e JOIN app_user u ON u.id = e.user_id
		WHERE e.token_hash = $1 AND e.kind = $2 AND NOT u.banned AND ` + emailIsCurrent)

	insertConfirmedEmail = query(`INSERT INTO confirmed_email (user_id, address, folded_address) VALUES ($1, $2, $3)`)
	deleteConfirmedEmail = query(`DELETE FROM confirmed_email c WHERE user_id = $1 RETURNING user_id, address, ` + recipientLanguage)
	updateUserEmail      = query(`UPDATE app_user SET email = $2 WHERE id = $1`)

	// releaseUnconfirmedEmail keeps a stranger from blocking an address by registering with it.
	releaseUnconfirmedEmail = query(`UPDATE app_user SET email = NULL WHERE email = $2 AND id <> $1`)

	// selectResetRecipient also takes the address without Punycode, as earlier releases folded it.
	selectResetRecipient = query(`
		SELECT c.user_id, c.address, ` + recipientLanguage + ` FROM confirmed_email c JOIN app_user u ON u.id = c.user_id
		WHERE c.folded_address IN ($1, $2) AND NOT u.banned AND u.password_hash <> '' AND NOT ` + mustUseSSO)

	selectEmailDeliveries = query(`
		SELECT count(*) FILTER (WHERE state = 'SENT'), count(*) FILTER (WHERE state = 'QUEUED' AND ` + emailIsCurrent + `),
			count(*) FILTER (WHERE state = 'REFUSED' OR state = 'QUEUED' AND NOT revoked AND expires_at <= now()),
			(array_agg(last_error ORDER BY created_at DESC) FILTER (WHERE last_error IS NOT NULL))[1]
		FROM outgoing_email e WHERE created_at > now() - interval '24 hours'`)
)

var (
	errBadEmailLink    = protocol.BadRequest(protocol.ReasonEmailLinkInvalid, "This link has expired or was already used")
	errOthersEmailLink = protocol.Forbidden(protocol.ReasonEmailOtherAccount, "This link is for another account")
)

// AccountEmail reads the address of a user.
func (db *DB) AccountEmail(ctx context.Context, user protocol.UserID) (protocol.AccountEmail, error) {
	return readRowOrError(ctx, db, "read email address", protocol.ErrUnauthorized, scanStruct[protocol.AccountEmail],
		selectAccountEmail, user, protocol.DefaultLanguage)
}

// RequestEmailConfirmation queues a confirmation link, and revokes the user's earlier one. Only whoever uses the link
// learns whether another account has the address. The recipient's language becomes the account's, unless it is empty.
func (db *DB) RequestEmailConfirmation(ctx context.Context, to EmailRecipient) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		b := &pgx.Batch{}
		b.Queue(lockAccount, to.User)
		b.Queue(revokeEmailConfirmations, to.User)
		if to.Language != "" {
			b.Queue(upsertLanguage, to.User, to.Language, false /* replaces */)
		}
		queueRowOrZero(b, &to.Language, selectLanguage, to.User, protocol.DefaultLanguage)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		return db.queueEmail(ctx, tx, to, EmailConfirmation, "")
	})
	return TranslateError(err, "queue confirmation link")
}

// CancelEmailConfirmation revokes a user's confirmation link.
func (db *DB) CancelEmailConfirmation(ctx context.Context, user protocol.UserID) error {
	return db.exec(ctx, "revoke confirmation link", revokeEmailConfirmations, user)
}

// ConfirmEmail uses a user's confirmation link: the address that it was sent to becomes the account's.
func (db *DB) ConfirmEmail(ctx context.Context, user protocol.UserID, tokenHash [32]byte) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		to, err := lockEmailRecipient(ctx, tx, selectEmailLink, tokenHash[:], EmailConfirmation)
		if err != nil {
			return err
		}
		if to == nil {
			return errBadEmailLink
		}
		if to.User != user {
			return errOthersEmailLink
		}
		if err := db.dropConfirmedEmail(ctx, tx, to.User, EmailAddressChanged, to.Address); err != nil {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(insertConfirmedEmail, to.User, to.Address, foldAddress(to.Address))
		b.Queue(releaseUnconfirmedEmail, to.User, to.Address)
		b.Queue(updateUserEmail, to.User, to.Address)
		b.Queue(insertSessionDevices, to.User)
		return tx.SendBatch(ctx, b).Close()
	})
	return TranslateError(err, "confirm email address")
}

// RemoveEmail removes a user's address, confirmed or not.
func (db *DB) RemoveEmail(ctx context.Context, user protocol.UserID) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error { return db.removeEmail(ctx, tx, user) }), "remove email address")
}

func (db *DB) removeEmail(ctx context.Context, tx pgx.Tx, user protocol.UserID) error {
	b := &pgx.Batch{}
	b.Queue(updateUserEmail, user, nil)
	b.Queue(endSummary, user)
	b.Queue(deleteKnownDevices, user)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	return db.dropConfirmedEmail(ctx, tx, user, EmailAddressRemoved, "")
}

// dropConfirmedEmail revokes a user's links, and sends a last notice to the old address. The account must be locked.
func (db *DB) dropConfirmedEmail(ctx context.Context, tx pgx.Tx, user protocol.UserID, notice EmailKind, newAddress string) error {
	if _, err := tx.Exec(ctx, revokeEmailLinks, user); err != nil {
		return err
	}
	old, err := firstRowOrNil(ctx, tx, scanStruct[EmailRecipient], deleteConfirmedEmail, user)
	if old == nil || old.Address == newAddress || !db.hasEmail() {
		return err
	}
	return db.queueEmail(ctx, tx, *old, notice, newAddress)
}

// RequestPasswordReset queues a reset link. So that callers learn nothing about accounts, it also succeeds if no account
// with a password has confirmed the address, or if the account has had too many links.
func (db *DB) RequestPasswordReset(ctx context.Context, address string) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		to, err := lockEmailRecipient(ctx, tx, selectResetRecipient, foldAddress(address), strings.ToLower(address))
		if to == nil {
			return err
		}
		return db.queueEmail(ctx, tx, *to, EmailPasswordReset, "") // to the stored spelling, never to the caller's
	})
	if errors.Is(err, errTooManyEmails) {
		return nil
	}
	return TranslateError(err, "queue reset link")
}

// lockEmailRecipient locks the account of the recipient that a query selects. It returns nil if there is none, or if the
// result has changed while it waited for the lock.
func lockEmailRecipient(ctx context.Context, tx pgx.Tx, sql string, args ...any) (*EmailRecipient, error) {
	found, err := firstRowOrNil(ctx, tx, scanStruct[EmailRecipient], sql, args...)
	if found == nil {
		return nil, err
	}
	if _, err := tx.Exec(ctx, lockAccount, found.User); err != nil {
		return nil, err
	}
	current, err := firstRowOrNil(ctx, tx, scanStruct[EmailRecipient], sql, args...)
	if current == nil || current.User != found.User {
		return nil, err
	}
	return current, nil
}

// EmailDeliveries counts the recent emails of all users.
func (db *DB) EmailDeliveries(ctx context.Context) (protocol.EmailDeliveries, error) {
	return readRowOrZero(ctx, db, "count emails", scanStruct[protocol.EmailDeliveries], selectEmailDeliveries)
}
