package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The setting invited_per_day limits the accounts that one member's invites create only because member_invites allows it. The
// invites of published channels count separately, against visitors_per_day. Each new account may be able to invite others, so
// all members together can invite only allInvitersFactor times as many.
const allInvitersFactor = "10"

// dailyLimit returns an SQL expression on the instance_settings s. isVisitor is an SQL condition.
func dailyLimit(isVisitor string) string {
	return `CASE WHEN ` + isVisitor + ` THEN s.visitors_per_day ELSE s.invited_per_day END`
}

// accountsPerDay is an SQL expression: protocol.Invite.AccountsPerDay of the invite i.
var accountsPerDay = `coalesce((SELECT ` + dailyLimit(isVisitorInvite) + ` FROM instance_settings s
	WHERE s.member_invites AND s.registration_mode <> 'CLOSED' AND ` + hasDailyLimit + `), 0)`

// SQL conditions on the invite i and the instance_settings s.
var (
	inviteRegisters = `(s.registration_mode = 'OPEN' OR s.registration_mode <> 'CLOSED'
		AND (s.member_invites OR ` + invitesToInstance + `))`
	hasDailyLimit   = `(s.registration_mode <> 'OPEN' AND NOT ` + invitesToInstance + `)`
	isVisitorInvite = RowExists(`FROM instance_invite_default_community d JOIN channel c ON c.community_id = d.community_id
		WHERE d.invite_id = i.id AND c.publication IS NOT NULL AND c.publication ->> 'inviteId' = i.id::text`)
)

// reachedDailyLimit returns an SQL condition on the invite i and the instance_settings s, at a time.
func reachedDailyLimit(at string) string {
	return `(SELECT count(*) FILTER (WHERE inviter_id = i.created_by) >= min(daily_limit)
			OR count(*) >= ` + allInvitersFactor + ` * min(daily_limit)
		FROM (
			SELECT inviter_id, ` + dailyLimit("is_visitor") + ` AS daily_limit
			FROM invite_registration WHERE is_visitor = ` + isVisitorInvite + ` AND ` + isWithinDay(at) + `
		) AS today) IS TRUE`
}

func isWithinDay(at string) string {
	return `registered_at > ` + at + `::timestamptz - interval '24 hours'`
}

// visitorInvite is a query for the invite of the published channel c, if it works.
var visitorInvite = `
	SELECT i.code, i.created_by, CASE WHEN ` + hasDailyLimit + ` THEN s.visitors_per_day END AS daily_limit,
		` + inviteRegisters + ` AND NOT (SELECT ` + invitesPaused("now()") + ` FROM (SELECT c.community_id AS id) AS c) AS registers,
		` + hasDailyLimit + ` AND ` + reachedDailyLimit("now()") + ` AS is_full
	FROM instance_invite i, instance_settings s
	WHERE i.id = (c.publication ->> 'inviteId')::uuid AND NOT i.disabled AND ` + creatorMayStillInvite

// maxOpenInvites is how many usable invites a member may have to one community, unless the member manages it.
const maxOpenInvites = 100

// registrationOf returns an SQL expression: the ID of a user's row in invite_registration, which may outlast the account.
func registrationOf(user string) string { return `md5('registration ' || ` + user + `::uuid)::uuid` }

var (
	// forgetRegistration frees the place of the banned user $1.
	forgetRegistration = query(`DELETE FROM invite_registration WHERE id = ` + registrationOf("$1"))

	// insertInviteRegistration counts a use of the invite $1 at the time $2, unless that exceeds a limit. It also deletes the
	// rows that are too old to count, which keeps the table small.
	insertInviteRegistration = query(`
		WITH expired AS (DELETE FROM invite_registration WHERE NOT ` + isWithinDay("$2") + `)
		INSERT INTO invite_registration (id, inviter_id, registered_at, is_visitor)
		SELECT ` + registrationOf("$3") + `, i.created_by, $2, ` + isVisitorInvite + ` FROM instance_invite i, instance_settings s
		WHERE i.id = $1 AND NOT ` + reachedDailyLimit("$2"))

	selectAccountsPerDay = query(`SELECT ` + accountsPerDay + ` FROM instance_invite i WHERE i.id = $1`)

	selectIsPrivateInvite = query(`
		SELECT (` + invitesToInstance + ` OR (SELECT registration_mode <> $2 FROM instance_settings)) AND NOT ` + isVisitorInvite + `
		FROM instance_invite i WHERE i.code = $1
		UNION ALL SELECT true FROM placeholder_claim WHERE token_hash = $3`)

	selectHasTooManyInvites = query(`
		SELECT count(*) >= $4 FROM instance_invite i JOIN instance_invite_default_community d ON d.invite_id = i.id
		WHERE i.created_by = $1 AND d.community_id = $2 AND NOT i.disabled AND (i.valid_until IS NULL OR i.valid_until >= $3) AND i.id <> $5`)
)

var (
	errInviteLimit = protocol.Forbidden(protocol.ReasonInviteLimitReached,
		"Too many accounts were created with invites of members today. Try again tomorrow, or ask the owner of the server for an invite")
	errTooManyInvites = protocol.Conflict(protocol.ReasonTooManyInvites, "You have too many invites to this community. Delete some first")
)

// countMemberInvite counts a registration with a member's invite, or refuses it. The caller holds lockInstance.
func countMemberInvite(ctx context.Context, tx pgx.Tx, invite protocol.InviteID, n NewUser) error {
	return execExpectingChange(ctx, tx, errInviteLimit, insertInviteRegistration, invite, n.At, n.ID)
}

// CheckOpenInvites returns a conflict if the creator of a new invite to a community has maxOpenInvites others.
func (db *DB) CheckOpenInvites(ctx context.Context, community protocol.CommunityID, i protocol.Invite) error {
	tooMany, err := readRowOrZero(ctx, db, "count invites", pgx.RowTo[bool], selectHasTooManyInvites,
		i.CreatedByID, community, i.CreatedAt, maxOpenInvites, i.ID)
	if tooMany {
		return errTooManyInvites
	}
	return err
}

// IsPrivateInvite reports whether strangers can't simply get an invite or claim link. They can if public pages show it,
// or if registration is open and any account could have created it. For an unknown code, it returns NotFound.
func (db *DB) IsPrivateInvite(ctx context.Context, code string) (bool, error) {
	return readRowOrError(ctx, db, "check invite", errNoSuchInvite, pgx.RowTo[bool], selectIsPrivateInvite,
		code, RegistrationOpen, hashToken(code))
}
