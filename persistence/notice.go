package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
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
	SentAt  protocol.Instant
	Spans   []byte // JSON
	Files   []protocol.Attachment
	Extra   *protocol.MessageExtra // only if the spans describe it
	Deleted bool                   // nobody is notified, because the message, its thread, its author or its channel was deleted

	Community      protocol.CommunityID
	ChannelName    *string
	ThreadName     *string
	Private        bool // the channel is private
	ViewOverridden bool // overrides decide who sees the channel
	AuthorProfile  protocol.Author
	AuthorNickname *string

	RepliedUser      *protocol.UserID  // see protocol.Message.RepliedUser
	MentionedUsers   []protocol.UserID // with RepliedUser
	MentionedAliases []protocol.AnyID  // alias groups
	MentionedRoles   []protocol.RoleID
	MentionsHere     bool // the message mentions @here: all members who are online
	MentionsChannel  bool // the message mentions @channel: all members
}

func (n *Notice) sent() *rules.SentMessage {
	return &rules.SentMessage{
		Author: protocol.ValueOr(n.Author, protocol.UserID{}), IsDirect: !n.In.Group.IsZero(), IsInThread: n.Parent != nil,
		Named: n.MentionedUsers, MentionsEveryone: n.MentionsChannel,
	}
}

// audience returns one without users.
func (n *Notice) audience() audience {
	return audience{
		Place: n.In.ID(), Author: protocol.ValueOr(n.Author, protocol.UserID{}), Parent: protocol.ValueOr(n.Parent, protocol.MessageID{}),
		Roles: n.MentionedRoles, Aliases: n.MentionedAliases,
	}
}

func (n *Notice) alertFor(user protocol.UserID) protocol.AddedNotification {
	return protocol.AddedNotification{User: user, ID: protocol.AlertID(n.Message, user), Type: protocol.NoticeChannelMessage}
}

// selectNotice returns a query for the Notice n, which the FROM clause from defines.
func selectNotice(from string) string {
	return `
		SELECT n.message_id, n.after_user, n.broadcast_pass, m.channel_id, m.direct_message_group_id, m.parent_message_id,
			m.author_id, m.sent_at, m.spans, ` + attachmentList + `, ` + describedExtra + `,
			m.deleted_at IS NOT NULL OR NOT ` + threadVisible + ` OR a.id IS NULL
				OR (m.channel_id IS NOT NULL AND (c.deleted_at IS NOT NULL OR co.deleted_at IS NOT NULL)) AS deleted,
			c.community_id, c.name, ` + nameOfThread + `, coalesce(` + isGated + `, false) AS is_gated,
			coalesce(c.view_overridden, false) AS view_overridden,
			a.id, coalesce(a.username, ''), a.display_name, a.avatar_file_id,
			` + nicknameOf("a.id", "c.community_id") + `,
			` + repliedUser + `, array_remove(mentions.users || ` + repliedUser + `, NULL), mentions.aliases,
			ARRAY (SELECT r.id FROM role r WHERE mentions.kinds IS NOT NULL AND r.community_id = c.community_id AND r.id::text = ANY (mentions.kinds)),
			coalesce(mentions.here, false), coalesce(mentions.everybody, false)
		FROM ` + from + ` JOIN ` + messageByID("n.message_id") + `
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
		) AS mentions ON true`
}

var (
	// claimNotice returns the oldest notice that was not postponed, and locks it: other nodes skip it until the transaction
	// ends. It adds a millisecond to now(), because Postgres may have rounded the queued_at of a new notice up.
	claimNotice = query(selectNotice(`(
		SELECT message_id, after_user, broadcast_pass FROM notice WHERE queued_at <= now() + interval '1 millisecond'
		ORDER BY queued_at, message_id LIMIT 1 FOR UPDATE SKIP LOCKED
	) AS n`))

	// useOnlyIndexScans makes the cost of a batch independent of statistics. Otherwise Postgres reads a small table whole for each
	// user, and keeps that plan while the table grows. A bitmap scan reads all members before a LIMIT can stop it.
	useOnlyIndexScans = query(disableTableScans + `, set_config('enable_bitmapscan', 'off', true)`)

	selectAnyDueNotice = query(`SELECT coalesce(min(queued_at) <= now() + interval '1 millisecond', false) FROM notice`)

	deleteNotice = query(`DELETE FROM notice WHERE message_id = $1`)

	// continueNotice moves a notice to the end of the queue, so that other messages have their turn.
	continueNotice = query(`UPDATE notice SET after_user = $2, queued_at = greatest(queued_at, now()) WHERE message_id = $1`)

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

// NotifyStepResult is the result of NotifyStep.
type NotifyStepResult struct {
	Notice Notice                       // zero: the queue was empty
	Items  []protocol.AddedNotification // the new notifications, without those that are marked as read
	At     protocol.Instant             // when they were made
	More   bool                         // the message has more users to notify

	queues []string // that have new jobs
}

// Attendance says who is there for a message in a channel. The lists are in any order, and may repeat users.
type Attendance struct {
	// Online lists the members who appear online, whom @here mentions.
	Online func(context.Context, *Notice) ([]protocol.UserID, error)
	// Connected lists the users whose clients count on events, even if they are invisible or about to resume.
	Connected func(context.Context, *Notice) ([]protocol.UserID, error)
}

// NotifyStep takes the oldest notice and makes its notifications for up to NoticeBatch users, in one transaction. found is
// false if there is no notice. After an error, the result's Notice.Message says which message failed. The callbacks
// run inside the transaction.
func (db *DB) NotifyStep(ctx context.Context, now protocol.Instant, who Attendance) (_ NotifyStepResult, found bool, err error) {
	r := NotifyStepResult{At: now}
	var isDue bool // usually no notice is, and planning claimNotice takes milliseconds
	if err := db.pool.QueryRow(ctx, selectAnyDueNotice).Scan(&isDue); err != nil || !isDue {
		return r, false, TranslateError(err, "look for notices")
	}
	err = db.InTx(ctx, func(tx pgx.Tx) error { return r.notify(ctx, tx, who) })
	db.AnnounceJobs(r.queues...)
	return r, !r.Notice.Message.IsZero(), TranslateError(err, "make notifications")
}

// notify is the transaction of NotifyStep. It sets all fields but At.
func (r *NotifyStepResult) notify(ctx context.Context, tx pgx.Tx, who Attendance) error {
	var n *Notice
	b := &pgx.Batch{}
	b.Queue(useOnlyIndexScans)
	queueRowOrNil(b, &n, scanStruct[Notice], claimNotice)
	if err := tx.SendBatch(ctx, b).Close(); err != nil || n == nil {
		return err
	}
	r.Notice = *n
	if n.Deleted {
		_, err := tx.Exec(ctx, deleteNotice, n.Message)
		return err
	}
	n = &r.Notice
	if err := chooseBroadcast(ctx, tx, n); err != nil {
		return err
	}
	message := n.sent()
	present, err := who.present(ctx, n, message)
	if err != nil {
		return err
	}
	users, err := n.nextCandidates(ctx, tx, present)
	if err != nil {
		return err
	}
	if err := r.notifyUsers(ctx, tx, message, users); err != nil {
		return err
	}
	r.More = len(users) == NoticeBatch
	switch {
	case r.More:
		_, err = tx.Exec(ctx, continueNotice, n.Message, users[NoticeBatch-1])
	case n.Pass == firstPass:
		err = storeBroadcast(ctx, tx, n)
	default:
		_, err = tx.Exec(ctx, deleteNotice, n.Message)
	}
	if err != nil {
		return err
	}
	return storeNewNotificationEvent(ctx, tx, r)
}

// present returns the users whom a message may notify because they are there. It sets message.Here.
func (who Attendance) present(ctx context.Context, n *Notice, message *rules.SentMessage) (users []protocol.UserID, err error) {
	if n.MentionsHere && !n.MentionsChannel && n.In.Group.IsZero() { // otherwise all members are candidates anyway
		users, err = who.Online(ctx, n)
		if err != nil {
			return nil, fmt.Errorf("find members who are online: %w", err)
		}
		message.Here = make(map[protocol.UserID]bool, len(users))
		for _, user := range users {
			message.Here[user] = true
		}
	}
	if n.Pass == noBroadcast {
		return users, nil
	}
	connected, err := who.Connected(ctx, n)
	return append(connected, users...), err
}

// notifyUsers asks the rule about some users, stores the result, and sets r.Items.
func (r *NotifyStepResult) notifyUsers(ctx context.Context, tx pgx.Tx, message *rules.SentMessage, users []protocol.UserID) error {
	n := &r.Notice
	asked := n.audience()
	asked.Users = users
	asked.Message = n.Message
	d := decisions{isLate: true}
	var alerted []protocol.UserID
	err := readRecipients(ctx, tx, n.In, []audience{asked}, func(_ int, recipient *rules.Recipient) {
		switch result := rules.Notification(message, recipient); result {
		case rules.NoNotification:
		case rules.Alert:
			alerted = append(alerted, recipient.ID)
			r.Items = append(r.Items, n.alertFor(recipient.ID))
		default:
			d.list = append(d.list, decision{Message: n.Message, User: recipient.ID, Type: result, At: r.At})
		}
	})
	if err != nil {
		return err
	}
	mayPush, err := anyHasPush(ctx, tx, alerted)
	if err != nil {
		return err
	}
	if mayPush {
		d.alerting = append(d.alerting, n.Message)
	}
	stored, err := d.store(ctx, tx)
	for _, unread := range stored.Unread {
		r.Items = append(r.Items, unread.AddedNotification)
	}
	r.queues = stored.Queues
	return err
}

// Event returns the events that inform devices of notifications about the message.
func (n *Notice) Event(items []protocol.AddedNotification, at protocol.Instant) (*protocol.AddedNotifications, error) {
	channel, group := n.In.Channel.Ptr(), n.In.Group.Ptr()
	added, err := protocol.EncodeAddedNotifications(protocol.NewNotification{
		MessageID: &n.Message, ChannelID: channel, DirectMessageGroupID: group, ParentMessageID: n.Parent, CreatedAt: at,
		CommunityID: n.Community.Ptr(), ChannelName: n.ChannelName, ThreadName: n.ThreadName,
		AuthorID: n.AuthorProfile.ID, Author: &n.AuthorProfile, AuthorNickname: n.AuthorNickname,
		Message: &protocol.NoticeMessage{
			ID: n.Message, Spans: n.Spans, ChannelID: channel, DirectMessageGroupID: group, Attachments: n.Files, Extra: n.Extra,
		},
	}, items)
	if err == nil {
		added.RepliedUser = n.RepliedUser
	}
	return added, err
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
