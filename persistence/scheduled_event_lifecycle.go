package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	endedEventDays     = 30
	endedEventsPerStep = 20 // each can have thousands of interested members
)

var (
	markEventCalls = query(`
		UPDATE scheduled_event e SET call_seen_at = $1
		WHERE e.status = 'active' AND ` + RowExists(`FROM voice_member v WHERE v.room_id = e.channel_id`))

	selectBegunEvents = query(`
		SELECT ` + uncountedEventColumns + `, 0, e.call_seen_at FROM scheduled_event e
		WHERE ` + isOpenEvent + ` AND (e.starts_at <= $1 OR e.status = 'active') AND e.id > $2 AND ` + isLiveCommunity("e.community_id") + `
		ORDER BY e.id LIMIT $3`)

	// An ended event can't be changed, so updated_at is its end.
	deleteEndedEvents = query(`
		DELETE FROM scheduled_event WHERE id = ANY (ARRAY (
			SELECT e.id FROM scheduled_event e JOIN community co ON co.id = e.community_id LEFT JOIN channel c ON c.id = e.channel_id
			WHERE NOT ` + isOpenEvent + ` AND e.updated_at < $1::timestamptz - make_interval(days => least($2::integer,
				(SELECT message_retention_days FROM instance_settings), co.message_retention_days, c.message_retention_days))
			LIMIT $3))`)
)

// MarkEventCalls records the time for each active event whose call has someone in it.
func (db *DB) MarkEventCalls(ctx context.Context, now protocol.Instant) error {
	return db.exec(ctx, "look for the calls of events", markEventCalls, now)
}

// BegunEvents lists a page of the open events that are active or past their start, without counting the interested.
func (db *DB) BegunEvents(ctx context.Context, now protocol.Instant, after protocol.AnyID, limit int) ([]StoredEvent, error) {
	return listRows(ctx, db, "list events that have begun", scanStoredEvent, selectBegunEvents, now, zeroNotNull(after), limit)
}

// ExpireEvents deletes some of the events that ended more than endedEventDays ago, or before the retention period of messages.
func (db *DB) ExpireEvents(ctx context.Context, now protocol.Instant) (more bool, err error) {
	return db.execAndReportChange(ctx, "delete ended events", deleteEndedEvents, now, endedEventDays, endedEventsPerStep)
}
