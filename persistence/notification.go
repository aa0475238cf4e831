package persistence

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const notificationColumns = `n.id, n.user_id, n.type, n.message_id, n.channel_id, n.direct_message_group_id, n.author_id, n.parent_message_id,
	n.read, n.dismissed, n.created_at`

// isMention is an SQL condition: the notification n counts as a mention, as every direct message does.
const isMention = `n.type IN ('USER_MENTION', 'SPECIAL_MENTION', 'DIRECT_MESSAGE')`

// updateNotification returns a statement that applies a SET clause to the notification $1 of the user $2. If the notification
// counted as unread until now, the statement also stores an event that lowers the unread count on the user's devices.
func updateNotification(set string) string {
	return `
	WITH changed AS (
		UPDATE notification n SET ` + set + `
		FROM (SELECT id, NOT read AND NOT dismissed AS was_unread
			FROM notification WHERE id = $1 AND user_id = $2 FOR UPDATE) AS old
		WHERE n.id = old.id RETURNING old.was_unread, ` + notificationColumns + `
	), event AS (` + storeNoLongerUnreadFrom(`changed WHERE was_unread`) + `)
	SELECT ` + notificationColumns + ` FROM changed n`
}

// readNotificationsWhere returns a statement that marks the notifications of the user $1 that meet a condition as read.
func readNotificationsWhere(condition string) string {
	return `
	WITH changed AS (
		UPDATE notification SET read = true WHERE user_id = $1 AND NOT read AND NOT dismissed AND ` + condition + ` RETURNING id, user_id
	), event AS (` + storeNoLongerUnreadFrom(`changed`) + `)
	SELECT count(*) FROM changed`
}

// nameOfThread is an SQL expression: the name of the thread or post that the message m is in or begins, or null.
const nameOfThread = `(SELECT nullif(head.extra #>> '{thread,name}', '') FROM message head WHERE head.id = coalesce(m.parent_message_id, m.id))`

// describedExtra is an SQL expression: the extra of the message m if its text describes that in English, or null.
const describedExtra = `CASE WHEN coalesce(m.extra -> 'fallbackSpans', m.extra -> 'announces', m.extra -> 'memberChange') IS NOT NULL
	THEN m.extra END`

// selectShownNotifications ends a query that begins with WITH listed AS (<notifications>). It selects these notifications as
// clients get them, with the text of the message if the user may still read it (conversationReadable).
var selectShownNotifications = `
	SELECT ` + notificationColumns + `, a.id, a.username, a.display_name, a.avatar_file_id,
		m.id, m.spans, ` + attachmentList + `, ` + describedExtra + `, m.channel_id, m.direct_message_group_id,
		c.community_id, CASE WHEN m.id IS NOT NULL THEN c.name END, ` + nameOfThread + `, ` + repliedUser + `
	FROM listed n CROSS JOIN LATERAL ` + senderOf("n.author_id", "n.message_id") + ` AS a
	LEFT JOIN channel c ON c.id = n.channel_id AND c.deleted_at IS NULL
	LEFT JOIN message m ON m.id = n.message_id AND m.deleted_at IS NULL AND ` + threadVisible + ` AND ` + conversationReadable + `
	ORDER BY n.created_at DESC, n.id DESC`

var (
	// selectNotifications and countNotifications leave out read notifications if $2, unreadOnly, is true. Their last
	// argument includes dismissed ones.
	selectNotifications = query(`
		WITH listed AS (
			SELECT * FROM notification WHERE user_id = $1 AND (NOT dismissed OR $5::boolean) AND NOT (read AND $2::boolean)
			ORDER BY created_at DESC, id DESC LIMIT $3 OFFSET $4
		)` + selectShownNotifications)

	countNotifications = query(`
		SELECT count(*) FILTER (WHERE NOT (read AND $2::boolean)) AS total, count(*) FILTER (WHERE NOT read AND NOT dismissed) AS unread
		FROM notification WHERE user_id = $1 AND (NOT dismissed OR $3::boolean)`)

	countUnreadNotifications = query(`SELECT count(*) FROM notification WHERE user_id = $1 AND NOT read AND NOT dismissed`)
	readNotification         = query(updateNotification(`read = true`))
	dismissNotification      = query(updateNotification(`dismissed = true`))

	readNotifications       = query(readNotificationsWhere(`true`))
	readThreadNotifications = query(readNotificationsWhere(`parent_message_id = $2`))
	readGroupNotifications  = query(readNotificationsWhere(`direct_message_group_id = $2`))

	// withdrawBatch turns a SELECT of IDs into a statement that withdraws these notifications.
	deleteNotification = withdrawBatch(`SELECT id FROM notification WHERE id = $1 AND user_id = $2`)

	insertTestNotification = query(`
		WITH listed AS (
			INSERT INTO notification (id, user_id, type, author_id, created_at) VALUES ($1, $2, $3, $2, $4) RETURNING *
		)` + selectShownNotifications)
	pushNotification = query(enqueuePushes(`(SELECT * FROM notification WHERE id = $1)`))

	// selectAlert returns the alert $1 of the user $2 about the message $3, dismissed if $4.
	selectAlert = query(`
		SELECT $1::uuid, $2::uuid, 'CHANNEL_MESSAGE', id, channel_id, NULL::uuid, author_id, NULL::uuid, true, $4::boolean, sent_at
		FROM message m WHERE id = $3 AND deleted_at IS NULL AND ` + readsChannel("$2", "m.channel_id"))

	// clearNotifications returns how many rows it deleted from each table. withdrawnAs defines "withdrawn" for the WITH.
	clearNotifications = query(`
		WITH ` + withdrawnAs(`SELECT id FROM notification WHERE user_id = $1`) + `,
			settings AS (DELETE FROM user_notification_settings WHERE user_id = $1 RETURNING 1),
			overrides AS (DELETE FROM channel_notification_override WHERE user_id = $1 RETURNING 1)
		SELECT (SELECT count(*) FROM withdrawn), (SELECT count(*) FROM settings), (SELECT count(*) FROM overrides)`)
)

var errNoNotification = protocol.NotFound(protocol.ReasonNotificationNotFound, "Notification not found")

func scanShownNotification(row pgx.CollectableRow) (n protocol.ShownNotification, err error) {
	var m protocol.NoticeMessage // the part of the message that the notification shows
	var spans []byte
	var messageID *protocol.MessageID // nil: the notification has no message, or the user may not read it
	var replied *protocol.UserID
	fields := fieldPointers(&n.Notification, &n.Author, &messageID, &spans, &m.Attachments, &m.Extra, &m.ChannelID, &m.DirectMessageGroupID,
		&n.CommunityID, &n.ChannelName, &n.ThreadName, &replied)
	if err := row.Scan(fields...); err != nil {
		return n, err
	}
	n.AuthorID = n.Author.ID // the row has none for a webhook
	n.IsReply = protocol.IsInlineReply(n.Type, n.UserID, replied)
	if messageID != nil {
		m.ID, m.Spans = *messageID, spans
		n.Message = &m
	}
	if n.CommunityID != nil {
		n.Channel = &protocol.NoticeChannel{CommunityID: *n.CommunityID} // the part of the channel that it shows
	}
	return n, nil
}

// Notifications reads a page of a user's notifications, newest first, and counts the notifications on all pages.
func (db *DB) Notifications(
	ctx context.Context, user protocol.UserID, unreadOnly, withDismissed bool, limit, offset int,
) (p protocol.NotificationPage, err error) {
	if err := db.catchUp(ctx, user); err != nil {
		return p, err
	}
	b := &pgx.Batch{}
	queueList(b, &p.Notifications, scanShownNotification, selectNotifications, user, unreadOnly, limit, offset, withDismissed)
	b.Queue(countNotifications, user, unreadOnly, withDismissed).QueryRow(func(row pgx.Row) error { return row.Scan(&p.Total, &p.UnreadCount) })
	err = db.pool.SendBatch(ctx, b).Close()
	return p, TranslateError(err, "list notifications of "+user.String())
}

// UnreadNotifications counts the notifications of a user that are neither read nor dismissed.
func (db *DB) UnreadNotifications(ctx context.Context, user protocol.UserID) (int, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return 0, err
	}
	return readValueOrZero[int](ctx, db, "count notifications", countUnreadNotifications, user)
}

// ReadNotification marks a notification as read. It returns NotFound if the user has no such notification.
func (db *DB) ReadNotification(ctx context.Context, user protocol.UserID, id protocol.AnyID) (protocol.Notification, error) {
	return db.changeNotification(ctx, readNotification, user, id)
}

// DismissNotification removes a notification from the list that the user sees. The row stays.
func (db *DB) DismissNotification(ctx context.Context, user protocol.UserID, id protocol.AnyID) (protocol.Notification, error) {
	return db.changeNotification(ctx, dismissNotification, user, id)
}

// changeNotification runs a statement of updateNotification. It returns NotFound if the user has no such notification.
func (db *DB) changeNotification(ctx context.Context, sql string, user protocol.UserID, id protocol.AnyID) (protocol.Notification, error) {
	defer db.wakeNotificationWorkers() // to send the event that the statement has stored
	n, err := readRowOrError(ctx, db, "change notification", errNoNotification, scanStruct[protocol.Notification], sql, id, user)
	if errors.Is(err, errNoNotification) {
		return db.alert(ctx, user, id, sql == dismissNotification)
	}
	return n, err
}

// alert stands in for a notification without a row. It's always read, and nothing can change it.
func (db *DB) alert(ctx context.Context, user protocol.UserID, id protocol.AnyID, dismissed bool) (protocol.Notification, error) {
	if !protocol.IsAlertID(id) {
		return protocol.Notification{}, errNoNotification
	}
	return readRowOrError(ctx, db, "look up alert", errNoNotification, scanStruct[protocol.Notification], selectAlert,
		id, user, protocol.AlertedMessage(id, user), dismissed)
}

// ReadNotifications marks all notifications of a user as read and returns how many were unread.
func (db *DB) ReadNotifications(ctx context.Context, user protocol.UserID) (int, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return 0, err
	}
	defer db.wakeNotificationWorkers()
	return readValueOrZero[int](ctx, db, "read notifications", readNotifications, user)
}

// ReadThreadNotifications is ReadNotifications for the replies to one message.
func (db *DB) ReadThreadNotifications(ctx context.Context, user protocol.UserID, parent protocol.MessageID) (int, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return 0, err
	}
	defer db.wakeNotificationWorkers()
	return readValueOrZero[int](ctx, db, "read notifications of a thread", readThreadNotifications, user, parent)
}

// DeleteNotification deletes a notification. It returns NotFound if the user has no such notification.
func (db *DB) DeleteNotification(ctx context.Context, user protocol.UserID, id protocol.AnyID) error {
	if err := db.catchUp(ctx, user); err != nil {
		return err
	}
	defer db.wakeNotificationWorkers()
	err := execExpectingChange(ctx, db.pool, errNoNotification, deleteNotification, id, user)
	if errors.Is(err, errNoNotification) {
		_, err = db.alert(ctx, user, id, false)
	}
	return TranslateError(err, "delete notification")
}

// InsertTestNotification stores and pushes a notification without a message, with which users test their own devices.
func (db *DB) InsertTestNotification(ctx context.Context, user protocol.UserID, kind string, at protocol.Instant) (protocol.ShownNotification, error) {
	id := protocol.NewRandomID[protocol.AnyID]()
	n, err := readRowOrZero(ctx, db, "make test notification", scanShownNotification, insertTestNotification, id, user, kind, at)
	if err != nil {
		return n, err
	}
	defer db.AnnounceJobs(PushQueue)
	return n, db.exec(ctx, "push test notification", pushNotification, id)
}

// ClearNotifications deletes all notifications and notification settings of a user.
func (db *DB) ClearNotifications(ctx context.Context, user protocol.UserID) (protocol.ClearedNotifications, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return protocol.ClearedNotifications{}, err
	}
	c := protocol.ClearedNotifications{Success: true, Message: "All notification data cleared"}
	err := db.pool.QueryRow(ctx, clearNotifications, user).Scan(&c.NotificationsDeleted, &c.SettingsDeleted, &c.OverridesDeleted)
	db.wakeNotificationWorkers()
	return c, TranslateError(err, "clear notifications")
}

const (
	settingsColumns = `s.id, s.user_id, s.desktop_enabled, s.play_sound, s.sound_type, s.do_not_disturb, s.dnd_start_time, s.dnd_end_time,
	s.default_channel_level, s.dm_notifications, s.time_zone, s.time_zone, s.created_at, s.updated_at, s.overrides_communities,
	s.friend_request_notifications`
	overrideColumns = `o.id, o.user_id, o.channel_id, o.level, o.created_at, o.updated_at`
)

var (
	ensureNotificationSettings = ensureSettings("user_notification_settings", settingsColumns)

	// changeNotificationSettings leaves a setting unchanged if its argument is NULL. A nullable column needs two arguments
	// instead, "is a value given" and the value: $8 and $9, $10 and $11, $14 and $15.
	changeNotificationSettings = query(`
		INSERT INTO user_notification_settings AS s (id, user_id, created_at, updated_at, desktop_enabled, play_sound, sound_type, do_not_disturb,
			dnd_start_time, dnd_end_time, default_channel_level, dm_notifications, time_zone, overrides_communities,
			friend_request_notifications)
		VALUES ($1, $2, $3, $3, coalesce($4, true), coalesce($5, true), coalesce($6, 'default'), coalesce($7, false),
			$9, $11, coalesce($12, 'mentions'), coalesce($13, true), $15, coalesce($16, false), coalesce($17, true))
		ON CONFLICT (user_id) DO UPDATE SET updated_at = $3, desktop_enabled = coalesce($4, s.desktop_enabled),
			play_sound = coalesce($5, s.play_sound), sound_type = coalesce($6, s.sound_type), do_not_disturb = coalesce($7, s.do_not_disturb),
			dnd_start_time = CASE WHEN $8 THEN $9 ELSE s.dnd_start_time END,
			dnd_end_time = CASE WHEN $10 THEN $11 ELSE s.dnd_end_time END,
			default_channel_level = coalesce($12, s.default_channel_level), dm_notifications = coalesce($13, s.dm_notifications),
			time_zone = CASE WHEN $14 THEN $15 ELSE s.time_zone END,
			overrides_communities = coalesce($16, nullif($12, s.default_channel_level) = 'mentions', s.overrides_communities),
			friend_request_notifications = coalesce($17, s.friend_request_notifications)
		RETURNING ` + settingsColumns)

	selectOverride = query(`SELECT ` + overrideColumns + ` FROM channel_notification_override o WHERE o.user_id = $1 AND o.channel_id = $2`)

	selectOwnOverrides = query(withReadable + `
		SELECT ` + overrideColumns + ` FROM channel_notification_override o JOIN readable ON readable.id = o.channel_id
		WHERE o.user_id = $1 ORDER BY o.created_at, o.id`)

	upsertOverride = query(`
		INSERT INTO channel_notification_override AS o (id, user_id, channel_id, level, created_at, updated_at)
		VALUES ($1, $2, $3, $4, $5, $5)
		ON CONFLICT (user_id, channel_id) DO UPDATE SET level = excluded.level, updated_at = excluded.updated_at
		RETURNING ` + overrideColumns)

	deleteOverride = query(`DELETE FROM channel_notification_override WHERE user_id = $1 AND channel_id = $2`)
)

// NotificationSettings reads the notification settings of a user. The first call stores the defaults.
func (db *DB) NotificationSettings(ctx context.Context, user protocol.UserID, at protocol.Instant) (protocol.NotificationSettings, error) {
	return readRowOrZero(ctx, db, "read notification settings", scanStruct[protocol.NotificationSettings], ensureNotificationSettings,
		protocol.NewRandomID[protocol.AnyID](), user, at)
}

// ChangeNotificationSettings changes the settings that are given in c.
func (db *DB) ChangeNotificationSettings(
	ctx context.Context, user protocol.UserID, c protocol.UpdateNotificationSettings, at protocol.Instant,
) (protocol.NotificationSettings, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return protocol.NotificationSettings{}, err
	}
	return readRowOrZero(ctx, db, "change notification settings", scanStruct[protocol.NotificationSettings], changeNotificationSettings,
		protocol.NewRandomID[protocol.AnyID](), user, at, c.DesktopEnabled, c.PlaySound, c.SoundType, c.DoNotDisturb, // $1 to $7
		c.DNDStartTime.Given, c.DNDStartTime.Value, c.DNDEndTime.Given, c.DNDEndTime.Value, // $8 to $11
		c.DefaultChannelLevel, c.DMNotifications, c.TimeZone.Given, c.TimeZone.Value, c.OverridesCommunities, // $12 to $16
		c.FriendRequestNotifications)
}

// ChannelOverride reads the notification level that a user has set for a channel; nil: the user's default level applies.
func (db *DB) ChannelOverride(ctx context.Context, user protocol.UserID, channel protocol.ChannelID) (*protocol.ChannelOverride, error) {
	return readRowOrNil(ctx, db, "read level of channel", scanStruct[protocol.ChannelOverride], selectOverride, user, channel)
}

// ChannelOverrides lists the notification levels that a user has set for channels that the user can read.
func (db *DB) ChannelOverrides(ctx context.Context, user protocol.UserID) ([]protocol.ChannelOverride, error) {
	return listRows(ctx, db, "list levels of channels", scanStruct[protocol.ChannelOverride], selectOwnOverrides, user)
}

// SetChannelOverride sets the notification level of a user for a channel.
func (db *DB) SetChannelOverride(
	ctx context.Context, user protocol.UserID, channel protocol.ChannelID, level string, at protocol.Instant,
) (protocol.ChannelOverride, error) {
	if err := db.catchUp(ctx, user); err != nil {
		return protocol.ChannelOverride{}, err
	}
	return readRowOrZero(ctx, db, "set level of channel", scanStruct[protocol.ChannelOverride], upsertOverride,
		protocol.NewRandomID[protocol.AnyID](), user, channel, level, at)
}

// DeleteChannelOverride makes the user's default level apply to a channel again.
func (db *DB) DeleteChannelOverride(ctx context.Context, user protocol.UserID, channel protocol.ChannelID) error {
	if err := db.catchUp(ctx, user); err != nil {
		return err
	}
	return db.exec(ctx, "delete level of channel", deleteOverride, user, channel)
}

// keptFirst orders a user's notifications for protocol.MaxNotifications, so that a busy channel with the level "all" doesn't
// displace unread mentions, direct messages and replies.
const keptFirst = `(type <> 'CHANNEL_MESSAGE' AND NOT read AND NOT dismissed) DESC, created_at DESC, id DESC`

const notificationRetention = 90 * 24 * 60 * 60 * 1000 // 90 days in milliseconds

var (
	sweepOldNotifications = withdrawBatch(`SELECT id FROM notification WHERE created_at < $1 LIMIT $2`)

	// sweepExcessNotifications checks the next $2 users after the user $1, and returns the last of them. For each user it
	// keeps $3 notifications (keptFirst), and deletes at most $4 of the others.
	sweepExcessNotifications = query(`
		WITH checked AS (
			SELECT id FROM app_user WHERE $1::uuid IS NULL OR id > $1::uuid ORDER BY id LIMIT $2
		), ` + withdrawnAs(`
			SELECT n.id FROM checked c CROSS JOIN LATERAL (
				SELECT id FROM notification WHERE user_id = c.id ORDER BY `+keptFirst+` OFFSET $3 LIMIT $4
			) AS n`) + `
		SELECT id FROM checked ORDER BY id DESC LIMIT 1`)
)

// SweepOldNotifications deletes up to sweepBatch notifications that are older than notificationRetention. more reports whether
// there may be others. The call may read much of the table, so make it less often than SweepExcessNotifications.
func (db *DB) SweepOldNotifications(ctx context.Context, now protocol.Instant) (more bool, err error) {
	if err := db.exec(ctx, "sweep old broadcasts", sweepBroadcasts, now-notificationRetention); err != nil {
		return false, err
	}
	tag, err := db.pool.Exec(ctx, sweepOldNotifications, now-notificationRetention, sweepBatch)
	return tag.RowsAffected() == sweepBatch, TranslateError(err, "sweep old notifications")
}

// SweepExcessNotifications deletes all but protocol.MaxNotifications of each user, for one page of users. It deletes
// at most sweepBatch per user, and leaves the rest to a later sweep. It returns the last user of the page, or zero when all
// users are done. The Instant parameter exists only because package jobs expects this signature.
func (db *DB) SweepExcessNotifications(ctx context.Context, _ protocol.Instant, after protocol.UserID) (last protocol.UserID, err error) {
	const checkedUsers = 500
	return readValueOrZero[protocol.UserID](ctx, db, "sweep notifications", sweepExcessNotifications, after, checkedUsers,
		protocol.MaxNotifications, sweepBatch)
}
