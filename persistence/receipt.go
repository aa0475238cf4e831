package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// ReceiptRow moves the read receipt of a user in a place forward. If the stored receipt is newer, it changes nothing. Unlike
// AdvanceReceipt, it does not mark notifications as read.
type ReceiptRow struct {
	ID      protocol.AnyID // of the new row, if the user has no receipt there yet
	User    protocol.UserID
	In      protocol.Place
	Message protocol.MessageID // the last message that the user has read
	Seq     int64              // of the message
	SentAt  protocol.Instant   // of the message
	At      protocol.Instant   // when the user has read it
}

// insertReceipts inserts the newest ReceiptRow of each user and place, and updates a stored receipt r as onConflict says. The joins
// skip deleted users and places, and turn a deleted message into NULL. The sorting makes all transactions lock rows in one
// order, to avoid deadlocks. column is "channel_id" or "direct_message_group_id".
func insertReceipts(column, onConflict string) string {
	places := "channel"
	if column == "direct_message_group_id" {
		places = "direct_message_group"
	}
	return `
	INSERT INTO read_receipt AS r (id, user_id, ` + column + `, ` + positionOf("") + `)
	SELECT DISTINCT ON (n.user_id, c.id) n.id, n.user_id, c.id, m.id, n.seq, n.sent_at, n.at
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::uuid[], $5::uuid[], $6::bigint[], $7::timestamptz[], $8::timestamptz[])
		AS n (id, user_id, channel_id, direct_message_group_id, message_id, seq, sent_at, at)
	JOIN app_user u ON u.id = n.user_id
	JOIN ` + places + ` c ON c.id = n.` + column + `
	LEFT JOIN ` + messageByID("n.message_id") + `
	ORDER BY n.user_id, c.id, n.seq DESC
	ON CONFLICT (user_id, ` + column + `) DO UPDATE SET (` + positionOf("") + `) = ` + onConflict
}

// positionOf lists the columns that say how far a user has read, each with a prefix such as "r.".
func positionOf(prefix string) string {
	return prefix + "last_read_message_id, " + prefix + "last_read_seq, " + prefix + "last_read_sent_at, " + prefix + "last_read_at"
}

const movesForward = `excluded.last_read_seq > r.last_read_seq`

var advanceReceipts = forChannelsAndGroups(func(column string) *Statement {
	return newStatement(Statement{
		Name:  "advance receipts by " + column,
		Stage: 4, // after messages, replies and what refers to them
		SQL:   insertReceipts(column, `(`+positionOf("excluded.")+`) WHERE `+movesForward),
	})
})

// Statement implements Row.
func (r *ReceiptRow) Statement() *Statement { return advanceReceipts.forPlace(r.In) }

// StoreChannelReceipts stores rows at once and without a lease, which is safe because receipts only move forward.
func (db *DB) StoreChannelReceipts(ctx context.Context, rows []ReceiptRow) error {
	return db.exec(ctx, "store read receipts", advanceReceipts.channel.SQL, Columns(rows)...)
}

// receiptMessage is an SQL expression: the ID of the message of the receipt r, or null if that message is gone. The column
// has no foreign key, whose index would have to be updated with every mark.
const receiptMessage = `(SELECT m.id FROM message m WHERE m.id = r.last_read_message_id)`

// selectLastRead returns the last message that the user $1 has read in the place $2. The subquery "newer" chooses between
// the stored receipt and an unstored one (message $3 with the seq $4). It takes the one with the higher receipt_seq.
//   - "seq" says how far the user has read. It equals receipt_seq, unless an unread mark lowers it to unread_behind.
//     So if both receipts have the same receipt_seq, the one with an unread mark sorts first.
//   - If message_id is NULL or deleted, lastReadMessage finds the newest message up to "seq", among at most $5 messages.
var selectLastRead = forChannelsAndGroups(func(column string) string {
	return query(`
	SELECT ` + lastReadMessage("newer.message_id", "newer.seq", column, "$2" /* place */, "$5" /* limit */) + ` FROM (
		SELECT CASE WHEN ` + hasUnreadMark + ` THEN NULL ELSE r.last_read_message_id END AS message_id,
			` + readSeq + ` AS seq, r.last_read_seq AS receipt_seq
		FROM read_receipt r WHERE r.user_id = $1 AND r.` + column + ` = $2
		UNION ALL SELECT $3::uuid, $4::bigint, $4::bigint
		ORDER BY receipt_seq DESC, seq LIMIT 1
	) AS newer`)
})

var (
	selectPosition = query(`SELECT channel_id, direct_message_group_id, seq, sent_at FROM message WHERE id = $1`)

	selectPeerReads = query(`
		SELECT r.user_id, r.last_read_at FROM read_receipt r
		JOIN direct_message_group_member g ON g.group_id = r.direct_message_group_id AND g.user_id = r.user_id
		WHERE r.direct_message_group_id = $1 AND r.user_id <> $2 ORDER BY r.user_id`)

	// selectChannelReaders returns users who have read the seq $2 of the channel $1 and may still read there, except the
	// user $3. It sorts first, so that it checks permissions only until it has found $4 users.
	selectChannelReaders = query(`
		SELECT u.id, u.username, u.display_name, u.avatar_file_id, r.last_read_at
		FROM (
			SELECT user_id, last_read_at FROM (
				SELECT user_id, last_read_at FROM read_receipt WHERE channel_id = $1 AND last_read_seq >= $2 AND user_id <> $3
				ORDER BY last_read_at DESC, user_id OFFSET 0
			) AS sorted WHERE ` + readsChannel("sorted.user_id", "$1") + ` ORDER BY last_read_at DESC, user_id LIMIT $4
		) AS r JOIN app_user u ON u.id = r.user_id
		ORDER BY r.last_read_at DESC, u.id`)

	// selectGroupReaders does the same for a group. It also returns members who have read anything there since the message
	// was sent ($5), because clients show them as readers. Times alone would not do: the clocks of two nodes can differ.
	selectGroupReaders = query(`
		SELECT u.id, u.username, u.display_name, u.avatar_file_id, r.last_read_at
		FROM read_receipt r JOIN app_user u ON u.id = r.user_id
		JOIN direct_message_group_member g ON g.group_id = r.direct_message_group_id AND g.user_id = r.user_id
		WHERE r.direct_message_group_id = $1 AND (r.last_read_seq >= $2 OR r.last_read_at >= $5) AND r.user_id <> $3
		ORDER BY r.last_read_at DESC, u.id LIMIT $4`)
)

// LastRead returns the last message that a user has read in a place, or the zero ID. unstored is the user's newest read
// receipt, which may not have reached the database yet, or zero.
func (db *DB) LastRead(ctx context.Context, user protocol.UserID, in protocol.Place, unstored protocol.ReadPosition) (protocol.MessageID, error) {
	const maxScanned = scannedPerUnread * protocol.MaxUnread // the same limit as for counting unread messages
	return readValueOrZero[protocol.MessageID](ctx, db, "look up last read message", selectLastRead.forPlace(in),
		user, in.ID(), unstored.Message, unstored.Seq, maxScanned)
}

// PositionOfMessage returns the seq and the time of a message, also of replies and removed messages. It returns
// ErrReadNoMessage if there is no such message, and ErrReadElsewhere if it is not in the expected place.
func (db *DB) PositionOfMessage(ctx context.Context, id protocol.MessageID, expected protocol.Place) (seq int64, sentAt protocol.Instant, err error) {
	var actual protocol.Place
	err = db.pool.QueryRow(ctx, selectPosition, id).Scan(&actual.Channel, &actual.Group, &seq, &sentAt)
	if err == nil && actual != expected {
		err = protocol.ErrReadElsewhere
	}
	return seq, sentAt, TranslateError(replaceNoRows(err, protocol.ErrReadNoMessage), "find message")
}

// PeerReads lists when the members of a group, except the viewer, have last read messages there.
func (db *DB) PeerReads(ctx context.Context, group protocol.GroupID, viewer protocol.UserID) ([]protocol.PeerRead, error) {
	return listRows(ctx, db, "list reads in group "+group.String(), scanStruct[protocol.PeerRead], selectPeerReads, group, viewer)
}

// Readers lists who has read the message with this seq and sentAt, the latest reader first. It leaves out the viewer.
func (db *DB) Readers(ctx context.Context, in protocol.Place, seq int64, sentAt protocol.Instant, viewer protocol.UserID) ([]protocol.Reader, error) {
	sql, args := selectChannelReaders, []any{in.ID(), seq, viewer, protocol.MaxReaders}
	if in.Kind() == protocol.KindDM {
		sql, args = selectGroupReaders, append(args, sentAt)
	}
	return listRows(ctx, db, "list readers in "+in.String(), scanStruct[protocol.Reader], sql, args...)
}
