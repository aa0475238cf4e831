package persistence

import (
	"bytes"
	"context"
	"fmt"
	"slices"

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

	MentionedUsers   []protocol.UserID // with the user whom an inline reply notifies
	MentionedAliases []protocol.AnyID  // alias groups
	MentionedRoles   []protocol.RoleID
	MentionsHere     bool // the message mentions @here: all members who are online
	MentionsChannel  bool // the message mentions @channel: all members
	HasLevelAllUsers bool // some users have the notification level "all": every message notifies them
}

// notifiesOnlyLevelAll reports whether only users with the notification level "all" are notified: the message is in a
// channel, mentions nobody and is not a reply.
func (n *Notice) notifiesOnlyLevelAll() bool {
	mentions := len(n.MentionedUsers)+len(n.MentionedAliases)+len(n.MentionedRoles) > 0 || n.MentionsHere || n.MentionsChannel
	return n.Parent == nil && n.In.Group.IsZero() && !mentions
}

// selectNotice returns a query for the Notice n, which the FROM clause from defines. hasLevelAll is an SQL
// condition about the channel c. That level is ignored for replies.
func selectNotice(from, hasLevelAll string) string {
	return `
		SELECT n.message_id, n.after_user, n.broadcast_pass, m.channel_id, m.direct_message_group_id, m.parent_message_id,
			m.author_id, m.seq, m.sent_at, m.spans, ` + attachmentList + `, ` + describedExtra + `,
			m.deleted_at IS NOT NULL OR NOT ` + threadVisible + ` OR a.id IS NULL
				OR (m.channel_id IS NOT NULL AND (c.deleted_at IS NOT NULL OR co.deleted_at IS NOT NULL)) AS deleted,
			c.community_id, c.name, ` + nameOfThread + `, coalesce(` + isGated + `, false) AS is_gated,
			coalesce(c.view_overridden, false) AS view_overridden,
			a.id, coalesce(a.username, ''), a.display_name, a.avatar_file_id,
			` + nicknameOf("a.id", "c.community_id") + `,
			array_remove(mentions.users || ` + repliedUser + `, NULL) AS mentioned, mentions.aliases,
			ARRAY (SELECT r.id FROM role r WHERE mentions.kinds IS NOT NULL AND r.community_id = c.community_id AND r.id::text = ANY (mentions.kinds)),
			coalesce(mentions.here, false), coalesce(mentions.everybody, false),
			m.parent_message_id IS NULL AND m.channel_id IS NOT NULL AND ` + hasLevelAll + ` AS has_level_all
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
	) AS n`, hasLevelAll))

	// useOnlyIndexScans makes the cost of a batch independent of statistics. Otherwise Postgres reads a small table whole for each
	// user, and keeps that plan while the table grows. A bitmap scan reads all members before a LIMIT can stop it.
	useOnlyIndexScans = query(disableTableScans + `, set_config('enable_bitmapscan', 'off', true)`)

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
	notifiesNobody := n.Deleted || (n.notifiesOnlyLevelAll() && !n.HasLevelAllUsers)
	if notifiesNobody {
		_, err := tx.Exec(ctx, deleteNotice, n.Message)
		return err
	}
	if err := chooseBroadcast(ctx, tx, &r.Notice); err != nil {
		return err
	}
	err := notifyBatch(ctx, tx, r, who)
	if err == nil && !r.More && r.Notice.Pass == firstPass {
		err = storeBroadcast(ctx, tx, &r.Notice)
	}
	if err != nil {
		return err
	}
	return storeNewNotificationEvent(ctx, tx, r)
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

// notifyBatch makes the notifications of r.Notice for the next batch of users, and sets r.Items and r.More.
func notifyBatch(ctx context.Context, tx pgx.Tx, r *NotifyStepResult, who Attendance) error {
	args, err := r.Notice.args(ctx, r.At, who)
	if err != nil {
		return err
	}
	rows, _ := tx.Query(ctx, r.Notice.statement(), args...) // ForEachRow returns the error
	var added protocol.AddedNotification
	_, err = pgx.ForEachRow(rows, []any{&added.ID, &added.User, &added.Type, &r.queues, &r.More}, func() error {
		if added.ID.IsZero() {
			added.ID = protocol.AlertID(r.Notice.Message, added.User)
		}
		if !added.User.IsZero() { // otherwise the row only carries r.More
			r.Items = append(r.Items, added)
		}
		return nil
	})
	return err
}

// Event returns the events that inform devices of notifications about the message.
func (n *Notice) Event(items []protocol.AddedNotification, at protocol.Instant) (*protocol.AddedNotifications, error) {
	channel, group := n.In.Channel.Ptr(), n.In.Group.Ptr()
	return protocol.EncodeAddedNotifications(protocol.NewNotification{
		MessageID: &n.Message, ChannelID: channel, DirectMessageGroupID: group, ParentMessageID: n.Parent, CreatedAt: at,
		CommunityID: n.Community.Ptr(), ChannelName: n.ChannelName, ThreadName: n.ThreadName,
		AuthorID: n.AuthorProfile.ID, Author: &n.AuthorProfile, AuthorNickname: n.AuthorNickname,
		Message: &protocol.NoticeMessage{
			ID: n.Message, Spans: n.Spans, ChannelID: channel, DirectMessageGroupID: group, Attachments: n.Files, Extra: n.Extra,
		},
	}, items)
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
