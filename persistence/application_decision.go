package persistence

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// EmailApproved tells an applicant that they are a member. Its detail is the community's ID, a space, and its name.
const EmailApproved EmailKind = "APPROVED"

var (
	// lockApplications returns the open applications among the entries $2 of the community $1, the oldest first. Of two decisions,
	// the second finds none. With $3 it returns declined ones, unless their users have applied again or joined.
	lockApplications = query(`
		SELECT r.id, r.user_id, (r.details ->> 'inviteId')::uuid FROM report r
		WHERE r.community_id = $1 AND r.id = ANY ($2) AND r.user_id IS NOT NULL AND CASE WHEN NOT $3 THEN ` + isOpenApplication + `
			ELSE r.details #>> '{application,outcome}' = '` + protocol.ApplicationDeclined + `'
				AND NOT EXISTS (SELECT FROM membership m WHERE m.community_id = $1 AND m.user_id = r.user_id)
				AND NOT EXISTS (SELECT FROM report later
					WHERE later.user_id = r.user_id AND later.community_id = $1 AND later.kind = 'application' AND later.id > r.id) END
		ORDER BY r.id FOR NO KEY UPDATE`)

	// selectAdmissionByApproval says whether the user $2 is banned from the server or the community $1, and whether it has paused
	// its invites, at the time $3.
	selectAdmissionByApproval = query(`
		SELECT u.banned OR EXISTS (SELECT FROM community_ban b
			WHERE b.community_id = c.id AND b.user_id = u.id AND b.active AND (b.expires_at IS NULL OR b.expires_at > $3)),
			` + invitesPaused("$3") + `
		FROM community c, app_user u WHERE c.id = $1 AND u.id = $2`)

	// lockInviteOfApplication has the fields of appliedInvite, for the user $2, unless the invite $1 no longer leads to the
	// community $3. It ignores the invite's expiry: the user has applied in time.
	lockInviteOfApplication = query(`
		SELECT i.code, EXISTS (SELECT FROM instance_invite_usage WHERE invite_id = i.id AND user_id = $2), NOT i.disabled
		FROM instance_invite i JOIN app_user u ON u.id = i.created_by AND NOT u.banned
		JOIN instance_invite_default_community d ON d.invite_id = i.id JOIN community c ON c.id = d.community_id
		WHERE i.id = $1 AND c.id = $3 AND ` + mayInviteInto + ` FOR UPDATE OF i`)

	decideApplication = endApplications(`r.id = $6`)
)

// ApplicationDecision is a reviewer's decision about applications to a community.
type ApplicationDecision struct {
	Community protocol.CommunityID
	Name      string // of the community
	Reports   []protocol.AnyID
	By        protocol.UserID
	At        protocol.Instant
	Reason    string

	Member          *NewMember // what the applicants become, without the user and the invite; nil: they are declined
	Force, AfterAll bool       // see protocol.ApproveApplications
}

// DecidedApplications is the result of an ApplicationDecision.
type DecidedApplications struct {
	protocol.ApplicationDecisions
	Users   []protocol.UserID // in the order of Decided
	Members []AddedMember     // likewise, if they were approved
}

type openApplication struct {
	ID     protocol.AnyID
	User   protocol.UserID
	Invite protocol.InviteID
}

type appliedInvite struct {
	Code                   string
	IsCounted, HasUsesLeft bool
}

// DecideApplications stores a decision, with entries in the audit log and the inbox of each applicant. It returns NotFound if none
// of the applications is open.
func (db *DB) DecideApplications(ctx context.Context, lease Lease, d ApplicationDecision) (result DecidedApplications, err error) {
	err = db.fencedTx(ctx, lease, "decide applications", func(tx pgx.Tx) error {
		result = DecidedApplications{}
		result.Decided, result.Skipped = []protocol.AnyID{}, []protocol.SkippedApplication{}
		open, err := Collect(ctx, tx, scanStruct[openApplication], lockApplications, d.Community, d.Reports, d.AfterAll)
		if err != nil {
			return err
		}
		if len(open) == 0 {
			return protocol.ErrNoApplication
		}
		for _, a := range open {
			if err := db.decideApplication(ctx, tx, &d, a, &result); err != nil {
				return err
			}
		}
		return auditEachUser(ctx, tx, result.Users)
	})
	return result, err
}

func (db *DB) decideApplication(ctx context.Context, tx pgx.Tx, d *ApplicationDecision, a openApplication,
	result *DecidedApplications) error {
	end := applicationEnd{outcome: protocol.ApplicationDeclined, by: d.By, at: d.At, reason: d.Reason}
	notice := NewStaffMessage{User: a.User, Community: d.Community, Kind: protocol.StaffDeclined, Text: d.Reason, At: d.At}
	var code string
	if d.Member != nil {
		var obstacle string
		var err error
		if code, obstacle, err = d.redeemInvite(ctx, tx, a); err != nil {
			return err
		}
		if obstacle != "" {
			result.Skipped = append(result.Skipped, protocol.SkippedApplication{ReportID: a.ID, Reason: obstacle})
			return nil
		}
		end.outcome, notice.Kind = protocol.ApplicationApproved, protocol.StaffApproved
	}
	result.Decided, result.Users = append(result.Decided, a.ID), append(result.Users, a.User)
	b := &pgx.Batch{}
	b.Queue(decideApplication, end.args(a.ID)...)
	queueStaffMessage(b, notice)
	if err := tx.SendBatch(ctx, b).Close(); err != nil || d.Member == nil {
		return err
	}
	n := *d.Member
	n.Membership.ID, n.Membership.UserID = protocol.NewID[protocol.AnyID](), a.User
	n.Invite = code
	n.CreateRole = n.CreateRole && len(result.Members) == 0
	added, err := db.addMember(ctx, tx, n)
	result.Members = append(result.Members, added)
	if err != nil || !db.hasEmail() {
		return err
	}
	to, err := firstRowOrNil(ctx, tx, scanStruct[EmailRecipient], selectEmailRecipient, a.User)
	if to != nil {
		err = db.queueEmail(ctx, tx, *to, EmailApproved, d.Community.String()+" "+d.Name)
	}
	if errors.Is(err, errTooManyEmails) {
		return nil
	}
	return err
}

// redeemInvite counts the use of an application's invite, or returns a protocol.SkippedApplication.Reason.
func (d *ApplicationDecision) redeemInvite(ctx context.Context, tx pgx.Tx, a openApplication) (code, obstacle string, err error) {
	var admission struct{ IsBanned, IsPaused bool }
	var invite appliedInvite // zero if it's gone
	b := &pgx.Batch{}
	queueRowOrZero(b, &admission, selectAdmissionByApproval, d.Community, a.User, d.At)
	queueRowOrZero(b, &invite, lockInviteOfApplication, a.Invite, a.User, d.Community)
	switch err := tx.SendBatch(ctx, b).Close(); {
	case err != nil:
		return "", "", err
	case admission.IsBanned:
		return "", "banned", nil
	case admission.IsPaused && !d.Force:
		return "", "paused", nil
	case invite.IsCounted, !invite.HasUsesLeft && d.Force:
		return invite.Code, "", nil
	case !invite.HasUsesLeft:
		return "", "invite", nil
	}
	return invite.Code, "", useInvite(ctx, tx, a.Invite, a.User, d.At)
}

// auditEachUser turns the request's entry in the audit log into one for each user.
func auditEachUser(ctx context.Context, tx pgx.Tx, users []protocol.UserID) error {
	record := AuditOf(ctx)
	if record == nil || len(users) == 0 {
		record.Skip()
		return nil
	}
	record.User = users[0]
	var others []*protocol.AuditRecord
	for _, user := range users[1:] {
		other := *record
		other.ID, other.User = protocol.NewID[protocol.AnyID](), user
		others = append(others, &other)
	}
	return storeAudit(ctx, tx, others...)
}
