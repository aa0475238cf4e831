package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// The values of ShownPush.Kind. The first two are also what the Android app calls the scope of a read.
const (
	ShownChannel       = "channel"
	ShownDirectMessage = "directMessage"
	ShownFriendRequest = "friendRequest"
)

// ShownPush is what a phone shows about one conversation or friend request.
type ShownPush struct {
	Subscription protocol.AnyID
	Subject      protocol.AnyID // the channel, group or friendship
	Kind         string
	SentAt       protocol.Instant
	Notification *protocol.AnyID
	AlertSeq     int64 // of the message, if the notification is an alert
}

// ClearedPush is a ShownPush that its phone must remove.
type ClearedPush struct {
	Subject protocol.AnyID
	Kind    string
	SentAt  protocol.Instant // of the newest notification
	Recipient
}

// pushedAlertsOf returns an SQL expression for UserRows.PushedAlerts. Of equal keys, the last one stays.
func pushedAlertsOf(user string) string {
	return `(SELECT jsonb_object_agg(p.subject_id, p.alert_seq ORDER BY p.alert_seq) FROM push_subscription s,
		LATERAL (SELECT * FROM shown_push WHERE subscription_id = s.id AND alert_seq > 0 OFFSET 0) AS p WHERE s.user_id = ` + user + `)`
}

// hasShownPushes returns an SQL condition on an array of users, which may be null.
func hasShownPushes(users string) string {
	return RowExists(`FROM push_subscription s WHERE s.user_id = ANY (` + users + `)
		AND ` + RowExists(`FROM shown_push p WHERE p.subscription_id = s.id`))
}

// takeShownPushes returns a statement that deletes the rows p that meet a condition, and selects them as ClearedPush.
func takeShownPushes(condition string) string {
	return query(`
		WITH taken AS (
			DELETE FROM shown_push p USING push_subscription s WHERE s.id = p.subscription_id AND ` + condition + ` RETURNING p.*
		)
		SELECT p.subject_id, p.kind, p.sent_at, ` + recipientColumns + ` FROM taken p
		JOIN push_subscription s ON s.id = p.subscription_id LEFT JOIN user_notification_settings t ON t.user_id = s.user_id`)
}

var (
	upsertShownPush = query(`
		INSERT INTO shown_push AS p (subscription_id, subject_id, kind, sent_at, notification_id, alert_seq)
		SELECT id, $2, $3, $4, $5, $6 FROM push_subscription WHERE id = $1 FOR KEY SHARE
		ON CONFLICT (subscription_id, subject_id) DO UPDATE SET
			sent_at = greatest(p.sent_at, excluded.sent_at), alert_seq = greatest(p.alert_seq, excluded.alert_seq),
			notification_id = CASE WHEN excluded.sent_at >= p.sent_at THEN excluded.notification_id ELSE p.notification_id END`)

	readShownAlerts = query(`
		UPDATE shown_push p SET alert_seq = 0 FROM push_subscription s
		WHERE s.id = p.subscription_id AND s.user_id = $1 AND p.subject_id = $2 AND p.alert_seq BETWEEN 1 AND $3`)

	// takeReadPushes takes the conversations of the users $1 in which all is read. Of the replies in threads only the newest push
	// counts, because an old one often stays unread forever.
	takeReadPushes = takeShownPushes(`s.user_id = ANY ($1) AND p.kind <> '` + ShownFriendRequest + `' AND p.alert_seq = 0
		AND NOT ` + RowExists(`FROM notification n WHERE n.user_id = s.user_id AND NOT n.read AND NOT n.dismissed
			AND p.subject_id IN (n.channel_id, n.direct_message_group_id) AND n.created_at <= p.sent_at
			AND (n.parent_message_id IS NULL OR n.id = p.notification_id)`))

	takeEndedRequestPushes = takeShownPushes(`p.subject_id = $1 AND p.kind = '` + ShownFriendRequest + `'
		AND NOT EXISTS (SELECT FROM friendship WHERE id = $1 AND status = 'PENDING')`)

	sweepShownPushes = query(`DELETE FROM shown_push WHERE sent_at < $1::timestamptz - interval '30 days'`)
)

// StoreShownPush records a push, unless its subscription is gone.
func (db *DB) StoreShownPush(ctx context.Context, p ShownPush) error {
	return db.exec(ctx, "record a push", upsertShownPush, p.Subscription, p.Subject, p.Kind, p.SentAt, p.Notification, p.AlertSeq)
}

// ReadShownAlerts records that a user has read a channel up to an alert. The read receipt may not be stored yet.
func (db *DB) ReadShownAlerts(ctx context.Context, upTo protocol.PushedAlert) error {
	return db.exec(ctx, "mark pushed alerts as read", readShownAlerts, upTo.User, upTo.Channel, upTo.Seq)
}

// TakeReadPushes returns and forgets what the phones of users show about conversations that they have read.
func (db *DB) TakeReadPushes(ctx context.Context, users []protocol.UserID) ([]ClearedPush, error) {
	return listRows(ctx, db, "look for pushes to clear", scanStruct[ClearedPush], takeReadPushes, users)
}

// TakeEndedRequestPushes is TakeReadPushes for a friend request, if it's no longer pending.
func (db *DB) TakeEndedRequestPushes(ctx context.Context, id protocol.FriendshipID) ([]ClearedPush, error) {
	return listRows(ctx, db, "look for pushes to withdraw", scanStruct[ClearedPush], takeEndedRequestPushes, id)
}
