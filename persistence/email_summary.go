package persistence

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// EmailSummary lists the conversations in which a user has left mentions or direct messages unread for an hour. A user
// gets at most one a day.
const EmailSummary EmailKind = "SUMMARY"

// maxQueuedSummaries bounds how long a reset link waits behind summaries. As many users are checked in a minute.
const maxQueuedSummaries = 200

const wantsSummary = `EXISTS (SELECT FROM email_summary WHERE user_id = $1 AND due_at IS NOT NULL)`

// missedNotifications selects the notifications n of the subscriber e, with their channels c, that a summary may name.
var missedNotifications = ` FROM notification n LEFT JOIN channel c ON c.id = n.channel_id
	WHERE n.user_id = e.user_id AND NOT n.read AND NOT n.dismissed AND n.message_id IS NOT NULL
		AND (n.type IN ('USER_MENTION', 'DIRECT_MESSAGE') OR ` + RowExists(`FROM message_mention x WHERE x.message_id = n.message_id AND x.user_id = n.user_id`) + `)
		AND ` + conversationReadable + ` AND ` + takesNotifications("n.user_id", "n.author_id") + `
		AND ` + acceptsPushes("n.user_id", "c.community_id", "n.channel_id", "n.direct_message_group_id")

var (
	insertSummary = query(`
		INSERT INTO email_summary AS e (user_id) VALUES ($1)
		ON CONFLICT (user_id) DO UPDATE SET due_at = now(), covered_until = now() WHERE e.due_at IS NULL`)
	endSummary        = query(`UPDATE email_summary SET due_at = NULL WHERE user_id = $1`)
	endSummaryByToken = query(`UPDATE email_summary SET due_at = NULL WHERE token = $1`)

	// claimSummaries postpones the next subscribers, and returns those who have missed something.
	claimSummaries = query(`
		WITH due AS (
			UPDATE email_summary SET due_at = now() + interval '1 hour' WHERE user_id = ANY (ARRAY (
				SELECT user_id FROM email_summary WHERE due_at <= now() ORDER BY due_at
				LIMIT (SELECT greatest(0, $1 - count(*)) FROM outgoing_email e WHERE kind = 'SUMMARY' AND state = 'QUEUED' AND ` + emailIsCurrent + `)
				FOR UPDATE SKIP LOCKED))
			RETURNING user_id, covered_until
		)
		SELECT e.user_id, address, language FROM due e JOIN confirmed_email USING (user_id)
		WHERE ` + RowExists(missedNotifications+` AND n.created_at > e.covered_until AND n.created_at < now() - interval '1 hour'`))

	advanceSummary = query(`
		UPDATE email_summary SET covered_from = covered_until, covered_until = now(), due_at = now() + interval '1 day'
		WHERE user_id = $1 AND due_at IS NOT NULL`)

	selectMissed = query(`
		SELECT e.token, p.channel_id, p.direct_message_group_id, p.community_id, coalesce(co.name, ''),
			coalesce(p.name, '@' || u.username, ''), p.count
		FROM email_summary e JOIN confirmed_email a ON a.user_id = e.user_id AND a.address = $2 CROSS JOIN LATERAL (
			SELECT n.channel_id, n.direct_message_group_id, c.community_id, c.name, count(*), max(n.created_at) AS at,
				(array_agg(n.author_id))[1] AS author` + missedNotifications + ` AND n.created_at > e.covered_from AND n.created_at <= e.covered_until
			GROUP BY 1, 2, 3, 4
		) AS p LEFT JOIN community co ON co.id = p.community_id
		LEFT JOIN app_user u ON u.id = p.author
		WHERE e.user_id = $1 AND e.due_at IS NOT NULL ORDER BY p.at DESC LIMIT 20`)

	deleteEmail = query(`DELETE FROM outgoing_email WHERE id = $1`)
)

// Missed is a line of a summary.
type Missed struct {
	UnsubscribeToken protocol.AnyID
	In               protocol.Place
	Community        protocol.CommunityID
	CommunityName    string
	Name             string // of the channel, or a DM author's username: strangers choose the names of groups
	Count            int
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
	recipients, err := listRows(ctx, db, "find due summaries", scanStruct[EmailRecipient], claimSummaries, maxQueuedSummaries)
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

// SummaryLines returns what a queued summary has to say now. If that is nothing, it deletes the email.
func (db *DB) SummaryLines(ctx context.Context, email protocol.AnyID, to EmailRecipient) ([]Missed, error) {
	lines, err := listRows(ctx, db, "read summary", scanStruct[Missed], selectMissed, to.User, to.Address)
	if err != nil || len(lines) > 0 {
		return lines, err
	}
	return nil, db.exec(ctx, "drop summary", deleteEmail, email)
}
