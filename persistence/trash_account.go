package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// An account in the trash is deleted like any other, so no query has to hide it. Its item holds what the deletion has removed
// (trash_account_trace.go). The item doesn't expire by itself, because a purge may need it in order to erase the messages.
// This file stores decisions about such accounts, and trash_account_settle.go carries them out.

var errBeingRestored = protocol.Conflict(protocol.ReasonAccountBeingRestored, "This account is being restored. Try again in a few minutes")

// isOpenAccount is an SQL condition: the deletion of the user u hasn't begun.
const isOpenAccount = `u.leaving_at IS NULL AND u.erasing_at IS NULL`

// hasItsOwner is an SQL condition on the trashed account c. A bot can't come back without its owner.
const hasItsOwner = `(c.bot_owner_id IS NULL OR EXISTS (SELECT FROM app_user u WHERE u.id = c.bot_owner_id AND ` + isOpenAccount + `))`

var (
	selectIsOpenAccount = query(`SELECT EXISTS (SELECT FROM app_user u WHERE u.id = $1 AND ` + isOpenAccount + `)`)
	selectFitsInTrash   = query(selectIsOpenAccount + ` AND ` + trashPeriod + ` IS NOT NULL
		OR EXISTS (SELECT FROM trash_account WHERE id = $1 AND decision IS NULL)`)
	selectIsRestoring = query(`SELECT EXISTS (SELECT FROM trash_account WHERE $1 IN (id, bot_owner_id) AND decision = 'restore')`)

	// trashAccounts is about the user $1 and their bots. It copies the two rows that the deletion changes before it removes them.
	trashAccounts = query(`
		WITH account AS (
			SELECT u.id, u.username, b.owner_id, to_jsonb(u) AS user_row, to_jsonb(b) AS bot_row
			FROM app_user u LEFT JOIN bot b ON b.user_id = u.id
			WHERE u.id IN (` + selectUserWithBots + `) AND ` + isOpenAccount + ` AND ` + trashPeriod + ` IS NOT NULL),
		item AS (
			INSERT INTO trash_item (id, act_id, kind, deleted_at, kept_until) SELECT id, id, 'ACCOUNT', $2, 'infinity' FROM account),
		kept AS (
			INSERT INTO trash_row (item_id, source, content)
			SELECT id, 'app_user', user_row FROM account UNION ALL SELECT id, 'bot', bot_row FROM account WHERE bot_row IS NOT NULL)
		INSERT INTO trash_account (id, name, bot_owner_id, deleted_at, kept_until, deleter_id, erases_messages)
		SELECT id, username, owner_id, $2, $2::timestamptz + ` + trashPeriod + `, $3, $4 FROM account`)

	selectTrashedAccounts = selectTrashPage("trash_account", `c.decision IS NULL AND `+hasItsOwner)

	// lockTrashedAccount accepts an account that already has the decision $2, so that a request can be repeated.
	lockTrashedAccount = query(`
		SELECT FROM trash_account c WHERE id = $1 AND coalesce(decision, $2) = $2 AND ` + hasItsOwner + ` FOR UPDATE`)

	decideToRestore = query(`
		WITH chosen AS (
			SELECT c.id, c.bot_owner_id FROM trash_account c JOIN trash_account named ON named.id = $1
			WHERE c.decision IS NULL AND (c.id = $1 OR c.bot_owner_id = $1 AND c.deleted_at = named.deleted_at
				OR $2 AND c.deleter_id = named.deleter_id))
		UPDATE trash_account SET decision = 'restore', restorer_id = $3 WHERE decision IS NULL
			AND id IN (SELECT id FROM chosen c WHERE ` + hasItsOwner + ` OR c.bot_owner_id IN (SELECT id FROM chosen))`)

	// keepAuditLink lets the entry $2 name the account once it is back.
	keepAuditLink = query(keepTraces("audit_entry.user_id", linkContent, `SELECT $2::uuid AS id`))

	// decideToPurge is about the user $1 and their bots.
	decideToPurge = query(`
		UPDATE trash_account SET decision = 'purge', erases_messages = erases_messages OR $2
		WHERE $1 IN (id, bot_owner_id) AND decision IS DISTINCT FROM 'restore'`)

	expireTrashedAccounts = query(`UPDATE trash_account SET decision = 'purge' WHERE decision IS NULL AND kept_until <= $1`)
)

// IsOpenAccount reports whether an account exists and isn't being deleted.
func (db *DB) IsOpenAccount(ctx context.Context, user protocol.UserID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for an account", selectIsOpenAccount, user)
}

// MustDelayErasure reports whether the messages of an account that the caller erases must stay for the trash's period.
func (db *DB) MustDelayErasure(ctx context.Context, caller protocol.Caller, user protocol.UserID, now protocol.Instant) (bool, error) {
	if may, err := db.MayActIrreversibly(ctx, caller, now); may || err != nil {
		return false, err
	}
	return readValueOrZero[bool](ctx, db, "check whether an account can go to the trash", selectFitsInTrash, user)
}

// TrashedAccounts lists the accounts that can be restored.
func (db *DB) TrashedAccounts(ctx context.Context, token string) (protocol.TrashPage, error) {
	return db.trashPage(ctx, selectTrashedAccounts, token)
}

// RestoreAccount leaves the work to SettleTrashedAccounts.
func (db *DB) RestoreAccount(ctx context.Context, lease Lease, req protocol.RestoreUser) error {
	return db.fencedTx(ctx, lease, "restore account", func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, protocol.ErrNotInTrash, lockTrashedAccount, req.ID, "restore"); err != nil {
			return err
		}
		b := &pgx.Batch{}
		var restorer protocol.UserID
		if record := AuditOf(ctx); record != nil {
			b.Queue(keepAuditLink, req.ID, record.ID)
			if isTrusted, err := mayActIrreversibly(ctx, tx, record.Caller, protocol.InstantOf(time.Now())); err != nil {
				return err
			} else if !isTrusted {
				restorer = record.Actor
			}
		}
		b.Queue(decideToRestore, req.ID, protocol.ValueOr(req.SameDeleter, false), restorer)
		return tx.SendBatch(ctx, b).Close()
	})
}

// PurgeAccount leaves the work to SettleTrashedAccounts.
func (db *DB) PurgeAccount(ctx context.Context, lease Lease, req protocol.PurgeUser) error {
	return db.fencedTx(ctx, lease, "purge account", func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, protocol.ErrNotInTrash, lockTrashedAccount, req.ID, "purge"); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, decideToPurge, req.ID, protocol.ValueOr(req.EraseMessages, false))
		return err
	})
}
