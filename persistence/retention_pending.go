package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The columns *_retention_days always hold the period that applies. A trigger diverts a shorter one to the table
// pending_retention, so no statement can skip the wait. Clients see the chosen period,
// and cancel it by choosing the one that applies.
const retentionDelay = 48 * time.Hour

// chosenDays returns an SQL expression: the period of a kind that was last chosen for a row, even if it is pending.
func chosenDays(row, kind string) string {
	return `coalesce((SELECT days FROM pending_retention WHERE target_id = ` + row + `.id AND kind = '` + kind + `'), ` +
		row + `.` + kind + `_retention_days)`
}

const (
	pendingWithTargets = `pending_retention p LEFT JOIN instance_settings i ON i.id = p.target_id
		LEFT JOIN channel c ON c.id = p.target_id LEFT JOIN community co ON co.id = coalesce(c.community_id, p.target_id)`
	isCancelable = `(coalesce(i.id, co.id) IS NOT NULL AND c.deleted_at IS NULL AND co.deleted_at IS NULL)`
)

var (
	selectHasPendingRetention = query(`SELECT EXISTS (SELECT FROM pending_retention)`)
	selectOwnsCommunity       = query(`SELECT EXISTS (SELECT FROM community WHERE owner_id = $1)`)

	// selectPendingRetention lists up to $5 changes for the user $1, who owns the server if $2. $4 is the end of a pause.
	selectPendingRetention = query(`
		SELECT co.id, co.name, c.id, c.name, p.kind || 'RetentionDays', p.days,
			(coalesce(to_jsonb(c), to_jsonb(co), to_jsonb(i)) ->> (p.kind || '_retention_days'))::int,
			greatest(p.waiting_since + $3::interval, $4),
			(SELECT u.username FROM audit_entry a LEFT JOIN app_user u ON u.id = a.actor_id
				WHERE (a.community_id = co.id OR a.community_id IS NULL AND co.id IS NULL) AND (c.id IS NULL OR a.target_id = c.id)
					AND a.kind = CASE p.target_id WHEN c.id THEN 'channel' WHEN co.id THEN 'community' ELSE 'instance' END || '.update'
					AND a.created_at > p.waiting_since - interval '1 second'
					AND a.changes @> jsonb_build_array(jsonb_build_object('field', p.kind || 'RetentionDays'))
				ORDER BY a.created_at DESC LIMIT 1)
		FROM ` + pendingWithTargets + ` WHERE ` + isCancelable + ` AND ($2 OR co.owner_id = $1)
		ORDER BY num_nonnulls(co.id, c.id), p.waiting_since, p.target_id, p.kind DESC LIMIT $5`)

	// selectUninformedOwners returns the owners whose last email of the kind $1 is older than a change.
	selectUninformedOwners = query(`
		WITH latest AS (
			SELECT co.owner_id, max(p.waiting_since) AS at FROM ` + pendingWithTargets + ` WHERE ` + isCancelable + ` GROUP BY 1
		)
		SELECT DISTINCT u.id FROM (
			SELECT owner_id, at FROM latest UNION ALL SELECT id, (SELECT max(at) FROM latest) FROM (` + selectOwnerIDs + `) AS server
		) AS o JOIN app_user u ON u.id = o.owner_id JOIN confirmed_email address ON address.user_id = u.id
		WHERE o.at IS NOT NULL AND NOT u.banned
			AND NOT EXISTS (SELECT FROM outgoing_email e WHERE e.user_id = u.id AND e.kind = $1 AND e.created_at >= o.at)`)

	deleteOrphanedRetention = query(`
		DELETE FROM pending_retention WHERE (target_id, kind) IN (
			SELECT p.target_id, p.kind FROM ` + pendingWithTargets + ` WHERE coalesce(i.id, co.id) IS NULL FOR UPDATE OF p SKIP LOCKED)`)

	// The wait doesn't pass while no one can cancel, and it doesn't grow when the clock is set back.
	restartRetentionWaits = query(`
		UPDATE pending_retention SET waiting_since = now() WHERE (target_id, kind) IN (
			SELECT p.target_id, p.kind FROM ` + pendingWithTargets + `
			WHERE NOT ` + isCancelable + ` OR p.waiting_since > now() + interval '1 minute' FOR UPDATE OF p SKIP LOCKED)`)

	allowShorterRetention = query(`SELECT set_config('rookery.apply_retention', 'on', true)`)

	applyDuePeriods = []string{
		applyDuePeriod("instance_settings", "message"), applyDuePeriod("community", "message"), applyDuePeriod("channel", "message"),
		applyDuePeriod("instance_settings", "file"), applyDuePeriod("community", "file"), applyDuePeriod("channel", "file"),
		applyDuePeriod("instance_settings", "log"), applyDuePeriod("community", "log"),
	}
)

// applyDuePeriod applies the periods that have waited for $1. It locks both rows, so that it can't overwrite a cancellation.
func applyDuePeriod(table, kind string) string {
	return query(`
		UPDATE ` + table + ` SET ` + kind + `_retention_days = due.days FROM (
			SELECT p.target_id, p.days FROM pending_retention p JOIN ` + table + ` t ON t.id = p.target_id
			WHERE p.kind = '` + kind + `' AND p.waiting_since <= now() - $1::interval FOR NO KEY UPDATE SKIP LOCKED
		) AS due WHERE id = due.target_id`)
}

// RetentionStatus returns the pending periods that a user can cancel as an owner, the probations, and the pause of deletion.
func (db *DB) RetentionStatus(ctx context.Context, caller protocol.Caller, now protocol.Instant) (protocol.RetentionStatus, error) {
	const operation = "read pending retention periods"
	status := protocol.RetentionStatus{Pending: []protocol.PendingRetention{}}
	if !caller.Owner {
		if isOwner, err := readValueOrZero[bool](ctx, db, operation, selectOwnsCommunity, caller.UserID); !isOwner || caller.LacksFactor {
			return status, err
		}
	}
	_, clock, err := readClockRecord(ctx, db.pool, now)
	if err != nil {
		return status, TranslateError(err, operation)
	}
	if clock.Reason != "" {
		status.Pause = &protocol.DeletionPause{Reason: clock.Reason, Until: protocol.InstantOf(clock.PausedUntil)}
	}
	status.Pending, err = listRows(ctx, db, operation, scanStruct[protocol.PendingRetention], selectPendingRetention,
		caller.UserID, caller.Owner, retentionDelay, clock.PausedUntil, protocol.MaxPendingRetention)
	if err == nil && caller.Owner {
		status.Probations, err = listRows(ctx, db, operation, scanStruct[protocol.Probation], selectProbations,
			probationPeriod, clock.PausedUntil, protocol.MaxProbations)
	}
	return status, err
}

// AdvancePendingRetention applies the shorter periods whose wait is over, unless deletion is paused, and emails the
// owners about the others. Several nodes may call it at once.
func (db *DB) AdvancePendingRetention(ctx context.Context, now protocol.Instant) error {
	const operation = "apply pending retention periods"
	if hasPending, err := readValueOrZero[bool](ctx, db, operation, selectHasPendingRetention); !hasPending {
		return err
	}
	isPaused, err := db.IsDeletionPaused(ctx, now)
	if err != nil {
		return err
	}
	b := &pgx.Batch{}
	b.Queue(deleteOrphanedRetention)
	b.Queue(restartRetentionWaits)
	if !isPaused {
		b.Queue(allowShorterRetention)
		for _, statement := range applyDuePeriods {
			b.Queue(statement, retentionDelay)
		}
	}
	var owners []protocol.UserID
	queueList(b, &owners, pgx.RowTo[protocol.UserID], selectUninformedOwners, EmailPendingRetention)
	err = db.InTx(ctx, func(tx pgx.Tx) error { return tx.SendBatch(ctx, b).Close() })
	for _, owner := range owners { // an owner who has reached the limit of emails is listed again next time
		db.QueueSecurityNotice(ctx, owner, EmailPendingRetention, "")
	}
	return TranslateError(err, operation)
}
