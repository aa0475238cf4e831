package persistence

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// The jobs of package jobs that SQL enqueues. Their arguments are a Push and an AlertPush.
const (
	PushQueue  = "push"
	PushKind   = "push.deliver"
	AlertQueue = "alert"
	AlertKind  = "alert.deliver"
)

// enqueuePushes returns a query that enqueues a Push for each subscription of the users of some notifications.
func enqueuePushes(notifications string) string {
	return `SELECT enqueue_push('` + PushQueue + `', '` + PushKind + `', jsonb_build_object('n', n.id, 's', s.id)) AS queue
		FROM ` + notifications + ` n, LATERAL (SELECT id FROM push_subscription WHERE user_id = n.user_id OFFSET 0) AS s WHERE NOT n.read`
}

// isGroupDM returns an SQL condition: a conversation is a group DM. id may be null.
func isGroupDM(id string) string {
	return RowExists(`FROM direct_message_group dm WHERE dm.id = ` + id + ` AND dm.is_group`)
}

var (
	// announceJobs sends the notification for which the job queue listens.
	announceJobs = query(`
		SELECT pg_notify('` + JobSchema + `.river_insert', json_build_object('queue', queue)::text)
		FROM unnest($1::text[]) AS queue, set_config('synchronous_commit', 'off', true)`)

	// selectDelivery returns a Delivery of the notification $1 to the subscription $2, if the user may still read it. One that has
	// waited gives way to a later one, which it would replace.
	selectDelivery = query(`
		WITH readable AS (
			SELECT n.id AS id, n.user_id AS user_id, n.type, n.channel_id, n.direct_message_group_id, c.community_id, c.name,
				a.username, coalesce(` + nicknameOf("a.id", "c.community_id") + `, a.display_name) AS display_name,
				m.spans, ` + describedExtra + ` AS extra, ` + attachmentList + ` AS files, n.created_at, m.id AS message_id,
				m.parent_message_id, ` + repliedUser + ` AS replied_id, 0::bigint AS alert_seq, a.id AS author_id, a.avatar_file_id,
				(SELECT name FROM direct_message_group WHERE id = n.direct_message_group_id AND is_group) AS group_name
			FROM notification n CROSS JOIN LATERAL ` + senderOf("n.author_id", "n.message_id") + ` AS a
			LEFT JOIN channel c ON c.id = n.channel_id AND c.deleted_at IS NULL
			LEFT JOIN message m ON m.id = n.message_id AND m.deleted_at IS NULL AND ` + threadVisible + `
			WHERE n.id = $1 AND NOT n.read AND NOT n.dismissed AND (n.message_id IS NULL OR (m.id IS NOT NULL
				AND ` + conversationReadable + `))
				AND NOT ` + RowExists(`FROM user_block b WHERE b.blocker_id = n.user_id AND b.blocked_id = n.author_id`) + `
				AND (n.created_at > now() - interval '10 seconds' OR NOT ` + RowExists(`FROM notification later
					WHERE later.user_id = n.user_id AND later.created_at > n.created_at AND later.type = n.type AND NOT later.read
						AND NOT later.dismissed AND (later.channel_id = n.channel_id
							OR later.direct_message_group_id = n.direct_message_group_id)`) + `)
		)
		SELECT n.*, ` + isGroupDM("n.direct_message_group_id") + `, ` + recipientColumns + `
		FROM readable n JOIN push_subscription s ON s.id = $2 AND s.user_id = n.user_id
		LEFT JOIN user_notification_settings t ON t.user_id = n.user_id
		WHERE ` + acceptsPushes("n.user_id", "n.community_id", "n.channel_id", "n.direct_message_group_id"))

	// selectAlertDeliveries is selectDelivery for the members who may have an unread alert about the message $1. A retry has
	// the subscriptions $2, and gives way to a later message.
	selectAlertDeliveries = query(`
		SELECT NULL::uuid, s.user_id, 'CHANNEL_MESSAGE', c.id, NULL::uuid, c.community_id, c.name,
			a.username, coalesce(` + nicknameOf("a.id", "c.community_id") + `, a.display_name), m.spans,
			` + describedExtra + `, ` + attachmentList + `, m.sent_at, m.id,
			NULL::uuid, NULL::uuid, m.seq, a.id, a.avatar_file_id, NULL::text, false, ` + recipientColumns + `
		FROM message m
		CROSS JOIN LATERAL (SELECT id, community_id, name FROM channel c
			WHERE c.id = m.channel_id AND ` + defaultLevel + ` = 'all' OFFSET 0) AS c
		CROSS JOIN LATERAL ` + senderOf("m.author_id", "m.id") + ` AS a
		JOIN membership member ON member.community_id = c.community_id
		CROSS JOIN LATERAL (SELECT * FROM push_subscription
			WHERE user_id = member.user_id AND coalesce(id = ANY ($2::uuid[]), true) OFFSET 0) AS s
		LEFT JOIN user_notification_settings t ON t.user_id = s.user_id
		WHERE m.id = $1 AND m.deleted_at IS NULL
			AND NOT ` + RowExists(`FROM read_receipt r
				WHERE r.user_id = s.user_id AND r.channel_id = c.id AND r.last_read_seq >= m.seq`) + `
			AND ` + acceptsPushes("s.user_id", "c.community_id", "c.id", "NULL::uuid") + `
			AND ($2::uuid[] IS NULL OR NOT ` + RowExists(`FROM message later WHERE later.channel_id = m.channel_id AND later.seq > m.seq
				AND later.parent_message_id IS NULL AND later.deleted_at IS NULL AND later.extra IS NULL`) + `)`)
)

// AnnounceJobs wakes the workers of the queues to which SQL has added jobs, or else they poll. It doesn't block. A NOTIFY in the
// transaction itself would make the commits of all nodes wait for each other.
func (db *DB) AnnounceJobs(queues ...string) {
	for _, queue := range queues {
		go func() { _, _, _ = db.jobAnnouncements(context.Background(), queue) }()
	}
}

func (db *DB) announceJobs(ctx context.Context, queues []string) (map[string]struct{}, error) {
	_, err := db.pool.Exec(ctx, announceJobs, queues)
	return nil, err
}

// Delivery is a notification that must be sent to one push subscription.
type Delivery struct {
	ID                protocol.AnyID // of the notification
	User              protocol.UserID
	Type              string
	Channel           *protocol.ChannelID
	Group             *protocol.GroupID
	Community         *protocol.CommunityID
	ChannelName       *string
	AuthorName        string  // username
	AuthorDisplayName *string // or the nickname in the community
	Spans             []byte  // JSON; nil if Message is nil
	Extra             *protocol.MessageExtra
	Files             []protocol.Attachment
	At                protocol.Instant
	Message           *protocol.MessageID // nil: the notification has no message, such as a test notification
	Parent            *protocol.MessageID // of a reply in a thread
	RepliedUser       *protocol.UserID    // see protocol.Message.RepliedUser
	AlertSeq          int64               // of the message, if the notification is an alert
	AuthorID          protocol.UserID
	AuthorAvatar      *protocol.FileID
	GroupName         *string
	IsGroupDM         bool
	Recipient
}

// PushDelivery reads everything that a delivery needs. It returns nil if the user has read or dismissed the notification or
// lost access to the message, if the notification, the message or the subscription was deleted, or if the user wants no
// pushes from there now.
func (db *DB) PushDelivery(ctx context.Context, notification, subscription protocol.AnyID) (*Delivery, error) {
	return readRowOrNil(ctx, db, "read delivery", scanStruct[Delivery], selectDelivery, notification, subscription)
}

// AlertPush identifies the deliveries of a message's alerts; see protocol.AlertID.
type AlertPush struct {
	Message       protocol.MessageID `json:"m"`
	Subscriptions []protocol.AnyID   `json:"s,omitempty"` // nil: all
}

// AlertDeliveries is PushDelivery for an AlertPush.
func (db *DB) AlertDeliveries(ctx context.Context, push AlertPush) (list []Delivery, err error) {
	b := &pgx.Batch{}
	b.Queue(useGenericIndexPlan)
	queueList(b, &list, scanStruct[Delivery], selectAlertDeliveries, push.Message, push.Subscriptions)
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil || len(list) == 0 {
		return nil, TranslateError(err, "read deliveries of alerts")
	}
	asked := audience{Author: list[0].AuthorID, Message: push.Message}
	for i := range list {
		list[i].ID = protocol.AlertID(push.Message, list[i].User)
		asked.Users = append(asked.Users, list[i].User)
	}
	isAlerted, err := db.notifiedAs(ctx, rules.Alert, protocol.InChannel(*list[0].Channel), asked)
	return slices.DeleteFunc(list, func(d Delivery) bool { return !isAlerted[d.User] }), err
}

// Push identifies a delivery: a notification and the subscription that must receive it.
type Push struct {
	Notification protocol.AnyID `json:"n"`
	Subscription protocol.AnyID `json:"s"`
}

// RetryLaterError means that a delivery was not tried yet, and must be tried once the duration After has passed.
type RetryLaterError struct{ After time.Duration }

func (e *RetryLaterError) Error() string { return fmt.Sprintf("to be delivered in %s", e.After) }
