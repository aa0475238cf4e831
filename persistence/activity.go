package persistence

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
)

// Each node polls for a dozen rare things. One statement, that of Pulse, says whether it's worth it.

const (
	idlePulseInterval = 2 * RegistrationInterval
	// takeOverPeriod is how long the work of a node that has ended may take to become due, such as a claim that must expire.
	takeOverPeriod = 30 * time.Second
)

// signsOfWork is an SQL expression: empty if a poll may find work, and otherwise a text that changes with what polls read.
var signsOfWork = `CASE WHEN ` + keysAreExposed + ` OR EXISTS (SELECT FROM untold_change) OR EXISTS (SELECT FROM voice_room)
		OR EXISTS (SELECT FROM import_task WHERE state IN ('CHECKING', 'IMPORTING')) OR EXISTS (SELECT FROM notice)
		OR EXISTS (SELECT FROM notification_review) OR EXISTS (SELECT FROM notification_event) THEN ''
	ELSE concat(` + keyID + `, (SELECT xmin FROM email_settings), (SELECT id FROM file ORDER BY id DESC LIMIT 1)) END`

// activity says whether anything happens.
type activity struct {
	uses   atomic.Uint64 // of the pool, by anything but routine
	workAt atomic.Pointer[time.Time]

	// For Pulse.
	usesAtPulse uint64
	pulsedAt    time.Time
	signs       string
}

type backgroundKey struct{}

// InBackground marks the statements of a context as routine, so that they don't count as activity.
func InBackground(ctx context.Context) context.Context {
	return context.WithValue(ctx, backgroundKey{}, true)
}

// countUse is the pool's PrepareConn.
func (a *activity) countUse(ctx context.Context, _ *pgx.Conn) (bool, error) {
	if ctx.Value(backgroundKey{}) == nil {
		a.uses.Add(1)
	}
	return true, nil
}

// ExpectWork keeps polls running for a while. Call it when a node has started or ended.
func (db *DB) ExpectWork() { db.activity.workAt.Store(new(time.Now())) }

// UnlessIdle returns a function that calls poll if there were signs of work lately. Calls must not overlap.
func (db *DB) UnlessIdle(poll func(context.Context)) func(context.Context) {
	return db.LessOftenIfIdle(10*time.Minute, poll)
}

// LessOftenIfIdle is UnlessIdle for a poll that also finds things which leave no sign.
func (db *DB) LessOftenIfIdle(interval time.Duration, poll func(context.Context)) func(context.Context) {
	var polledAt time.Time
	return func(ctx context.Context) {
		if time.Since(polledAt) >= interval || time.Since(*db.activity.workAt.Load()) < takeOverPeriod {
			polledAt = time.Now()
			poll(InBackground(ctx))
		}
	}
}

var (
	selectAnyNewNotification = query(`SELECT EXISTS (SELECT FROM notification WHERE created_at > now() - interval '2 hours')`)
	selectAnyNewFile         = query(`
		SELECT EXISTS (SELECT FROM file WHERE uploaded_at > now() - interval '2 days' AND deleted_at IS NULL AND size > 0)`)
)

// HasNewNotifications looks back two periods of an hourly task.
func (db *DB) HasNewNotifications(ctx context.Context) (bool, error) {
	found, err := listByIndex(ctx, db, "look for new notifications", pgx.RowTo[bool], selectAnyNewNotification)
	return slices.Contains(found, true), err
}

// HasNewFiles looks back two periods of a daily task.
func (db *DB) HasNewFiles(ctx context.Context) (bool, error) {
	found, err := listByIndex(ctx, db, "look for new files", pgx.RowTo[bool], selectAnyNewFile)
	return slices.Contains(found, true), err
}

var renewAndLook = query(`
	WITH renewed AS (` + renewRegistration + ` RETURNING 1) SELECT EXISTS (SELECT FROM renewed), ` + dataLossCount + `, ` + signsOfWork)

// Pulse looks for signs of work, and for a loss that another node has recorded. The same statement renews the stamp if this process
// has used the database, and otherwise the registration when that is due. Call it once per PulseInterval.
func (db *DB) Pulse(ctx context.Context) (err error) {
	ctx, a, w := InBackground(ctx), &db.activity, db.lossWatch.Load()
	uses, losses, signs := a.uses.Load(), 0, ""
	isUsed := uses != a.usesAtPulse
	switch {
	case w != nil && (isUsed || w.hasNewStamps()):
		losses, signs, err = db.renewStamp(ctx, w)
	case isUsed || time.Since(a.pulsedAt) >= idlePulseInterval-PulseInterval/2:
		sentAt := time.Now()
		var isRegistered bool
		err = TranslateError(db.pool.QueryRow(ctx, renewAndLook, db.processTag).Scan(&isRegistered, &losses, &signs), "look for work")
		if isRegistered {
			db.registeredAt.Store(sentAt.UnixNano())
		}
		if err == nil {
			a.pulsedAt = sentAt
		}
	default:
		return nil
	}
	if err != nil || signs == "" || signs != a.signs {
		db.ExpectWork()
	}
	if err != nil {
		return err
	}
	a.usesAtPulse, a.signs = uses, signs
	if w != nil && losses != w.losses {
		return w.notice()
	}
	return nil
}
