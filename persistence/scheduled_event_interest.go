package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// insertInterest locks the membership, so that a member who is leaving leaves no row behind.
	insertInterest = query(`
		INSERT INTO event_interest (event_id, user_id)
		SELECT e.id, m.user_id FROM scheduled_event e, membership m
		WHERE e.id = $1 AND m.user_id = $2 AND m.community_id = e.community_id FOR KEY SHARE
		ON CONFLICT DO NOTHING`)
	deleteInterest = query(`DELETE FROM event_interest WHERE event_id = $1 AND user_id = $2`)

	selectInterestedUsers = query(`
		SELECT u.id, u.username, u.display_name, u.avatar_file_id FROM event_interest i JOIN app_user u ON u.id = i.user_id
		WHERE i.event_id = $1 AND i.user_id > $2 ORDER BY i.user_id LIMIT $3`)
)

// SetInterest adds or removes a member's interest in an event.
func (db *DB) SetInterest(ctx context.Context, event protocol.AnyID, user protocol.UserID, isInterested bool) (isChanged bool, err error) {
	if isInterested {
		return db.execAndReportChange(ctx, "add interest", insertInterest, event, user)
	}
	return db.execAndReportChange(ctx, "remove interest", deleteInterest, event, user)
}

// InterestedUsers lists a page of the members who are interested in an event.
func (db *DB) InterestedUsers(ctx context.Context, event protocol.AnyID, after protocol.UserID, limit int) ([]protocol.Author, error) {
	return listRows(ctx, db, "list interested members", scanStruct[protocol.Author], selectInterestedUsers,
		event, zeroNotNull(protocol.AnyID(after)), limit)
}
