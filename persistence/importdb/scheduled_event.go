package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const openEvents = `(SELECT community_id FROM scheduled_event WHERE status IN ('scheduled', 'active'))`

// ScheduledEvents must have passed schedule.Check. One whose channel is missing is refused, because everyone would see it.
var ScheduledEvents = newCheckedTable("scheduled_event", nil,
	[]rowCheck{atMost(protocol.MaxOpenEvents, openEvents, "its community has too many", "community_id")},
	reference("community_id", "community", mustExist), reference("channel_id", "channel", mustExistIfSet), column("location", "text"),
	reference("creator_id", "app_user", mayBeMissing), column("name", "text"), column("description", "text"),
	reference("cover_id", "file", mayBeMissing), column("schedule", "jsonb"), column("exceptions", "jsonb"),
	column("original_start", "timestamptz"), column("starts_at", "timestamptz"), column("ends_at", "timestamptz"))

var insertInterest = query(`
	WITH given AS (
		SELECT n.id, n.user_id FROM unnest($3::uuid[], $4::uuid[]) AS n (id, user_id) WHERE EXISTS (
			SELECT FROM membership m
			WHERE m.user_id = n.user_id AND m.community_id = (SELECT community_id FROM scheduled_event WHERE id = $2))
	), recorded AS (
		INSERT INTO import_row (kind, id, run_id) SELECT 'event_interest', id, $1::integer FROM given ON CONFLICT DO NOTHING RETURNING id
	)
	INSERT INTO event_interest (event_id, user_id) SELECT $2, user_id FROM given JOIN recorded USING (id) ON CONFLICT DO NOTHING`)

// Interest lists the users who are interested in a row of ScheduledEvents.
type Interest struct {
	Run   *Import
	Event protocol.AnyID
	Users []protocol.UserID
	IDs   []protocol.AnyID // one for each user, the same in every import
}

// Store adds the interest of each member once, so that it doesn't come back after they have removed it.
func (i Interest) Store(ctx context.Context, tx pgx.Tx) error {
	offers := make([]Offer, len(i.IDs))
	for n, id := range i.IDs {
		offers[n] = Offer{id, i.Event}
	}
	if err := i.Run.Forget(ctx, "event_interest", offers...); err != nil {
		return err
	}
	_, err := tx.Exec(ctx, insertInterest, i.Run.run, i.Event, i.IDs, i.Users)
	return persistence.TranslateError(err, "store interest in event")
}
