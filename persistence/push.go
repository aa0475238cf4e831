package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const subscriptionColumns = `s.id, s.user_id, s.endpoint, s.keys ->> 'p256dh', s.keys ->> 'auth', s.user_agent, s.created_at, s.updated_at`

// recipientColumns are those of a Recipient, from the subscription s and the notification settings t, which may be missing.
var recipientColumns = subscriptionColumns + `, coalesce(t.do_not_disturb, false), t.dnd_start_time, t.dnd_end_time, t.time_zone,
	` + languageOf("s.user_id", "''")

// acceptsPushes returns an SQL condition: a user has neither the availability "do not disturb", nor muted the community,
// the channel or the group. All arguments are SQL text.
func acceptsPushes(user, community, channel, group string) string {
	return `NOT (` + RowExists(`FROM app_user busy WHERE busy.id = `+user+` AND busy.availability = 'dnd'`) + `
		OR ` + hasMuted(user, community, channel) + ` OR ` + hasMutedGroup(user, group) + `)`
}

var (
	// agreeVAPID stores the instance's keys for push services (type VAPID), unless it has some. It keeps an existing subject.
	agreeVAPID = query(`
		UPDATE instance_settings SET vapid_public_key = $1, vapid_private_key = $2, vapid_subject = coalesce(vapid_subject, nullif($3, ''))
		WHERE vapid_public_key IS NULL OR vapid_private_key IS NULL`)
	selectVAPID = query(`SELECT vapid_public_key, vapid_private_key, coalesce(vapid_subject, '') FROM instance_settings
		WHERE vapid_public_key IS NOT NULL AND vapid_private_key IS NOT NULL`)

	// upsertSubscription stores a subscription unless the session $8 has ended. First lock the user's row in the same
	// transaction (lockAccountShared): otherwise the session could end concurrently, and the subscription would outlive it.
	upsertSubscription = query(`
		INSERT INTO push_subscription (id, user_id, endpoint, keys, user_agent, created_at, updated_at, session_id)
		SELECT $1, u.id, $3, jsonb_build_object('p256dh', $4::text, 'auth', $5::text), $6, $7, $7, $8
		FROM app_user u WHERE u.id = $2 AND NOT EXISTS (SELECT FROM revoked_token WHERE id = $8 AND user_id = $2)
		ON CONFLICT (endpoint) DO UPDATE SET user_id = excluded.user_id, keys = excluded.keys, user_agent = excluded.user_agent,
			updated_at = excluded.updated_at, session_id = excluded.session_id
		RETURNING id`)

	// trimSubscriptions deletes the subscriptions of a user except for the $2 that were updated last.
	trimSubscriptions = query(`
		DELETE FROM push_subscription WHERE id IN (
			SELECT id FROM push_subscription WHERE user_id = $1 ORDER BY updated_at DESC, id DESC OFFSET $2)`)

	deleteSubscription     = query(`DELETE FROM push_subscription WHERE endpoint = $1 AND user_id = $2`)
	deleteDeadSubscription = query(`DELETE FROM push_subscription WHERE id = $1 AND endpoint = $2`)

	// These delete a user's subscriptions when sessions end: those of the sessions $2, or those of all sessions except $2.
	endSubscriptions      = query(`DELETE FROM push_subscription WHERE user_id = $1 AND session_id = ANY ($2::uuid[])`)
	endOtherSubscriptions = query(`DELETE FROM push_subscription WHERE user_id = $1 AND session_id IS DISTINCT FROM $2`)

	// sweepSubscriptions deletes the subscriptions of expired sessions, so it must run before sweepRefreshTokens. Those that
	// have outlasted a logout, or were imported, end with the user's last session.
	sweepSubscriptions = query(`
		DELETE FROM push_subscription s USING refresh_token expired
		WHERE expired.user_id = s.user_id AND expired.expires_at < $1 AND NOT EXISTS (
			SELECT FROM refresh_token live WHERE live.user_id = s.user_id AND live.expires_at >= $1
				AND (live.family_id = s.session_id OR expired.family_id IS DISTINCT FROM s.session_id))`)

	// sweepAbandoned deletes the subscriptions of users who have no session, and have been away for protocol.RefreshLifetime.
	// Until then, they may have logged out and still need theirs: see LogOut.
	sweepAbandoned = query(`
		DELETE FROM push_subscription s USING app_user u
		WHERE u.id = s.user_id AND s.session_id IS NOT NULL AND greatest(u.last_seen, s.updated_at) < $1::timestamptz - interval '30 days'
			AND NOT EXISTS (SELECT FROM refresh_token WHERE user_id = u.id)`)

	selectSubscriptions = query(`SELECT ` + subscriptionColumns + `
		FROM push_subscription s WHERE s.user_id = $1 ORDER BY s.created_at, s.id`)

	selectSubscriptionsByID = query(`SELECT ` + subscriptionColumns + ` FROM push_subscription s WHERE s.id = ANY ($1)`)

	selectFriendRequestRecipients = query(`
		SELECT a.id, a.username, a.display_name, a.avatar_file_id, f.created_at, ` + recipientColumns + `
		FROM friendship f JOIN app_user a ON a.id = f.user_a_id
		JOIN app_user u ON u.id = f.user_b_id AND NOT u.banned AND u.leaving_at IS NULL
		JOIN push_subscription s ON s.user_id = u.id LEFT JOIN user_notification_settings t ON t.user_id = u.id
		WHERE f.id = $1 AND f.status = 'PENDING' AND coalesce(t.friend_request_notifications, true)
			AND ` + acceptsPushes("u.id", "NULL::uuid", "NULL::uuid", "NULL::uuid"))

	// selectCallRecipients returns the subscriptions of the members of the group $1.
	selectCallRecipients = query(`
		SELECT ` + isGroupDM("$1") + `, ` + recipientColumns + `
		FROM direct_message_group_member g JOIN push_subscription s ON s.user_id = g.user_id
		LEFT JOIN user_notification_settings t ON t.user_id = g.user_id
		WHERE g.group_id = $1 AND ` + acceptsPushes("g.user_id", "NULL::uuid", "NULL::uuid", "NULL::uuid"))

	selectRecipients = query(`
		SELECT ` + recipientColumns + ` FROM push_subscription s LEFT JOIN user_notification_settings t ON t.user_id = s.user_id
		WHERE s.user_id = ANY ($1) AND ` + acceptsPushes("s.user_id", "NULL::uuid", "NULL::uuid", "NULL::uuid"))
)

// VAPID has the key pair by which the push services of browsers identify this instance (RFC 8292).
type VAPID struct {
	PublicKey, PrivateKey string // of a P-256 key, as base64url: the uncompressed point, and the secret number
	Subject               string // contact of the operator; empty: none is stored
}

// AgreeVAPID stores the offered keys if there are none, and returns the stored ones. So all nodes use the same keys.
func (db *DB) AgreeVAPID(ctx context.Context, offered VAPID) (stored VAPID, err error) {
	b := &pgx.Batch{}
	b.Queue(EnsureSettings, protocol.NewRandomID[protocol.AnyID]()) // creates the row of instance_settings if it is missing
	b.Queue(agreeVAPID, offered.PublicKey, offered.PrivateKey, offered.Subject)
	queueRowOrZero(b, &stored, selectVAPID)
	err = db.pool.SendBatch(ctx, b).Close()
	return stored, TranslateError(err, "store VAPID keys")
}

// VAPID reads the stored keys. It returns the zero value if there are none.
func (db *DB) VAPID(ctx context.Context) (VAPID, error) {
	return readRowOrZero(ctx, db, "read VAPID keys", scanStruct[VAPID], selectVAPID)
}

// PushSubscriptions lists the push subscriptions of a user.
func (db *DB) PushSubscriptions(ctx context.Context, user protocol.UserID) ([]protocol.PushSubscription, error) {
	return listRows(ctx, db, "list push subscriptions of "+user.String(), scanStruct[protocol.PushSubscription], selectSubscriptions, user)
}

// PushSubscriptionsByID reads those of some subscriptions that still exist.
func (db *DB) PushSubscriptionsByID(ctx context.Context, ids []protocol.AnyID) ([]protocol.PushSubscription, error) {
	return listRows(ctx, db, "read push subscriptions", scanStruct[protocol.PushSubscription], selectSubscriptionsByID, ids)
}

// SubscribeToPushes stores a push subscription for a login session of the user. If the browser (s.Endpoint) was
// subscribed for another user, it replaces that subscription. If the user has more than protocol.MaxSubscriptions, it
// deletes those that were updated longest ago. It returns ErrUnauthorized if the session has ended.
func (db *DB) SubscribeToPushes(ctx context.Context, user protocol.UserID, session protocol.SessionID, s protocol.Subscribe, at protocol.Instant) error {
	b := &pgx.Batch{} // Postgres runs a batch as one transaction
	b.Queue(lockAccountShared, user)
	b.Queue(upsertSubscription, protocol.NewRandomID[protocol.AnyID](), user, s.Endpoint, s.Keys.P256DH, s.Keys.Auth, s.UserAgent, at, session).
		QueryRow(func(row pgx.Row) error { return row.Scan(nil) }) // ignores the id; ErrNoRows if nothing was stored
	b.Queue(trimSubscriptions, user, protocol.MaxSubscriptions)
	err := db.pool.SendBatch(ctx, b).Close()
	return TranslateError(replaceNoRows(err, protocol.ErrUnauthorized), "store push subscription")
}

// UnsubscribeFromPushes deletes a subscription of the user, if there is one with this endpoint.
func (db *DB) UnsubscribeFromPushes(ctx context.Context, user protocol.UserID, endpoint string) error {
	return db.exec(ctx, "delete push subscription", deleteSubscription, endpoint, user)
}

// DropSubscription deletes a subscription whose endpoint the push service has reported as invalid.
func (db *DB) DropSubscription(ctx context.Context, id protocol.AnyID, endpoint string) error {
	return db.exec(ctx, "delete push subscription", deleteDeadSubscription, id, endpoint)
}

// Recipient is a browser that receives pushes, with the settings of its user.
type Recipient struct {
	Subscription protocol.PushSubscription

	// The user's setting "do not disturb". DNDStart and DNDEnd are its daily start and end; nil: it lasts all day.
	DoNotDisturb     bool
	DNDStart, DNDEnd *string
	TimeZone         *string

	Language string // a tag; may be empty
}

// CallRecipient is a browser to ring.
type CallRecipient struct {
	IsGroupDM bool
	Recipient
}

// CallRecipients lists the browsers that may be notified when a user starts a call: those that a direct message would reach.
func (db *DB) CallRecipients(ctx context.Context, group protocol.GroupID, caller protocol.UserID) ([]CallRecipient, error) {
	list, err := listRows(ctx, db, "list recipients of a call", scanStruct[CallRecipient], selectCallRecipients, group)
	if err != nil || len(list) == 0 {
		return nil, err
	}
	asked := audience{Author: caller}
	for i := range list {
		asked.Users = append(asked.Users, list[i].Subscription.UserID)
	}
	isNotified, err := db.notifiedAs(ctx, protocol.NoticeDirectMessage, protocol.Place{Group: group}, asked)
	return slices.DeleteFunc(list, func(r CallRecipient) bool { return !isNotified[r.Subscription.UserID] }), err
}

// FriendRequestRecipient is a browser to notify of a friend request.
type FriendRequestRecipient struct {
	Sender protocol.Author
	SentAt protocol.Instant
	Recipient
}

// FriendRequestRecipients lists the browsers that may be notified of a friend request. There are none unless it's pending.
func (db *DB) FriendRequestRecipients(ctx context.Context, id protocol.FriendshipID) ([]FriendRequestRecipient, error) {
	return listRows(ctx, db, "list recipients of a friend request", scanStruct[FriendRequestRecipient], selectFriendRequestRecipients, id)
}

// Recipients lists the browsers of users, unless their availability is "do not disturb".
func (db *DB) Recipients(ctx context.Context, users []protocol.UserID) ([]Recipient, error) {
	return listRows(ctx, db, "list recipients of pushes", scanStruct[Recipient], selectRecipients, users)
}
