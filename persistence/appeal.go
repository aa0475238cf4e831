package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// An appeal or inquiry is an entry about its writer, who therefore never sees it. The text is its only complaint, so it
// counts toward the limits of reports, and is exported like one.

// appealedID is an SQL expression: the staff message that the entry r appeals, or null.
const appealedID = `(r.details ->> 'staffMessageId')::uuid`

var (
	// appealOfReport is protocol.Report.Appeal for the entry r. All moderators see the appeal of a removal in several
	// channels, so it lacks the reason, which may describe a channel that they can't read.
	appealOfReport = `(SELECT json_build_object('kind', s.kind, 'createdAt', ` + iso("s.created_at") + `,
		'reason', CASE WHEN s.kind = 'removal' AND s.community_id IS NOT NULL AND s.channel_id IS NULL THEN '' ELSE s.text END,
		'endsAt', ` + iso("s.ends_at") + `, 'liftedAt', ` + iso("s.lifted_at") + `) FROM staff_message s WHERE s.id = ` + appealedID + `)`

	lockAppealedSanction = query(`
		SELECT s.community_id, s.channel_id, s.appealed_at IS NOT NULL FROM staff_message s
		WHERE s.user_id = $1 AND s.id = $2 AND s.kind IN ('warning', 'timeout', 'kick', 'ban', 'removal') AND s.lifted_at IS NULL
			AND ` + isShownStaffMessage + ` FOR NO KEY UPDATE OF s`)
	markAppealed = query(`UPDATE staff_message SET appealed_at = $2, read = true WHERE id = $1`)

	selectMayNotInquire = query(`
		SELECT NOT EXISTS (SELECT FROM membership WHERE user_id = $1 AND community_id = $2 AND ` + isLiveCommunity("$2") + `)`)
	selectInquiriesAreFull = query(`
		SELECT count(*) >= $3 FROM report WHERE user_id = $1 AND community_id = $2 AND kind = 'inquiry' AND status = 'open'`)

	insertWrittenEntry = query(`
		INSERT INTO report (id, kind, subject, community_id, channel_id, user_id, created_at, updated_at, count, details)
		VALUES ($1, $2, $2::text || ' ' || $1::uuid, $3, $4, $5, $6, $6, 1,
			jsonb_strip_nulls(jsonb_build_object('staffMessageId', $7::uuid)))`)
	insertWrittenText = query(`
		INSERT INTO report_complaint (id, report_id, reporter_id, category, comment, created_at) VALUES ($1, $1, $2, 'other', $3, $4)`)

	// replyToComplaints sends the text $3 from the community $2 to those who have complained in the entries $1. Those who
	// have appealed or inquired are notified even without a text, and the reply to a granted appeal says when the sanction was lifted.
	replyToComplaints = query(`
		INSERT INTO staff_message (user_id, community_id, kind, text, created_at, lifted_at)
		SELECT DISTINCT c.reporter_id, $2::uuid, CASE WHEN r.kind IN ('appeal', 'inquiry') THEN r.kind ELSE 'report' END || 'Reply',
			$3::text, $4::timestamptz, (SELECT lifted_at FROM staff_message WHERE id = ` + appealedID + `)
		FROM report r JOIN report_complaint c ON c.report_id = r.id JOIN app_user u ON u.id = c.reporter_id AND NOT u.bot
		WHERE r.id = ANY ($1) AND ($3 <> '' OR r.kind IN ('appeal', 'inquiry'))`)
)

var (
	errNoSanction       = protocol.NotFound(protocol.ReasonSanctionNotFound, "Sanction not found, or already lifted")
	errAlreadyAppealed  = protocol.Conflict(protocol.ReasonAlreadyAppealed, "A sanction can be appealed only once")
	errTooManyInquiries = protocol.Conflict(protocol.ReasonTooManyInquiries,
		fmt.Sprintf("You can have %d open messages to the moderators of a community", protocol.MaxOpenInquiries))
)

// writtenEntry is a new appeal or inquiry.
type writtenEntry struct {
	kind      string
	writer    protocol.UserID
	text      string
	at        protocol.Instant
	community protocol.CommunityID // zero: it goes to the server's admins
	channel   protocol.ChannelID   // only its readers see the entry; may be zero
	appealed  protocol.AnyID
}

// AddAppeal opens the entry with which a user appeals a sanction. It has the errors of AddComplaint too.
func (db *DB) AddAppeal(ctx context.Context, user protocol.UserID, req protocol.AppealSanction,
	at protocol.Instant) (protocol.AnnounceReports, error) {
	defer db.wakeNotificationWorkers()
	e := &writtenEntry{kind: protocol.ReportOfAppeal, writer: user, text: req.Text, at: at, appealed: req.ID}
	return db.addWrittenEntry(ctx, e, func(tx pgx.Tx) error {
		var isAppealed bool
		if err := tx.QueryRow(ctx, lockAppealedSanction, user, req.ID).Scan(&e.community, &e.channel, &isAppealed); err != nil {
			return replaceNoRows(err, errNoSanction)
		}
		if isAppealed {
			return errAlreadyAppealed
		}
		_, err := tx.Exec(ctx, markAppealed, req.ID, at)
		return err
	})
}

// AddInquiry opens the entry with which a member writes to the moderators. It has the errors of AddComplaint too.
func (db *DB) AddInquiry(ctx context.Context, user protocol.UserID, req protocol.ContactModerators,
	at protocol.Instant) (protocol.AnnounceReports, error) {
	e := &writtenEntry{kind: protocol.ReportOfInquiry, writer: user, text: req.Text, at: at, community: req.CommunityID}
	return db.addWrittenEntry(ctx, e, func(tx pgx.Tx) error {
		if err := refuseIf(ctx, tx, protocol.ErrForbidden, selectMayNotInquire, user, req.CommunityID); err != nil {
			return err
		}
		return refuseIf(ctx, tx, errTooManyInquiries, selectInquiriesAreFull, user, req.CommunityID, protocol.MaxOpenInquiries)
	})
}

// addWrittenEntry stores an entry after prepare, which may refuse or complete it.
func (db *DB) addWrittenEntry(ctx context.Context, e *writtenEntry, prepare func(pgx.Tx) error) (protocol.AnnounceReports, error) {
	id := protocol.NewID[protocol.AnyID]()
	changes := protocol.AnnounceReports{Opened: []protocol.AnyID{id}}
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockReporter, e.writer); err != nil {
			return err
		}
		if err := prepare(tx); err != nil {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(insertWrittenEntry, id, e.kind, e.community, e.channel, e.writer, e.at, e.appealed)
		b.Queue(insertWrittenText, id, e.writer, e.text, e.at)
		b.Queue(escalateReports, changes.Opened)
		var isTooOften, reachesNoOne bool
		queueRowOrZero(b, &isTooOften, selectReportsTooOften, e.writer, e.at, protocol.MaxReportsPerHour, protocol.MaxOpenReports)
		queueRowOrZero(b, &reachesNoOne, selectReachesNoAdmin, id)
		switch err := tx.SendBatch(ctx, b).Close(); {
		case err != nil:
			return err
		case isTooOften:
			return errTooManyReports
		case reachesNoOne:
			return errNoReviewer
		}
		return nil
	})
	return changes, TranslateError(err, "store "+e.kind)
}
