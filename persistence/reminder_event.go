package persistence

import (
	"context"
	"reflect"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// In milliseconds.
const (
	eventReminderLead   = 15 * 60 * 1000 // before the start
	eventChangeCooldown = 5 * 60 * 1000  // after a change was announced, further ones are collected this long, unless the start is near
)

// startsSoon is an SQL condition: the event e starts between $1, which is now, and $2.
const startsSoon = isOpenEvent + ` AND e.starts_at > $1 AND e.starts_at <= $2`

var (
	// dueEvents are the events e that have a round to begin or continue. The table event_reminder explains rounds.
	dueEvents = `
		FROM scheduled_event e LEFT JOIN event_reminder p ON p.event_id = e.id
		WHERE CASE
			WHEN p.round_kind IS NOT NULL OR p.pending_kind = 'eventChannelDeleted' THEN true
			WHEN p.former_start IS NOT NULL OR p.pending_kind IS NOT NULL
				THEN e.status = 'canceled' OR p.paused_until IS NULL OR p.paused_until <= $1
					OR least(e.starts_at, p.former_start) <= $2 AND (e.status, p.pending_kind) IS DISTINCT FROM ('active', 'eventRelocated')
			ELSE ` + startsSoon + ` AND p.reminded_start IS DISTINCT FROM e.starts_at
				AND NOT ` + RowExists(`FROM channel WHERE id = e.channel_id AND archived_at IS NOT NULL`) + `
				AND ` + RowExists(`FROM event_interest WHERE event_id = e.id`) + ` END`

	lockDueEvent = query(`
		SELECT e.id ` + dueEvents + ` AND e.id = ANY (ARRAY (
			SELECT event_id FROM event_reminder WHERE round_kind IS NOT NULL OR former_start IS NOT NULL
			UNION ALL SELECT event_id FROM event_reminder WHERE pending_kind IS NOT NULL
			UNION ALL SELECT e.id FROM scheduled_event e WHERE ` + startsSoon + `))
		ORDER BY e.starts_at, e.id LIMIT 1 FOR NO KEY UPDATE OF e`)

	// selectDueEvent checks again, because another node may have made progress while lockDueEvent waited.
	selectDueEvent = query(`
		SELECT e.id, e.status, e.starts_at, e.exceptions, p.reminded_start, p.former_start, p.changed_at, p.paused_until,
			coalesce(p.pending_kind, ''), coalesce(p.round_kind, ''), p.round_start, p.round_due_at, p.round_after,
			ARRAY (
				SELECT user_id FROM event_interest
				WHERE event_id = e.id AND user_id > coalesce(p.round_after, '00000000-0000-0000-0000-000000000000')
				ORDER BY user_id LIMIT $4)
		` + dueEvents + ` AND e.id = $3`)

	fireEventReminders = query(`
		WITH due AS (
			SELECT batch.user_id, e.id AS subject_id, $4::text AS kind, $5::timestamptz AS starts_at, $6::timestamptz AS due_at
			FROM scheduled_event e, unnest($3::uuid[]) AS batch (user_id)
			WHERE e.id = $2 AND ` + seesRemindedEvent("batch.user_id", "$4") + `
		), ` + insertReminders)

	upsertEventReminder = query(`
		INSERT INTO event_reminder
			(event_id, reminded_start, former_start, paused_until, round_kind, round_start, round_due_at, round_after, pending_kind)
		VALUES ($1, $2, $3, $4, nullif($5, ''), $6, $7, $8, nullif($9, ''))
		ON CONFLICT (event_id) DO UPDATE SET reminded_start = $2, former_start = $3, paused_until = $4,
			round_kind = excluded.round_kind, round_start = $6, round_due_at = $7, round_after = $8,
			pending_kind = excluded.pending_kind`)

	announceDeletedChannel = query(`
		INSERT INTO event_reminder (event_id, pending_kind, changed_at)
		SELECT e.id, 'eventChannelDeleted', now() FROM scheduled_event e WHERE e.channel_id = $1 AND ` + isOpenEvent + ` FOR NO KEY UPDATE
		ON CONFLICT (event_id) DO UPDATE SET pending_kind = excluded.pending_kind, changed_at = now()`)

	// recordEventChange keeps the start that members last heard of, until they are told the new one.
	recordEventChange = query(`
		INSERT INTO event_reminder AS p (event_id, former_start, pending_kind, changed_at) VALUES ($1, $2, nullif($3, ''), $4)
		ON CONFLICT (event_id) DO UPDATE SET former_start = coalesce(p.former_start, $2),
			pending_kind = coalesce(excluded.pending_kind, p.pending_kind), changed_at = $4`)
)

// queueReminder records what the interested members must hear of a change.
func (c *EventChange) queueReminder(b *pgx.Batch) {
	before, after := &c.Before, &c.After
	var formerStart protocol.Instant
	if c.IsRescheduled {
		formerStart = before.Current.StartsAt
	}
	hasStarted := before.Status == protocol.StatusScheduled && after.Status == protocol.StatusActive
	var kind string
	switch {
	case hasStarted && after.ChannelID != nil && after.UpdatedAt > after.Current.StartsAt: // an event at a location starts by the clock
		kind = protocol.ReminderEventStarted
	case !reflect.DeepEqual(before.ChannelID, after.ChannelID) || before.Location != after.Location:
		kind = protocol.ReminderEventRelocated
	}
	if formerStart != 0 || kind != "" {
		b.Queue(recordEventChange, after.ID, formerStart, kind, after.UpdatedAt)
	}
}

// dueEvent is an event with its row of event_reminder, in which zero means null.
type dueEvent struct {
	ID         protocol.AnyID
	Status     string
	StartsAt   protocol.Instant
	Exceptions []protocol.Occurrence

	RemindedStart, FormerStart, ChangedAt, CooldownEnd protocol.Instant

	PendingKind string

	Round reminderRound
	Batch []protocol.UserID // the next interested users
}

type reminderRound struct {
	Kind         string
	Start, DueAt protocol.Instant
	After        protocol.UserID
}

// isRelevant is false for a past date, unless the news is fresh and members may be waiting for the start, or on their way.
func (r reminderRound) isRelevant(now protocol.Instant) bool {
	isAboutStartTime := r.Kind == protocol.ReminderEventSoon || r.Kind == protocol.ReminderEventMoved
	return r.Start > now || r.Kind != "" && !isAboutStartTime && now-r.DueAt <= maxPushDelay
}

// beginRound chooses the reminder to send. There is none if the changes have undone each other, or the event has ended since.
func (e *dueEvent) beginRound(now protocol.Instant) {
	former := e.FormerStart
	pending := e.PendingKind
	dueAt := max(e.ChangedAt, e.CooldownEnd)
	e.FormerStart, e.PendingKind = 0, ""
	isMoved, isRelocated := former != 0 && e.StartsAt != former, pending == protocol.ReminderEventRelocated
	cancelsFormer := func(o protocol.Occurrence) bool { return o.IsCanceled && o.StartsAt == former }
	switch {
	case pending == protocol.ReminderEventChannelDeleted:
		e.Round = reminderRound{Kind: pending, Start: e.StartsAt, DueAt: e.ChangedAt}
		e.FormerStart = former // the channel may be back already
	case pending == protocol.ReminderEventStarted && e.Status == protocol.StatusActive:
		e.Round = reminderRound{Kind: pending, Start: e.StartsAt, DueAt: e.ChangedAt}
	case former == 0 && pending == "":
		e.Round = reminderRound{Kind: protocol.ReminderEventSoon, Start: e.StartsAt, DueAt: now}
		e.RemindedStart = e.StartsAt
	case former != 0 && (e.Status == protocol.StatusCanceled || slices.ContainsFunc(e.Exceptions, cancelsFormer)):
		e.Round = reminderRound{Kind: protocol.ReminderEventCanceled, Start: former, DueAt: dueAt}
		e.CooldownEnd = now + eventChangeCooldown
		e.PendingKind = pending // the other dates may have a new place
	case e.Status == protocol.StatusCanceled || e.Status == protocol.StatusCompleted:
	case isMoved && isRelocated:
		e.beginChangeRound(protocol.ReminderEventMovedAndRelocated, dueAt, now)
	case isMoved:
		e.beginChangeRound(protocol.ReminderEventMoved, dueAt, now)
	case isRelocated:
		e.beginChangeRound(protocol.ReminderEventRelocated, dueAt, now)
	}
}

func (e *dueEvent) beginChangeRound(kind string, dueAt, now protocol.Instant) {
	e.Round = reminderRound{Kind: kind, Start: e.StartsAt, DueAt: dueAt}
	e.CooldownEnd = now + eventChangeCooldown
	e.RemindedStart = 0
	if e.StartsAt > now && e.StartsAt <= now+eventReminderLead { // this round is also the reminder of the start
		e.RemindedStart, e.Round.DueAt = e.StartsAt, now
	}
}

// FireEventReminders tells a batch of the members who are interested in one event that it starts soon or has changed.
func (db *DB) FireEventReminders(
	ctx context.Context, now protocol.Instant, enqueue EnqueueReminderPushes,
) (fired []FiredReminder, more bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		id, err := firstRowOrNil(ctx, tx, pgx.RowTo[protocol.AnyID], lockDueEvent, now, now+eventReminderLead)
		if more = id != nil; !more {
			return err
		}
		e, err := firstRowOrNil(ctx, tx, scanStruct[dueEvent], selectDueEvent, now, now+eventReminderLead, id, reminderBatch)
		if e != nil {
			fired, err = e.fireBatch(ctx, tx, now, enqueue)
		}
		return err
	})
	return fired, more, TranslateError(err, "fire reminders of an event")
}

func (e *dueEvent) fireBatch(
	ctx context.Context, tx pgx.Tx, now protocol.Instant, enqueue EnqueueReminderPushes,
) (fired []FiredReminder, err error) {
	if e.Round.Kind == "" {
		e.beginRound(now)
	}
	var next reminderRound
	if r := e.Round; r.isRelevant(now) {
		if fired, err = fireReminders(ctx, tx, enqueue, fireEventReminders, now, e.ID, e.Batch, r.Kind, r.Start, r.DueAt); err != nil {
			return nil, err
		}
		if len(e.Batch) == reminderBatch {
			next = reminderRound{r.Kind, r.Start, r.DueAt, e.Batch[reminderBatch-1]}
		}
	}
	_, err = tx.Exec(ctx, upsertEventReminder, e.ID, e.RemindedStart, e.FormerStart, e.CooldownEnd,
		next.Kind, next.Start, next.DueAt, next.After, e.PendingKind)
	return fired, err
}
