package persistence

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// EmailSummary lists the conversations and threads in which a user has left mentions, direct messages or replies unread for
// an hour. A user gets at most one a day.
const EmailSummary EmailKind = "SUMMARY"

// maxQueuedSummaries bounds how long a reset link waits behind summaries. As many users are checked in a minute.
const maxQueuedSummaries = 200

const wantsSummary = `EXISTS (SELECT FROM email_summary WHERE user_id = $1 AND due_at IS NOT NULL)`

// missedNotifications selects the notifications n of the subscriber e, with their channels c, that a summary may name.
var missedNotifications = ` FROM notification n LEFT JOIN channel c ON c.id = n.channel_id
	WHERE n.user_id = e.user_id AND NOT n.read AND NOT n.dismissed AND (` + isMention + ` OR n.type = 'THREAD_REPLY')
		AND ` + messageVisible + ` AND (n.channel_id IS NULL OR ` + levelOf("n.user_id", "n.channel_id") + ` <> 'none')
		AND ` + conversationReadable + `
		AND ` + RowExists(`FROM app_user u WHERE u.id = n.user_id AND NOT u.banned AND u.leaving_at IS NULL`) + `
		AND NOT ` + RowExists(`FROM user_block b WHERE b.blocker_id = n.user_id AND b.blocked_id = n.author_id`) + `
		AND ` + acceptsPushes("n.user_id", "c.community_id", "n.channel_id", "n.direct_message_group_id")

var (
	insertSummary = query(`
		INSERT INTO email_summary AS e (user_id) VALUES ($1)
		ON CONFLICT (user_id) DO UPDATE SET due_at = now(), covered_until = now() WHERE e.due_at IS NULL`)
	endSummary        = query(`UPDATE email_summary SET due_at = NULL WHERE user_id = $1`)
	endSummaryByToken = query(`UPDATE email_summary SET due_at = NULL WHERE token = $1`)

	// claimSummaries postpones the next subscribers, and returns them.
	claimSummaries = query(`
		UPDATE email_summary SET due_at = now() + interval '1 hour' WHERE user_id = ANY (ARRAY (
			SELECT user_id FROM email_summary WHERE due_at <= now() ORDER BY due_at
			LIMIT (SELECT greatest(0, $1 - count(*)) FROM outgoing_email e
				WHERE kind = 'SUMMARY' AND state = 'QUEUED' AND ` + emailIsCurrent + `)
			FOR UPDATE SKIP LOCKED))
		RETURNING user_id`)

	// selectSummaryRecipients returns those of the subscribers $1 who have missed something.
	selectSummaryRecipients = query(`
		SELECT e.user_id, address, ` + recipientLanguage + ` FROM email_summary e JOIN confirmed_email c USING (user_id)
		WHERE e.user_id = ANY ($1::uuid[])
			AND ` + RowExists(missedNotifications+` AND n.created_at > e.covered_until AND n.created_at < now() - interval '1 hour'`))

	advanceSummary = query(`
		UPDATE email_summary SET covered_from = covered_until, covered_until = now(), due_at = now() + interval '1 day'
		WHERE user_id = $1 AND due_at IS NOT NULL`)

	// selectMissed lists mentions first, so that busy threads don't displace them.
	selectMissed = query(`
		SELECT e.token, p.channel_id, p.direct_message_group_id, p.thread, p.community_id, coalesce(co.name, ''), coalesce(p.name, ''),
			p.is_forum, coalesce(g.is_group, false), ARRAY (SELECT username FROM app_user WHERE id = ANY (p.authors) ORDER BY username),
			p.types, p.replied
		FROM email_summary e JOIN confirmed_email a ON a.user_id = e.user_id AND a.address = $2 CROSS JOIN LATERAL (
			SELECT n.channel_id, n.direct_message_group_id, c.community_id, c.name, c.forum IS NOT NULL AS is_forum,
				coalesce(n.parent_message_id, CASE WHEN c.forum IS NOT NULL THEN n.message_id END) AS thread,
				bool_or(` + isMention + `) AS has_mention, max(n.created_at) AS at, array_agg(n.type::text) AS types,
				array_agg((SELECT ` + repliedUser + ` FROM message m WHERE m.id = n.message_id)) AS replied,
				array_agg(n.author_id) FILTER (WHERE n.channel_id IS NULL) AS authors
			` + missedNotifications + ` AND n.created_at > e.covered_from AND n.created_at <= e.covered_until
			GROUP BY 1, 2, 3, 4, 5, 6
		) AS p LEFT JOIN community co ON co.id = p.community_id
		LEFT JOIN direct_message_group g ON g.id = p.direct_message_group_id
		WHERE e.user_id = $1 AND e.due_at IS NOT NULL ORDER BY p.has_mention DESC, p.at DESC LIMIT 20`)

	deleteEmail = query(`DELETE FROM outgoing_email WHERE id = $1`)
)

// Missed is a line of a summary.
type Missed struct {
	UnsubscribeToken protocol.AnyID
	In               protocol.Place
	Thread           *protocol.MessageID // the first message of a thread or post; nil: the conversation itself
	Community        protocol.CommunityID
	CommunityName    string
	ChannelName      string
	IsForum          bool
	IsGroup          bool     // a group DM. Its name is left out, because a stranger can choose it
	Authors          []string // usernames, only for direct messages
	Mentions         int      // or direct messages
	Replies          int      // without those that are mentions
}

// SetEmailSummary subscribes or unsubscribes a user.
func (db *DB) SetEmailSummary(ctx context.Context, user protocol.UserID, isWanted bool) error {
	switch {
	case !isWanted:
		return db.exec(ctx, "end email summaries", endSummary, user)
	case !db.hasEmail():
		return protocol.ErrEmailNotConfigured
	}
	return db.exec(ctx, "begin email summaries", insertSummary, user)
}

// Unsubscribe ends the summaries that have a token. It ignores an unknown one.
func (db *DB) Unsubscribe(ctx context.Context, token protocol.AnyID) error {
	return db.exec(ctx, "end email summaries", endSummaryByToken, token)
}

// QueueSummaries checks the next subscribers.
func (db *DB) QueueSummaries(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	if !db.hasEmail() {
		return false, nil
	}
	recipients, err := db.claimSummaryRecipients(ctx)
	for _, to := range recipients {
		err = errors.Join(err, db.InTx(ctx, func(tx pgx.Tx) error {
			if err := db.queueEmail(ctx, tx, to, EmailSummary, ""); err != nil {
				return err
			}
			_, err := tx.Exec(ctx, advanceSummary, to.User)
			return err
		}))
	}
	return false, err
}

// claimSummaryRecipients returns those of the next subscribers who have missed something, which may be a broadcast.
// It can return recipients with an error: all are already postponed, so one failure must not cost the others their summaries.
func (db *DB) claimSummaryRecipients(ctx context.Context) ([]EmailRecipient, error) {
	due, err := listRows(ctx, db, "find due summaries", pgx.RowTo[protocol.UserID], claimSummaries, maxQueuedSummaries)
	if err != nil || len(due) == 0 {
		return nil, err
	}
	behind, err := db.readBehind(ctx, due)
	err = TranslateError(err, "find missed broadcasts")
	for user := range behind {
		err = errors.Join(err, db.catchUp(ctx, user))
	}
	recipients, listErr := listRows(ctx, db, "find recipients of summaries", scanStruct[EmailRecipient], selectSummaryRecipients, due)
	return recipients, errors.Join(err, listErr)
}

// SummaryLines returns what a queued summary has to say now. If that is nothing, it deletes the email.
func (db *DB) SummaryLines(ctx context.Context, email protocol.AnyID, to EmailRecipient) ([]Missed, error) {
	scan := func(row pgx.CollectableRow) (m Missed, err error) {
		var types []string
		var replied []*protocol.UserID
		err = row.Scan(fieldPointers(&m.UnsubscribeToken, &m.In, &m.Thread, &m.Community, &m.CommunityName, &m.ChannelName,
			&m.IsForum, &m.IsGroup, &m.Authors, &types, &replied)...)
		for i := range replied {
			if types[i] == protocol.NoticeThreadReply || protocol.IsInlineReply(types[i], to.User, replied[i]) {
				m.Replies++
			}
		}
		m.Mentions = len(types) - m.Replies
		return m, err
	}
	lines, err := listRows(ctx, db, "read summary", scan, selectMissed, to.User, to.Address)
	if err != nil || len(lines) > 0 {
		return lines, err
	}
	return nil, db.exec(ctx, "drop summary", deleteEmail, email)
}
