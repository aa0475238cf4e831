package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

const reminderRetention = notificationRetention

// seesRemindedEvent returns an SQL condition: a user may get a reminder of a kind about the event e. Only the one about its deleted
// channel is for those who would see the event if that were restored, and it ends when that happens.
func seesRemindedEvent(user, kind string) string {
	inTrash := RowExists(`FROM channel c WHERE c.id = e.channel_id AND isfinite(c.kept_until) AND ` + readsIfRestored(user))
	return `(CASE WHEN ` + kind + ` = 'eventChannelDeleted' THEN ` + isLiveCommunity("e.community_id") + ` AND ` + inTrash + `
		ELSE ` + seesEvent(user) + ` END)`
}

var (
	// remindedEvent is an SQL expression: the protocol.RemindedEvent of the reminder r as JSON, or null unless its user sees it now.
	remindedEvent = `(
		SELECT json_build_object('communityId', e.community_id, 'channelId', e.channel_id, 'name', e.name,
			'startsAt', ` + iso("r.starts_at") + `)
		FROM scheduled_event e WHERE e.id = r.subject_id AND ` + seesRemindedEvent("r.user_id", "r.kind") + `)`

	// reminderColumns are those of a protocol.Reminder, from the reminder r.
	reminderColumns = `r.subject_id, r.kind, r.fired_at, r.read,
		CASE WHEN r.kind = 'message' THEN ` + savedContent("r.user_id", "r.subject_id") + ` END,
		CASE WHEN r.kind <> 'message' THEN ` + remindedEvent + ` END`

	// ownReminders leaves out the reminders of deleted and hidden events. Those of messages only lose their content.
	ownReminders = `FROM reminder r WHERE r.user_id = $1 AND (r.kind = 'message' OR ` + remindedEvent + ` IS NOT NULL)`

	selectReminders = query(`
		SELECT ` + reminderColumns + ` FROM (SELECT * ` + ownReminders + ` ORDER BY r.read, r.fired_at DESC, r.subject_id LIMIT $2) AS r
		ORDER BY r.fired_at DESC, r.subject_id`)
	selectUnreadReminders = `SELECT r.subject_id ` + ownReminders + ` AND NOT r.read ORDER BY r.fired_at DESC, r.subject_id`

	readReminders  = query(`UPDATE reminder SET read = true WHERE user_id = $1 AND NOT read AND ($2::uuid IS NULL OR subject_id = $2)`)
	deleteReminder = query(`DELETE FROM reminder WHERE user_id = $1 AND subject_id = $2`)
	sweepReminders = query(`
		DELETE FROM reminder WHERE ctid = ANY (ARRAY (SELECT ctid FROM reminder WHERE fired_at < $1 LIMIT $2 FOR UPDATE SKIP LOCKED))`)

	exportReminders = query(`
		SELECT json_build_object('id', r.subject_id, 'kind', r.kind, 'firedAt', ` + iso("r.fired_at") + `, 'read', r.read)
		` + ownReminders + ` ORDER BY r.fired_at, r.subject_id`)
)

// Reminders lists the reminders in a user's inbox, the newest first.
func (db *DB) Reminders(ctx context.Context, user protocol.UserID) ([]protocol.Reminder, error) {
	return listByIndex(ctx, db, "list reminders", scanStruct[protocol.Reminder], selectReminders, user, protocol.MaxListedReminders)
}

// ReadReminders marks one or all reminders of a user as read, or dismisses one.
func (db *DB) ReadReminders(ctx context.Context, user protocol.UserID, change protocol.ReminderWasRead) error {
	switch {
	case change.ID != nil && change.ID.IsZero(): // Postgres would get null, which means all
		return nil
	case change.IsDismissed:
		return db.exec(ctx, "dismiss reminder", deleteReminder, user, change.ID)
	default:
		return db.exec(ctx, "mark reminders as read", readReminders, user, change.ID)
	}
}

// SweepReminders deletes a batch of expired reminders from the inboxes.
func (db *DB) SweepReminders(ctx context.Context, now protocol.Instant) (more bool, err error) {
	tag, err := db.pool.Exec(ctx, sweepReminders, now-reminderRetention, sweepBatch)
	return tag.RowsAffected() == sweepBatch, TranslateError(err, "sweep reminders")
}
