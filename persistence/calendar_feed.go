package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectCalendarFeed = query(`SELECT created_at FROM calendar_feed WHERE user_id = $1`)
	deleteCalendarFeed = query(`DELETE FROM calendar_feed WHERE user_id = $1`)
	upsertCalendarFeed = query(`
		INSERT INTO calendar_feed (user_id, secret_hash) SELECT id, $2 FROM app_user WHERE id = $1
		ON CONFLICT (user_id) DO UPDATE SET secret_hash = excluded.secret_hash, created_at = excluded.created_at RETURNING created_at`)

	selectCalendarOwner = query(`
		SELECT u.id FROM calendar_feed f JOIN app_user u ON u.id = f.user_id WHERE f.secret_hash = $1 AND NOT u.banned`)

	selectCalendarEvents = query(`
		SELECT ` + uncountedEventColumns + `, 0, coalesce(
			(SELECT home.name || ' › ' || room.name FROM channel room JOIN community home ON home.id = room.community_id
				WHERE room.id = e.channel_id), e.location), e.past_dates
		FROM scheduled_event e
		WHERE e.id = ANY (ARRAY (SELECT event_id FROM event_interest WHERE user_id = $1)) AND ` + seesEvent("$1") + `
		ORDER BY CASE WHEN ` + isOpenEvent + ` THEN e.starts_at END NULLS LAST, e.starts_at DESC, e.id LIMIT $2`)
)

// CalendarFeedCreatedAt returns 0 if the user has no feed.
func (db *DB) CalendarFeedCreatedAt(ctx context.Context, user protocol.UserID) (protocol.Instant, error) {
	return readValueOrZero[protocol.Instant](ctx, db, "read calendar feed", selectCalendarFeed, user)
}

// CreateCalendarFeed replaces the user's feed, and returns when. It stores only a hash of the secret.
func (db *DB) CreateCalendarFeed(ctx context.Context, user protocol.UserID, secret string) (protocol.Instant, error) {
	return readRowOrError(ctx, db, "create calendar feed", protocol.ErrUnauthorized, pgx.RowTo[protocol.Instant],
		upsertCalendarFeed, user, hashToken(secret))
}

// RevokeCalendarFeed deletes the user's feed, if there is one.
func (db *DB) RevokeCalendarFeed(ctx context.Context, user protocol.UserID) error {
	return db.exec(ctx, "revoke calendar feed", deleteCalendarFeed, user)
}

// CalendarEvents returns the events that a feed's user is interested in and sees: the next open ones, and then the latest others.
// Location also names a channel, and Interested is 0.
func (db *DB) CalendarEvents(ctx context.Context, secret string, limit int) ([]protocol.CalendarEvent, error) {
	user, err := readRowOrError(ctx, db, "find calendar feed", protocol.ErrCalendarFeedNotFound, pgx.RowTo[protocol.UserID],
		selectCalendarOwner, hashToken(secret))
	if err != nil {
		return nil, err
	}
	scan := func(row pgx.CollectableRow) (e protocol.CalendarEvent, err error) {
		err = row.Scan(append(eventFields(&e.ScheduledEvent), &e.Location, &e.PastDates)...)
		return e, err
	}
	return listRows(ctx, db, "list calendar events", scan, selectCalendarEvents, user, limit)
}
