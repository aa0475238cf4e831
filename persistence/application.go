package persistence

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// An application is a row of report. Its details have the protocol.Application and, for no client to see, the inviteId.

const day = 24 * time.Hour

func later(at protocol.Instant, d time.Duration) protocol.Instant {
	return protocol.InstantOf(at.Time().Add(d))
}

// isOpenApplication is an SQL condition on the entry r.
const isOpenApplication = `r.kind = 'application' AND r.status = 'open'`

// needsApproval is an SQL condition: the invite i leads to the form of the community c. Only a server invite skips it, and only
// while its creator could add members there. A community's own invites never do, because those are the ones that get published.
var needsApproval = `(c.approval_required AND NOT (i.for_server AND (` + isOwner("i.created_by") + `
	OR c.id IN (` + permittedCommunities("i.created_by", protocol.ActionDecideApplications) + `))))`

// seesApplication is the part of seesInCommunity for applications.
func seesApplication(user string) string {
	return `(r.kind <> 'application' OR ` + isOwner(user) + `
		OR r.community_id IN (` + permittedCommunities(user, protocol.ActionDecideApplications) + `))`
}

// closeApplications returns a statement that closes the open applications that match a condition, and returns their IDs. Its
// arguments begin with those of applicationEnd.
func closeApplications(condition string) string {
	return endApplications(isOpenApplication + ` AND ` + condition)
}

func endApplications(condition string) string {
	return query(`
		WITH closed AS (
			UPDATE report r SET status = $1, closed_by = $2, updated_at = $3,
				details = jsonb_set(details, '{application}', (details -> 'application') - 'retryAt' || $4::jsonb)
			WHERE ` + condition + ` RETURNING r.id, r.user_id
		), kept AS (
			UPDATE app_user SET applicant_until = $5 WHERE id = ANY (ARRAY (SELECT user_id FROM closed)) AND applicant_until IS NOT NULL
		)
		SELECT id FROM closed`)
}

// applicationEnd says how applications are closed.
type applicationEnd struct {
	outcome string
	by      protocol.UserID
	at      protocol.Instant
	reason  string
}

// args returns the arguments for closeApplications.
func (e applicationEnd) args(ofCondition ...any) []any {
	status, fields := protocol.ReportDismissed, map[string]any{"outcome": e.outcome, "reason": e.reason}
	switch e.outcome {
	case protocol.ApplicationApproved:
		status = protocol.ReportResolved
	case protocol.ApplicationDeclined:
		fields["retryAt"] = later(e.at, protocol.DeclinedWaitDays*day)
	case protocol.ApplicationWithdrawn:
		fields["retryAt"] = later(e.at, protocol.WithdrawnWaitMinutes*time.Minute)
		fields["answers"] = []protocol.ApplicationAnswer{}
	}
	return append([]any{status, e.by, e.at, fields, later(e.at, protocol.ApplicantDays*day)}, ofCondition...)
}

var (
	selectApprovalSettings = query(`SELECT approval_required, application_questions FROM community WHERE id = $1`)
	updateApprovalSettings = query(`
		UPDATE community SET approval_required = $2, application_questions = $3,
			audience = CASE WHEN approval_required = $2 THEN audience END WHERE id = $1`)

	// lockApprovalSettings makes the applications to a community wait for each other, so that they can't exceed its limit.
	lockApprovalSettings = query(selectApprovalSettings + ` FOR NO KEY UPDATE`)

	selectOwnApplications = query(`
		SELECT community_id, name, created_at, application FROM (
			SELECT DISTINCT ON (c.id) r.community_id, c.name, r.created_at, r.details -> 'application' AS application, r.status
			FROM report r JOIN community c ON c.id = r.community_id AND c.deleted_at IS NULL
			WHERE r.user_id = $1 AND r.kind = 'application' ORDER BY c.id, r.id DESC
		) AS latest ORDER BY status = 'open' DESC, created_at DESC LIMIT $2`)

	// selectApplicationForms takes the code $2, or else the invite with which the applicant $1 has registered.
	selectApplicationForms = query(`
		SELECT c.id, c.name, i.code, ` + needsApproval + `, CASE WHEN c.approval_required THEN c.application_questions ELSE '{}' END
		FROM instance_invite i JOIN app_user u ON u.id = i.created_by AND NOT u.banned
		JOIN instance_invite_default_community d ON d.invite_id = i.id JOIN community c ON c.id = d.community_id
		WHERE i.id = CASE WHEN $2 = '' THEN ` + inviteOfApplicant("$1") + ` ELSE (SELECT id FROM instance_invite WHERE code = $2) END
			AND ` + isUsableBy("$1", "$3") + ` AND c.deleted_at IS NULL AND ` + mayInviteInto + ` AND NOT ` + isMember("$1") + `
		ORDER BY d.id`)

	selectUsableInvite = query(`SELECT i.id FROM instance_invite i WHERE i.code = $1 AND ` + isUsableBy("$2", "$3"))

	// selectApplicationLimits has the fields of applicationLimits, for the user $2 in the community $1 at the time $3.
	selectApplicationLimits = query(`
		SELECT count(*) FILTER (WHERE r.community_id = $1 AND r.status = 'open') > 0,
			count(*) FILTER (WHERE r.community_id = $1 AND (r.details #>> '{application,retryAt}')::timestamptz > $3) > 0,
			count(*) FILTER (WHERE r.status = 'open'),
			(SELECT count(*) FROM report r WHERE r.community_id = $1 AND ` + isOpenApplication + `)
		FROM report r WHERE r.user_id = $2 AND r.kind = 'application'`)

	// The trigger close_applications relies on the subject of insertApplication.
	insertApplication = query(`
		INSERT INTO report (id, kind, subject, community_id, user_id, details, created_at, updated_at)
		VALUES ($1, 'application', 'application ' || $2::uuid || ' ' || $3::uuid, $2, $3, $4, $5, $5)`)

	withdrawApplication = closeApplications(`r.community_id = $6 AND r.user_id = $7`)
	expireApplications  = closeApplications(`r.id = ANY (ARRAY (
		SELECT r.id FROM report r WHERE ` + isOpenApplication + ` AND r.created_at < $6 LIMIT $7 FOR NO KEY UPDATE SKIP LOCKED))`)

	exportApplications = query(`
		SELECT (jsonb_build_object('communityId', community_id, 'createdAt', ` + iso("created_at") + `) || (details -> 'application'))::json
		FROM report WHERE user_id = $1 AND kind = 'application' ORDER BY id`)
)

// ApprovalSettings reads the settings of a community.
func (db *DB) ApprovalSettings(ctx context.Context, community protocol.CommunityID) (protocol.ApprovalSettings, error) {
	return readRowOrError(ctx, db, "read approval settings", errNoCommunity, scanStruct[protocol.ApprovalSettings],
		selectApprovalSettings, community)
}

// SetApprovalSettings stores the settings of a community.
func (db *DB) SetApprovalSettings(ctx context.Context, lease Lease, community protocol.CommunityID, s protocol.ApprovalSettings) error {
	return db.fencedExec(ctx, lease, "store approval settings", updateApprovalSettings, community, s.Required, s.Questions)
}

// OwnApplications carries out a protocol.ListOwnApplications.
func (db *DB) OwnApplications(ctx context.Context, user protocol.UserID, code string,
	now protocol.Instant) (protocol.OwnApplications, error) {
	var own protocol.OwnApplications
	b := &pgx.Batch{}
	queueList(b, &own.Applications, pgx.RowToStructByPos[protocol.OwnApplication], selectOwnApplications,
		user, protocol.MaxShownApplications)
	queueList(b, &own.Forms, scanStruct[protocol.ApplicationForm], selectApplicationForms, user, code, now)
	queueRowOrNil(b, &own.DeletesAt, pgx.RowTo[protocol.Instant], selectApplicantUntil, user)
	err := db.pool.SendBatch(ctx, b).Close()
	return own, TranslateError(err, "list own applications")
}

// SubmitApplication stores an application whose answers are valid texts. It doesn't count as a use of the invite yet.
func (db *DB) SubmitApplication(ctx context.Context, user protocol.UserID, req protocol.SubmitApplication,
	now protocol.Instant) (protocol.AnnounceReports, error) {
	id := protocol.NewID[protocol.AnyID]()
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		invite, err := checkInviteToApply(ctx, tx, user, req, now)
		if err != nil {
			return err
		}
		var settings protocol.ApprovalSettings
		var limits applicationLimits
		b := &pgx.Batch{}
		queueRowOrZero(b, &settings, lockApprovalSettings, req.CommunityID)
		b.Queue(lockAccount, user)
		queueRowOrZero(b, &limits, selectApplicationLimits, req.CommunityID, user, now)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		if err := limits.refusal(); err != nil {
			return err
		}
		answers := func(question string, a protocol.ApplicationAnswer) bool { return question == a.Question }
		if !slices.EqualFunc(settings.Questions, req.Answers, answers) {
			return protocol.ErrQuestionsChanged
		}
		application := protocol.Application{Answers: req.Answers, ExpiresAt: later(now, protocol.ApplicationDays*day)}
		details := map[string]any{"application": application, "inviteId": invite}
		_, err = tx.Exec(ctx, insertApplication, id, req.CommunityID, user, details, now)
		return err
	})
	return protocol.AnnounceReports{Opened: []protocol.AnyID{id}}, TranslateError(err, "submit application")
}

func checkInviteToApply(ctx context.Context, tx pgx.Tx, user protocol.UserID, req protocol.SubmitApplication,
	now protocol.Instant) (invite protocol.InviteID, err error) {
	if err := replaceNoRows(tx.QueryRow(ctx, selectUsableInvite, req.Code, user, now).Scan(&invite), nil); err != nil {
		return invite, err
	}
	if invite.IsZero() {
		return invite, inviteRefusal(ctx, tx, req.Code, now)
	}
	invited, err := Collect(ctx, tx, scanStruct[InvitedCommunity], selectInvitedCommunities, invite, user, now)
	switch i := slices.IndexFunc(invited, func(c InvitedCommunity) bool { return c.ID == req.CommunityID }); {
	case err != nil:
		return invite, err
	case i < 0:
		return invite, errNoSuchInvite
	case invited[i].Banned:
		return invite, errBannedFromCommunity
	case invited[i].IsMember || !invited[i].NeedsApproval:
		return invite, protocol.ErrApprovalNotRequired
	case invited[i].Paused:
		return invite, protocol.ErrInvitesPaused
	}
	_, err = acceptAsApplicant(ctx, tx, invite, user) // which only checks, because the invite has a community
	return invite, err
}

type applicationLimits struct {
	HasOpen, MustWait   bool // in this community
	OfUser, OfCommunity int  // open applications
}

func (l applicationLimits) refusal() error {
	switch {
	case l.HasOpen:
		return protocol.ErrApplicationOpen
	case l.MustWait:
		return protocol.ErrApplicationTooSoon
	case l.OfUser >= protocol.MaxOwnApplications:
		return protocol.ErrTooManyApplications
	case l.OfCommunity >= protocol.MaxOpenApplications:
		return protocol.ErrApplicationsFull
	}
	return nil
}

// WithdrawApplication closes a user's open application, or returns NotFound.
func (db *DB) WithdrawApplication(ctx context.Context, user protocol.UserID, community protocol.CommunityID,
	now protocol.Instant) (changes protocol.AnnounceReports, err error) {
	args := applicationEnd{outcome: protocol.ApplicationWithdrawn, at: now}.args(community, user)
	changes.Changed, err = listRows(ctx, db, "withdraw application", pgx.RowTo[protocol.AnyID], withdrawApplication, args...)
	if err == nil && len(changes.Changed) == 0 {
		err = protocol.ErrNoApplication
	}
	return changes, err
}

// ExpireApplications closes a batch of the applications that have been open for protocol.ApplicationDays.
func (db *DB) ExpireApplications(ctx context.Context, now protocol.Instant) (changes protocol.AnnounceReports, err error) {
	const batchSize = 200
	args := applicationEnd{outcome: protocol.ApplicationExpired, at: now}.args(later(now, -protocol.ApplicationDays*day), batchSize)
	changes.Changed, err = listRows(ctx, db, "expire applications", pgx.RowTo[protocol.AnyID], expireApplications, args...)
	return changes, err
}
