package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Whatever deletes content because of its age pauses after a restore, and after the clock has jumped ahead. A jump while
// the server was off looks like a long downtime, so that pauses too. So does the lack of an owner who could object.
const (
	deletionPause = 48 * time.Hour
	maxClockStep  = 24 * time.Hour
	// During a pause, only a larger jump starts it over. Otherwise a server that runs once a week would never delete.
	maxClockStepInPause = 31 * 24 * time.Hour
	clockRecordInterval = 10 * time.Minute
)

// The reasons of a pause.
const (
	pausedByRestore   = "RESTORE"
	pausedByJump      = "CLOCK_JUMP"
	pausedBySkew      = "CLOCK_SKEW"
	pausedByProbation = "PROBATION"
)

// clockRecord is what the nodes have last seen of Postgres's clock. It is a row of instance_secret, because a restore
// writes it into the schema of any release.
type clockRecord struct {
	SeenAt      time.Time `json:"seenAt,omitzero"` // zero until the first start, also after a restore
	PausedUntil time.Time `json:"pausedUntil,omitzero"`
	Reason      string    `json:"reason,omitempty"` // empty: there is no pause
}

var (
	selectClockRecord = query(`
		SELECT coalesce((SELECT value FROM instance_secret WHERE name = 'clock'), '{}')::json, clock_timestamp(), ` + allOwnersOnProbation)
	lockClockRecord   = query(`SELECT pg_advisory_xact_lock(hashtext('clock'), 0)`)
	upsertClockRecord = query(`
		INSERT INTO instance_secret (name, value) VALUES ('clock', $1::json::text) ON CONFLICT (name) DO UPDATE SET value = excluded.value`)
)

// advance returns the record for the time now of Postgres, at which a node's clock shows nodeNow.
func (r clockRecord) advance(now, nodeNow time.Time) clockRecord {
	pauseFor := func(reason string) clockRecord {
		return clockRecord{SeenAt: now, PausedUntil: now.Add(deletionPause), Reason: reason}
	}
	step, isPaused := now.Sub(r.SeenAt), r.Reason != ""
	switch {
	case r.SeenAt.IsZero() && isPaused:
		return pauseFor(r.Reason)
	case r.SeenAt.IsZero(): // a new database
	case nodeNow.Sub(now) > maxClockStep:
		return pauseFor(pausedBySkew)
	case step > maxClockStepInPause, step > maxClockStep && !isPaused:
		return pauseFor(pausedByJump)
	case isPaused && (step < 0 || step > maxClockStep): // the rest of the pause keeps its length
		return clockRecord{SeenAt: now, PausedUntil: now.Add(r.PausedUntil.Sub(r.SeenAt)), Reason: r.Reason}
	case now.Before(r.PausedUntil):
		return clockRecord{SeenAt: now, PausedUntil: r.PausedUntil, Reason: r.Reason}
	}
	return clockRecord{SeenAt: now}
}

func readClockRecord(ctx context.Context, q querier, nodeNow protocol.Instant) (stored, current clockRecord, err error) {
	var now time.Time
	var lacksOwner bool
	err = q.QueryRow(ctx, selectClockRecord).Scan(&stored, &now, &lacksOwner)
	if lacksOwner {
		return stored, clockRecord{SeenAt: now, PausedUntil: now.Add(deletionPause), Reason: pausedByProbation}, err
	}
	return stored, stored.advance(now, nodeNow.Time()), err
}

// IsDeletionPaused reports whether content must stay although it is old enough to be deleted. now is the time by which the
// caller would delete. It also notices a jump that RecordClock has not seen yet.
func (db *DB) IsDeletionPaused(ctx context.Context, now protocol.Instant) (bool, error) {
	_, current, err := readClockRecord(ctx, db.pool, now)
	return err != nil || current.Reason != "", TranslateError(err, "check whether deletion is paused")
}

// MayBeTakenOver reports whether deletion is paused because all owners are on probation, or have just been.
func (db *DB) MayBeTakenOver(ctx context.Context) (bool, error) {
	_, current, err := readClockRecord(ctx, db.pool, protocol.InstantOf(time.Now()))
	return current.Reason == pausedByProbation, TranslateError(err, "check whether deletion is paused")
}

// RecordClock begins and ends pauses, and logs that. Every node calls it when it starts, and about once a minute.
func (db *DB) RecordClock(ctx context.Context, now protocol.Instant) error {
	var stored, current clockRecord
	err := db.InTx(ctx, func(tx pgx.Tx) (err error) {
		if _, err = tx.Exec(ctx, lockClockRecord); err != nil {
			return err
		}
		stored, current, err = readClockRecord(ctx, tx, now)
		if err == nil && (current.Reason != stored.Reason || current.SeenAt.Sub(stored.SeenAt).Abs() >= clockRecordInterval) {
			_, err = tx.Exec(ctx, upsertClockRecord, current)
		}
		return err
	})
	switch {
	case err != nil:
	case current.Reason == "" && stored.Reason != "":
		db.log.Info("automatic deletion has resumed")
	case current.Reason != stored.Reason || current.PausedUntil.Sub(stored.PausedUntil).Abs() > maxClockStep:
		db.log.Info("automatic deletion is paused: check the clock and the retention periods before it resumes",
			"reason", current.Reason, "until", current.PausedUntil)
	}
	return TranslateError(err, "record the clock")
}

// PauseDeletionAfterRestore begins a pause, which counts from the next start of a node.
func PauseDeletionAfterRestore(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, upsertClockRecord, clockRecord{Reason: pausedByRestore})
	return err
}
