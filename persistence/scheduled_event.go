package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// seesEvent returns an SQL condition: a user sees the scheduled event e. These are the users in the topic of its channel,
// or of its community if it has none.
func seesEvent(user string) string {
	return `(CASE WHEN e.channel_id IS NULL THEN ` + isLiveCommunity("e.community_id") + ` AND ` +
		RowExists(`FROM membership viewer WHERE viewer.user_id = `+user+` AND viewer.community_id = e.community_id`) +
		` ELSE ` + readsChannel(user, "e.channel_id") + ` END)`
}

const (
	isOpenEvent = `e.status IN ('scheduled', 'active')`

	countInterested = `(SELECT count(*) FROM event_interest counted WHERE counted.event_id = e.id)`

	// uncountedEventColumns and a count are the columns of eventFields.
	uncountedEventColumns = `e.id, e.community_id, e.channel_id, e.location, e.creator_id, e.name, e.description, e.cover_id, e.schedule,
		e.status, e.original_start, e.starts_at, e.ends_at, e.exceptions, e.sequence, e.updated_at, e.created_at`
	eventColumns = uncountedEventColumns + `, ` + countInterested
)

func eventFields(e *protocol.ScheduledEvent) []any {
	return []any{
		&e.ID, &e.CommunityID, &e.ChannelID, &e.Location, &e.CreatorID, &e.Name, &e.Description, &e.CoverID, &e.Schedule,
		&e.Status, &e.Current.OriginalStart, &e.Current.StartsAt, &e.Current.EndsAt, &e.Exceptions, &e.Sequence, &e.UpdatedAt,
		&e.CreatedAt, &e.Interested,
	}
}

func scanEvent(row pgx.CollectableRow) (e protocol.ScheduledEvent, err error) {
	err = row.Scan(eventFields(&e)...)
	return e, err
}

func scanShownEvent(row pgx.CollectableRow) (e protocol.ShownEvent, err error) {
	err = row.Scan(append(eventFields(&e.ScheduledEvent), &e.IsInterested)...)
	return e, err
}

var (
	shownEvents = `SELECT ` + eventColumns + `, ` + RowExists(`FROM event_interest i WHERE i.event_id = e.id AND i.user_id = $1`) + `
		FROM scheduled_event e WHERE e.community_id = $2 AND ` + seesEvent("$1")

	selectShownEvents = query(shownEvents + ` AND ` + isOpenEvent + ` ORDER BY e.starts_at, e.id`)
	selectShownEvent  = query(shownEvents + ` AND e.id = $3`)
)

// ShownEvents returns the open events of a community that a user sees, the earliest first.
func (db *DB) ShownEvents(ctx context.Context, user protocol.UserID, community protocol.CommunityID) ([]protocol.ShownEvent, error) {
	return listRows(ctx, db, "list events", scanShownEvent, selectShownEvents, user, community)
}

// ShownEvent returns protocol.ErrEventNotFound unless the user sees the event.
func (db *DB) ShownEvent(ctx context.Context, user protocol.UserID, community protocol.CommunityID,
	id protocol.AnyID) (protocol.ShownEvent, error) {
	return readRowOrError(ctx, db, "read event", protocol.ErrEventNotFound, scanShownEvent, selectShownEvent, user, community, id)
}
