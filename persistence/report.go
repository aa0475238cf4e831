package persistence

import (
	"cmp"
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// ReportQueue is a queue as one user sees it. The caller has checked that the user may open it.
type ReportQueue struct {
	Viewer    protocol.UserID
	Community protocol.CommunityID // zero: the server's queue
}

// queueStatements are the two forms of a statement about the entries r of a ReportQueue, whose fields are $1 and $2.
type queueStatements struct{ community, server string }

func forQueues(sql func(isInQueue, isLeftToOthers string) string) queueStatements {
	return queueStatements{
		community: query(sql(`r.community_id = $2 AND `+seesInCommunity("$1"),
			`$1 IS DISTINCT FROM (SELECT owner_id FROM community WHERE id = $2) AND `+isLeftToOthers(moderatorsOfReport))),
		server: query(sql(`$2::uuid IS NULL AND `+seesOnServer("$1"), isLeftToOthers(adminsOfReport))),
	}
}

func (s queueStatements) forQueue(q ReportQueue) string {
	if q.Community.IsZero() {
		return s.server
	}
	return s.community
}

// isEvidence is an SQL condition: the row of the table file must keep its bytes, even if it is marked as deleted.
const isEvidence = `EXISTS (SELECT FROM report_file kept WHERE kept.file_id = file.id)`

// isActedOn is an SQL condition: a removal or a sanction has followed the entry r, or the appealed sanction has been lifted.
var isActedOn = `CASE r.kind
	WHEN 'appeal' THEN EXISTS (SELECT FROM staff_message s WHERE s.id = ` + appealedID + ` AND s.lifted_at IS NOT NULL)
	WHEN 'inquiry' THEN false
	ELSE r.message_id IS NOT NULL AND NOT EXISTS (SELECT FROM message m WHERE m.id = r.message_id AND m.deleted_at IS NULL
			AND CASE WHEN ` + isOfThreadName + ` THEN ` + hasThreadName + ` ELSE NOT ` + isEmptiedMessage + ` END)
		OR EXISTS (SELECT FROM staff_message s WHERE s.user_id = r.user_id AND s.created_at >= r.created_at AND s.lifted_at IS NULL
			AND s.kind IN ('warning', 'timeout', 'kick', 'ban', 'removal') AND (r.on_server OR s.community_id = r.community_id))
		OR EXISTS (SELECT FROM app_user u WHERE u.id = r.user_id AND u.banned)
		OR EXISTS (SELECT FROM community_ban b WHERE b.user_id = r.user_id AND b.community_id = r.community_id AND b.active) END`

var errLeftToOthers = protocol.Forbidden(protocol.ReasonLeftToOthers, "This is about you, so someone else must decide")

// isOfThreadName is protocol.Report.OfThreadName for the entry r.
const isOfThreadName = `starts_with(r.subject, '` + threadNameSubject + `')`

var (
	selectReports = forQueues(func(isInQueue, isLeftToOthers string) string {
		return `
		SELECT r.id, r.kind, r.status, coalesce(r.community_id, (SELECT community_id FROM channel WHERE id = r.channel_id)),
			CASE WHEN $2::uuid IS NOT NULL THEN r.channel_id END,
			(SELECT m.id FROM message m WHERE m.id = r.message_id AND m.deleted_at IS NULL AND ` + threadVisible + `
				AND CASE WHEN ` + isOfThreadName + ` THEN ` + hasThreadName + ` AND ` + threadNamer + ` IS NOT DISTINCT FROM r.user_id
					ELSE m.extra -> 'thread' -> 'emptied' IS NULL OR ` + hasThreadName + ` AND ` + threadNamer + ` = r.user_id END),
			r.user_id, r.count, r.evidence, ` + quarantinedEvidence + `,
			to_json(ARRAY (SELECT json_build_object('reporterId', CASE WHEN NOT r.anonymous THEN c.reporter_id END,
					'category', c.category, 'comment', c.comment, 'createdAt', ` + iso("c.created_at") + `)
				FROM report_complaint c WHERE c.report_id = r.id ORDER BY c.created_at DESC, c.id DESC LIMIT $7)),
			` + reportedHoldOfEntry + `,
			r.automod, r.raid, r.created_at, r.updated_at, r.closed_by,
			CASE WHEN r.status <> 'open' THEN r.details ->> 'reply' END, ` + isOfThreadName + `, r.removals,
			r.details -> 'contacts', ` + appealOfReport + `, r.details -> 'application', ` + isLeftToOthers + `
		FROM report r WHERE ` + isInQueue + ` AND ($3 = '' OR r.status = $3) AND ($4::uuid IS NULL OR r.user_id = $4)
			AND ($5::uuid IS NULL OR r.id < $5) AND ($8 = '' OR (r.kind = 'application') = ($8 = 'applications'))
		ORDER BY r.id DESC LIMIT $6`
	})

	// closeReports skips applications, which have their own operation.
	closeReports = forQueues(func(isInQueue, isLeftToOthers string) string {
		return `UPDATE report r SET closed_by = $1, updated_at = $5,
				status = coalesce(nullif($4, ''), CASE WHEN ` + isActedOn + ` THEN 'resolved' ELSE 'dismissed' END),
				details = jsonb_set_lax(coalesce(r.details, '{}'), '{reply}', to_jsonb(nullif($6::text, '')), true, 'delete_key')
			WHERE ` + isInQueue + ` AND r.id = ANY ($3) AND r.status = 'open' AND r.kind <> 'application'
				AND NOT (` + isLeftToOthers + `) RETURNING r.id`
	})
	selectIsLeftToOthers = forQueues(func(isInQueue, isLeftToOthers string) string {
		return `SELECT EXISTS (SELECT FROM report r WHERE ` + isInQueue + ` AND r.id = ANY ($3) AND ` + isLeftToOthers + `)`
	})

	countReports = query(`
		SELECT * FROM (
			SELECT queue.community_id, entries.* FROM (` + reviewedCommunities("$1") + `) AS queue CROSS JOIN LATERAL (
				SELECT count(*) AS open, count(*) FILTER (WHERE kind = 'application') FROM (SELECT kind FROM report r
					WHERE r.community_id = queue.community_id AND r.status = 'open' AND ` + seesInCommunity("$1") + ` LIMIT $2) AS entry
			) AS entries
			UNION ALL SELECT NULL, count(*), 0 FROM (SELECT FROM report r
				WHERE r.status = 'open' AND ` + seesOnServer("$1") + ` AND $1 IN (` + serverAdmins + `) LIMIT $2) AS entry
			OFFSET 0
		) AS counted WHERE open > 0`)

	// selectMayReview is a cheap test that spares most users countReports.
	selectMayReview = query(`SELECT NOT u.bot AND (u.role = 'OWNER' OR EXISTS (
		SELECT FROM role_assignment a JOIN role r ON r.id = a.role_id WHERE a.user_id = $1
			AND r.actions && '{` + protocol.ActionReviewReports.String() + `,` + protocol.ActionReviewServerReports.String() + `}'))
		FROM app_user u WHERE u.id = $1`)

	selectReportedMessage = query(`
		SELECT m.id, m.channel_id, m.direct_message_group_id, ` + isOfThreadName + `, r.user_id
		FROM report r JOIN message m ON m.id = r.message_id
		WHERE r.id = $2 AND r.status = 'open' AND ` + seesOnServer("$1"))

	deleteOldReports = query(`
		DELETE FROM report WHERE id IN (
			SELECT r.id FROM report r LEFT JOIN community co ON co.id = r.community_id
			WHERE r.updated_at < $1::timestamptz - make_interval(days => least(90, CASE WHEN r.status <> 'open' THEN
				least((SELECT log_retention_days FROM instance_settings), CASE WHEN NOT r.on_server THEN co.log_retention_days END) END))
			LIMIT $2)`)

	// Deleting an account or a community doesn't get rid of what members have reported and no one has reviewed.
	deleteReportsOfUser      = deleteReportsExcept("user_id", `status = 'open' AND kind IN ('message', 'user', 'removals')`)
	deleteReportsOfCommunity = deleteReportsExcept("community_id", `status = 'open' AND kind IN ('message', 'user') OR on_server`)

	exportComplaints = query(`
		SELECT json_build_object('kind', r.kind, 'category', c.category, 'createdAt', ` + iso("c.created_at") + `, 'comment', c.comment)
		FROM report_complaint c JOIN report r ON r.id = c.report_id WHERE c.reporter_id = $1 AND NOT c.is_copy
		ORDER BY c.created_at, c.id`)
)

func deleteReportsExcept(column, stays string) string {
	return query(`DELETE FROM report WHERE id = ANY (ARRAY (SELECT id FROM report WHERE ` + column + ` = $1 AND NOT (` + stays + `) LIMIT $2))`)
}

// ErrNoOpenReport is the answer to a decision that comes too late.
var ErrNoOpenReport = protocol.NotFound(protocol.ReasonReportNotFound, "Report not found, or already closed")

// ReportFilter selects entries of a queue. The zero value selects the newest of all.
type ReportFilter struct {
	Status, Part string
	Accused      *protocol.UserID
	Before       protocol.AnyID
}

// Reports returns a page of a queue.
func (db *DB) Reports(ctx context.Context, q ReportQueue, f ReportFilter) (protocol.ReportPage, error) {
	const size = protocol.ReportPageSize
	list, err := listRows(ctx, db, "list reports", scanStruct[protocol.Report], selectReports.forQueue(q),
		q.Viewer, q.Community, f.Status, f.Accused, f.Before, size+1, protocol.MaxShownComplaints, f.Part)
	if len(list) > size {
		return protocol.ReportPage{Reports: list[:size], ContinuationToken: list[size-1].ID.String()}, err
	}
	return protocol.ReportPage{Reports: list}, err
}

// ReportCounts returns a user's queues that have open entries.
func (db *DB) ReportCounts(ctx context.Context, user protocol.UserID) ([]protocol.ReportCount, error) {
	return listRows(ctx, db, "count reports", scanStruct[protocol.ReportCount], countReports, user, protocol.MaxReportCount)
}

// Decision is how staff close entries.
type Decision struct {
	Status string
	Reply  string // for those who have complained; may be empty
	At     protocol.Instant
}

// CloseReports gives open entries a status. It returns NotFound if the viewer sees none of them.
func (db *DB) CloseReports(ctx context.Context, lease Lease, q ReportQueue, ids []protocol.AnyID,
	d Decision) (changes protocol.AnnounceReports, err error) {
	err = db.fencedTx(ctx, lease, "close reports", func(tx pgx.Tx) error {
		changes.Changed, err = Collect(ctx, tx, pgx.RowTo[protocol.AnyID], closeReports.forQueue(q),
			q.Viewer, q.Community, ids, d.Status, d.At, d.Reply)
		if err == nil && len(changes.Changed) == 0 {
			err = refuseIf(ctx, tx, errLeftToOthers, selectIsLeftToOthers.forQueue(q), q.Viewer, q.Community, ids)
			return cmp.Or(err, error(ErrNoOpenReport))
		}
		if err == nil {
			_, err = tx.Exec(ctx, replyToComplaints, changes.Changed, q.Community, d.Reply, d.At)
		}
		return err
	})
	return changes, err
}

// ReportTarget is the message that an entry is about.
type ReportTarget struct {
	PlacedMessage
	OfThreadName bool
	Accused      protocol.UserID
}

// ReportedMessage returns the message of an open entry in the server's queue, for an admin who is about to delete it.
func (db *DB) ReportedMessage(ctx context.Context, lease Lease, admin protocol.UserID, report protocol.AnyID) (m ReportTarget, err error) {
	err = db.fencedTx(ctx, lease, "find reported message", func(tx pgx.Tx) error {
		return replaceNoRows(tx.QueryRow(ctx, selectReportedMessage, admin, report).Scan(fieldPointers(&m)...), ErrNoOpenReport)
	})
	return m, err
}

// ExpireReports deletes entries 90 days after their last change, and closed ones after the log retention period if that
// is shorter. more reports whether there may be others.
func (db *DB) ExpireReports(ctx context.Context, now protocol.Instant) (more bool, err error) {
	return db.execAndReportChange(ctx, "delete old reports", deleteOldReports, now, rowsPerBatch)
}
