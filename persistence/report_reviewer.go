package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// This file decides who sees an entry r of the table report. The arguments of its functions are SQL expressions.

func isOwner(user string) string {
	return RowExists(`FROM app_user own WHERE own.id = ` + user + ` AND own.role = 'OWNER'`)
}

// seesInCommunity is the condition for a user who may open the queue of r's community.
func seesInCommunity(user string) string {
	return `(r.user_id IS DISTINCT FROM ` + user + `
		AND (r.kind <> 'removals' OR NOT r.on_server AND ` + user + ` = (SELECT owner_id FROM community WHERE id = r.community_id))
		AND ` + seesApplication(user) + `
		AND (r.channel_id IS NULL OR ` + isOwner(user) + ` OR ` + readsChannel(user, "r.channel_id") + `))`
}

// seesOnServer is the condition for a user who may open the server's queue. The only owner is told of their own deletions of
// accounts and communities, because the session may be stolen.
func seesOnServer(user string) string {
	return `(r.on_server AND (r.kind <> 'removals' OR ` + isOwner(user) + `) AND (r.user_id IS DISTINCT FROM ` + user + `
		OR r.kind = 'removals' AND r.community_id IS NULL AND (SELECT count(*) = 1 FROM app_user WHERE role = 'OWNER' AND NOT banned)))`
}

// reviewers returns a query: the people who are instance owners, or have a permission by a role of a community.
// isCommunity completes a comparison of the role's community. The query starts from the roles, and so reads no other members.
func reviewers(permission protocol.Action, isCommunity string) string {
	return `SELECT person.id FROM app_user person WHERE NOT person.bot AND NOT person.placeholder AND NOT person.banned
		AND person.id = ANY (ARRAY (
			SELECT held.user_id FROM role granting JOIN role_assignment held ON held.role_id = granting.id
			WHERE granting.community_id ` + isCommunity + ` AND '` + permission.String() + `' = ANY (granting.actions)
			UNION ALL SELECT id FROM app_user WHERE role = 'OWNER'))`
}

// reviewedCommunities returns a query: the communities whose queues a user may open as a member.
func reviewedCommunities(user string) string {
	return `SELECT joined.community_id FROM membership joined JOIN community co ON co.id = joined.community_id
		WHERE joined.user_id = ` + user + ` AND co.deleted_at IS NULL
			AND (NOT joined.pending AND co.id NOT IN (` + suspendingCommunities(user) + `) OR ` + isOwner(user) + `)
			AND joined.community_id IN (` + permittedCommunities(user, protocol.ActionReviewReports) + `)`
}

// spacedWords returns an SQL expression: a text in lower case, with one space before and after each word.
func spacedWords(text string) string {
	return `regexp_replace(' ' || lower(` + text + `) || ' ', '\W+', ' ', 'g')`
}

// sanctionKinds are the kinds of audit entries that act against their user.
const sanctionKinds = `('moderation.ban', 'moderation.kick', 'moderation.timeout', 'moderation.warn', 'moderation.mute', 'voice.mute',
	'moderation.deafen', 'message.delete', 'message.remove', 'message.removeMany', 'thread.remove')`

// isInvolved is the condition that the appeal or inquiry r is about a user: it has one of their names, they have made an act of the
// appealed sanction, or they have sanctioned its writer since. For an inquiry, the last 30 days count.
func isInvolved(user string) string {
	return `(` + RowExists(`FROM report_complaint c, app_user u,
			unnest(ARRAY[u.username, u.display_name, `+nicknameOf("u.id", "r.community_id")+`]) AS known (name)
			WHERE c.report_id = r.id AND u.id = `+user+` AND known.name ~ '\w'
				AND strpos(`+spacedWords("c.comment")+`, `+spacedWords("known.name")+`) > 0`) + `
		OR ` + RowExists(`FROM (SELECT) AS one LEFT JOIN staff_message s ON s.id = `+appealedID+`
			WHERE EXISTS (SELECT FROM audit_entry e WHERE e.actor_id = `+user+` AND e.id = ANY (s.act_ids))
				OR EXISTS (SELECT FROM audit_entry e WHERE e.user_id = r.user_id AND e.actor_id = `+user+`
					AND e.community_id = r.community_id AND e.created_at >= coalesce(s.created_at, r.created_at - interval '30 days')
					AND e.kind IN `+sanctionKinds+`)`) + `)`
}

// isLeftToOthers is protocol.Report.IsLeftToOthers for the user $1. reviewers is a query about the entry r.
func isLeftToOthers(reviewers string) string {
	return `CASE WHEN r.kind IN ('appeal', 'inquiry') AND r.status = 'open' AND NOT ` + isOwner("$1") + `
			AND NOT EXISTS (SELECT FROM staff_message s WHERE s.id = ` + appealedID + ` AND s.lifted_at IS NOT NULL)
		THEN ` + isInvolved("$1") + ` AND EXISTS (SELECT FROM (` + reviewers + `) AS other
			WHERE other.id <> $1 AND (` + isOwner("other.id") + `
			OR other.id = (SELECT owner_id FROM community WHERE id = r.community_id) OR NOT ` + isInvolved("other.id") + `))
		ELSE false END`
}

var (
	serverAdmins = reviewers(protocol.ActionReviewServerReports, "IS NULL")

	// These two queries return the users who are notified of r.
	adminsOfReport     = serverAdmins + ` AND ` + seesOnServer("person.id")
	moderatorsOfReport = reviewers(protocol.ActionReviewReports, "= r.community_id") + `
		AND r.community_id IN (` + reviewedCommunities("person.id") + `) AND ` + seesInCommunity("person.id")

	// reachesNoModerator leaves out AutoMod's reports, because no reader of the channel has chosen to show their text to others.
	reachesNoModerator = `r.status = 'open' AND r.kind IN ('message', 'user', 'removals', 'appeal', 'inquiry') AND NOT r.on_server
		AND NOT EXISTS (` + moderatorsOfReport + `)`

	escalateReports = query(`UPDATE report r SET on_server = true WHERE r.id = ANY ($1) AND ` + reachesNoModerator + ` RETURNING r.id`)

	selectReportsInCommunities = query(`
		SELECT id FROM report WHERE id > $1 AND status = 'open'
			AND kind IN ('message', 'user', 'removals', 'appeal', 'inquiry') AND NOT on_server
		ORDER BY id LIMIT $2`)

	selectReachesNoAdmin = query(`SELECT NOT EXISTS (` + adminsOfReport + `) FROM report r WHERE r.id = $1 AND r.on_server`)

	selectReportAudiences = query(`
		SELECT queue.community_id, CASE WHEN r.id = ANY ($1) THEN r.kind ELSE '' END, array_agg(DISTINCT queue.id)
		FROM report r CROSS JOIN LATERAL (
			SELECT r.community_id, id FROM (` + moderatorsOfReport + `) AS moderator
			UNION ALL SELECT NULL, id FROM (` + adminsOfReport + `) AS admin
		) AS queue WHERE r.id = ANY ($1::uuid[] || $2::uuid[]) GROUP BY 1, 2`)

	selectReportRecipients = query(`
		SELECT coalesce((SELECT name FROM community WHERE id = $2), ''), ` + recipientColumns + `
		FROM push_subscription s LEFT JOIN user_notification_settings t ON t.user_id = s.user_id
		WHERE s.user_id = ANY ($1) AND ` + acceptsPushes("s.user_id", "$2::uuid", "NULL::uuid", "NULL::uuid"))

	selectEvidenceFile = query(`
		SELECT ` + grantColumns + ` FROM report_file kept JOIN report r ON r.id = kept.report_id JOIN file f ON f.id = kept.file_id
		WHERE kept.file_id = $2 AND NOT ` + isQuarantined + `
			AND NOT EXISTS (SELECT FROM bot WHERE user_id = $1) AND NOT ` + lacksFactor("$1") + ` AND (
			(` + isInstanceOwner + ` OR r.community_id IN (` + reviewedCommunities("$1") + `)) AND ` + seesInCommunity("$1") + `
			OR $1 IN (` + adminsOfReport + `)) LIMIT 1`)
)

// ReportAudience is a change of a queue with the users who see it.
type ReportAudience struct {
	protocol.ReportsChanged
	Users []protocol.UserID
}

// ReportAudiences returns who must be notified of changed entries.
func (db *DB) ReportAudiences(ctx context.Context, changes protocol.AnnounceReports) ([]ReportAudience, error) {
	return listRows(ctx, db, "list reviewers of reports", scanStruct[ReportAudience], selectReportAudiences, changes.Opened, changes.Changed)
}

// ReportRecipient is a browser that gets a push about a new entry.
type ReportRecipient struct {
	CommunityName string // empty for the server's queue
	Recipient
}

// ReportRecipients lists the browsers of an audience, except those of users who want no pushes from there.
func (db *DB) ReportRecipients(ctx context.Context, a ReportAudience) ([]ReportRecipient, error) {
	return listRows(ctx, db, "list recipients of a report", scanStruct[ReportRecipient], selectReportRecipients, a.Users, a.CommunityID)
}

// EscalateReports checks a batch of open reports, and adds those that no moderator sees anymore to the server's queue.
// next is the argument after for the following batch, or zero at the end.
func (db *DB) EscalateReports(ctx context.Context, after protocol.AnyID) (escalated []protocol.AnyID, next protocol.AnyID, err error) {
	const batchSize = 200
	batch, err := listRows(ctx, db, "list open reports", pgx.RowTo[protocol.AnyID], selectReportsInCommunities, zeroNotNull(after), batchSize)
	if len(batch) == 0 {
		return nil, next, err
	}
	escalated, err = listRows(ctx, db, "escalate reports", pgx.RowTo[protocol.AnyID], escalateReports, batch)
	return escalated, batch[len(batch)-1], err
}

// EvidenceFile returns a file, deleted or not, if it belongs to a report that the user sees. Otherwise it returns nil.
func (db *DB) EvidenceFile(ctx context.Context, id protocol.FileID, user protocol.UserID) (*protocol.FileGrant, error) {
	return readRowOrNil(ctx, db, "read file of a report", scanStruct[protocol.FileGrant], selectEvidenceFile, user, id)
}
