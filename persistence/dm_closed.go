package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	// lastSeqOfGroup is an SQL expression for the membership "own". A deletion doesn't lower it, see KeepSeqRow.
	lastSeqOfGroup = `(SELECT coalesce(max(m.seq), 0) FROM message m WHERE m.direct_message_group_id = own.group_id)`

	// hasClosedGroup is an SQL condition for the membership "own". So a message reopens a group without a write.
	hasClosedGroup = `(own.closed_seq IS NOT NULL AND own.closed_seq >= ` + lastSeqOfGroup + `)`
)

var (
	selectClosedGroups = query(`SELECT group_id FROM direct_message_group_member own WHERE user_id = $1 AND ` + hasClosedGroup)

	setGroupClosed = query(`
		UPDATE direct_message_group_member own SET closed_seq = CASE WHEN $3::boolean THEN ` + lastSeqOfGroup + ` END
		WHERE user_id = $1 AND group_id = $2`)
)

// SetGroupClosed closes or reopens a group for a user. Closing marks its notifications as read, but sends the other members
// no read receipt. It returns ErrForbidden if the user is not a member.
func (db *DB) SetGroupClosed(ctx context.Context, user protocol.UserID, c protocol.DirectClosed) error {
	err := execExpectingChange(ctx, db.pool, protocol.ErrForbidden, setGroupClosed, user, c.DirectMessageGroupID, c.Closed)
	if err == nil && c.Closed {
		defer db.wakeNotificationWorkers()
		_, err = db.pool.Exec(ctx, readGroupNotifications, user, c.DirectMessageGroupID)
	}
	return TranslateError(err, "close or reopen group")
}
