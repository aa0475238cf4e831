package persistence

import (
	"context"
	"encoding/json"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// NotificationEvent informs the devices of users about new notifications, or about notifications that do not count as
// unread any more. It is stored in the transaction that changes the notifications, so a crash cannot lose it.
type NotificationEvent struct {
	ID             int64
	Added          *protocol.AddedNotifications     // nil: none
	NoLongerUnread []protocol.WithdrawnNotification // notifications that were read, dismissed or deleted
	MayClearPushes bool                             // a phone of a user in NoLongerUnread shows a push
	// Receipt is a user's new read receipt, as the JSON that clients get in readReceiptUpdated; nil: none. If it is set,
	// all of NoLongerUnread belongs to that user, whose devices receive the list first and then the receipt.
	Receipt json.RawMessage

	StaffMessage   *ChangedStaffMessage // nil: none
	staffMessageID protocol.AnyID
}

const (
	// These limits keep a transaction that sends events short, because other nodes wait for it.
	maxEventsPerTx = maxBatchKeys
	maxUsersPerTx  = 2 * NoticeBatch // notifications are created for NoticeBatch users at a time

	eventLock = 0x6e6f7469 // key of the advisory lock that a node holds while it sends events ("noti" in ASCII)
)

// storeNoLongerUnreadFrom returns an INSERT that stores one event for notifications that do not count as unread any more.
// from is a FROM clause that yields their columns id and user_id, such as "withdrawn WHERE NOT read".
func storeNoLongerUnreadFrom(from string) string { return storeNoLongerUnreadWith(`NULL::json`, from) }

// storeNoLongerUnreadWith is storeNoLongerUnreadFrom for an event with a Receipt, given as an SQL expression.
// The column "users" serves only the limit maxUsersPerTx, so it may count a user several times.
func storeNoLongerUnreadWith(receipt, from string) string {
	return `INSERT INTO notification_event (read_ids, user_ids, users, receipt)
		SELECT array_agg(id), array_agg(user_id), count(*), ` + receipt + ` FROM ` + from + ` HAVING count(*) > 0`
}

// withdrawnAs returns two parts of a WITH query that withdraws notifications: "withdrawn" deletes those whose IDs the
// query selectIDs returns, and "event" stores an event for those that were unread.
func withdrawnAs(selectIDs string) string {
	return `withdrawn AS (
		DELETE FROM notification WHERE id = ANY (ARRAY (` + selectIDs + `)) RETURNING id, user_id, read, dismissed
	), event AS (` + storeNoLongerUnreadFrom(`withdrawn WHERE NOT read AND NOT dismissed`) + `)`
}

// withdrawBatch makes a complete statement of withdrawnAs. Each deleted notification counts as one affected row.
func withdrawBatch(selectIDs string) string {
	return query(`WITH ` + withdrawnAs(selectIDs) + ` SELECT FROM withdrawn`)
}

var (
	insertAddedEvent = query(`INSERT INTO notification_event (added, users) VALUES ($1, $2)`)
	lockUntilCommit  = query(`SELECT pg_advisory_xact_lock($1)`)

	selectNotificationWork = query(`
		SELECT (` + selectAnyDueNotice + `) OR (` + selectAnyReview + `), EXISTS (SELECT FROM notification_event)`)

	// takeEvents waits for the lock $3, and deletes the oldest events: at most $1, and no more once they concern $2 users in total.
	// It skips those that the previous holder has deleted, and sees none that were stored while it waited. Losing its commit
	// only repeats the events. The first column says whether it has left some.
	takeEvents = query(`
		WITH oldest AS MATERIALIZED (
			SELECT id, row_number() OVER (ORDER BY id) <= $1 AND sum(users) OVER (ORDER BY id) - users < $2 AS fits
			FROM (SELECT id, users FROM notification_event ORDER BY id LIMIT $1 + 1) AS e,
				(SELECT pg_advisory_xact_lock($3), set_config('synchronous_commit', 'off', true) OFFSET 0) AS locked
		), taken AS (
			DELETE FROM notification_event WHERE id = ANY (ARRAY (SELECT id FROM oldest WHERE fits)) RETURNING *
		)
		SELECT EXISTS (SELECT FROM oldest WHERE NOT fits), id, added, read_ids, user_ids, receipt, staff_message_id,
			` + hasShownPushes("taken.user_ids") + `
		FROM (SELECT) AS always LEFT JOIN taken ON true ORDER BY id`)

	// markAlreadyRead marks each of the notifications $1 as read if its user has read the message, and stores an event
	// about that. Notifications of replies stay unread, because read receipts do not cover threads. It locks rows in the
	// order of their IDs, as MarkNotificationsRead does, to avoid deadlocks.
	markAlreadyRead = query(`
		WITH marked AS (
			UPDATE notification SET read = true WHERE id = ANY (ARRAY (
				SELECT n.id FROM notification n JOIN message m ON m.id = n.message_id
				WHERE n.id = ANY ($1::uuid[]) AND NOT n.read AND NOT n.dismissed AND n.parent_message_id IS NULL AND m.seq <= coalesce(
					(SELECT r.last_read_seq FROM read_receipt r WHERE r.user_id = n.user_id AND r.channel_id = n.channel_id),
					(SELECT r.last_read_seq FROM read_receipt r WHERE r.user_id = n.user_id AND r.direct_message_group_id = n.direct_message_group_id), 0)
				ORDER BY n.id FOR NO KEY UPDATE OF n))
			RETURNING id, user_id
		) ` + storeNoLongerUnreadFrom(`marked`))

	// deleteUnreadable withdraws those of the notifications $1 whose users may not read the conversation any more.
	deleteUnreadable = withdrawBatch(`SELECT n.id FROM notification n WHERE n.id = ANY ($1::uuid[]) AND NOT ` + conversationReadable)

	deleteAllEvents = query(`DELETE FROM notification_event`)
)

// NotificationWork says what there is to do. The zero value means that it's unknown.
type NotificationWork struct {
	ForWorkers bool // NotifyStep or ReviewNotifications
	ForSender  bool // SendNotificationEvents
}

// FindNotificationWork also finds what other nodes have left.
func (db *DB) FindNotificationWork(ctx context.Context) (NotificationWork, error) {
	return readRowOrZero(ctx, db, "look for notification work", scanStruct[NotificationWork], selectNotificationWork)
}

// OnNotificationWork sets the function that the DB calls when there may be new work. It must not block.
func (db *DB) OnNotificationWork(f func(NotificationWork)) { db.onWork.Store(&f) }

func (db *DB) wakeNotificationWorkers() { db.announceWork(NotificationWork{}) }

func (db *DB) announceWork(work NotificationWork) {
	if f := db.onWork.Load(); f != nil {
		(*f)(work)
	}
}

// SendNotificationEvents calls send with the oldest events and then deletes them. more reports whether there may be
// others. Only one node at a time sends events, so each user receives them in the order in which they were stored. If
// the node crashes before the commit, the next node sends the events again.
//
// It also checks new notifications again, because a user may read a message while its notification is made:
//
//  1. A transaction makes an unread notification, because the user has not read the message yet.
//  2. The user reads the message. MarkNotificationsRead does not see the notification, which is not committed yet.
//  3. The first transaction commits. SendNotificationEvents finds its event, and marks the notification as read.
//     If the user has since lost the right to read the message, it deletes the notification.
func (db *DB) SendNotificationEvents(ctx context.Context, send func(context.Context, []NotificationEvent)) (more bool, err error) {
	err = pgx.BeginFunc(ctx, db.pool, func(tx pgx.Tx) error {
		scan := func(row pgx.CollectableRow) (NotificationEvent, error) { return db.scanEvent(row, &more) }
		events, err := Collect(ctx, tx, scan, takeEvents, maxEventsPerTx, maxUsersPerTx, int64(eventLock))
		if err != nil || events[0].ID == 0 {
			return err
		}
		if err := addStaffMessages(ctx, tx, events); err != nil {
			return err
		}
		send(ctx, events)
		var added []protocol.AnyID // new notifications in the events
		for _, event := range events {
			if event.Added != nil {
				for _, n := range event.Added.Items {
					added = append(added, n.ID)
				}
			}
		}
		if len(added) == 0 {
			return nil
		}
		more = true // the recheck may store events
		b := &pgx.Batch{}
		queueRecheck(b, added)
		return tx.SendBatch(ctx, b).Close()
	})
	return more && err == nil, TranslateError(err, "send notification events")
}

// queueRecheck corrects committed notifications whose users have read the message or lost the channel while they were made.
func queueRecheck(b *pgx.Batch, added []protocol.AnyID) {
	b.Queue(useGenericIndexPlan) // planning deleteUnreadable takes 70 times as long as running it for a direct message
	b.Queue(markAlreadyRead, added)
	b.Queue(deleteUnreadable, added)
}

func (db *DB) scanEvent(row pgx.CollectableRow, more *bool) (e NotificationEvent, err error) {
	var added []byte            // JSON
	var ids []protocol.AnyID    // of notifications that are no longer unread
	var users []protocol.UserID // users[i] has the notification ids[i]
	var eventID *int64
	if err := row.Scan(more, &eventID, &added, &ids, &users, &e.Receipt, &e.staffMessageID, &e.MayClearPushes); err != nil {
		return e, err
	}
	e.ID = protocol.ValueOr(eventID, 0)
	for i, id := range ids {
		e.NoLongerUnread = append(e.NoLongerUnread, protocol.WithdrawnNotification{ID: id, User: users[i]})
	}
	if added == nil {
		return e, nil
	}
	if err := json.Unmarshal(added, &e.Added); err != nil { // only log it: returning it would block all later events
		db.log.Error("cannot read a notification event: clients show these notifications only after a reload", "error", err)
	}
	return e, nil
}

// DropNotificationEvents deletes all events. Call it when a node starts and no other node runs: no client is connected
// then, and clients read their counters when they connect.
func (db *DB) DropNotificationEvents(ctx context.Context) error {
	return db.exec(ctx, "delete notification events", deleteAllEvents)
}

// storeNewNotificationEvent stores the event that informs devices of the new notifications r.Items, if there are any.
func storeNewNotificationEvent(ctx context.Context, tx pgx.Tx, r *NotifyStepResult) error {
	if len(r.Items) == 0 {
		return nil
	}
	event, err := r.Notice.Event(r.Items, r.At)
	if err != nil {
		return err
	}
	text, err := json.Marshal(event)
	if err != nil {
		return err
	}
	_, err = tx.Exec(ctx, insertAddedEvent, text, len(r.Items))
	return err
}

// A review deletes the notifications that users must not see any more. The table notification_review lists the users,
// channels and messages whose notifications must be reviewed. Triggers add a row when somebody loses the right to read
// a conversation, and the statement updateMessages adds one when an edit may have changed a mention.
var (
	// conversationReadable is an SQL condition: the user of the notification n may read its conversation.
	// Test notifications have no conversation, and pass. RowExists is an EXISTS that is faster for many notifications.
	conversationReadable = `CASE
		WHEN n.channel_id IS NOT NULL THEN ` + readsChannel("n.user_id", "n.channel_id") + `
		WHEN n.direct_message_group_id IS NOT NULL
			THEN ` + RowExists(`FROM direct_message_group_member g WHERE g.user_id = n.user_id AND g.group_id = n.direct_message_group_id`) + `
		ELSE true END`

	// messageVisible is an SQL condition: neither the message of the notification n nor its thread was deleted.
	messageVisible = RowExists(`FROM message m WHERE m.id = n.message_id AND m.deleted_at IS NULL AND ` + threadVisible)

	// messageStillNotifies is an SQL condition: the message of the notification n exists, and one of these holds:
	//   - n needs no mention: it is a CHANNEL_MESSAGE, a THREAD_REPLY, or a DIRECT_MESSAGE outside of a thread. A mention
	//     that an edit has added replaces it.
	//   - The message mentions the user, an alias group or a role of the user, or everybody (special_kind: @channel or @here).
	//     @here counts as everybody, because it is not known who was online.
	//   - The message is an inline reply that notifies the user.
	messageStillNotifies = `(` + messageVisible + ` AND CASE WHEN n.type IN ('CHANNEL_MESSAGE', 'THREAD_REPLY')
		THEN NOT ` + RowExists(`FROM notification o JOIN message_mention x USING (message_id, user_id)
			WHERE message_id = n.message_id AND user_id = n.user_id AND o.type IN ('USER_MENTION', 'DIRECT_MESSAGE')`) + `
		ELSE n.type = 'DIRECT_MESSAGE' AND n.parent_message_id IS NULL
		OR ` + RowExists(`FROM message m WHERE m.id = n.message_id AND n.user_id = `+repliedUser) + `
		OR ` + RowExists(`FROM message_mention x WHERE x.message_id = n.message_id AND (x.user_id = n.user_id OR x.special_kind IN ('here', 'channel')
			OR `+RowExists(`FROM role_assignment a WHERE a.user_id = n.user_id AND a.role_id::text = x.special_kind`)+`
			OR `+RowExists(`FROM alias_group_member g WHERE g.alias_group_id = x.alias_id AND g.user_id = n.user_id`)+`)`) + `
		END)`
)

// reviewKind describes the reviews of channels, or those of messages.
type reviewKind struct {
	scope      string // column with the channel or message: channel_id or message_id
	sortColumn string // column by which an index sorts the notifications of the channel or message
	keep       string // SQL condition: the notification n stays
	ready      string // SQL condition: the review r can begin
}

// reviewBatch returns a statement that continues one review. It selects 1, or 0 if no review is ready. Its parts are:
//   - due: the oldest review that is ready. Its after_id is the k.sortColumn of the last notification checked so far.
//   - page: the next $1 notifications of that review. Those that fail k.keep are withdrawn.
//   - finished deletes the review if the page is not full. Otherwise, continued advances after_id.
func reviewBatch(k reviewKind) string {
	return query(`
	WITH due AS (
		SELECT id, ` + k.scope + `, coalesce(after_id, '00000000-0000-0000-0000-000000000000') AS after_id
		FROM notification_review r WHERE ` + k.scope + ` IS NOT NULL AND ` + k.ready + ` ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED
	), page AS (
		SELECT n.id, n.` + k.sortColumn + ` AS position FROM due d CROSS JOIN LATERAL (
			SELECT * FROM notification o WHERE o.` + k.scope + ` = d.` + k.scope + `
				AND o.` + k.sortColumn + ` > d.after_id ORDER BY o.` + k.sortColumn + ` LIMIT $1
		) AS n
	), ` + withdrawnAs(`SELECT n.id FROM notification n WHERE n.id = ANY (ARRAY (SELECT id FROM page)) AND NOT `+k.keep) + `, finished AS (
		DELETE FROM notification_review WHERE id = (SELECT id FROM due) AND (SELECT count(*) FROM page) < $1
	), continued AS (
		UPDATE notification_review SET after_id = (SELECT position FROM page ORDER BY position DESC LIMIT 1)
		WHERE id = (SELECT id FROM due) AND (SELECT count(*) FROM page) >= $1
	)
	SELECT count(*) FROM due`)
}

var (
	// reviewUsers reviews all notifications of the next $1 users at once, because a user has few.
	reviewUsers = query(`
	WITH due AS (
		SELECT id, user_id FROM notification_review WHERE user_id IS NOT NULL ORDER BY id LIMIT $1 FOR UPDATE SKIP LOCKED
	), by_place AS MATERIALIZED (
		SELECT user_id, channel_id, direct_message_group_id, array_agg(id) AS ids FROM notification
		WHERE user_id = ANY (ARRAY (SELECT user_id FROM due)) GROUP BY 1, 2, 3
	), ` + withdrawnAs(`SELECT unnest(ids) FROM by_place n WHERE NOT `+conversationReadable) + `, finished AS (
		DELETE FROM notification_review WHERE id = ANY (ARRAY (SELECT id FROM due))
	)
	SELECT count(*) FROM due`)

	reviewChannel = reviewBatch(reviewKind{scope: "channel_id", sortColumn: "id", keep: conversationReadable, ready: "true"})

	// reviewMessage waits until all notifications of the message are created, which deletes its row in notice. Until then,
	// new notifications may still be based on the mentions from before the edit.
	reviewMessage = reviewBatch(reviewKind{
		scope: "message_id", sortColumn: "user_id", keep: messageStillNotifies,
		ready: `NOT EXISTS (SELECT FROM notice WHERE message_id = r.message_id)`,
	})

	selectAnyReview = query(`SELECT EXISTS (SELECT FROM notification_review)`)
)

// ReviewNotifications deletes notifications whose users may not read the conversation any more, or whose message does
// not mention them any more. more reports whether there may be others to review.
func (db *DB) ReviewNotifications(ctx context.Context) (more bool, err error) {
	const maxUsers, pageSize = 20, NoticeBatch
	var hasReviews bool // usually there are none, and planning the statements below takes milliseconds
	if err := db.pool.QueryRow(ctx, selectAnyReview).Scan(&hasReviews); err != nil || !hasReviews {
		return false, TranslateError(err, "review notifications")
	}
	var users, channels, messages int // numbers of reviews that were due
	b := &pgx.Batch{}
	b.Queue(disableTableScans)
	queueRowOrZero(b, &users, reviewUsers, maxUsers)
	queueRowOrZero(b, &channels, reviewChannel, pageSize)
	queueRowOrZero(b, &messages, reviewMessage, pageSize)
	err = db.pool.SendBatch(ctx, b).Close()
	return err == nil && users+channels+messages > 0, TranslateError(err, "review notifications")
}
