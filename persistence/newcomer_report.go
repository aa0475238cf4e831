package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The complaints that cause a hold store its end, so it outlasts leaving the community. Closing their entry resets that time
// (trigger report_closed).

// reportedUntil is Newcomer.ReportedUntil for the newcomer n.
const reportedUntil = `(SELECT nullif(max(holding.holds_until), 'epoch')
	FROM report about JOIN report_complaint holding ON holding.report_id = about.id
	WHERE about.user_id = n.user_id AND about.community_id = n.community_id)`

// reportedHoldOfEntry is protocol.Report.HeldUntil for the entry r.
var reportedHoldOfEntry = `(SELECT nullif(greatest(` + reportedUntil + `, now()), now())
	FROM newcomer n JOIN membership USING (community_id, user_id) JOIN raid_protection p USING (community_id)
	JOIN app_user u ON u.id = n.user_id
	WHERE n.community_id = r.community_id AND n.user_id = r.user_id AND r.status = 'open' AND p.hold_reported AND NOT ` + isTrusted + `)`

var (
	selectReportedNewcomers = query(`
		SELECT DISTINCT r.community_id, r.user_id
		FROM report r JOIN newcomer n USING (community_id, user_id) JOIN raid_protection p USING (community_id)
		WHERE r.id = ANY ($1::uuid[] || $2::uuid[]) AND r.kind IN ('message', 'user') AND (p.hold_reported OR r.status <> 'open')`)

	// startReportedHold doesn't extend a hold that runs at the time $3. It returns the entries of the complaints that it uses.
	startReportedHold = query(`
		WITH counted AS (
			SELECT c.id, c.reporter_id, n.joined_at FROM newcomer n JOIN app_user u ON u.id = n.user_id
			JOIN raid_protection p ON p.community_id = n.community_id AND p.hold_reported
			JOIN report r ON r.user_id = n.user_id AND r.community_id = n.community_id
			JOIN report_complaint c ON c.report_id = r.id
			JOIN app_user reporter ON reporter.id = c.reporter_id AND NOT reporter.bot
			JOIN membership m ON m.user_id = reporter.id AND m.community_id = n.community_id
			WHERE n.community_id = $1 AND n.user_id = $2 AND r.status = 'open' AND r.kind IN ('message', 'user') AND c.holds_until IS NULL
				AND m.joined_at < c.created_at - make_interval(days => $4) AND NOT reporter.banned
				AND n.community_id NOT IN (` + suspendingCommunities("reporter.id") + `)
				AND NOT ` + RowExists(`FROM report_complaint earlier JOIN report dismissed ON dismissed.id = earlier.report_id
					WHERE earlier.reporter_id = reporter.id AND dismissed.community_id = n.community_id AND dismissed.status = 'dismissed'
						AND (dismissed.user_id = n.user_id OR dismissed.updated_at > $3::timestamptz - make_interval(days => $4))`) + `
				AND coalesce(` + reportedUntil + ` <= $3::timestamptz, true) AND NOT ` + isTrusted + `)
		UPDATE report_complaint c SET holds_until = least($3 + make_interval(hours => $5), counted.joined_at + make_interval(days => $4))
		FROM counted WHERE c.id = counted.id AND c.holds_until IS NULL AND (SELECT count(DISTINCT reporter_id) FROM counted) >= $6
		RETURNING c.report_id`)
)

// ReportedNewcomer is the accused of an entry that can start or end a hold.
type ReportedNewcomer struct {
	Community protocol.CommunityID
	User      protocol.UserID
}

// ReportedNewcomers lists the newcomers whose holds may depend on changed entries.
func (db *DB) ReportedNewcomers(ctx context.Context, changes protocol.AnnounceReports) ([]ReportedNewcomer, error) {
	return listRows(ctx, db, "list reported newcomers", scanStruct[ReportedNewcomer], selectReportedNewcomers,
		changes.Opened, changes.Changed)
}

// ReportedHold is the result of UpdateReportedHold.
type ReportedHold struct {
	Until     protocol.Instant // as Newcomer.ReportedUntil
	StartedBy []protocol.AnyID // the entries that have just caused it
}

// UpdateReportedHold starts a hold if enough members have reported a newcomer, who may have left.
func (db *DB) UpdateReportedHold(ctx context.Context, lease Lease, of ReportedNewcomer, now protocol.Instant) (h ReportedHold, err error) {
	var n Newcomer
	err = db.fencedTx(ctx, lease, "hold a reported newcomer", func(tx pgx.Tx) error {
		b := &pgx.Batch{}
		queueList(b, &h.StartedBy, pgx.RowTo[protocol.AnyID], startReportedHold, of.Community, of.User, now,
			protocol.NewcomerDays, protocol.ReportedHoldHours, protocol.ReportersForHold)
		queueRowOrZero(b, &n, selectNewcomer, of.Community, of.User)
		return tx.SendBatch(ctx, b).Close()
	})
	h.Until = n.ReportedUntil
	return h, err
}
