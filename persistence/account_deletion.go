package persistence

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/protocol"
)

// rowsPerBatch is how many rows one transaction of a large deletion changes. They stay locked until it ends.
const rowsPerBatch = 1000

// The deletion of an account has several steps, because a user may have millions of messages and reactions:
//
//   - BeginAccountDeletion bans the user and ends all logins. From then on the user is called leaving.
//   - DetachDeletedUser removes the user from messages and other rows in small batches.
//   - DeleteUserRow deletes the row of the user.
//
// An account can also be deleted with its messages. Then BeginAccountErasure is the first step. A job deletes the
// messages that MessagesToErase returns, and calls FinishErasure. Then follow DetachDeletedUser and DeleteUserRow.
var (
	markLeaving = query(`
		UPDATE app_user SET banned = true, banned_at = coalesce(banned_at, $2), leaving_at = coalesce(leaving_at, $2)
		WHERE id = $1 AND erasing_at IS NULL`)

	// markErasing skips a leaving user: their messages may already have no author, so the erasure would miss them.
	markErasing = query(`
		UPDATE app_user SET banned = true, banned_at = coalesce(banned_at, $2), erasing_at = coalesce(erasing_at, $2)
		WHERE id = $1 AND leaving_at IS NULL`)

	selectLeaving = query(`SELECT id FROM app_user WHERE leaving_at IS NOT NULL ORDER BY leaving_at`)

	// lockLeaving waits for transactions that are inserting rows that refer to the account, and returns whether it's in the trash.
	lockLeaving = query(`SELECT ` + accountItem + ` IS NOT NULL FROM app_user WHERE id = $1 FOR UPDATE`)

	// markUserFilesDeleted marks as deleted the files that belong to the user, such as the avatar, and the user's unused uploads.
	markUserFilesDeleted = query(`
		UPDATE file f SET deleted_at = coalesce(f.deleted_at, $2), user_id = NULL,
			trash_id = CASE WHEN f.deleted_at IS NULL THEN ` + accountItem + ` END
		WHERE f.user_id = $1 OR (f.uploaded_by = $1 AND f.deleted_at IS NULL AND ` + fileNotShown + `)`)

	// deleteUserRow fires triggers that reserve the username in deleted_account, and remove mentions from the copies in reports.
	deleteUserRow = query(`DELETE FROM app_user WHERE id = $1`)

	sweepDeletedAccounts = query(`DELETE FROM deleted_account WHERE expires_at < $1`)

	// The table gone_user lists deleted users until the deletion is published to their communities and groups. A repeated
	// deletion must not replace the row, because it would find no memberships any more and store empty lists.
	insertUnpublishedUserDeletion = query(`
		INSERT INTO gone_user (user_id, communities, groups)
		VALUES ($1, coalesce($2::uuid[], '{}'), coalesce($3::uuid[], '{}'))
		ON CONFLICT DO NOTHING`)

	selectUnpublishedUserDeletions = query(`SELECT user_id, communities, groups FROM gone_user`)
	deletePublishedUserDeletion    = query(`DELETE FROM gone_user WHERE user_id = $1`)
)

// fileNotShown is an SQL condition: the file f belongs to no user, community or message, and is no attachment or picture.
const fileNotShown = `f.user_id IS NULL AND f.community_id IS NULL AND f.message_id IS NULL
	AND NOT EXISTS (SELECT FROM message_attachment a WHERE a.file_id = f.id) AND NOT ` + isSharedFile

var deleteUnusedUploads = keepingLinks("file.uploaded_by", `
	UPDATE file SET uploaded_by = NULL, deleted_at = now(), trash_id = `+accountItem+` WHERE id = ANY (ARRAY (
		SELECT id FROM file f WHERE uploaded_by = $1 AND deleted_at IS NULL AND `+fileNotShown+`
		LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED))`)

// setNull returns a statement that sets a column to null in up to $2 rows that have $1 there.
func setNull(table, column string) string {
	return query(`UPDATE ` + table + ` SET ` + column + ` = NULL WHERE id = ANY (ARRAY (
		SELECT id FROM ` + table + ` WHERE ` + column + ` = $1 LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED))`)
}

// deleteRows returns a statement that deletes up to $2 rows of a table that have $1 in the given column.
func deleteRows(table, column string) string {
	return query(`DELETE FROM ` + table + `
		WHERE id = ANY (ARRAY (SELECT id FROM ` + table + ` WHERE ` + column + ` = $1 LIMIT $2 FOR UPDATE SKIP LOCKED))`)
}

// disableTableScans makes Postgres use indexes until the end of the transaction. If a user has many rows of a table,
// Postgres would otherwise read the table from its start, because it expects to find some of these rows soon. But
// earlier batches have already changed the rows at the start, so each batch would read a larger part of the table.
var disableTableScans = query(`SELECT set_config('enable_seqscan', 'off', true)`)

// AccountDeletion describes an account whose deletion begins.
type AccountDeletion struct {
	User protocol.UserID
	By   protocol.UserID // who deletes it: the same user, or an administrator
	At   protocol.Instant

	UsesTrash   bool // unless the trash's period is 0
	ErasesLater bool // the messages are deleted when the account is purged from the trash
}

var (
	errMerging      = protocol.Conflict(protocol.ReasonMergeRunning, "Imported messages are being assigned to this account. Try again in a few minutes")
	errBeingDeleted = protocol.Conflict(protocol.ReasonAccountBeingDeleted, "This account is already being deleted without its messages")
	errBeingErased  = protocol.Conflict(protocol.ReasonAccountBeingDeleted, "This account is already being deleted with its messages")
)

// BeginAccountDeletion begins the deletion of an account without its messages. It ends all logins and refuses new ones.
// It returns Forbidden for the last instance owner, or if somebody else wants to delete an instance owner. It returns
// Conflict for the last admin of a community.
func (db *DB) BeginAccountDeletion(ctx context.Context, lease Lease, d AccountDeletion) error {
	return db.beginDeletion(ctx, lease, d, markLeaving, errBeingErased)
}

// BeginAccountErasure begins the deletion of an account with its messages. Otherwise it is like BeginAccountDeletion.
func (db *DB) BeginAccountErasure(ctx context.Context, lease Lease, d AccountDeletion) error {
	return db.beginDeletion(ctx, lease, d, markErasing, errBeingDeleted)
}

// beginDeletion runs markSQL for the user and their bots, and ends all sessions.
// It returns errOtherKind if the other kind of deletion has begun.
func (db *DB) beginDeletion(ctx context.Context, lease Lease, d AccountDeletion, markSQL string,
	errOtherKind error) error {
	var ownerless []string
	err := db.fencedTx(ctx, lease, "begin to delete account", func(tx pgx.Tx) (err error) {
		if err := checkDeletable(ctx, tx, d); err != nil {
			return err
		}
		if ownerless, err = recordOwnerLoss(ctx, tx, d.User); err != nil {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(recordOrphanedPosts, d.User)
		b.Queue(recordStoppedWebhooks, d.User)
		if d.UsesTrash {
			b.Queue(trashAccounts, d.User, d.At, d.By, d.ErasesLater)
		} else {
			b.Queue(decideToPurge, d.User, markSQL == markErasing) // the user's bots in the trash
		}
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		if err := execExpectingChange(ctx, tx, errOtherKind, markSQL, d.User, d.At); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, recordErasedAuthor, d.User); err != nil {
			return err
		}
		bots, err := Collect(ctx, tx, pgx.RowTo[protocol.UserID], selectBotIDsOf, d.User)
		if err != nil {
			return err
		}
		for _, bot := range bots {
			if _, err := tx.Exec(ctx, markSQL, bot, d.At); err != nil {
				return err
			}
		}
		keepNone := protocol.SessionID{}
		_, err = endSessionsExcept(ctx, tx, d.User, keepNone, d.At)
		return err
	})
	if err == nil {
		db.emailOwnerLoss(ctx, ownerless)
	}
	return err
}

// checkDeletable locks the account and all instance owners. It returns an error if the account cannot be deleted now.
func checkDeletable(ctx context.Context, tx pgx.Tx, d AccountDeletion) error {
	role, otherOwners, err := lockWithInstanceOwners(ctx, tx, d.User)
	if err != nil {
		return err
	}
	// A merge moves the messages of a placeholder to an account. Neither of the two can be deleted during the merge.
	if err := refuseIf(ctx, tx, errMerging, selectIsMerging, d.User); err != nil {
		return err
	}
	if err := refuseIf(ctx, tx, errBeingRestored, selectIsRestoring, d.User); err != nil {
		return err
	}
	if role == protocol.RoleOwner && d.User != d.By {
		return protocol.Forbidden(protocol.ReasonTargetIsOwner, "Cannot delete an instance owner")
	}
	if role == protocol.RoleOwner && len(otherOwners) == 0 {
		return protocol.Forbidden(protocol.ReasonLastOwner, "Cannot delete the last owner. Promote another user first.")
	}
	isSelfOrOwner := d.By == d.User || slices.Contains(otherOwners, d.By)
	if err := refuseDeletingLastAdmin(ctx, tx, d.User, isSelfOrOwner); err != nil || isSelfOrOwner {
		return err
	}
	return refuseIf(ctx, tx, errDeleteCommunityOwner, selectIsCommunityOwner, d.User)
}

// LeavingAccounts lists the accounts whose deletion has begun, the oldest first.
func (db *DB) LeavingAccounts(ctx context.Context) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list leaving users", pgx.RowTo[protocol.UserID], selectLeaving)
}

// DetachDeletedUser removes a leaving user from messages, reactions and other rows, in batches. When timeLimit
// has passed, it stops and returns true, and the caller must call it again.
func (db *DB) DetachDeletedUser(ctx context.Context, user protocol.UserID, timeLimit time.Duration) (more bool, err error) {
	more, err = db.changeInBatches(ctx, timeLimit, detachStatements, user, rowsPerBatch)
	return more, TranslateError(err, "detach user "+user.String())
}

// changeInBatches repeats each statement until it changes no more rows. It returns true if timeLimit ran out first.
func (db *DB) changeInBatches(ctx context.Context, timeLimit time.Duration, statements []string,
	args ...any) (more bool, err error) {
	deadline := time.Now().Add(timeLimit)
	for _, statement := range statements {
		for {
			rows, err := db.execByIndex(ctx, statement, args...)
			if err != nil {
				return false, err
			}
			if rows == 0 {
				break
			}
			if !time.Now().Before(deadline) {
				return true, nil
			}
		}
	}
	return false, nil
}

// execByIndex runs a statement with disableTableScans. It returns how many rows the statement has changed or selected.
func (db *DB) execByIndex(ctx context.Context, sql string, args ...any) (rows int64, err error) {
	b := &pgx.Batch{}
	b.Queue(disableTableScans)
	b.Queue(sql, args...).Exec(func(done pgconn.CommandTag) error {
		rows = done.RowsAffected()
		return nil
	})
	err = db.pool.SendBatch(ctx, b).Close()
	return rows, err
}

// FormerMemberships lists the communities and groups of a deleted account.
type FormerMemberships struct {
	Communities []protocol.CommunityID
	Groups      []protocol.GroupID // of direct messages
}

// DeletedAccount is an account whose deletion may still have to be published to its communities and groups.
type DeletedAccount struct {
	User protocol.UserID
	FormerMemberships
}

// UnpublishedAccountDeletions lists the deleted accounts for which RecordPublishedAccountDeletion was not called yet.
func (db *DB) UnpublishedAccountDeletions(ctx context.Context) ([]DeletedAccount, error) {
	return listRows(ctx, db, "list deleted users", scanStruct[DeletedAccount], selectUnpublishedUserDeletions)
}

// RecordPublishedAccountDeletion records that all communities and groups have received the deletion of an account.
func (db *DB) RecordPublishedAccountDeletion(ctx context.Context, user protocol.UserID) error {
	return db.exec(ctx, "record the published deletion of a user", deletePublishedUserDeletion, user)
}

// DeleteUserRow deletes a leaving user, and marks the user's files and empty groups as deleted. A repeated call succeeds.
// The caller must publish the deletion to the returned communities and groups, then call RecordPublishedAccountDeletion.
func (db *DB) DeleteUserRow(ctx context.Context, lease Lease, user protocol.UserID,
	at protocol.Instant) (FormerMemberships, error) {
	var former FormerMemberships
	err := db.fencedTx(ctx, lease, "delete user", func(tx pgx.Tx) error {
		var isTrashed bool
		if err := replaceNoRows(tx.QueryRow(ctx, lockLeaving, user).Scan(&isTrashed), nil); err != nil {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(disableTableScans)
		queueList(b, &former.Communities, pgx.RowTo[protocol.CommunityID], selectCommunityIDs, user)
		queueList(b, &former.Groups, pgx.RowTo[protocol.GroupID], selectGroupIDs, user)
		b.Queue(lockThreadsOfUser, user) // no foreign key handles those that DetachDeletedUser has skipped
		if isTrashed {
			for _, statement := range keepRemainingTraces {
				b.Queue(statement, user)
			}
		}
		b.Queue(removeThreadCreator, user, nil /* no limit */)
		b.Queue(removeThreadNamer, user, nil)
		b.Queue(markUserFilesDeleted, user, at)
		b.Queue(hashFormerUsernames, user)
		b.Queue(forgetAccountBaseline, user)
		b.Queue(deleteUserRow, user)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, markEmptyGroupsDeleted, former.Groups, at); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertUnpublishedUserDeletion, user, former.Communities, former.Groups)
		return err
	})
	return former, err
}

// minErasureDuration is the shortest time between BeginAccountErasure and FinishErasure. A message that was sent just before
// the logins ended may be stored a little later.
const minErasureDuration = 10 * time.Second

var (
	// selectErasing waits until an account from the trash is the author of all its messages again.
	selectErasing = query(`
		SELECT id, erasing_at FROM app_user u WHERE erasing_at IS NOT NULL AND NOT EXISTS (SELECT FROM trash_account WHERE id = u.id)
		ORDER BY erasing_at, id LIMIT 1 OFFSET $1`)

	// selectMessagesToErase leaves out messages whose rows PurgeDeleted deletes: those in a deleted channel or group,
	// and the first messages of deleted threads (buried_thread).
	selectMessagesToErase = query(`
		SELECT m.id, m.channel_id, m.direct_message_group_id FROM message m
		WHERE m.author_id = $1 AND NOT EXISTS (SELECT FROM buried_thread b WHERE b.message_id = m.id)
			AND NOT EXISTS (SELECT FROM channel c WHERE c.id = m.channel_id AND NOT ` + isLiveOrTrashed + `)
			AND NOT EXISTS (SELECT FROM direct_message_group g
				WHERE g.id = m.direct_message_group_id AND g.deleted_at IS NOT NULL)
		ORDER BY m.channel_id, m.seq LIMIT $2`)

	finishErasure = query(`
		UPDATE app_user SET erasing_at = NULL, leaving_at = $2 WHERE id = $1 AND erasing_at IS NOT NULL`)
)

// ErasingAccount is an account whose messages are being deleted.
type ErasingAccount struct {
	User  protocol.UserID
	Since protocol.Instant
}

// NextErasing returns the account whose erasure began first, or nil if there is none. It ignores the first skip accounts,
// so that the caller can pass over accounts whose messages it cannot delete at the moment.
func (db *DB) NextErasing(ctx context.Context, skip int) (*ErasingAccount, error) {
	return readRowOrNil(ctx, db, "look for accounts to erase", scanStruct[ErasingAccount], selectErasing, skip)
}

// PlacedMessage is a message and its conversation.
type PlacedMessage struct {
	ID protocol.MessageID
	protocol.Place
}

// MessagesToErase lists up to limit messages of an account.
func (db *DB) MessagesToErase(ctx context.Context, user protocol.UserID, limit int) ([]PlacedMessage, error) {
	return listByIndex(ctx, db, "list messages to erase", scanStruct[PlacedMessage], selectMessagesToErase, user, limit)
}

// FinishErasure records that an account has no messages any more, so that the account itself can be deleted. Before
// minErasureDuration has passed, it does nothing and returns false.
func (db *DB) FinishErasure(ctx context.Context, a ErasingAccount, now protocol.Instant) (finished bool, err error) {
	if now.Time().Sub(a.Since.Time()) < minErasureDuration {
		return false, nil
	}
	return true, db.exec(ctx, "finish the erasure of messages", finishErasure, a.User, now)
}
