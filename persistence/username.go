package persistence

import (
	"context"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// formerUsernames is an SQL expression: the former usernames of the user u, the newest first, or null.
const formerUsernames = `(
	SELECT array_agg(n.username ORDER BY n.expires_at DESC) FROM former_username n WHERE n.user_id = u.id AND n.expires_at > now())`

// isReservedUsername returns an SQL condition: at the time, a deleted or renamed account still holds the lower-case name.
// The trigger refuse_former_username also enforces the latter for every writer, even during a change.
func isReservedUsername(name, at string) string {
	return `(EXISTS (SELECT FROM deleted_account d WHERE d.expires_at > ` + at + ` AND d.username_hash = username_hash(d.id, ` + name + `))
		OR EXISTS (SELECT FROM former_username f WHERE f.expires_at > ` + at + ` AND f.username = ` + name + `))`
}

var (
	selectUsernameReserved = query(`SELECT ` + isReservedUsername("$1", "$2"))

	updateUsername = query(`
		UPDATE app_user u SET username = $2, display_name = CASE WHEN display_name = username THEN $2 ELSE display_name END
		WHERE id = $1 RETURNING ` + publicUserColumns)

	insertFormerUsername   = query(`INSERT INTO former_username (user_id, username, expires_at) VALUES ($1, lower($2), $3)`)
	deleteFormerUsername   = query(`DELETE FROM former_username WHERE user_id = $1 AND username = $2`)
	selectTooManyUsernames = query(`SELECT count(*) > $3 FROM former_username WHERE user_id = $1 AND expires_at > $2`)
	sweepFormerUsernames   = query(`DELETE FROM former_username WHERE expires_at < $1`)

	// hashFormerUsernames keeps them reserved after the deletion of the user $1.
	hashFormerUsernames = query(`
		INSERT INTO deleted_account (id, username_hash, expires_at)
		SELECT id, username_hash(id, username), expires_at FROM former_username WHERE user_id = $1 ON CONFLICT DO NOTHING`)

	exportFormerUsernames = query(`
		SELECT json_build_object('username', username, 'reservedUntil', ` + iso("expires_at") + `)
		FROM former_username WHERE user_id = $1 ORDER BY expires_at, id`)
)

var errTooManyUsernames = protocol.Conflict(protocol.ReasonTooManyUsernames, fmt.Sprintf(
	"You have given up %d usernames in %d days. Go back to one of them, or try again later",
	protocol.MaxFormerUsernames, protocol.UsernameReservationDays))

// ChangeUsername stores a lower-case username, reserves the old one and emails the user. A repeated call changes nothing. It
// returns Conflict if the name is taken or reserved, or if the user would have too many former usernames.
func (db *DB) ChangeUsername(ctx context.Context, id protocol.UserID, username string, at protocol.Instant) (p Profile, err error) {
	var former string
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		if err := tx.QueryRow(ctx, lockProfile, id).Scan(fieldPointers(&p.User, new(*protocol.Instant))...); err != nil {
			return replaceNoRows(err, errNoUser)
		}
		former = p.User.Username
		if former != username {
			if err := replaceUsername(ctx, tx, &p.User, username, at); err != nil {
				return err
			}
		}
		b := &pgx.Batch{}
		p.queueAudience(b, id)
		return tx.SendBatch(ctx, b).Close()
	})
	if err == nil && former != username {
		db.QueueSecurityNotice(ctx, id, EmailUsernameChanged, former)
	}
	return p, TranslateError(err, "change username")
}

func replaceUsername(ctx context.Context, tx pgx.Tx, u *protocol.PublicUser, username string, at protocol.Instant) error {
	b := &pgx.Batch{}
	if !strings.EqualFold(u.Username, username) { // imported names can have capitals
		b.Queue(insertFormerUsername, u.ID, u.Username, later(at, protocol.UsernameReservationDays*day))
	}
	b.Queue(deleteFormerUsername, u.ID, username)
	queueRowOrZero(b, u, updateUsername, u.ID, username)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	if err := refuseIf(ctx, tx, errTooManyUsernames, selectTooManyUsernames, u.ID, at, protocol.MaxFormerUsernames); err != nil {
		return err
	}
	// This comes after the update, which has waited for a deletion of the name's previous account.
	if err := refuseIf(ctx, tx, violations["app_user_username_key"], selectUsernameReserved, username, at); err != nil {
		return err
	}
	return storeFoldedNamesOf(ctx, tx, u.ID)
}
