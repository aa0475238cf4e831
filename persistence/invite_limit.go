package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// How many accounts may be created in 24 hours only because the setting member_invites allows it. Each new account may be
// able to invite others, so the limit for each inviter would not be enough.
const (
	maxInvitedPerMember = 20
	maxInvitedByMembers = 200
)

// maxOpenInvites is how many usable invites a member may have to one community, unless the member manages it.
const maxOpenInvites = 100

var (
	// countInvitedByMembers deletes the rows that are too old to count at the time $2, which keeps the table small. It
	// returns the number of the others: of the inviter $1, and of all inviters.
	countInvitedByMembers = query(`
		WITH expired AS (DELETE FROM invite_registration WHERE registered_at <= $2::timestamptz - interval '24 hours')
		SELECT count(*) FILTER (WHERE inviter_id = $1), count(*) FROM invite_registration
		WHERE registered_at > $2::timestamptz - interval '24 hours'`)

	insertInviteRegistration = query(`INSERT INTO invite_registration (id, inviter_id, registered_at) VALUES (gen_random_uuid(), $1, $2)`)

	selectIsPrivateInvite = query(`
		SELECT EXISTS (SELECT FROM instance_invite i WHERE i.code = $1
			AND (` + invitesToInstance + ` OR (SELECT registration_mode <> $2 FROM instance_settings))
			AND NOT EXISTS (SELECT FROM instance_invite_default_community d JOIN channel c ON c.community_id = d.community_id
				WHERE d.invite_id = i.id AND c.publication ->> 'inviteId' = i.id::text))`)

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
func countMemberInvite(ctx context.Context, tx pgx.Tx, inviter protocol.UserID, now protocol.Instant) error {
	var byInviter, byAll int
	if err := tx.QueryRow(ctx, countInvitedByMembers, inviter, now).Scan(&byInviter, &byAll); err != nil {
		return err
	}
	if byInviter >= maxInvitedPerMember || byAll >= maxInvitedByMembers {
		return errInviteLimit
	}
	_, err := tx.Exec(ctx, insertInviteRegistration, inviter, now)
	return err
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

// IsPrivateInvite reports whether an invite exists, and strangers can't simply get it. They can if public pages show it,
// or if registration is open and any account could have created it.
func (db *DB) IsPrivateInvite(ctx context.Context, code string) (bool, error) {
	return readRowOrZero(ctx, db, "check invite", pgx.RowTo[bool], selectIsPrivateInvite, code, RegistrationOpen)
}
