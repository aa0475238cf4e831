package persistence

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const publicUserColumns = `u.id, u.username, u.role, u.avatar_file_id, u.banner_file_id, u.last_seen, u.display_name, u.bio,
	` + currentStatus + ` AS status, u.status_expires_at, u.placeholder, u.bot`

var (
	selectPublicUser  = query(`SELECT ` + publicUserColumns + ` FROM app_user u WHERE u.id = $1`)
	selectPublicUsers = query(`SELECT ` + publicUserColumns + ` FROM app_user u WHERE u.id = ANY ($1)`)

	selectCommunityIDs = query(`
		SELECT m.community_id FROM membership m JOIN community c ON c.id = m.community_id
		WHERE m.user_id = $1 AND c.deleted_at IS NULL ORDER BY m.joined_at, m.id`)

	selectUsersWithCommunities = query(`
		SELECT ` + publicUserColumns + `, ARRAY (
			SELECT m.community_id FROM membership m JOIN community c ON c.id = m.community_id
			WHERE m.user_id = u.id AND c.deleted_at IS NULL ORDER BY m.joined_at, m.id), ` + mayBeOnlineUntil + `, u.availability,
			` + pushedAlertsOf("u.id") + `
		FROM app_user u WHERE u.id = ANY (` + usersArg + `)`)  // usersArg is $1, an array of user IDs

	// lockInstance makes registrations and the set-up of the instance wait for each other, so that only one user
	// becomes the first.
	lockInstance = query(`SELECT registration_mode, default_storage_quota_bytes FROM instance_settings FOR NO KEY UPDATE`)

	// selectRegistered finds the user that an earlier attempt to register has stored. Usually that user has NewUser.ID ($1).
	// But a claimed placeholder keeps its old ID. Then the attempt has stored the hash of NewUser.ID ($2) in the claim.
	selectRegistered = query(`SELECT id FROM app_user WHERE id = $1 UNION ALL SELECT user_id FROM placeholder_claim WHERE token_hash = $2`)

	// insertUser stores a new user. The first one becomes an owner of the instance, and is verified.
	insertUser = query(`
		INSERT INTO app_user AS u
			(id, username, display_name, email, password_hash, storage_quota_bytes, created_at, role, verified, dm_privacy)
		SELECT $1, $2, $2, $3, $4, $5, $6, CASE WHEN first THEN 'OWNER' ELSE 'USER' END, first, ` + firstDMPrivacy + `
		FROM (SELECT NOT EXISTS (SELECT FROM app_user WHERE NOT placeholder) AS first) AS f
		RETURNING ` + publicUserColumns)

	// joinInvitedCommunities adds the new user $2 to the communities of the invite $1, at the time $3. It skips communities
	// into which the invite's creator u may no longer invite (mayInviteInto), for example after a ban, paused ones, and
	// those to which the user must apply.
	joinInvitedCommunities = query(`
		INSERT INTO membership (id, joined_at, user_id, community_id)
		SELECT gen_random_uuid(), $3, $2, c.id
		FROM instance_invite i JOIN app_user u ON u.id = i.created_by AND NOT u.banned
		JOIN instance_invite_default_community d ON d.invite_id = i.id JOIN community c ON c.id = d.community_id
		WHERE i.id = $1 AND c.deleted_at IS NULL AND NOT ` + invitesPaused("$3") + ` AND NOT ` + needsApproval + ` AND ` + mayInviteInto)

	// insertMissingMemberRoles creates the default role for members (name $2, actions $3, time $4) in those communities
	// of the new user $1 that lack it.
	insertMissingMemberRoles = query(`
		INSERT INTO role (id, name, community_id, is_default, actions, created_at, kind)
		SELECT gen_random_uuid(), $2, m.community_id, true, $3, $4, '` + string(protocol.RoleMember) + `' FROM membership m
		WHERE m.user_id = $1 AND NOT EXISTS (SELECT FROM role r WHERE r.community_id = m.community_id AND ` + hasKind(protocol.RoleMember) + `)
		ON CONFLICT (community_id, name) WHERE community_id IS NOT NULL DO NOTHING`)

	// assignInvitedRoles gives the new user $1 the default role for members in each of the user's communities.
	assignInvitedRoles = query(`
		INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), m.user_id, r.community_id, r.id
		FROM membership m JOIN role r ON r.community_id = m.community_id AND ` + hasKind(protocol.RoleMember) + ` WHERE m.user_id = $1`)
)

var errNoUser = protocol.NotFound(protocol.ReasonUserNotFound, "User not found")

// PublicUser reads the public profile of a user. It returns NotFound if there is no such user.
func (db *DB) PublicUser(ctx context.Context, id protocol.UserID) (protocol.PublicUser, error) {
	return readRowOrError(ctx, db, "read user "+id.String(), errNoUser, scanStruct[protocol.PublicUser], selectPublicUser, id)
}

// PublicUsers reads the public profiles of those users who exist, in any order.
func (db *DB) PublicUsers(ctx context.Context, ids []protocol.UserID) ([]protocol.PublicUser, error) {
	return listRows(ctx, db, "read users", scanStruct[protocol.PublicUser], selectPublicUsers, ids)
}

// UserRows is what the actor of a user keeps in memory.
type UserRows struct {
	User        *protocol.PublicUser // nil: there is no such user
	Communities []protocol.CommunityID
	// Until this time the user may have sockets, judging by last_seen. 0: the user has never connected.
	MayBeOnlineUntil protocol.Instant
	Availability     protocol.Availability
	PushedAlerts     map[protocol.ChannelID]int64 // the seq of the newest alert that a phone shows
}

// User reads a user with the IDs of the user's communities.
func (db *DB) User(ctx context.Context, id protocol.UserID) (UserRows, error) {
	r, _, err := db.users(ctx, id)              // calls readUsers, once for many concurrent callers; r is zero if not found
	r.Communities = slices.Clone(r.Communities) // other callers may have got the same slice
	r.PushedAlerts = maps.Clone(r.PushedAlerts)
	return r, TranslateError(err, "read user "+id.String())
}

func (db *DB) readUsers(ctx context.Context, ids []protocol.UserID) (map[protocol.UserID]UserRows, error) {
	users := make(map[protocol.UserID]UserRows, len(ids))
	var user protocol.PublicUser
	var communities []protocol.CommunityID
	var until protocol.Instant
	var availability protocol.Availability
	var alerts map[protocol.ChannelID]int64
	columns := fieldPointers(&user, &communities, &until, &availability, &alerts)
	err := db.forEachBatchedRow(ctx, selectUsersWithCommunities, []any{ids}, columns, func() {
		users[user.ID] = UserRows{
			User: new(user), Communities: communities, MayBeOnlineUntil: until, Availability: availability, PushedAlerts: alerts,
		}
		user, communities, until, alerts = protocol.PublicUser{}, nil, 0, nil // so that the next row gets its own memory
	})
	return users, err
}

// NewUser describes a registration.
type NewUser struct {
	ID           protocol.UserID
	Username     string // lower case
	Email        *string
	PasswordHash string
	InviteCode   string // of an invite, or the token of a claim link; may be empty if registration is open
	Network      string // becomes a known network; empty if a login follows anyway
	At           protocol.Instant
	MemberRole   protocol.Role // created in those communities of the invite that lack the default role for members

	SSO *protocol.SSOProfile // replaces Username, Email and PasswordHash; nil: none
}

// Registered is the result of a registration.
type Registered struct {
	User        protocol.PublicUser
	Communities []protocol.CommunityID // that the user has joined by the invite
}

// RegisterUser stores a new user, who becomes a member of the communities of the invite. If n.InviteCode is the token
// of a claim link, the placeholder becomes the new user. A repeated call with the same ID returns the same result.
//
// It checks the invite first, so only people who may register learn which names and e-mail addresses are taken.
func (db *DB) RegisterUser(ctx context.Context, lease Lease, n NewUser) (r Registered, err error) {
	var claimed *linkEvent
	err = db.fencedTx(ctx, lease, "register user", func(tx pgx.Tx) error {
		var mode string
		var quota int64
		if err := tx.QueryRow(ctx, lockInstance).Scan(&mode, &quota); err != nil {
			return err
		}
		existing, err := firstRowOrNil(ctx, tx, pgx.RowTo[protocol.UserID], selectRegistered, n.ID, hashToken(n.ID.String()))
		switch {
		case err != nil:
			return err
		case existing != nil:
			b := &pgx.Batch{}
			queueRowOrZero(b, &r.User, selectPublicUser, *existing)
			queueList(b, &r.Communities, pgx.RowTo[protocol.CommunityID], selectCommunityIDs, *existing)
			return tx.SendBatch(ctx, b).Close()
		case mode == RegistrationClosed:
			return protocol.Forbidden(protocol.ReasonRegistrationClosed, "Registration is closed")
		}
		if err := prepareRegistration(ctx, tx, &n); err != nil {
			return err
		}
		if claimed, err = registerByClaim(ctx, tx, n, mode, quota, &r); claimed == nil && err == nil {
			err = register(ctx, tx, n, mode, quota, &r)
		}
		if err == nil && n.SSO != nil {
			err = linkNewAccount(ctx, tx, n, &r.User)
		}
		if err == nil && n.Network != "" {
			_, err = tx.Exec(ctx, storeNetwork, r.User.ID, n.Network, n.At)
		}
		if err != nil {
			return err
		}
		// This comes last, because storing the user has waited for a deletion of the name's previous account. The error
		// does not reveal that there was such an account.
		return refuseIf(ctx, tx, violations["app_user_username_key"], selectUsernameReserved, n.Username, n.At)
	})
	if err == nil && claimed != nil {
		db.logLinkEvent(claimed)
	}
	return r, err
}

// register checks the invite, stores the user and sets *r. mode is the registration mode of the instance, and quota the
// storage quota of new users.
func register(ctx context.Context, tx pgx.Tx, n NewUser, mode string, quota int64, r *Registered) error {
	var invite protocol.InviteID
	isOpen := mode == RegistrationOpen // then an invite is optional, and invites to a community are accepted too
	if n.InviteCode != "" || !isOpen {
		var invitingMember protocol.UserID // zero unless the limits for invites of members apply
		err := tx.QueryRow(ctx, redeemInvite, n.InviteCode, n.At, isOpen).Scan(&invite, &invitingMember)
		if errors.Is(err, pgx.ErrNoRows) {
			return inviteRefusal(ctx, tx, n.InviteCode, n.At)
		}
		if err == nil {
			err = refuseIf(ctx, tx, protocol.ErrInvitesPaused, selectInvitePaused, invite, n.At)
		}
		if err == nil && !invitingMember.IsZero() {
			err = countMemberInvite(ctx, tx, invite, n)
		}
		if err != nil {
			return err
		}
	}
	err := tx.QueryRow(ctx, insertUser, n.ID, n.Username, n.Email, n.PasswordHash, quota, n.At).Scan(fieldPointers(&r.User)...)
	if err != nil {
		return err
	}
	if isFirst := r.User.Role == protocol.RoleOwner; isFirst {
		if invite.IsZero() { // an import can open the registration before there is an owner
			return protocol.Forbidden(protocol.ReasonRegistrationClosed, "Registration is closed until the server has an owner")
		}
		if err := adoptImports(ctx, tx, n.ID, n.At); err != nil {
			return err
		}
	}
	if err := storeFoldedNamesOf(ctx, tx, n.ID); err != nil || invite.IsZero() { // without an invite, nothing else is stored
		return err
	}
	b := &pgx.Batch{}
	b.Queue(insertInviteUsage, protocol.NewRandomID[protocol.AnyID](), invite, n.ID, n.At)
	b.Queue(joinInvitedCommunities, invite, n.ID, n.At)
	b.Queue(markApplicant, invite, n.ID, later(n.At, protocol.ApplicantDays*day))
	b.Queue(recordJoin, n.ID, nil /* all communities */, n.InviteCode, nil /* added by */)
	b.Queue(insertMissingMemberRoles, n.ID, n.MemberRole.Name, protocol.WithoutSplits(n.MemberRole.Actions), n.At)
	b.Queue(assignInvitedRoles, n.ID)
	b.Queue(putNewcomer, n.ID, nil /* in all communities */)
	queueList(b, &r.Communities, pgx.RowTo[protocol.CommunityID], selectCommunityIDs, n.ID)
	return tx.SendBatch(ctx, b).Close()
}
