package persistence

import (
	"cmp"
	"regexp"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

// The SQL that decides whom a message notifies.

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
			ORDER BY crowd.user_id OFFSET `+hiddenCount(strconv.Itoa(protocol.MaxNotifiedByDefault))) + `), 'mentions')`
}

// chosenLevel is an SQL expression: the level in the notification settings s, or null if it follows the communities.
const chosenLevel = `CASE WHEN s.default_channel_level <> 'mentions' OR s.overrides_communities THEN s.default_channel_level END`

// levelOf returns an SQL expression: the notification level that a user has chosen for a channel, or "default".
func levelOf(user, channel string) string {
	return `coalesce((SELECT o.level FROM channel_notification_override o
			WHERE o.user_id = ` + user + ` AND o.channel_id = ` + channel + `),
		(SELECT coalesce(
			(SELECT own.notification_level FROM membership own WHERE own.community_id = place.community_id AND own.user_id = ` + user + `),
			(SELECT ` + chosenLevel + ` FROM user_notification_settings s WHERE s.user_id = ` + user + `)
		) FROM channel place WHERE place.id = ` + channel + `), 'default')`
}

// hasChosenAll is an SQL condition: someone may have chosen the level "all" for the channel c.
const hasChosenAll = `(EXISTS (SELECT FROM channel_notification_override o WHERE o.channel_id = c.id AND o.level = 'all')
	OR EXISTS (SELECT FROM membership h WHERE h.community_id = c.community_id AND h.notification_level = 'all')
	OR EXISTS (SELECT FROM user_notification_settings s JOIN membership h ON h.user_id = s.user_id AND h.community_id = c.community_id
		WHERE s.default_channel_level = 'all'))`

// hasLevelAll is like hasChosenAll, but includes the community's default.
var hasLevelAll = `(` + defaultLevelIn("c.community_id") + ` = 'all' OR ` + hasChosenAll + `)`

// byUserIndex ends a lookup of a user's row for one conversation. While the table is small, the index of the conversation alone
// looks as cheap as that of both columns, and a cached plan would read the rows of all users for each. The order breaks the tie.
func byUserIndex(user string) string { return `user_id = ANY (ARRAY [` + user + `]) ORDER BY user_id` }

// alertType stands for CHANNEL_MESSAGE where no row is stored; see protocol.AlertID.
const alertType = "ALERT"

// decideTypes returns a query for the type of notification (NULL: none) of each user in batch, a FROM item with that alias.
// Only this query decides what is a mention; everything else reads the type. isGroup is an SQL condition. The arguments are:
//
//	$1 message     $2 channel or null   $3 group or null   $4 message to which it replies or null   $5 author
//	$6 community   $7 whether the channel is private
//	$8 mentioned users, also by @here   $9 mentioned alias groups   $10 whether all members are mentioned
//	$11 whether users with the level "all" are notified
//	$12 last user of the previous batch   $13 size of a batch   $14 now   $15 seq of the message
//	$16 whether overrides decide who sees the channel   $17 mentioned roles
//	$18 whether this is the first pass of a broadcast   $19 directly mentioned users   $20 connected users, only for a broadcast
//
// OFFSET 0 in a subquery makes Postgres do one index lookup for each user.
func decideTypes(batch, isGroup string) string {
	return `
		SELECT $1::uuid AS message_id, $2::uuid AS channel_id, $3::uuid AS group_id, $4::uuid AS parent_id, $5::uuid AS author_id,
			$14::timestamptz AS created_at, $15::bigint AS seq, p.user_id, CASE
			WHEN ` + isGroup + ` THEN CASE
				WHEN NOT coalesce(s.dm_notifications, true) THEN NULL
				WHEN p.user_id = ANY ($8::uuid[]) THEN 'DIRECT_MESSAGE' -- a mention
				WHEN p.as_follower IS NOT NULL THEN p.as_follower
				WHEN $4::uuid IS NULL AND NOT ` + hasMutedGroup("p.user_id", "$3::uuid") + ` THEN 'DIRECT_MESSAGE' END
			-- From here on, the message is in a channel.
			WHEN coalesce(o.level, own.level, s.level) = 'none' THEN p.as_follower
			WHEN p.user_id = ANY ($19::uuid[]) THEN 'USER_MENTION'
			WHEN own.muted THEN p.as_follower
			WHEN NOT own.suppress_everyone AND ($10::boolean OR p.user_id = ANY ($8::uuid[])) THEN 'USER_MENTION'
			WHEN NOT own.suppress_roles AND (
				cardinality($17::uuid[]) > 0
					AND ` + RowExists(`FROM role_assignment a WHERE a.user_id = p.user_id AND a.role_id = ANY ($17::uuid[])`) + `
				OR cardinality($9::uuid[]) > 0 AND ` + RowExists(`FROM alias_group_member g
					WHERE g.user_id = p.user_id AND g.alias_group_id = ANY ($9::uuid[])`) + `) THEN 'USER_MENTION'
			WHEN $11::boolean AND $4::uuid IS NULL AND coalesce(o.level, own.level, s.level, ` + defaultLevelIn("$6::uuid") + `) = 'all'
				AND NOT ` + RowExists(`FROM app_user u WHERE u.id = p.user_id AND u.placeholder`) + `
				THEN CASE WHEN coalesce(o.level, own.level, s.level) IS NULL THEN '` + alertType + `' ELSE 'CHANNEL_MESSAGE' END
			ELSE p.as_follower END AS type
		FROM (SELECT user_id, CASE WHEN $4::uuid IS NOT NULL AND ` + follows("batch.user_id", "$4::uuid") + `
				THEN 'THREAD_REPLY' END AS as_follower
			FROM ` + batch + `
			WHERE NOT ` + RowExists(`FROM notification n WHERE n.message_id = $1::uuid AND n.user_id = batch.user_id`) + ` OFFSET 0) AS p
		LEFT JOIN LATERAL (SELECT dm_notifications, ` + chosenLevel + ` AS level FROM user_notification_settings s
			WHERE user_id = p.user_id OFFSET 0) AS s ON true
		LEFT JOIN LATERAL (SELECT level FROM channel_notification_override
			WHERE channel_id = $2::uuid AND ` + byUserIndex("p.user_id") + ` OFFSET 0) AS o ON true
		LEFT JOIN LATERAL (SELECT notification_level AS level, suppress_everyone, suppress_roles,
				` + mutedUntil("$2::uuid") + ` > now() AS muted
			FROM membership h WHERE h.user_id = p.user_id AND h.community_id = $6::uuid OFFSET 0) AS own ON true
		WHERE ` + takesNotifications("p.user_id", "$5::uuid") + `
			AND CASE WHEN ` + isGroup + `
				THEN ` + RowExists(`FROM direct_message_group_member g WHERE g.group_id = $3::uuid AND g.user_id = p.user_id`) + `
				ELSE ` + RowExists(`FROM channel_permission(p.user_id, 'READ_MESSAGE',
					$6::uuid, $2::uuid, $7::boolean, $16::boolean)`) + ` END`
}

// arguments are SQL expressions that replace those of decideTypes.
type arguments map[string]string

// plainMessage describes a message without an author or mentions in the channel x.
var plainMessage = arguments{
	"$2": "x.channel_id", "$6": "x.community_id", "$7": "x.is_gated", "$16": "x.view_overridden",
	"$8": "'{}'", "$9": "'{}'", "$17": "'{}'", "$19": "'{}'", "$10": "false", "$11": "true", "$13": strconv.Itoa(NoticeBatch),
}

var argumentPattern = regexp.MustCompile(`\$\d+`)

// fill replaces each argument in sql by its value in a, or else in plainMessage, or else by NULL.
func (a arguments) fill(sql string) string {
	return argumentPattern.ReplaceAllStringFunc(sql, func(name string) string { return cmp.Or(a[name], plainMessage[name], "NULL") })
}

// storeDecided returns two parts of a WITH query that follow "decided", a result of decideTypes:
//
//	added    inserts the notifications, marked as read if the user's read receipt covers the message (never for replies)
//	pushed   enqueues their pushes, and one job for each message that the query pushedAlerts selects. Read all its rows
func storeDecided(pushedAlerts string) string {
	return `added AS (
		INSERT INTO notification (id, user_id, type, message_id, channel_id, direct_message_group_id, author_id, parent_message_id,
			created_at, read)
		SELECT ` + newNotificationID + `, user_id, type, message_id, channel_id, group_id, author_id, parent_id, created_at,
			parent_id IS NULL AND seq <= coalesce(
				(SELECT last_read_seq FROM read_receipt WHERE channel_id = d.channel_id AND ` + byUserIndex("d.user_id") + `),
				(SELECT last_read_seq FROM read_receipt WHERE direct_message_group_id = d.group_id AND ` + byUserIndex("d.user_id") + `), 0)
		FROM decided d WHERE type <> '` + alertType + `'
		ON CONFLICT (message_id, user_id, type) WHERE message_id IS NOT NULL DO NOTHING
		RETURNING id, message_id, user_id, type, read
	), pushed AS MATERIALIZED (
		` + enqueuePushes(`added`) + `
		UNION ALL SELECT enqueue_push('` + AlertQueue + `', '` + AlertKind + `', jsonb_build_object('m', message_id))
		FROM (` + pushedAlerts + `) AS alert
	)`
}

// notifyStatement returns the statement that makes the notifications of one message for the next batch of candidates. It has the
// arguments of decideTypes, and these further steps:
//
//	handled    the number of users in the batch, and the last of them
//	finished   deletes the notice if the batch was not full, and no pass follows
//	continued  otherwise moves the notice to the end of the queue, so that other messages have their turn
//
// The result has a row for each new unread notification: its ID (none for an alert), user and type, the queues with new jobs, and
// whether there may be more users. Without such a notification, the result is one row without a user.
func notifyStatement(candidates string) string {
	return `
	WITH batch AS (
		SELECT user_id FROM (` + candidates + `) AS candidate ORDER BY user_id LIMIT $13
	), decided AS (` + decideTypes(`batch`, `$3::uuid IS NOT NULL`) + `
	), ` + storeDecided(`SELECT message_id FROM decided d
		WHERE type = '`+alertType+`' AND `+RowExists(`FROM push_subscription s WHERE s.user_id = d.user_id`)+` LIMIT 1`) + `, handled AS (
		SELECT count(*) AS n, (SELECT user_id FROM batch ORDER BY user_id DESC LIMIT 1) AS last FROM batch
	), finished AS (
		DELETE FROM notice WHERE message_id = $1::uuid AND (SELECT n FROM handled) < $13 AND NOT $18::boolean
	), continued AS (
		UPDATE notice SET after_user = h.last, queued_at = greatest(queued_at, now())
		FROM handled h WHERE message_id = $1::uuid AND h.n >= $13
	)
	SELECT a.id, a.user_id, coalesce(a.type, ''), ARRAY (SELECT DISTINCT queue FROM pushed), h.n >= $13
	FROM handled h LEFT JOIN (
		SELECT id, user_id, type FROM added WHERE NOT read
		UNION ALL SELECT NULL, user_id, 'CHANNEL_MESSAGE' FROM decided WHERE type = '` + alertType + `'
	) AS a ON true`
}

// nextBatch returns a query for the next $13 user IDs after $12 in a column. tableWhere must be "<table> WHERE <condition>".
func nextBatch(column, tableWhere string) string {
	return `(SELECT ` + column + ` AS user_id FROM ` + tableWhere + `
		AND ` + column + ` > coalesce($12::uuid, '00000000-0000-0000-0000-000000000000') ORDER BY ` + column + ` LIMIT $13)`
}

// onlyListReads is Notice.onlyListReads as an SQL condition.
const onlyListReads = `($7::boolean AND NOT $16::boolean)`

// onlyListReads reports whether the channel is private, and no override can open it to a role.
func (n *Notice) onlyListReads() bool { return n.Private && !n.ViewOverridden }

// nextWithLevelAll is nextBatch for a table of notification levels. It leaves out those who aren't members of the community or
// of the private channel, even the server's owners, who could read it.
func nextWithLevelAll(tableWhere string) string {
	return nextBatch(`user_id`, `(SELECT user_id FROM `+tableWhere+` = 'all') AS chosen WHERE $11::boolean AND CASE WHEN `+onlyListReads+`
		THEN `+RowExists(`FROM channel_membership h WHERE h.user_id = chosen.user_id AND h.channel_id = $2`)+`
		ELSE `+RowExists(`FROM membership h WHERE h.user_id = chosen.user_id AND h.community_id = $6`)+` END`)
}

// nextWithDefaultAll is nextBatch for the members whose default level is "all". The index of that level covers the whole server,
// so a place with less than a batch of members looks at these instead.
var nextWithDefaultAll = `(WITH few AS MATERIALIZED (
		SELECT user_id FROM channel_membership WHERE $11::boolean AND ` + onlyListReads + ` AND channel_id = $2
		UNION ALL SELECT user_id FROM membership WHERE $11::boolean AND NOT ` + onlyListReads + ` AND community_id = $6 LIMIT $13
	) ` + nextBatch(`user_id`, `few WHERE (SELECT count(*) FROM few) < $13
		AND (SELECT s.default_channel_level FROM user_notification_settings s WHERE s.user_id = few.user_id) = 'all'`) + `
	UNION ALL ` + nextWithLevelAll(`user_notification_settings WHERE (SELECT count(*) FROM few) >= $13 AND default_channel_level`) + `)`

var (
	notifyCommunity = query(notifyStatement(nextBatch(`user_id`, `membership WHERE community_id = $6`)))
	notifyChannel   = query(notifyStatement(nextBatch(`user_id`, `channel_membership WHERE channel_id = $2`)))
	notifyGroup     = query(notifyStatement(nextBatch(`user_id`, `direct_message_group_member WHERE group_id = $3`)))

	levelAllCandidates = nextWithLevelAll(`channel_notification_override WHERE channel_id = $2 AND level`) + `
		UNION ` + nextWithLevelAll(`membership WHERE community_id = $6 AND notification_level`) + `
		UNION ` + nextWithLevelAll(`membership WHERE community_id = $6 AND `+defaultLevelIn("$6::uuid")) + `
		UNION ` + nextWithDefaultAll

	// namedCandidates are the mentioned users, the members of mentioned alias groups, a thread's subscribers, and the
	// users with the level "all". Each has an index, so the size of the community doesn't matter.
	namedCandidates = nextBatch(`id`, `unnest($8::uuid[]) AS n (id) WHERE true`) + `
		UNION SELECT m.user_id FROM unnest($9::uuid[]) AS a (id)
			CROSS JOIN LATERAL ` + nextBatch(`user_id`, `alias_group_member WHERE alias_group_id = a.id`) + ` AS m
		UNION ` + nextBatch(`user_id`, `thread_subscriber WHERE parent_message_id = $4`) + `
		UNION ` + levelAllCandidates
	notifyNamed = query(notifyStatement(namedCandidates + `
		UNION SELECT m.user_id FROM unnest($17::uuid[]) AS r (id)
			CROSS JOIN LATERAL ` + nextBatch(`user_id`, `role_assignment WHERE role_id = r.id`) + ` AS m`))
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
	case n.onlyListReads():
		return notifyChannel
	default:
		return notifyCommunity
	}
}
