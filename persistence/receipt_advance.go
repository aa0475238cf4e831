package persistence

import (
	"context"
	"encoding/json"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// readerBatchers have the statements that everyone needs who opens an announcement. The places of one batch are all
// channels or all groups.
type readerBatchers struct {
	counts        batched[unreadQuestion, unreadAnswer]
	moves         batched[*ReceiptRow, AdvanceResult]
	notifications batched[*notifiedReader, int64]
	senders       batched[*[]*notifiedReader, struct{}] // a key has the senders of one place
}

func (db *DB) newReaderBatchers() *readerBatchers {
	return &readerBatchers{
		counts:        inBatches(db.countUnreadPlaces, batchTiming{delayPerCall: 10 * time.Millisecond}),
		moves:         inBatches(db.moveReceipts, batchTiming{delayPerCall: 20 * time.Millisecond}), // no screen waits for a mark
		notifications: inBatches(db.markNotificationsRead, batchTiming{delayPerCall: 10 * time.Millisecond}),
		senders:       inBatches(db.markSendersNotificationsRead, batchTiming{delay: 10 * time.Millisecond}),
	}
}

// userInPlace identifies a read receipt.
type userInPlace struct {
	User  protocol.UserID
	Place protocol.AnyID
}

// ReadProgress says how far a user has read.
type ReadProgress struct {
	User              protocol.UserID
	In                protocol.Place
	Message           protocol.MessageID // the last message that the user has read
	Seq               int64              // of the message
	SentAt            protocol.Instant   // of the message
	At                protocol.Instant   // when the user has read it
	MarkNotifications bool               // also mark notifications up to this message as read
	MarkThreads       bool               // and with them those of all threads in the place
}

// AdvanceResult is the result of AdvanceReceipt.
type AdvanceResult struct {
	Receipt protocol.Receipt
	Seq     int64 // of the message in Receipt, which may be later than the one in ReadProgress
	Moved   bool  // false: the stored receipt was already at this message or a later one
	// MarkedNotifications counts the notifications marked as read. If it is not 0, an event with the receipt was stored, too.
	MarkedNotifications int64
	NotificationsRemain bool // marking them has failed
	HasLevelAll         bool // the user has chosen the notification level "all" for the channel
}

// AdvanceReceipt moves the read receipt of a user forward. If the stored receipt is newer, it stays.
//
// A failure to mark the notifications as read is only logged, and the next call marks them. The receipt has moved by then,
// and the caller must publish it now: a retry would report Moved false.
func (db *DB) AdvanceReceipt(ctx context.Context, progress ReadProgress) (AdvanceResult, error) {
	r, err := db.moveReceipt(ctx, progress)
	if err != nil || !progress.MarkNotifications {
		return r, err
	}
	receipt, err := json.Marshal(r.Event(progress))
	if err != nil {
		return r, err
	}
	reader := &notifiedReader{User: progress.User, In: progress.In, Seq: r.Seq, Receipt: string(receipt), Threads: progress.MarkThreads}
	r.MarkedNotifications, _, err = db.readers.forPlace(progress.In).notifications(ctx, reader)
	if err != nil {
		r.NotificationsRemain = true
		db.log.Warn("cannot mark notifications as read: the user's badge stays until the next read",
			"user", progress.User.String(), "in", progress.In.String(), "error", err)
	}
	return r, nil
}

// Event returns the event that informs the devices of a user how far the user has read.
func (r *AdvanceResult) Event(progress ReadProgress) protocol.ReadReceiptUpdated {
	last := progress.Message // fallback for a deleted message: clients need an ID to clear the unread badge
	if r.Receipt.LastReadMessageID != nil {
		last = *r.Receipt.LastReadMessageID
	}
	return protocol.ReadReceiptUpdated{
		ChannelID: progress.In.Channel.Ptr(), DirectMessageGroupID: progress.In.Group.Ptr(),
		LastReadMessageID: last, LastReadAt: r.Receipt.LastReadAt,
	}
}

// upsertReceipts is advanceReceipts that also ends unread marks, and returns the columns of userInPlace and AdvanceResult. Its
// subquery sees the receipt as it was before.
var upsertReceipts = forChannelsAndGroups(func(column string) string {
	return query(insertReceipts(column, `(
		SELECT `+positionOf("excluded.")+` WHERE `+movesForward+` UNION ALL SELECT `+positionOf("r.")+` WHERE NOT `+movesForward+`
	), unread_behind = NULL, unread_while = NULL`) + `
	RETURNING r.user_id, r.` + column + `, r.id, ` + receiptMessage + `, r.last_read_seq, r.last_read_at,
		r.last_read_seq > coalesce((SELECT earlier.last_read_seq FROM read_receipt earlier WHERE earlier.id = r.id), 0),
		` + strconv.FormatBool(column == "channel_id") + ` AND ` + levelOf("r.user_id", "r.channel_id") + ` = 'all'`)
})

var avoidLockedRows = query(useGenericIndexPlan + `, set_config('lock_timeout', '200ms', true)`)

// moveReceipt is AdvanceReceipt without the notifications.
func (db *DB) moveReceipt(ctx context.Context, p ReadProgress) (AdvanceResult, error) {
	mark := &ReceiptRow{
		ID: protocol.NewRandomID[protocol.AnyID](), User: p.User, In: p.In, Message: p.Message, Seq: p.Seq, SentAt: p.SentAt, At: p.At,
	}
	r, found, err := db.readers.forPlace(p.In).moves(ctx, mark)
	for delay := time.Duration(0); IsLockTimeout(err); delay = time.Second { // alone, it delays no one else
		time.Sleep(delay)
		var results map[*ReceiptRow]AdvanceResult
		results, err = db.moveReceipts(ctx, []*ReceiptRow{mark})
		r, found = results[mark]
	}
	if err == nil && !found { // the user or the place has just been deleted
		err = protocol.ErrReadNoMessage
	}
	r.Receipt.UserID, r.Receipt.ChannelID, r.Receipt.DirectMessageGroupID = p.User, p.In.Channel.Ptr(), p.In.Group.Ptr()
	return r, TranslateError(err, "move read receipt")
}

func (db *DB) moveReceipts(ctx context.Context, marks []*ReceiptRow) (map[*ReceiptRow]AdvanceResult, error) {
	var key userInPlace
	var r AdvanceResult
	stored := map[userInPlace]AdvanceResult{}
	columns := fieldPointers(&key, &r.Receipt.ID, &r.Receipt.LastReadMessageID, &r.Seq, &r.Receipt.LastReadAt, &r.Moved, &r.HasLevelAll)
	b := &pgx.Batch{}
	b.Queue(avoidLockedRows)
	queueEach(b, columns, func() { stored[key] = r }, upsertReceipts.forPlace(marks[0].In), Columns(marks)...)
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	results, credited := make(map[*ReceiptRow]AdvanceResult, len(marks)), map[userInPlace]bool{}
	for _, m := range marks {
		key := userInPlace{m.User, m.In.ID()}
		if r, found := stored[key]; found {
			r.Moved = r.Moved && r.Seq == m.Seq && !credited[key] // of equal marks from two devices, only one has moved it
			results[m], credited[key] = r, credited[key] || r.Moved
		}
	}
	return results, nil
}

// notifiedReader is a user whose notifications in a place are to be marked as read.
type notifiedReader struct {
	User    protocol.UserID
	In      protocol.Place
	Seq     int64  // of Receipt
	Receipt string // for the event to the user's devices, as JSON; "": none
	Threads bool   // see ReadProgress.MarkThreads
}

// updateNotificationsRead takes the columns of notifiedReader. For each reader with marked notifications, it stores an event
// and returns the reader's index and the count. It locks notifications in the order of their IDs, to avoid deadlocks.
// A receipt doesn't cover threads, whose notifications stay until the thread is opened. Any other notification becomes read if
// the receipt has reached its message, or if it has no message, which can happen after an import.
var updateNotificationsRead = forChannelsAndGroups(func(column string) string {
	return query(`
	WITH due AS MATERIALIZED (
		SELECT n.id, reader.user_id, reader.i, reader.receipt FROM (
			SELECT DISTINCT ON (user_id, ` + column + `) *
			FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::bigint[], $5::text[], $6::boolean[]) WITH ORDINALITY
				AS n (user_id, channel_id, direct_message_group_id, seq, receipt, threads, i)
			ORDER BY user_id, ` + column + `, threads DESC, seq DESC
		) AS reader, LATERAL (
			SELECT n.id FROM notification n
			WHERE n.user_id = reader.user_id AND n.` + column + ` = reader.` + column + ` AND NOT n.read AND NOT n.dismissed
				AND CASE WHEN n.parent_message_id IS NOT NULL THEN reader.threads
					ELSE n.message_id IS NULL OR (SELECT seq FROM message WHERE id = n.message_id)
						<= (SELECT ` + readSeq + ` FROM read_receipt r WHERE r.user_id = n.user_id AND r.` + column + ` = n.` + column + `)
				END
			OFFSET 0
		) AS n
	), updated AS (
		UPDATE notification SET read = true WHERE id = ANY (ARRAY (
			SELECT id FROM (
				SELECT id, read, dismissed FROM notification WHERE id = ANY (ARRAY (SELECT id FROM due))
				ORDER BY id OFFSET 0 FOR NO KEY UPDATE
			) AS locked WHERE NOT read AND NOT dismissed))
		RETURNING id
	), marked AS (
		SELECT * FROM due WHERE (id IN (SELECT id FROM updated)) IS TRUE -- hashed, which a join would not be
	), event AS (` + storeNoLongerUnreadWith(`nullif(receipt, '')::json`, `marked GROUP BY i, receipt`) + `)
	SELECT i - 1, count(*) FROM marked GROUP BY i`)
})

// MarkNotificationsRead marks the notifications of users in a place as read, for each user up to the read receipt. Call
// it after the receipts are committed. If a notification is stored at the same moment, either this call marks it as
// read, or SendNotificationEvents does.
func (db *DB) MarkNotificationsRead(ctx context.Context, in protocol.Place, users []protocol.UserID) error {
	if len(users) == 0 {
		return nil
	}
	readers := make([]*notifiedReader, len(users))
	for i, user := range users {
		readers[i] = &notifiedReader{User: user, In: in}
	}
	_, _, err := db.readers.forPlace(in).senders(ctx, &readers)
	return TranslateError(err, "mark notifications as read")
}

func (db *DB) markSendersNotificationsRead(ctx context.Context, places []*[]*notifiedReader) (map[*[]*notifiedReader]struct{}, error) {
	var readers []*notifiedReader
	for _, senders := range places {
		readers = append(readers, *senders...)
	}
	_, err := db.markNotificationsRead(ctx, readers)
	return nil, err
}

// markNotificationsRead returns how many notifications it has marked for each reader.
func (db *DB) markNotificationsRead(ctx context.Context, readers []*notifiedReader) (map[*notifiedReader]int64, error) {
	marked := map[*notifiedReader]int64{}
	var i, count int64
	b := &pgx.Batch{}
	b.Queue(useGenericIndexPlan)
	sql := updateNotificationsRead.forPlace(readers[0].In)
	queueEach(b, []any{&i, &count}, func() { marked[readers[i]] = count }, sql, Columns(readers)...)
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	if len(marked) > 0 {
		db.announceWork(NotificationWork{ForSender: true})
	}
	return marked, nil
}
