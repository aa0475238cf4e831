package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// currentStatus is an SQL expression: the status of the user u. Readers don't depend on the job that removes expired ones.
const currentStatus = `CASE WHEN u.status_expires_at <= now() THEN NULL ELSE u.status END`

var (
	selectExpiredStatuses = query(`SELECT id FROM app_user WHERE status_expires_at <= now() ORDER BY status_expires_at LIMIT $1`)
	removeExpiredStatus   = query(`
		UPDATE app_user SET status = NULL, status_expires_at = NULL WHERE id = $1 AND status_expires_at <= now()`)
)

// UsersWithExpiredStatus lists at most limit users for ExpireStatus.
func (db *DB) UsersWithExpiredStatus(ctx context.Context, limit int) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list expired statuses", pgx.RowTo[protocol.UserID], selectExpiredStatuses, limit)
}

// ExpireStatus removes a user's status if its time is up.
func (db *DB) ExpireStatus(ctx context.Context, user protocol.UserID) error {
	return db.exec(ctx, "remove expired status", removeExpiredStatus, user)
}

// applyStatus changes the status of u and its expiry.
func applyStatus(u *protocol.PublicUser, c ProfileChange) {
	status := c.Status.Or(u.Status)
	if status == nil || *status != protocol.ValueOr(u.Status, "") { // profile forms send an unchanged status with every change
		u.StatusExpiresAt = nil
	}
	if status != nil {
		u.StatusExpiresAt = c.StatusExpiresAt.Or(u.StatusExpiresAt)
	}
	u.Status = status
}
