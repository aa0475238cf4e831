package persistence

import (
	"context"
	"crypto/sha256"
	"errors"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A placeholder is a row of app_user for an author of imported messages who has no account yet. Nobody can log in as a
// placeholder. An administrator sends the real person a link with which they claim it. This file has these links, and the
// claim by a person without an account. placeholder_merge.go has the claim by a person who has an account.

// isPlaceholder is an SQL condition: p is a placeholder that is not being deleted.
const isPlaceholder = `p.placeholder AND p.leaving_at IS NULL AND p.erasing_at IS NULL`

// knownElsewhere returns an SQL condition: the placeholder p has a membership, a group or a message outside the community.
// Messages count because they stay after their author has left. The administrator of a single community must not create
// a link for such a placeholder. community is an SQL expression.
func knownElsewhere(community string) string {
	return `(EXISTS (SELECT FROM membership m WHERE m.user_id = p.id AND m.community_id <> ` + community + `)
		OR EXISTS (SELECT FROM direct_message_group_member m WHERE m.user_id = p.id)
		OR EXISTS (SELECT FROM message m WHERE m.author_id = p.id
			AND NOT EXISTS (SELECT FROM channel own WHERE own.id = m.channel_id AND own.community_id = ` + community + `)))`
}

var (
	// selectClaimable says for the user $1 whether it is a placeholder that nobody has claimed, whether it is a member
	// of the community $2 (null: any), and whether it is knownElsewhere.
	selectClaimable = query(`
		SELECT ` + isPlaceholder + ` AND p.merging_into IS NULL,
			$2::uuid IS NULL OR EXISTS (SELECT FROM membership m WHERE m.user_id = p.id AND m.community_id = $2),
			$2::uuid IS NOT NULL AND ` + knownElsewhere("$2") + `
		FROM app_user p WHERE p.id = $1`)

	storeClaim = query(`
		INSERT INTO placeholder_claim (token_hash, user_id, created_by, community_id, expires_at) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT (user_id) DO UPDATE SET token_hash = excluded.token_hash, created_by = excluded.created_by,
			community_id = excluded.community_id, expires_at = excluded.expires_at`)

	// selectClaim returns the link with the token hash $1, if it is valid at the time $2 and its creator could still create it.
	//   - For a link without a community, the creator u must be an instance owner or have UPDATE_USER in the instance.
	//   - For a link with a community, u must be an instance owner or have UPDATE_COMMUNITY in that community. Also, the
	//     placeholder must not be knownElsewhere.
	selectClaim = query(`
		SELECT c.user_id, c.created_by, u.role = 'OWNER', p.merging_into, ` + mayInviteToInstance("c.created_by") + `
		FROM placeholder_claim c JOIN app_user p ON p.id = c.user_id JOIN app_user u ON u.id = c.created_by AND NOT u.banned
		WHERE c.token_hash = $1 AND c.expires_at > $2 AND ` + isPlaceholder + ` AND (u.role = 'OWNER'
			OR c.community_id IS NULL AND 'UPDATE_USER' = ANY (` + instanceActions("u.id") + `)
			OR c.community_id IN (` + permittedCommunities("u.id", protocol.ActionUpdateCommunity) + `))
			AND (c.community_id IS NULL OR NOT ` + knownElsewhere("c.community_id") + `)`)

	// selectClaimShown returns what the holder of a link sees of the placeholder $1.
	selectClaimShown = query(`
		SELECT u.username, u.display_name, u.avatar_file_id, coalesce((SELECT array_agg(c.name ORDER BY c.name)
			FROM membership m JOIN community c ON c.id = m.community_id AND c.deleted_at IS NULL WHERE m.user_id = u.id), '{}')
		FROM app_user u WHERE u.id = $1`)

	selectRegistrationMode = query(`SELECT registration_mode FROM instance_settings`)

	// useClaim makes a link unusable by overwriting its token hash $1. The new value $2 is the hash of the registration's ID.
	// The row stays until it expires, so that a retry of the same registration can find the account by $2.
	useClaim = query(`UPDATE placeholder_claim SET token_hash = $2 WHERE token_hash = $1`)

	sweepClaims = query(`DELETE FROM placeholder_claim WHERE expires_at < $1`)

	// dropPlaceholderRoles takes roles from the placeholder $1, because the link may reach the wrong person, and could hand
	// out roles that its creator $2 has no right to assign. Member stays. So do roles without permissions, if the creator is
	// an instance owner ($3) or a Community Admin above them.
	dropPlaceholderRoles = query(`
		DELETE FROM role_assignment a USING role r
		WHERE r.id = a.role_id AND a.user_id = $1 AND NOT ` + hasKind(protocol.RoleMember) + `
			AND NOT (r.kind IS NULL AND r.community_id IS NOT NULL AND ` + GrantsNothing + ` AND ($3 OR EXISTS (
				SELECT FROM role_assignment held JOIN role admin ON admin.id = held.role_id
				WHERE held.user_id = $2 AND held.community_id = r.community_id AND admin.kind = 'COMMUNITY_ADMIN'
					AND coalesce(admin.position, ` + strconv.Itoa(protocol.PositionAdmin) + `) < r.position)))`)

	// relistPlaceholder takes from $1 the imported private channels that only the dropped roles have let it read.
	relistPlaceholder = query(`
		UPDATE channel_membership cm SET follows_roles = true FROM channel c
		WHERE cm.user_id = $1 AND cm.added_by IS NULL AND c.id = cm.channel_id AND NOT ` + ReadsByRoles("$1", "c.view_overridden"))

	// recordCommunityClaim records that $1 was claimed with a link whose creator is no instance owner. run_id 0: no import.
	recordCommunityClaim = query(`
		INSERT INTO import_row (kind, id, run_id) VALUES ('placeholder claimed in community', $1, 0) ON CONFLICT DO NOTHING`)

	activatePlaceholder = query(`
		UPDATE app_user u SET placeholder = false, username = $2, display_name = coalesce(display_name, $2), email = $3,
			password_hash = $4, storage_quota_bytes = $5, created_at = $6
		WHERE u.id = $1 RETURNING ` + publicUserColumns)

	// Messages from before joined_at do not count as unread, so these statements give the new user a clean start.
	resetCommunityJoinTimes = query(`UPDATE membership SET joined_at = $2 WHERE user_id = $1`)
	resetChannelJoinTimes   = query(`UPDATE channel_membership SET joined_at = $2 WHERE user_id = $1`)
)

var (
	errPlaceholder    = protocol.Conflict(protocol.ReasonTargetIsPlaceholder, "This person has no account here yet")
	errBadClaim       = protocol.BadRequest(protocol.ReasonClaimLinkInvalid, "Invalid, used or expired link")
	errNoPlaceholder  = protocol.Conflict(protocol.ReasonNotPlaceholder, "This user is no placeholder, or somebody has claimed it already")
	errKnownElsewhere = protocol.Forbidden(protocol.ReasonLinkNeedsOwner, "This person is known in other communities too. Ask an owner of the server for the link")
)

// NewClaim is a link with which one person can claim a placeholder.
type NewClaim struct {
	User      protocol.UserID      // the placeholder
	By        protocol.UserID      // who has created the link
	Community protocol.CommunityID // whose administrator has created the link; zero: an administrator of the instance
	Token     string
	At        protocol.Instant
	Expires   protocol.Instant
}

// StoreClaim stores a link. It replaces the older link of the placeholder. It refuses a link that would open something that
// is hidden from n.By.
func (db *DB) StoreClaim(ctx context.Context, n NewClaim) error {
	event := linkEvent{Type: protocol.ClaimLinkCreated, User: n.User, Creator: n.By, At: n.At}
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		var claimable, isMember, elsewhere bool
		err := tx.QueryRow(ctx, selectClaimable, n.User, n.Community).Scan(&claimable, &isMember, &elsewhere)
		switch {
		case err != nil:
			return replaceNoRows(err, errNoUser)
		case !isMember:
			return errNoUser
		case !claimable:
			return errNoPlaceholder
		case elsewhere:
			return errKnownElsewhere
		}
		if err := checkLinkToMirrored(ctx, tx, n.User, n.By); err != nil {
			return err
		}
		if err := refuseIfOpensHidden(ctx, tx, errOpensHidden, n.By, n.User); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, storeClaim, hashToken(n.Token), n.User, n.By, n.Community, n.Expires); err != nil {
			return err
		}
		return event.store(ctx, tx)
	})
	if err == nil {
		db.logLinkEvent(&event)
	}
	return TranslateError(err, "store claim link")
}

func hashToken(token string) []byte {
	hash := sha256.Sum256([]byte(token))
	return hash[:]
}

// claim is a valid link, as selectClaim returns it.
type claim struct {
	Placeholder protocol.UserID
	By          protocol.UserID // who has created the link
	ByOwner     bool            // that user is an instance owner
	MergingInto protocol.UserID // the account that has claimed the placeholder; zero: none
	MayInvite   bool            // the creator of the link may invite people to the instance
}

// allowsRegistration reports whether a person without an account can use the link, as if it were an invite.
func (c *claim) allowsRegistration(mode string) bool {
	return c.MergingInto.IsZero() && (mode == RegistrationOpen || mode == RegistrationInviteOnly && c.MayInvite)
}

// findClaim returns the claim link with a token, or nil if the link is not valid.
func findClaim(ctx context.Context, q querier, token string, now protocol.Instant) (*claim, error) {
	c, err := firstRowOrNil(ctx, q, scanStruct[claim], selectClaim, hashToken(token), now)
	if err != nil || c == nil {
		return nil, err
	}
	if err = refuseIfOpensHidden(ctx, q, errBadClaim, c.By, c.Placeholder); err == nil {
		err = checkLinkToMirrored(ctx, q, c.Placeholder, c.By)
	}
	if errors.Is(err, errBadClaim) || errors.Is(err, protocol.ErrDiscordLoginNeeded) {
		return nil, nil
	}
	return c, err
}

// usedBy returns the event that an account has used the link.
func (c *claim) usedBy(account protocol.UserID, at protocol.Instant) *linkEvent {
	return &linkEvent{Type: protocol.ClaimLinkUsed, User: account, Creator: c.By, Placeholder: c.Placeholder, At: at}
}

// Claim describes a link to its holder. It returns an error if nobody can use the link.
func (db *DB) Claim(ctx context.Context, token string, now protocol.Instant) (shown protocol.Claim, err error) {
	c, err := findClaim(ctx, db.pool, token, now)
	switch {
	case err != nil:
		return shown, TranslateError(err, "find claim link")
	case c == nil:
		return shown, errBadClaim
	}
	var mode string
	b := &pgx.Batch{}
	b.Queue(selectClaimShown, c.Placeholder).QueryRow(func(row pgx.Row) error {
		return row.Scan(&shown.Username, &shown.DisplayName, &shown.Avatar, &shown.Communities)
	})
	queueRowOrZero(b, &mode, selectRegistrationMode)
	err = db.pool.SendBatch(ctx, b).Close()
	shown.ID, shown.AllowsRegistration = c.Placeholder, c.allowsRegistration(mode)
	return shown, TranslateError(err, "describe claim link")
}

// prepareClaim queues statements that remove the roles which the link must not pass on. Unless the link is from an
// instance owner, they also record the claim for CommunityClaims.
func prepareClaim(b *pgx.Batch, c *claim) {
	b.Queue(dropPlaceholderRoles, c.Placeholder, c.By, c.ByOwner)
	b.Queue(relistPlaceholder, c.Placeholder)
	b.Queue(resetRoleState, c.Placeholder, nil /* in all communities */)
	if !c.ByOwner {
		b.Queue(recordCommunityClaim, c.Placeholder)
	}
}

// registerByClaim turns a placeholder into the new user's account and fills *r. It returns nil if n.InviteCode is not the
// token of a usable link. mode is the registration mode of the instance, and quota is a new user's storage quota in bytes.
func registerByClaim(ctx context.Context, tx pgx.Tx, n NewUser, mode string, quota int64, r *Registered) (*linkEvent, error) {
	c, err := findClaim(ctx, tx, n.InviteCode, n.At)
	if err != nil || c == nil || !c.allowsRegistration(mode) {
		return nil, err
	}
	if err := execExpectingChange(ctx, tx, errBadClaim, useClaim, hashToken(n.InviteCode), hashToken(n.ID.String())); err != nil {
		return nil, err
	}
	b := &pgx.Batch{}
	prepareClaim(b, c)
	queueActivation(b, c.Placeholder, n, quota, &r.User)
	queueList(b, &r.Communities, pgx.RowTo[protocol.CommunityID], selectCommunityIDs, c.Placeholder)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	used := c.usedBy(c.Placeholder, n.At)
	if err := used.store(ctx, tx); err != nil {
		return nil, err
	}
	return used, storeFoldedNamesOf(ctx, tx, c.Placeholder)
}

func queueActivation(b *pgx.Batch, placeholder protocol.UserID, n NewUser, quota int64, activated *protocol.PublicUser) {
	b.Queue(forgetTrashedHoldings, placeholder)
	b.Queue(resetCommunityJoinTimes, placeholder, n.At)
	b.Queue(resetChannelJoinTimes, placeholder, n.At)
	b.Queue(activatePlaceholder, placeholder, n.Username, n.Email, n.PasswordHash, quota, n.At).QueryRow(func(row pgx.Row) error {
		return row.Scan(fieldPointers(activated)...)
	})
}
