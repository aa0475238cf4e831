package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A reminder fires in one transaction, which marks it as done, adds it to the inbox and queues its pushes. So neither a crash
// nor a second node can repeat or lose it.

const (
	reminderBatch = 1000 // reminders in one transaction

	// maxPushDelay keeps a restored backup or a long outage from causing a flood: later reminders only go to the inbox.
	maxPushDelay     = 15 * 60 * 1000 // in milliseconds
	maxPushedPerUser = 3              // reminders of one batch
)

// insertReminders is the end of a statement that returns FiredReminder. The statement must define
// due (user_id, subject_id, kind, starts_at, due_at), and $1 is the current time.
var insertReminders = `
		r AS (
			SELECT *, $1::timestamptz AS fired_at, false AS read FROM due
			WHERE ` + RowExists(`FROM app_user u WHERE u.id = due.user_id AND NOT u.banned AND NOT u.bot`) + `
		), stored AS (
			INSERT INTO reminder (user_id, subject_id, kind, starts_at, fired_at)
			SELECT user_id, subject_id, kind, starts_at, fired_at FROM r
			ON CONFLICT (user_id, subject_id)
			DO UPDATE SET kind = excluded.kind, starts_at = excluded.starts_at, fired_at = $1, read = false
		)
		SELECT ` + reminderColumns + `, r.user_id, r.due_at, ARRAY (SELECT id FROM push_subscription WHERE user_id = r.user_id) FROM r`

var (
	fireMessageReminders = query(`
		WITH due AS (
			UPDATE saved_message s SET remind_at = NULL
			FROM (SELECT * FROM saved_message WHERE remind_at <= $1 ORDER BY remind_at LIMIT $2 FOR UPDATE SKIP LOCKED) AS locked
			WHERE s.user_id = locked.user_id AND s.message_id = locked.message_id
			RETURNING s.user_id, s.message_id AS subject_id, 'message'::text AS kind,
				NULL::timestamptz AS starts_at, locked.remind_at AS due_at
		), ` + insertReminders)

	// selectReminderDeliveries ignores mutes, because the user has asked for the reminder.
	selectReminderDeliveries = query(`
		SELECT ` + reminderColumns + `, ` + recipientColumns + `
		FROM json_to_recordset($1) AS wanted (reminder uuid, "firedAt" timestamptz, subscription uuid)
		CROSS JOIN LATERAL (SELECT * FROM push_subscription WHERE id = wanted.subscription OFFSET 0) AS s
		CROSS JOIN LATERAL (SELECT * FROM reminder WHERE user_id = s.user_id AND subject_id = wanted.reminder OFFSET 0) AS r
		LEFT JOIN LATERAL (SELECT * FROM user_notification_settings WHERE user_id = s.user_id OFFSET 0) AS t ON true
		WHERE r.fired_at = wanted."firedAt" AND r.fired_at >= $2 AND NOT r.read
			AND ` + RowExists(`FROM app_user u WHERE u.id = s.user_id AND NOT u.banned AND u.availability <> 'dnd'`))
)

// FiredReminder is a reminder that has just been added to a user's inbox.
type FiredReminder struct {
	protocol.Reminder
	User          protocol.UserID
	DueAt         protocol.Instant
	Subscriptions []protocol.AnyID
}

// ReminderPush identifies a reminder and a subscription that must receive it.
type ReminderPush struct {
	Reminder     protocol.AnyID   `json:"reminder"`
	FiredAt      protocol.Instant `json:"firedAt"`
	Subscription protocol.AnyID   `json:"subscription"`
}

// EnqueueReminderPushes adds pushes to the job queue, as part of a transaction.
type EnqueueReminderPushes func(context.Context, pgx.Tx, []ReminderPush) error

// FireMessageReminders fires a batch of the due reminders of saved messages.
func (db *DB) FireMessageReminders(
	ctx context.Context, now protocol.Instant, enqueue EnqueueReminderPushes,
) (fired []FiredReminder, more bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		fired, err = fireReminders(ctx, tx, enqueue, fireMessageReminders, now, reminderBatch)
		return err
	})
	return fired, len(fired) > 0, TranslateError(err, "fire reminders of messages")
}

// fireReminders runs a statement that ends with insertReminders, and queues the pushes.
func fireReminders(ctx context.Context, tx pgx.Tx, enqueue EnqueueReminderPushes, sql string, args ...any) ([]FiredReminder, error) {
	var fired []FiredReminder
	b := &pgx.Batch{}
	b.Queue(useGenericIndexPlan)
	queueList(b, &fired, scanStruct[FiredReminder], sql, args...)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	var pushes []ReminderPush
	pushed := map[protocol.UserID]int{}
	for _, r := range fired {
		if !hasContent(r.Reminder) || r.FiredAt-r.DueAt > maxPushDelay || pushed[r.User] == maxPushedPerUser {
			continue
		}
		pushed[r.User]++
		for _, subscription := range r.Subscriptions {
			pushes = append(pushes, ReminderPush{r.ID, r.FiredAt, subscription})
		}
	}
	if len(pushes) == 0 {
		return fired, nil
	}
	return fired, enqueue(ctx, tx, pushes)
}

func hasContent(r protocol.Reminder) bool { return r.Message != nil || r.Event != nil }

// ReminderDelivery is a reminder, with its Message or Event, that must be sent to one push subscription.
type ReminderDelivery struct {
	protocol.Reminder
	Recipient
}

// ReminderDeliveries reads what pushes need. It leaves out reminders that are late, read or replaced, or whose subject is hidden.
func (db *DB) ReminderDeliveries(ctx context.Context, pushes []ReminderPush, now protocol.Instant) ([]ReminderDelivery, error) {
	list, err := listByIndex(ctx, db, "read reminders to push", scanStruct[ReminderDelivery], selectReminderDeliveries,
		pushes, now-maxPushDelay)
	return slices.DeleteFunc(list, func(d ReminderDelivery) bool { return !hasContent(d.Reminder) }), err
}
