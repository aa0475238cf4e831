package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const orEmailedReset = ` UNION ALL SELECT user_id FROM outgoing_email e WHERE token_hash = $1 AND kind = 'PASSWORD_RESET' AND ` + emailIsCurrent

var (
	selectPasswordHash = query(`SELECT password_hash FROM app_user WHERE id = $1`)
	renewPasswordHash  = query(`UPDATE app_user SET password_hash = $3 WHERE id = $1 AND password_hash = $2`)
	changePassword     = query(`UPDATE app_user SET password_hash = $3 WHERE id = $1 AND password_hash = $2 AND NOT banned`)
	setPassword        = query(`UPDATE app_user SET password_hash = $2 WHERE id = $1`)
	deleteResets       = query(`DELETE FROM password_reset WHERE user_id = $1 AND used_at IS NULL`)

	// deleteSubscriptions deletes all push subscriptions of a user: a thief may have subscribed their own browser.
	deleteSubscriptions = query(`DELETE FROM push_subscription WHERE user_id = $1`)

	// storeReset stores a link for the account $2, unless it is a placeholder. It replaces the account's older link.
	storeReset = query(`
		INSERT INTO password_reset (token_hash, user_id, created_by, by_owner, created_at, expires_at, from_command_line)
		SELECT $1, id, $3, $4, $5, $6, $7 FROM app_user WHERE id = $2 AND NOT placeholder
		ON CONFLICT (user_id) DO UPDATE SET token_hash = excluded.token_hash, created_by = excluded.created_by,
			by_owner = excluded.by_owner, created_at = excluded.created_at, expires_at = excluded.expires_at, used_at = NULL,
			from_command_line = excluded.from_command_line`)

	selectReset = query(`SELECT user_id FROM password_reset WHERE token_hash = $1 AND used_at IS NULL` + orEmailedReset)

	selectResetUsername = query(`SELECT username FROM app_user WHERE id IN (` + selectReset + `)`)

	selectCurrentReset = query(`SELECT user_id FROM password_reset WHERE token_hash = $1 AND used_at IS NULL AND expires_at > $2` + orEmailedReset)

	// useReset marks a link as used, unless another request has used it. The maker of the link could use it to take over the
	// account. So the link works only while this maker is not banned and one of these conditions holds:
	//   - The maker is an instance owner, and already was one when making the link (by_owner).
	//   - The account is not an owner, and the maker has the permission UPDATE_USER and every permission that the
	//     account has through its instance roles. In the SQL, || adds an element to an array, and @> means "contains".
	useReset = query(`
		UPDATE password_reset link SET used_at = $3 FROM app_user u, app_user maker
		WHERE link.token_hash = $1 AND link.user_id = $2 AND link.used_at IS NULL AND link.expires_at > $3
			AND u.id = link.user_id AND maker.id = link.created_by AND NOT maker.banned
			AND ((link.by_owner AND maker.role = 'OWNER') OR (u.role <> 'OWNER'
				AND ` + instanceActions("maker.id") + ` @> ('UPDATE_USER'::text || ` + instanceActions("u.id") + `)))
		RETURNING link.created_by, link.from_command_line`)
)

var errBadReset = protocol.BadRequest(protocol.ReasonResetLinkInvalid, "Invalid or expired reset link")

// PasswordHash reads the hash of an account's password.
func (db *DB) PasswordHash(ctx context.Context, user protocol.UserID) (string, error) {
	return readRowOrError(ctx, db, "read password hash of user "+user.String(), protocol.ErrUnauthorized, pgx.RowTo[string], selectPasswordHash, user)
}

// RenewPasswordHash replaces the hash old by a new hash of the same password. It does nothing if another hash is stored.
func (db *DB) RenewPasswordHash(ctx context.Context, user protocol.UserID, old, renewed string) error {
	b := &pgx.Batch{}
	b.Queue(renewPasswordHash, user, old, renewed)
	b.Queue(recordRenewedHash, user, old, renewed)
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "renew password hash")
}

// PasswordChange describes a new password of an account.
type PasswordChange struct {
	User    protocol.UserID
	OldHash string // the hash of the old password, which the user has entered
	NewHash string // of the new password
	At      protocol.Instant
	Network string // only for ResetPassword: the client's network; stored as if the user had logged in from it
}

// ChangePassword stores a new password and ends all sessions. It returns false and changes nothing
// if the old password is not the current one any more, or if the account is banned.
func (db *DB) ChangePassword(ctx context.Context, c PasswordChange) (ok bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		changed, err := tx.Exec(ctx, changePassword, c.User, c.OldHash, c.NewHash)
		if err != nil || changed.RowsAffected() == 0 {
			return err
		}
		ok = true
		return revokeOldAccess(ctx, tx, c)
	})
	if ok && err == nil {
		db.QueueSecurityNotice(ctx, c.User, EmailPasswordChanged, "")
	}
	return ok, TranslateError(err, "change password")
}

// revokeOldAccess deletes everything that a thief of the old password may have created: links, push subscriptions, a calendar feed,
// known networks (exempt from the limit on failed logins), and all sessions. The transaction must have
// locked the row of the user, so that no login with the old password succeeds at the same time.
func revokeOldAccess(ctx context.Context, tx pgx.Tx, c PasswordChange) error {
	b := &pgx.Batch{}
	b.Queue(deleteResets, c.User)
	b.Queue(revokeEmailLinks, c.User)
	b.Queue(deleteNetworks, c.User)
	b.Queue(deleteChallenges, c.User)
	b.Queue(deleteSubscriptions, c.User)
	b.Queue(deleteCalendarFeed, c.User)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	_, err := endSessionsExcept(ctx, tx, c.User, protocol.SessionID{} /* keep none */, c.At)
	return err
}

// NewReset is a reset link, with which a password can be set once without the old one.
type NewReset struct {
	User      protocol.UserID
	By        protocol.UserID // the administrator who has made the link
	ByOwner   bool            // the administrator was an owner of the instance
	TokenHash [32]byte        // SHA-256 of the token
	At        protocol.Instant
	Expires   protocol.Instant

	FromCommandLine bool // the link was made on the server's machine, with the account By
}

// StoreReset stores a reset link in place of the account's older one. It refuses bots, placeholders (imported users
// without login), and links that would open something that is hidden from r.By.
func (db *DB) StoreReset(ctx context.Context, r NewReset) error {
	event := linkEvent{Type: protocol.ResetLinkCreated, User: r.User, Creator: r.By, FromCommandLine: r.FromCommandLine, At: r.At}
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if err := refuseBots(ctx, tx, r.User); err != nil {
			return err
		}
		if err := refuseIf(ctx, tx, protocol.ErrSSORequired, selectMustUseSSO, r.User); err != nil {
			return err
		}
		err := execExpectingChange(ctx, tx, errPlaceholder, storeReset, r.TokenHash[:], r.User, r.By, r.ByOwner, r.At, r.Expires, r.FromCommandLine)
		if err != nil {
			return err
		}
		if err := refuseIfOpensHidden(ctx, tx, errOpensHidden, r.By, r.User); err != nil {
			return err
		}
		return event.store(ctx, tx)
	})
	if err == nil {
		db.logLinkEvent(&event)
	}
	return TranslateError(err, "store reset link")
}

// UsernameOfReset returns whose unused reset link has a token with this hash, or "". It lets the caller skip the slow
// hashing of the new password for an unknown link. Only ResetPassword checks whether the link has expired.
func (db *DB) UsernameOfReset(ctx context.Context, hash [32]byte) (string, error) {
	return readValueOrZero[string](ctx, db, "look for reset link", selectResetUsername, hash[:])
}

// ResetCurrent reports whether a link is unused, and has not expired at the time at.
func (db *DB) ResetCurrent(ctx context.Context, hash [32]byte, at protocol.Instant) (bool, error) {
	user, err := readValueOrZero[protocol.UserID](ctx, db, "look for current reset link", selectCurrentReset, hash[:], at)
	return !user.IsZero(), err
}

// ResetPassword uses a reset link: it sets the password of the link's account, and ends all sessions of this account.
// It returns the user, or errBadReset if the link is invalid. Leave c.User and c.OldHash zero.
func (db *DB) ResetPassword(ctx context.Context, lease Lease, tokenHash [32]byte, c PasswordChange) (user protocol.UserID, err error) {
	event := linkEvent{Type: protocol.ResetLinkUsed, Network: c.Network, At: c.At}
	err = db.fencedTx(ctx, lease, "reset password", func(tx pgx.Tx) error {
		emailed, err := lockEmailRecipient(ctx, tx, selectEmailLink, tokenHash[:], EmailPasswordReset)
		if emailed != nil {
			c.User = emailed.User // revokeOldAccess uses up the link
		} else if err == nil {
			err = useAdminReset(ctx, tx, tokenHash, &event)
			c.User = event.User
		}
		if err != nil {
			return err
		}
		if err := refuseIf(ctx, tx, protocol.ErrSSORequired, selectMustUseSSO, c.User); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, setPassword, c.User, c.NewHash); err != nil {
			return err
		}
		err = revokeOldAccess(ctx, tx, c)
		if err == nil && c.Network != "" {
			_, err = tx.Exec(ctx, storeNetwork, c.User, c.Network, c.At)
		}
		return err
	})
	if err != nil {
		return c.User, err
	}
	if isFromAdmin := !event.User.IsZero(); isFromAdmin {
		db.logLinkEvent(&event)
	}
	db.QueueSecurityNotice(ctx, c.User, EmailPasswordChanged, "")
	return c.User, nil
}

// useAdminReset uses a link that an administrator has created. It locks the account, and completes and stores the event.
func useAdminReset(ctx context.Context, tx pgx.Tx, tokenHash [32]byte, event *linkEvent) error {
	if err := tx.QueryRow(ctx, selectReset, tokenHash[:]).Scan(&event.User); err != nil {
		return replaceNoRows(err, errBadReset)
	}
	if err := tx.QueryRow(ctx, lockAccount, event.User).Scan(nil); err != nil { // only locks the user's row
		return replaceNoRows(err, errBadReset)
	}
	if err := tx.QueryRow(ctx, useReset, tokenHash[:], event.User, event.At).Scan(&event.Creator, &event.FromCommandLine); err != nil {
		return replaceNoRows(err, errBadReset)
	}
	if err := refuseIfOpensHidden(ctx, tx, errBadReset, event.Creator, event.User); err != nil {
		return err
	}
	return event.store(ctx, tx)
}
