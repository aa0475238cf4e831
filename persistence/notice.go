package persistence

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// NoticeBatch is how many users one call of NotifyStep handles. One message can notify 100,000 users, so they are handled
// in batches, in the order of their IDs. Between two batches, NotifyStep handles other messages.
const NoticeBatch = 1000

// Notice is a row of the table notice, with what NotifyStep needs to know about its message.
type Notice struct {
	Message protocol.MessageID
	After   *protocol.UserID // the last user of the previous batch; nil: this is the first batch
	Pass    broadcastPass
	In      protocol.Place
	Parent  *protocol.MessageID // the message to which this one replies; nil: it is not a reply
	Author  *protocol.UserID    // nil: a webhook, or the account was deleted
	Seq     int64
	Spans   []byte // JSON
	Files   []protocol.Attachment
	Deleted bool // nobody is notified, because the message, its thread, its author or its channel was deleted

	Community      protocol.CommunityID
	ChannelName    *string
	ThreadName     *string
	Private        bool // the channel is private
	ViewOverridden bool // overrides decide who sees the channel
	AuthorProfile  protocol.Author
	AuthorNickname *string

	MentionedUsers   []protocol.UserID // with the user whom an inline reply notifies
	MentionedAliases []protocol.AnyID  // alias groups
	MentionedRoles   []protocol.RoleID
	MentionsHere     bool // the message mentions @here: all members who are online
	MentionsChannel  bool // the message mentions @channel: all members
	HasLevelAllUsers bool // some users have the notification level "all": every message notifies them
}

// NotifiesOnlyLevelAll reports whether only users with the notification level "all" are notified: the message is in a
// channel, mentions nobody and is not a reply.
func (n *Notice) NotifiesOnlyLevelAll() bool {
	mentions := len(n.MentionedUsers)+len(n.MentionedAliases)+len(n.MentionedRoles) > 0 || n.MentionsHere || n.MentionsChannel
	return n.Parent == nil && n.In.Group.IsZero() && !mentions
}

var (
	// claimNotice returns the oldest notice that was not postponed, and locks it: other nodes skip it until the transaction
	// ends. It adds a millisecond to now(), because Postgres may have rounded the queued_at of a new notice up.
	//
	// The last column (Notice.HasLevelAllUsers) is true if a user has the level "all" for the channel, the community or by default,
	// or if it is the community's default. That level is ignored for replies.
	claimNotice = query(`
		SELECT n.message_id, n.after_user, n.broadcast_pass, m.channel_id, m.direct_message_group_id, m.parent_message_id, m.author_id, m.seq, m.spans,
			` + attachmentList + `,
			m.deleted_at IS NOT NULL OR NOT ` + threadVisible + ` OR a.id IS NULL
				OR (m.channel_id IS NOT NULL AND (c.deleted_at IS NOT NULL OR co.deleted_at IS NOT NULL)) AS deleted,
			c.community_id, c.name, ` + nameOfThread + `, coalesce(` + isGated + `, false), coalesce(c.view_overridden, false),
			a.id, coalesce(a.username, ''), a.display_name, a.avatar_file_id,
			` + nicknameOf("a.id", "c.community_id") + `,
			array_remove(mentions.users || ` + repliedUser + `, NULL), mentions.aliases,
			ARRAY (SELECT r.id FROM role r WHERE mentions.kinds IS NOT NULL AND r.community_id = c.community_id AND r.id::text = ANY (mentions.kinds)),
			coalesce(mentions.here, false), coalesce(mentions.everybody, false),
			m.parent_message_id IS NULL AND m.channel_id IS NOT NULL
				AND (EXISTS (SELECT FROM channel_notification_override o WHERE o.channel_id = m.channel_id AND o.level = 'all')
					OR EXISTS (SELECT FROM membership h WHERE h.community_id = c.community_id AND h.notification_level = 'all')
					OR EXISTS (SELECT FROM user_notification_settings s JOIN membership h ON h.user_id = s.user_id AND h.community_id = c.community_id
						WHERE s.default_channel_level = 'all')
					OR ` + defaultLevelIn("c.community_id") + ` = 'all')
		FROM (
			SELECT message_id, after_user, broadcast_pass FROM notice WHERE queued_at <= now() + interval '1 millisecond'
			ORDER BY queued_at, message_id LIMIT 1 FOR UPDATE SKIP LOCKED
		) AS n
		JOIN ` + messageByID("n.message_id") + `
		LEFT JOIN LATERAL ` + senderOf("m.author_id", "m.id") + ` AS a ON true
		LEFT JOIN channel c ON c.id = m.channel_id
		LEFT JOIN community co ON co.id = c.community_id
		LEFT JOIN LATERAL (
			SELECT array_agg(x.user_id) FILTER (WHERE x.user_id IS NOT NULL) AS users,
				array_agg(g.id) FILTER (WHERE g.community_id = c.community_id) AS aliases,
				array_agg(x.special_kind) FILTER (WHERE x.special_kind IS NOT NULL) AS kinds,
				bool_or(x.special_kind = 'here') AS here, bool_or(x.special_kind = 'channel') AS everybody
			FROM message_mention x LEFT JOIN alias_group g ON g.id = x.alias_id WHERE x.message_id = m.id
				AND m.extra -> 'forwarded' IS NULL -- the mentions in a forward notify no one
		) AS mentions ON true`)

	selectAnyDueNotice = query(`SELECT coalesce(min(queued_at) <= now() + interval '1 millisecond', false) FROM notice`)

	deleteNotice = query(`DELETE FROM notice WHERE message_id = $1`)

	// postponeNotice delays a notice by a minute. It does nothing if another node is already retrying the notice.
	postponeNotice = query(`UPDATE notice SET queued_at = $2::timestamptz + interval '1 minute' WHERE message_id = (
		SELECT message_id FROM notice WHERE message_id = $1 FOR UPDATE SKIP LOCKED)`)

	// sweepNotices deletes notices that still fail after a day. A queued_at in the future shows that a notice has just
	// failed (postponeNotice). Old notices that were never tried stay, because all nodes may have been down for days.
	sweepNotices = query(`
		DELETE FROM notice WHERE message_id IN (
			SELECT n.message_id FROM notice n JOIN message m ON m.id = n.message_id
			WHERE n.queued_at > now() AND n.queued_at > m.sent_at + interval '1 day' LIMIT $1)`)
)

// RowExists returns an SQL condition that means EXISTS (SELECT <from>), but makes Postgres do one index lookup for each user.
// With EXISTS, Postgres would read all members of the community for each batch of users.
func RowExists(from string) string { return `((SELECT true ` + from + ` LIMIT 1) IS NOT NULL)` }

// newNotificationID is an SQL expression: a random ID that begins with the time. So the notifications of one message share
// the pages of two indexes, each of which would otherwise go to the WAL whole.
const newNotificationID = `overlay(gen_random_uuid()::text PLACING to_hex(extract(epoch FROM now())::bigint) FROM 1)::uuid`

// takesNotifications returns an SQL condition: the user is an active person, is not the author, and has not blocked them.
func takesNotifications(user, author string) string {
	return user + ` IS DISTINCT FROM ` + author + `
		AND ` + RowExists(`FROM app_user u WHERE u.id = `+user+` AND NOT u.banned AND u.leaving_at IS NULL AND NOT u.bot`) + `
		AND NOT ` + RowExists(`FROM user_block b WHERE b.blocker_id = `+user+` AND b.blocked_id = `+author)
}

// defaultLevelIn returns an SQL expression: the notification level of a community's members who haven't chosen one.
func defaultLevelIn(community string) string {
	return `coalesce((SELECT 'all' FROM community home WHERE home.id = ` + community + ` AND home.default_notification_level = 'all'
		AND NOT ` + RowExists(`FROM membership crowd WHERE crowd.community_id = home.id
			ORDER BY crowd.user_id OFFSET `+strconv.Itoa(protocol.MaxNotifiedByDefault)) + `), 'mentions')`
}

// levelOf returns an SQL expression: a user's notification level in a channel. In the user's settings, "mentions" is no choice,
// because every account starts with it.
func levelOf(user, channel string) string {
	return `coalesce((SELECT o.level FROM channel_notification_override o WHERE o.user_id = ` + user + ` AND o.channel_id = ` + channel + `),
		(SELECT coalesce(
			(SELECT own.notification_level FROM membership own WHERE own.community_id = place.community_id AND own.user_id = ` + user + `),
			(SELECT nullif(s.default_channel_level, 'mentions') FROM user_notification_settings s WHERE s.user_id = ` + user + `),
			` + defaultLevelIn("place.community_id") + `) FROM channel place WHERE place.id = ` + channel + `), 'mentions')`
}

// notifyStatement returns the statement that makes the notifications of one message for the next batch of users.
// candidates selects the users, and the statement decides which of them to notify. The arguments are:
//
//	$1 message     $2 channel or null   $3 group or null   $4 message to which it replies or null   $5 author
//	$6 community   $7 whether the channel is private
//	$8 mentioned users, also by @here   $9 mentioned alias groups   $10 whether all members are mentioned
//	$11 whether users with the level "all" are notified
//	$12 last user of the previous batch   $13 size of a batch   $14 now   $15 seq of the message
//	$16 whether overrides decide who sees the channel   $17 mentioned roles
//	$18 whether this is the first pass of a broadcast   $19 directly mentioned users   $20 connected users, only for a broadcast
//
// The statement has these steps. OFFSET 0 in a subquery makes Postgres do one index lookup for each user.
//
//	batch      the next candidates
//	decided    the type of notification (NULL: none) for each of them who may be notified of the message. Only this
//	           step decides what is a mention; everything else reads the type
//	added      inserts the notifications, marked as read if the user's read receipt covers the message (never for replies)
//	handled    the number of users in the batch, and the last of them
//	finished   deletes the notice if the batch was not full, and no pass follows
//	continued  otherwise moves the notice to the end of the queue, so that other messages have their turn
//
// The result has a row for each new unread notification: its ID, user and type, whether the user has push
// subscriptions, and whether there may be more users. Without such a notification, the result is one row without an ID.
func notifyStatement(candidates string) string {
	return `
	WITH batch AS (
		SELECT user_id FROM (` + candidates + `) AS candidate ORDER BY user_id LIMIT $13
	), decided AS (
		SELECT p.user_id, CASE
			WHEN $3::uuid IS NOT NULL THEN CASE -- the message is in a group
				WHEN NOT coalesce(s.dm_notifications, true) THEN NULL
				WHEN p.user_id = ANY ($8::uuid[]) THEN 'DIRECT_MESSAGE' -- a mention
				WHEN p.as_follower IS NOT NULL THEN p.as_follower
				WHEN $4::uuid IS NULL AND NOT ` + hasMutedGroup("p.user_id", "$3::uuid") + ` THEN 'DIRECT_MESSAGE' END
			-- From here on, the message is in a channel.
			WHEN coalesce(o.level, own.level, s.default_channel_level) = 'none' THEN p.as_follower
			WHEN p.user_id = ANY ($19::uuid[]) THEN 'USER_MENTION'
			WHEN own.muted THEN p.as_follower
			WHEN NOT own.suppress_everyone AND ($10::boolean OR p.user_id = ANY ($8::uuid[])) THEN 'USER_MENTION'
			WHEN NOT own.suppress_roles AND (
				cardinality($17::uuid[]) > 0 AND ` + RowExists(`FROM role_assignment a WHERE a.user_id = p.user_id AND a.role_id = ANY ($17::uuid[])`) + `
				OR ` + RowExists(`FROM alias_group_member g WHERE g.user_id = p.user_id AND g.alias_group_id = ANY ($9::uuid[])`) + `) THEN 'USER_MENTION'
			WHEN $11::boolean AND $4::uuid IS NULL AND coalesce(o.level, own.level, nullif(s.default_channel_level, 'mentions'),
				` + defaultLevelIn("$6::uuid") + `) = 'all'
				AND NOT ` + RowExists(`FROM app_user u WHERE u.id = p.user_id AND u.placeholder`) + ` THEN 'CHANNEL_MESSAGE'
			ELSE p.as_follower END AS type
		FROM (SELECT user_id, CASE WHEN ` + follows("batch.user_id", "$4::uuid") + ` THEN 'THREAD_REPLY' END AS as_follower FROM batch
			WHERE NOT ` + RowExists(`FROM notification n WHERE n.message_id = $1::uuid AND n.user_id = batch.user_id`) + ` OFFSET 0) AS p
		LEFT JOIN LATERAL (SELECT dm_notifications, default_channel_level FROM user_notification_settings WHERE user_id = p.user_id OFFSET 0) AS s ON true
		LEFT JOIN LATERAL (SELECT level FROM channel_notification_override WHERE user_id = p.user_id AND channel_id = $2::uuid OFFSET 0) AS o ON true
		LEFT JOIN LATERAL (SELECT notification_level AS level, suppress_everyone, suppress_roles, ` + mutedUntil("$2::uuid") + ` > now() AS muted
			FROM membership h WHERE h.user_id = p.user_id AND h.community_id = $6::uuid OFFSET 0) AS own ON true
		WHERE ` + takesNotifications("p.user_id", "$5::uuid") + `
			AND CASE WHEN $3::uuid IS NOT NULL
				THEN ` + RowExists(`FROM direct_message_group_member g WHERE g.group_id = $3::uuid AND g.user_id = p.user_id`) + `
				ELSE ` + RowExists(`FROM channel_permission(p.user_id, 'READ_MESSAGE', $6::uuid, $2::uuid, $7::boolean, $16::boolean)`) + ` END
	), added AS (
		INSERT INTO notification (id, user_id, type, message_id, channel_id, direct_message_group_id, author_id, parent_message_id, created_at, read)
		SELECT ` + newNotificationID + `, user_id, type, $1::uuid, $2::uuid, $3::uuid, $5::uuid, $4::uuid, $14::timestamptz,
			$4::uuid IS NULL AND $15::bigint <= coalesce(
				(SELECT r.last_read_seq FROM read_receipt r WHERE r.user_id = decided.user_id AND r.channel_id = $2::uuid),
				(SELECT r.last_read_seq FROM read_receipt r WHERE r.user_id = decided.user_id AND r.direct_message_group_id = $3::uuid), 0)
		FROM decided WHERE type IS NOT NULL
		ON CONFLICT (message_id, user_id, type) WHERE message_id IS NOT NULL DO NOTHING
		RETURNING id, user_id, type, read
	), handled AS (
		SELECT count(*) AS n, (SELECT user_id FROM batch ORDER BY user_id DESC LIMIT 1) AS last FROM batch
	), finished AS (
		DELETE FROM notice WHERE message_id = $1::uuid AND (SELECT n FROM handled) < $13 AND NOT $18::boolean
	), continued AS (
		UPDATE notice SET after_user = h.last, queued_at = greatest(queued_at, now()) FROM handled h WHERE message_id = $1::uuid AND h.n >= $13
	)
	SELECT a.id, a.user_id, coalesce(a.type, ''), a.id IS NOT NULL AND ` + RowExists(`FROM push_subscription s WHERE s.user_id = a.user_id`) + `, h.n >= $13
	FROM handled h LEFT JOIN added a ON NOT a.read`
}

// nextBatch returns a query for the next $13 user IDs after $12 in a column. tableWhere must be "<table> WHERE <condition>".
func nextBatch(column, tableWhere string) string {
	return `(SELECT ` + column + ` AS user_id FROM ` + tableWhere + `
		AND ` + column + ` > coalesce($12::uuid, '00000000-0000-0000-0000-000000000000') ORDER BY ` + column + ` LIMIT $13)`
}

// nextWithLevelAll is nextBatch for a table of notification levels. It leaves out those who aren't members of the community or
// of the private channel, even the server's owners, who could read it.
func nextWithLevelAll(tableWhere string) string {
	return nextBatch(`user_id`, `(SELECT user_id FROM `+tableWhere+` = 'all') AS chosen WHERE $11::boolean AND CASE WHEN $7::boolean
		THEN `+RowExists(`FROM channel_membership h WHERE h.user_id = chosen.user_id AND h.channel_id = $2`)+`
		ELSE `+RowExists(`FROM membership h WHERE h.user_id = chosen.user_id AND h.community_id = $6`)+` END`)
}

// nextWithDefaultAll is nextBatch for the members whose default level is "all". The index of that level covers the whole server,
// so a place with less than a batch of members looks at these instead.
var nextWithDefaultAll = `(WITH few AS MATERIALIZED (
		SELECT user_id FROM channel_membership WHERE $11::boolean AND $7::boolean AND channel_id = $2
		UNION ALL SELECT user_id FROM membership WHERE $11::boolean AND NOT $7::boolean AND community_id = $6 LIMIT $13
	) ` + nextBatch(`user_id`, `few WHERE (SELECT count(*) FROM few) < $13
		AND (SELECT s.default_channel_level FROM user_notification_settings s WHERE s.user_id = few.user_id) = 'all'`) + `
	UNION ALL ` + nextWithLevelAll(`user_notification_settings WHERE (SELECT count(*) FROM few) >= $13 AND default_channel_level`) + `)`

var (
	notifyCommunity = query(notifyStatement(nextBatch(`user_id`, `membership WHERE community_id = $6`)))
	notifyChannel   = query(notifyStatement(nextBatch(`user_id`, `channel_membership WHERE channel_id = $2`)))
	notifyGroup     = query(notifyStatement(nextBatch(`user_id`, `direct_message_group_member WHERE group_id = $3`)))

	// namedCandidates are the mentioned users, the members of mentioned alias groups, a thread's subscribers, and the
	// users with the level "all". Each has an index, so the size of the community doesn't matter.
	namedCandidates = nextBatch(`id`, `unnest($8::uuid[]) AS n (id) WHERE true`) + `
		UNION SELECT m.user_id FROM unnest($9::uuid[]) AS a (id) CROSS JOIN LATERAL ` + nextBatch(`user_id`, `alias_group_member WHERE alias_group_id = a.id`) + ` AS m
		UNION ` + nextBatch(`user_id`, `thread_subscriber WHERE parent_message_id = $4`) + `
		UNION ` + nextWithLevelAll(`channel_notification_override WHERE channel_id = $2 AND level`) + `
		UNION ` + nextWithLevelAll(`membership WHERE community_id = $6 AND notification_level`) + `
		UNION ` + nextWithLevelAll(`membership WHERE community_id = $6 AND `+defaultLevelIn("$6::uuid")) + `
		UNION ` + nextWithDefaultAll
	notifyNamed = query(notifyStatement(namedCandidates + `
		UNION SELECT m.user_id FROM unnest($17::uuid[]) AS r (id) CROSS JOIN LATERAL ` + nextBatch(`user_id`, `role_assignment WHERE role_id = r.id`) + ` AS m`))
)

// statement returns the fastest statement that finds all users whom the message notifies.
func (n *Notice) statement() string {
	switch {
	case !n.In.Group.IsZero():
		return notifyGroup
	case n.Pass != noBroadcast:
		return notifyPresent
	case !n.MentionsChannel:
		return notifyNamed
	case n.Private:
		return notifyChannel
	default:
		return notifyCommunity
	}
}

// nextOf returns those of some users who can be in the next batch, if they are all candidates. It reorders the list.
func (n *Notice) nextOf(users []protocol.UserID) []protocol.UserID {
	compare := func(a, b protocol.UserID) int { return bytes.Compare(a[:], b[:]) }
	users = slices.DeleteFunc(users, func(u protocol.UserID) bool { return n.After != nil && compare(u, *n.After) <= 0 })
	slices.SortFunc(users, compare)
	users = slices.Compact(users)
	return users[:min(len(users), NoticeBatch)]
}

// NotifyStepResult is the result of NotifyStep.
type NotifyStepResult struct {
	Notice Notice                       // zero: the queue was empty
	Items  []protocol.AddedNotification // the new notifications, without those that are marked as read
	At     protocol.Instant             // when they were made
	More   bool                         // the message has more users to notify
}

// Attendance says who is there for a message in a channel. The lists are in any order, and may repeat users.
type Attendance struct {
	// Online lists the members who appear online, whom @here mentions.
	Online func(context.Context, *Notice) ([]protocol.UserID, error)
	// Connected lists the users whose clients count on events, even if they are invisible or about to resume.
	Connected func(context.Context, *Notice) ([]protocol.UserID, error)
}

// EnqueuePushes adds pushes to the queue for push services, as a part of the transaction.
type EnqueuePushes func(ctx context.Context, tx pgx.Tx, pushes []Push) error

// NotifyStep takes the oldest notice and makes its notifications for up to NoticeBatch users, in one transaction. found is
// false if there is no notice. After an error, the result's Notice.Message says which message failed. The callbacks
// run inside the transaction. If enqueue is nil, no push notifications are sent.
func (db *DB) NotifyStep(ctx context.Context, now protocol.Instant, who Attendance, enqueue EnqueuePushes) (_ NotifyStepResult, found bool, err error) {
	r := NotifyStepResult{At: now}
	var isDue bool // usually no notice is, and planning claimNotice takes milliseconds
	if err := db.pool.QueryRow(ctx, selectAnyDueNotice).Scan(&isDue); err != nil || !isDue {
		return r, false, TranslateError(err, "look for notices")
	}
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		n, err := firstRowOrNil(ctx, tx, scanStruct[Notice], claimNotice)
		if err != nil || n == nil {
			return err
		}
		r.Notice, found = *n, true
		notifiesNobody := n.Deleted || (n.NotifiesOnlyLevelAll() && !n.HasLevelAllUsers)
		if notifiesNobody {
			_, err := tx.Exec(ctx, deleteNotice, n.Message)
			return err
		}
		if err := chooseBroadcast(ctx, tx, &r.Notice); err != nil {
			return err
		}
		toPush, err := notifyBatch(ctx, tx, &r, who)
		if err == nil && !r.More && r.Notice.Pass == firstPass {
			err = storeBroadcast(ctx, tx, &r.Notice)
		}
		if err != nil {
			return err
		}
		if err := storeNewNotificationEvent(ctx, tx, &r); err != nil { // the event informs the users' devices of r.Items
			return err
		}
		if enqueue == nil || len(toPush) == 0 {
			return nil
		}
		return pushNotifications(ctx, tx, toPush, enqueue)
	})
	return r, found, TranslateError(err, "make notifications")
}

// args returns the arguments of n.statement for the next batch.
func (n *Notice) args(ctx context.Context, now protocol.Instant, who Attendance) ([]any, error) {
	mentioned := n.MentionedUsers
	if n.MentionsHere && !n.MentionsChannel && n.In.Group.IsZero() { // in groups all members are notified anyway
		online, err := who.Online(ctx, n)
		if err != nil {
			return nil, fmt.Errorf("find members who are online: %w", err)
		}
		mentioned = n.nextOf(slices.Concat(mentioned, online))
	}
	args := []any{
		n.Message, n.In.Channel, n.In.Group, n.Parent, n.Author, n.Community, n.Private, // $1 to $7
		mentioned, n.MentionedAliases, n.MentionsChannel, n.HasLevelAllUsers, n.After, NoticeBatch, now, n.Seq, n.ViewOverridden, // $8 to $16
		n.MentionedRoles, n.Pass == firstPass, n.MentionedUsers,
	}
	if n.Pass == noBroadcast {
		return args, nil
	}
	connected, err := who.Connected(ctx, n)
	return append(args, n.nextOf(connected)), err
}

// notifyBatch makes the notifications of r.Notice for the next batch of users, and sets r.Items and r.More. It returns the
// notifications whose users have push subscriptions.
func notifyBatch(ctx context.Context, tx pgx.Tx, r *NotifyStepResult, who Attendance) (toPush []protocol.AnyID, err error) {
	args, err := r.Notice.args(ctx, r.At, who)
	if err != nil {
		return nil, err
	}
	rows, _ := tx.Query(ctx, r.Notice.statement(), args...) // ForEachRow returns the error
	var added protocol.AddedNotification
	var hasPush bool
	_, err = pgx.ForEachRow(rows, []any{&added.ID, &added.User, &added.Type, &hasPush, &r.More}, func() error {
		if added.ID.IsZero() { // no new unread notification: the row only carries r.More
			return nil
		}
		r.Items = append(r.Items, added)
		if hasPush {
			toPush = append(toPush, added.ID)
		}
		return nil
	})
	return toPush, err
}

// PushNotification enqueues the pushes of a test notification. NotifyStep enqueues those of messages.
func (db *DB) PushNotification(ctx context.Context, id protocol.AnyID, enqueue EnqueuePushes) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error { return pushNotifications(ctx, tx, []protocol.AnyID{id}, enqueue) })
	return TranslateError(err, "push notification")
}

// pushNotifications enqueues a push for each push subscription of the users who have these notifications.
func pushNotifications(ctx context.Context, tx pgx.Tx, notifications []protocol.AnyID, enqueue EnqueuePushes) error {
	pushes, err := Collect(ctx, tx, scanStruct[Push], selectPushes, notifications)
	if err != nil {
		return err
	}
	return enqueue(ctx, tx, pushes)
}

// PostponeNotice makes NotifyStep ignore a message for a minute. Call it after NotifyStep has failed for this message,
// so that it does not delay other messages.
func (db *DB) PostponeNotice(ctx context.Context, id protocol.MessageID, now protocol.Instant) error {
	return db.exec(ctx, "postpone notice", postponeNotice, id, now)
}

// SweepNotices deletes notices whose notifications still fail after a day. It returns true if there may be more.
func (db *DB) SweepNotices(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	tag, err := db.pool.Exec(ctx, sweepNotices, sweepBatch)
	return tag.RowsAffected() == sweepBatch, TranslateError(err, "sweep notices")
}

// NoticeRow stores a notice, so that NotifyStep makes the notifications of the message later. Enqueue it together with
// the MessageRow: then both are stored in one transaction, and a crash cannot lose only one of them.
type NoticeRow struct {
	Message protocol.MessageID
}

// If insertNotices is retried after the notifications were made, NotifyStep handles the message again but adds no duplicates.
var insertNotices = newStatement(Statement{
	Name:  "insert notices",
	Stage: 3, // after messages and replies
	SQL: `
	INSERT INTO notice (message_id) SELECT DISTINCT m.id FROM unnest($1::uuid[]) AS n (id) JOIN ` + messageByID("n.id") + `
	ON CONFLICT (message_id) DO NOTHING`,
})

// Statement implements Row.
func (*NoticeRow) Statement() *Statement { return insertNotices }

// DeleteNoticesRow deletes the notices of a message and of its replies. If a node is making notifications for one of them,
// the deletion waits for that transaction. Enqueue this row before the DeleteMessageRow or HideMessageRow, so that those rows
// also find and delete the notifications that were just made.
type DeleteNoticesRow struct {
	Message protocol.MessageID
}

// deleteNotices deletes the notices of only the newest 500 replies of a thread. NotifyStep deletes the notices of older
// replies, because it finds that the thread was deleted.
var deleteNotices = newStatement(Statement{
	Name: "end notices",
	SQL: `
	DELETE FROM notice WHERE message_id IN (
		SELECT unnest($1::uuid[]) UNION SELECT r.id FROM unnest($1::uuid[]) AS n (id) CROSS JOIN LATERAL (
			SELECT id FROM message WHERE parent_message_id = n.id ORDER BY seq DESC LIMIT 500) AS r)`,
})

// Statement implements Row.
func (*DeleteNoticesRow) Statement() *Statement { return deleteNotices }
