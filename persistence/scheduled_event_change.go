package persistence

import (
	"context"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// withCurrentDate is an SQL expression: the past dates of an event once its current one has passed. They can't be computed later,
// because exceptions are dropped and the schedule can change.
var withCurrentDate = `jsonb_path_query_array(coalesce(past_dates, '[]') || jsonb_build_object(
	'originalStart', ` + iso("original_start") + `, 'startsAt', ` + iso("starts_at") + `, 'endsAt', ` + iso("ends_at") + `),
	'$[last - ` + strconv.Itoa(protocol.MaxPastDates-1) + ` to last]')`

var (
	selectStoredEvent = query(`SELECT ` + eventColumns + `, e.call_seen_at FROM scheduled_event e WHERE e.community_id = $1 AND e.id = $2`)

	selectCreatedEvent = query(`
		SELECT ` + eventColumns + ` FROM scheduled_event e WHERE e.community_id = $1 AND (e.id = $2 OR e.creator_id = $3 AND e.nonce = $4)`)

	selectHasTooManyEvents = query(`SELECT count(*) >= $2 FROM scheduled_event e WHERE e.community_id = $1 AND ` + isOpenEvent)
	selectIsForeignFile    = query(`SELECT uploaded_by IS DISTINCT FROM $2 FROM file WHERE id = $1`)

	// Both statements begin with the arguments of EventChange.args.
	insertScheduledEvent = query(`
		INSERT INTO scheduled_event (id, channel_id, location, name, description, cover_id, schedule, status, original_start, starts_at,
			ends_at, exceptions, sequence, updated_at, created_at, community_id, creator_id, nonce)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $14, $15, $16, nullif($17, ''))`)
	updateScheduledEvent = query(`
		UPDATE scheduled_event SET channel_id = $2, location = $3, name = $4, description = $5, cover_id = $6, schedule = $7, status = $8,
			original_start = $9, starts_at = $10, ends_at = $11, exceptions = $12, sequence = $13, updated_at = $14,
			past_dates = CASE WHEN starts_at <> $10 AND NOT $15 THEN ` + withCurrentDate + ` ELSE past_dates END
		WHERE id = $1`)
	deleteScheduledEvent = query(`DELETE FROM scheduled_event WHERE id = $1`)

	_ = auditSubject(protocol.AuditScheduledEvent, `
		SELECT e.name, nullif(e.description, '') AS description, e.channel_id AS channel, nullif(e.location, '') AS location,
			e.cover_id AS "coverFile", e.status AS "eventStatus", e.starts_at AS "startsAt", e.ends_at AS "endsAt",
			e.schedule ->> 'timeZone' AS "timeZone", e.schedule #> '{repeat,frequency}' AS repeat,
			e.schedule #> '{repeat,interval}' AS "repeatInterval", e.schedule #> '{repeat,weekdays}' AS "repeatWeekdays",
			e.schedule #> '{repeat,week}' AS "repeatWeek", e.schedule #> '{repeat,lastDate}' AS "repeatLastDate",
			jsonb_path_query_array(e.exceptions, '$[*] ? (!exists(@.isCanceled)).startsAt') AS "movedDates",
			jsonb_path_query_array(e.exceptions, '$[*] ? (exists(@.isCanceled)).startsAt') AS "canceledDates"
		FROM scheduled_event e WHERE e.id = target.id`)
)

// StoredEvent is a scheduled event with what only the server knows of it.
type StoredEvent struct {
	protocol.ScheduledEvent
	CallSeenAt protocol.Instant // see DB.MarkEventCalls
}

func scanStoredEvent(row pgx.CollectableRow) (e StoredEvent, err error) {
	err = row.Scan(append(eventFields(&e.ScheduledEvent), &e.CallSeenAt)...)
	return e, err
}

// StoredEvent returns an event without checking access, or protocol.ErrEventNotFound.
func (db *DB) StoredEvent(ctx context.Context, community protocol.CommunityID, id protocol.AnyID) (StoredEvent, error) {
	return readRowOrError(ctx, db, "read event", protocol.ErrEventNotFound, scanStoredEvent, selectStoredEvent, community, id)
}

// CreatedEvent returns the event that an earlier attempt of a request has stored, or nil.
func (db *DB) CreatedEvent(ctx context.Context, req protocol.CreateEvent, by protocol.UserID) (*protocol.ScheduledEvent, error) {
	return readRowOrNil(ctx, db, "look for created event", scanEvent, selectCreatedEvent, req.CommunityID, req.ID, by, req.Nonce)
}

// EventChange is the creation or change of a scheduled event.
type EventChange struct {
	Before, After protocol.ScheduledEvent // Before is zero for a new event
	By            protocol.UserID
	Nonce         string
	IsRescheduled bool // the interested members are notified
}

// IsNew reports whether the change creates the event.
func (c *EventChange) IsNew() bool { return c.Before.ID.IsZero() }

func (c *EventChange) args(further ...any) []any {
	e := &c.After
	return append([]any{
		e.ID, e.ChannelID, e.Location, e.Name, e.Description, e.CoverID, e.Schedule, e.Status,
		e.Current.OriginalStart, e.Current.StartsAt, e.Current.EndsAt, e.Exceptions, e.Sequence, e.UpdatedAt,
	}, further...)
}

// StoreEvent stores a change. It leaves a replaced cover to SweepUploads.
func (db *DB) StoreEvent(ctx context.Context, lease Lease, c *EventChange) error {
	return db.fencedTx(ctx, lease, "store event", func(tx pgx.Tx) error {
		community := c.After.CommunityID
		cover := pictureChange{community, c.After.ID, protocol.FileEventCover, c.Before.CoverID, c.After.CoverID}
		if err := cover.check(ctx, tx, func() error { return lockNewCover(ctx, tx, c) }); err != nil {
			return err
		}
		if !c.Before.IsOpen() {
			if err := refuseIf(ctx, tx, protocol.ErrTooManyEvents, selectHasTooManyEvents, community, protocol.MaxOpenEvents); err != nil {
				return err
			}
		}
		if c.IsNew() {
			_, err := tx.Exec(ctx, insertScheduledEvent, c.args(community, c.By, c.Nonce)...)
			return err
		}
		if err := execExpectingChange(ctx, tx, protocol.ErrEventNotFound, updateScheduledEvent, c.args(c.IsRescheduled)...); err != nil {
			return err
		}
		b := &pgx.Batch{}
		c.queueReminder(b)
		if c.By != protocol.ValueOr(c.Before.CreatorID, protocol.UserID{}) { // SweepUploads takes what people have replaced of their own
			cover.queueTrash(b, c.After.UpdatedAt)
		}
		return tx.SendBatch(ctx, b).Close()
	})
}

// lockNewCover accepts only the user's own uploads, so that no one gets the cover of a hidden event by reusing it.
func lockNewCover(ctx context.Context, tx pgx.Tx, c *EventChange) error {
	cover := c.After.CoverID
	if err := refuseIf(ctx, tx, protocol.ErrFileNotFound, selectIsForeignFile, cover, c.By); err != nil {
		return err
	}
	_, err := lockCommunityFile(ctx, tx, *cover, protocol.FileEventCover, c.After.CommunityID, &c.By)
	return err
}

// DeleteEvent deletes an event. It leaves the cover to SweepUploads.
func (db *DB) DeleteEvent(ctx context.Context, lease Lease, id protocol.AnyID) error {
	return db.fencedTx(ctx, lease, "delete event", func(tx pgx.Tx) error {
		return execExpectingChange(ctx, tx, protocol.ErrEventNotFound, deleteScheduledEvent, id)
	})
}
