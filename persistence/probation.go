package persistence

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// An account is on probation (see protocol/probation.go) as long as it has a row, which AdvanceProbations deletes.
const probationPeriod = 7 * 24 * time.Hour

const (
	// allOwnersOnProbation is an SQL condition: no one is left who could object.
	allOwnersOnProbation = `(EXISTS (SELECT FROM probation) AND NOT EXISTS (
		SELECT FROM app_user u WHERE u.role = 'OWNER' AND NOT u.banned AND u.id NOT IN (SELECT user_id FROM probation)))`

	restartProbation = ` ON CONFLICT (user_id, cause) DO UPDATE SET caused_by = excluded.caused_by, started_at = excluded.started_at`
)

var (
	selectIsOnProbation = query(`SELECT EXISTS (SELECT FROM probation WHERE user_id = $1)`)
	selectHasProbations = query(`SELECT EXISTS (SELECT FROM probation)`)

	insertProbation = query(`INSERT INTO probation (user_id, cause, caused_by) VALUES ($1, $2, $3)` + restartProbation)

	// insertStaffProbations is about the user $1, or else the holders of the role $4, if they have one of the actions $5.
	insertStaffProbations = query(`
		INSERT INTO probation (user_id, cause, caused_by) SELECT u.id, $2, $3 FROM app_user u
		WHERE u.id IN (SELECT $1::uuid UNION SELECT user_id FROM role_assignment WHERE role_id = $4 AND $1 IS NULL)
			AND u.role <> 'OWNER' AND NOT u.banned AND ` + instanceActions("u.id") + ` && $5::text[]` + restartProbation)

	// insertRestoredProbation is like it for the restored account $1, whose roles may have gained the actions $2 meanwhile.
	insertRestoredProbation = query(`
		INSERT INTO probation (user_id, cause, caused_by)
		SELECT c.id, '` + protocol.UserRestore.Name + `', (SELECT id FROM app_user WHERE id = c.restorer_id) FROM trash_account c
		WHERE c.id = $1 AND c.restorer_id IS NOT NULL AND ` + instanceActions("c.id") + ` && $2::text[]` + restartProbation)

	moveProbations = query(`
		WITH moved AS (DELETE FROM probation WHERE user_id = $1 RETURNING cause, caused_by)
		INSERT INTO probation (user_id, cause, caused_by) SELECT $2, cause, caused_by FROM moved` + restartProbation)

	deleteProbation      = query(`DELETE FROM probation WHERE user_id = $1`)
	deleteOwnerProbation = query(`DELETE FROM probation WHERE user_id = $1 AND ` + isInstanceOwner)
	deleteDueProbations  = query(`DELETE FROM probation WHERE started_at <= now() - $1::interval`)

	// selectProbations begins with the owners, so that a flood of others can't hide one. $2 is the end of a pause.
	selectProbations = query(`
		SELECT u.id, u.username, p.cause, (SELECT username FROM app_user WHERE id = p.caused_by), greatest(p.started_at + $1::interval, $2)
		FROM probation p JOIN app_user u ON u.id = p.user_id ORDER BY u.role <> 'OWNER', p.started_at, u.id LIMIT $3`)

	// selectUnawareOfProbation returns those whose last email of the kind $1 is older than a probation: the owners, and those
	// who may have been demoted to silence them.
	selectUnawareOfProbation = query(`
		SELECT DISTINCT o.id FROM (
			SELECT id, (SELECT max(started_at) FROM probation) AS at FROM (` + selectOwnerIDs + `) AS owners
			UNION ALL SELECT user_id, started_at FROM probation WHERE cause = '` + protocol.UserRole.Name + `'
		) AS o JOIN confirmed_email address ON address.user_id = o.id
		WHERE o.at IS NOT NULL AND NOT EXISTS (SELECT FROM outgoing_email e WHERE e.user_id = o.id AND e.kind = $1
			AND e.created_at >= o.at)`)
)

// IsOnProbation reports whether the caller's password proves nothing yet, because a thief may have chosen it.
func (db *DB) IsOnProbation(ctx context.Context, caller protocol.Caller) (bool, error) {
	if caller.Operator {
		return false, nil
	}
	return readValueOrZero[bool](ctx, db, "check probation", selectIsOnProbation, caller.UserID)
}

var selectMayActIrreversibly = query(`SELECT ` + hasFreshLogin + ` AND NOT (` + selectIsOnProbation + `)`)

// MayActIrreversibly reports whether the caller has a fresh login and isn't on probation. It is for released operations, which
// can't get Reauth. For other callers, they must succeed in a way that can be undone.
func (db *DB) MayActIrreversibly(ctx context.Context, caller protocol.Caller, now protocol.Instant) (bool, error) {
	may, err := mayActIrreversibly(ctx, db.pool, caller, now)
	return may, TranslateError(err, "check for a fresh login")
}

func mayActIrreversibly(ctx context.Context, q querier, caller protocol.Caller, now protocol.Instant) (may bool, err error) {
	if caller.Operator {
		return true, nil
	}
	err = q.QueryRow(ctx, selectMayActIrreversibly, caller.UserID, caller.Session, now, protocol.ReauthenticationLifetime).Scan(&may)
	return may, err
}

// recordHandover enforces Operation.HandsOver, in the transaction that has made the changes.
func recordHandover(ctx context.Context, tx pgx.Tx, r *protocol.AuditRecord, changes []protocol.AuditChange) error {
	addsPermissions := func(c protocol.AuditChange) bool { return c.Field == "permissions" && len(c.After) > len("[]") }
	switch {
	case r.HandsOver == protocol.HandsOverNothing:
		return nil
	case r.Caller.Operator && r.Kind == protocol.UserRole.Name: // the way out if all owners are on probation
		_, err := tx.Exec(ctx, deleteOwnerProbation, r.User)
		return err
	case r.Subject != "" && len(changes) == 0, r.Subject == protocol.AuditRole && !slices.ContainsFunc(changes, addsPermissions):
		return nil
	}
	isTrusted, err := mayActIrreversibly(ctx, tx, r.Caller, protocol.InstantOf(time.Now()))
	switch {
	case isTrusted || err != nil:
	case r.HandsOver == protocol.HandsOverAccount:
		_, err = tx.Exec(ctx, insertProbation, r.User, r.Kind, r.Actor)
	default:
		_, err = tx.Exec(ctx, insertStaffProbations, r.User, r.Kind, r.Actor, r.Target, protocol.ProbationActions().Names())
	}
	return err
}

// EndProbation ends the probation of an account early.
func (db *DB) EndProbation(ctx context.Context, user protocol.UserID) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		if err := tx.QueryRow(ctx, lockAccount, user).Scan(nil); err != nil {
			return replaceNoRows(err, errNoUser)
		}
		_, err := tx.Exec(ctx, deleteProbation, user)
		return err
	}), "end probation")
}

// AdvanceProbations ends the probations that are over, unless deletion is paused, and emails the owners about the others.
// Several nodes may call it at once.
func (db *DB) AdvanceProbations(ctx context.Context, now protocol.Instant) error {
	const operation = "advance probations"
	if hasProbations, err := readValueOrZero[bool](ctx, db, operation, selectHasProbations); !hasProbations {
		return err
	}
	isPaused, err := db.IsDeletionPaused(ctx, now)
	if !isPaused {
		err = db.exec(ctx, operation, deleteDueProbations, probationPeriod)
	}
	if err != nil {
		return err
	}
	users, err := listRows(ctx, db, operation, pgx.RowTo[protocol.UserID], selectUnawareOfProbation, EmailProbation)
	for _, user := range users { // someone who has reached the limit of emails is listed again next time
		db.QueueSecurityNotice(ctx, user, EmailProbation, "")
	}
	return err
}
