package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const membershipColumns = `m.id, m.user_id, m.community_id, m.joined_at, m.nickname, m.pending`

// membersWhere returns a part of searchMembersByName: its result for one SQL condition on the member m and the user u.
func membersWhere(condition string) string {
	return `(SELECT m.id FROM membership m JOIN app_user u ON u.id = m.user_id
		WHERE m.community_id = $6 AND NOT u.banned AND (` + condition + `) AND ` + afterUser + ` ORDER BY ` + byUsername + ` LIMIT $5)`
}

var (
	// selectMemberGroups groups the members by their roles: each row has a set of roles, and the members with exactly
	// these roles. A community may have 100,000 members, but has few different sets. A join could take quadratic time for a
	// community that the statistics don't know yet.
	selectMemberGroups = query(`
		SELECT roles, array_agg(user_id) FROM (
			SELECT user_id, array_remove(array_agg(role_id ORDER BY role_id), NULL) AS roles FROM (
				SELECT user_id, NULL::uuid AS role_id FROM membership WHERE community_id = $1
				UNION ALL SELECT user_id, role_id FROM role_assignment WHERE community_id = $1
			) AS held GROUP BY user_id HAVING bool_or(role_id IS NULL)
		) AS member GROUP BY roles`)

	// selectMembers returns up to $4 members of the community $1 that follow the cursor (joined_at $2, id $3).
	selectMembers = query(`
		SELECT ` + membershipColumns + `, ` + publicUserColumns + `
		FROM membership m JOIN app_user u ON u.id = m.user_id
		WHERE m.community_id = $1 AND (m.joined_at, m.id) > (coalesce($2, '-infinity'::timestamptz), $3::uuid) ORDER BY m.joined_at, m.id LIMIT $4`)

	// searchMembersByName returns up to $5 members of the community $6 whose names contain a text, starting after the
	// user $4. $1 to $3 are search patterns for the text (nameArgs). For an empty text, $1 is empty and everybody matches.
	// It has a UNION, because Postgres would use no index for an OR of conditions on two tables.
	//
	// In a large community, two letters match thousands of users. The first few of them usually fill the page ("early").
	searchMembersByName = query(`
		WITH early AS (
			SELECT m.id FROM (
				SELECT u.id FROM app_user u WHERE $1 <> '' AND NOT u.banned AND ` + nameContains + ` AND ` + afterUser + `
					AND EXISTS (SELECT FROM membership WHERE community_id = $6 ORDER BY user_id OFFSET 2000)
				ORDER BY ` + byUsername + ` LIMIT 4 * $5::bigint
			) AS u JOIN membership m ON m.user_id = u.id AND m.community_id = $6
		)
		SELECT ` + membershipColumns + `, ` + publicUserColumns + `
		FROM (SELECT id FROM early
			UNION ` + membersWhere(`(SELECT count(*) FROM early) < $5 AND ($1 = '' OR `+nameContains+`)`) + `
			UNION ` + membersWhere(`$1 <> '' AND m.nickname IS NOT NULL AND m.folded_nickname ~ $1`) + `) AS found
		JOIN membership m ON m.id = found.id JOIN app_user u ON u.id = m.user_id
		ORDER BY ` + byUsername + ` LIMIT $5`)

	selectMembershipsOf = query(`
		SELECT ` + membershipColumns + `, c.id, c.name, c.description, c.avatar_file_id
		FROM membership m JOIN community c ON c.id = m.community_id
		WHERE m.user_id = $1 AND c.deleted_at IS NULL ORDER BY m.joined_at, m.id`)

	selectMemberRow = query(`
		SELECT ` + membershipColumns + ` FROM membership m WHERE m.community_id = $1 AND m.user_id = $2`)

	// insertMembership leaves it to a trigger whether a person must accept the rules. A bot ($5) never must.
	insertMembership = query(`
		INSERT INTO membership (id, joined_at, user_id, community_id, pending, unasked)
		VALUES ($1, $2, $3, $4, CASE WHEN $5 THEN false END, $6)`)

	// selectBlocksAdder returns whether the user $1 blocks the user $2, or the owner of that bot.
	selectBlocksAdder = query(`
		SELECT EXISTS (SELECT FROM user_block WHERE blocker_id = $1 AND blocked_id IN ($2, (SELECT owner_id FROM bot WHERE user_id = $2)))`)

	deleteMemberChannels = query(`
		DELETE FROM channel_membership cm USING channel c
		WHERE c.id = cm.channel_id AND c.community_id = $1 AND cm.user_id = ANY ($2)`)
	deleteMemberRoles   = query(`DELETE FROM role_assignment WHERE community_id = $1 AND user_id = ANY ($2)`)
	deleteMemberAliases = query(`
		DELETE FROM alias_group_member a USING alias_group g
		WHERE g.id = a.alias_group_id AND g.community_id = $1 AND a.user_id = ANY ($2) RETURNING g.id`)
	deleteMembership = query(`DELETE FROM membership WHERE community_id = $1 AND user_id = ANY ($2)`)

	// selectMemberOwners returns the members of a community who are owners of the instance.
	selectMemberOwners = query(`
		SELECT m.user_id FROM app_user u JOIN membership m ON m.user_id = u.id
		WHERE u.role = 'OWNER' AND m.community_id = $1`)

	selectIsInstanceOwner = query(`SELECT role = 'OWNER' FROM app_user WHERE id = $1`)

	// lockNewMember prevents the deletion of the user $1 until the transaction ends. It returns whether the user is a
	// placeholder, a bot, or an owner of the instance, and whether the community $2 bans the user at the time $3.
	lockNewMember = query(`
		SELECT placeholder, bot, role = 'OWNER', EXISTS (SELECT FROM community_ban
			WHERE community_id = $2 AND user_id = $1 AND active AND (expires_at IS NULL OR expires_at > $3))
		FROM app_user WHERE id = $1 FOR KEY SHARE`)
)

func scanMember(row pgx.CollectableRow) (protocol.Membership, error) {
	m := protocol.Membership{User: &protocol.PublicUser{}}
	err := row.Scan(fieldPointers(&m.ID, &m.UserID, &m.CommunityID, &m.JoinedAt, &m.Nickname, &m.Pending, m.User)...)
	return m, err
}

// scanOwnMembership reads a membership as the member sees it: with the community instead of the profile.
func scanOwnMembership(row pgx.CollectableRow) (protocol.Membership, error) {
	m := protocol.Membership{Community: &protocol.MemberCommunity{}}
	c := m.Community
	err := row.Scan(&m.ID, &m.UserID, &m.CommunityID, &m.JoinedAt, &m.Nickname, &m.Pending, &c.ID, &c.Name, &c.Description, &c.Avatar)
	return m, err
}

// Members lists at most limit members of a community with their profiles, in the order in which they joined.
func (db *DB) Members(ctx context.Context, community protocol.CommunityID, after protocol.MemberCursor, limit int) ([]protocol.Membership, error) {
	return listRows(ctx, db, "list members", scanMember, selectMembers, community, after.JoinedAt, zeroNotNull(after.ID), limit)
}

// SearchMembers lists at most limit members whose username, display name or nickname contains the text, by username. Case
// and accents do not count (see package fulltext).
func (db *DB) SearchMembers(ctx context.Context, community protocol.CommunityID, text string, after protocol.UserID, limit int) ([]protocol.Membership, error) {
	return listRows(ctx, db, "search members", scanMember, searchMembersByName, append(nameArgs(text), after, limit, community)...)
}

// zeroNotNull returns an ID as an argument. The zero ID becomes a UUID of zeros instead of NULL, so "id > $1" also finds the
// first page. Large tables need this: with "$1 IS NULL OR id > $1", Postgres would also read the rows of earlier pages.
func zeroNotNull(id protocol.AnyID) [16]byte { return id }

// MembershipsOf lists the memberships of a user with their communities.
func (db *DB) MembershipsOf(ctx context.Context, user protocol.UserID) ([]protocol.Membership, error) {
	return listRows(ctx, db, "list memberships of user", scanOwnMembership, selectMembershipsOf, user)
}

// Membership reads one membership. It returns NotFound if there is none.
func (db *DB) Membership(ctx context.Context, community protocol.CommunityID, user protocol.UserID) (protocol.Membership, error) {
	return readRowOrError(ctx, db, "read membership", protocol.NotFound(protocol.ReasonMemberNotFound, "Membership not found"), scanLeadingFields[protocol.Membership], selectMemberRow, community, user)
}

// NewMember is a new membership with the role and the channel that new members get.
type NewMember struct {
	Membership protocol.Membership
	Role       protocol.Role
	CreateRole bool            // the community does not have this role any more, so AddMember must create it
	AddedBy    protocol.UserID // zero: the user joins with an invite
	Invite     string          // the code with which the user joins; empty: none

	BotRole    *protocol.Role  // the new role of a bot; nil: the member must be a person
	MovedRoles []protocol.Role // that make room for BotRole
}

// AddedMember is what Postgres knows about a new member.
type AddedMember struct {
	Membership      *protocol.Membership
	IsInstanceOwner bool
	Newcomer        *Newcomer  // nil for a bot
	Returned        []Holdings // one, if a kick or ban was undone
}

// AddMember stores a membership. It returns NotFound if the
// user does not exist, Conflict if it is a placeholder, and Forbidden if the user is banned from the community or blocks AddedBy.
func (db *DB) AddMember(ctx context.Context, lease Lease, n NewMember) (added AddedMember, err error) {
	err = db.fencedTx(ctx, lease, "add member", func(tx pgx.Tx) (err error) {
		added, err = db.addMember(ctx, tx, n)
		return err
	})
	return added, db.reportIfOverBudget(ctx, n.AddedBy, err)
}

func (db *DB) addMember(ctx context.Context, tx pgx.Tx, n NewMember) (added AddedMember, err error) {
	m := n.Membership
	var placeholder, bot, banned bool
	err = tx.QueryRow(ctx, lockNewMember, m.UserID, m.CommunityID, m.JoinedAt).Scan(&placeholder, &bot, &added.IsInstanceOwner, &banned)
	switch {
	case err != nil:
		return added, replaceNoRows(err, protocol.NotFound(protocol.ReasonUserNotFound, "User or community not found"))
	case placeholder: // a community may offer a link to claim a placeholder only if it is in no other community
		return added, errPlaceholder
	case bot && n.BotRole == nil:
		return added, protocol.ErrTargetIsBot
	case banned:
		return added, errBannedFromCommunity
	}
	isUnasked := !bot && !n.AddedBy.IsZero() && n.AddedBy != m.UserID
	if isUnasked {
		if err := refuseIf(ctx, tx, errNoUser, selectAppliesElsewhere, m.UserID, m.CommunityID, n.AddedBy); err != nil {
			return added, err
		}
		if err := refuseIf(ctx, tx, protocol.ErrForbidden, selectBlocksAdder, m.UserID, n.AddedBy); err != nil {
			return added, err
		}
		if err := db.admitAddition(ctx, tx, n.AddedBy, m.UserID); err != nil {
			return added, err
		}
	}
	b := &pgx.Batch{}
	b.Queue(insertMembership, m.ID, m.JoinedAt, m.UserID, m.CommunityID, bot, isUnasked)
	b.Queue(resumeMembership, m.UserID, m.CommunityID)
	queueRowOrNil(b, &added.Membership, scanLeadingFields[protocol.Membership], selectMemberRow, m.CommunityID, m.UserID)
	b.Queue(recordJoin, m.UserID, m.CommunityID, n.Invite, n.AddedBy)
	if n.CreateRole {
		b.Queue(insertRole, roleArgs(m.CommunityID, n.Role)...)
	}
	b.Queue(insertAssignment, protocol.NewRandomID[protocol.AnyID](), m.UserID, m.CommunityID, n.Role.ID)
	if bot {
		queueBotRole(b, n)
	} else {
		b.Queue(putNewcomer, m.UserID, m.CommunityID)
		queueRowOrNil(b, &added.Newcomer, scanStruct[Newcomer], selectNewcomer, m.CommunityID, m.UserID)
	}
	if err := tx.SendBatch(ctx, b).Close(); err != nil || bot {
		return added, err
	}
	added.Returned, err = giveWaitingHoldings(ctx, tx, m.UserID, m.CommunityID)
	return added, err
}

// LostAccess lists the alias groups to which a removed member belonged.
type LostAccess struct {
	Aliases []protocol.AliasGroupID
	Bots    []protocol.UserID // that a ban has kicked with their owner
}

// queueRemoval adds statements to a batch that end memberships with their roles, channels and alias groups. When the
// batch runs, the alias groups are stored in lost.
func queueRemoval(b *pgx.Batch, community protocol.CommunityID, lost *LostAccess, users ...protocol.UserID) {
	b.Queue(deleteMemberChannels, community, users)
	b.Queue(deleteMemberRoles, community, users)
	b.Queue(deleteBotRole, community, users)
	queueList(b, &lost.Aliases, pgx.RowTo[protocol.AliasGroupID], deleteMemberAliases, community, users)
	b.Queue(deleteMembership, community, users)
}

// LeaveCommunity ends a membership by the user's own decision. It returns errIfLastAdmin for the last Community Admin.
func (db *DB) LeaveCommunity(ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID, errIfLastAdmin error) (LostAccess, error) {
	var lost LostAccess
	b := &pgx.Batch{}
	queueRemoval(b, community, &lost, user)
	err := db.fencedTx(ctx, lease, "leave community", func(tx pgx.Tx) error {
		if err := refuseLastAdmin(ctx, tx, errIfLastAdmin, user, community); err != nil {
			return err
		}
		return tx.SendBatch(ctx, b).Close()
	})
	return lost, err
}

// MemberRows is everything that the actor of a community keeps about one member.
type MemberRows struct {
	Membership      *protocol.Membership // nil: not a member
	Roles           []protocol.Role
	Listed          []ListEntry    // in private channels
	Overrides       []OverrideList // only the entries for the member
	IsInstanceOwner bool
	IsOwner         bool             // of the community
	Newcomer        *Newcomer        // nil: the member isn't new
	TimedOutUntil   protocol.Instant // may be over
}

var selectTimeoutEnd = query(`SELECT expires_at FROM community_timeout WHERE community_id = $1 AND user_id = $2`)

// Member reads one member in one round trip.
func (db *DB) Member(ctx context.Context, community protocol.CommunityID, user protocol.UserID) (MemberRows, error) {
	var r MemberRows
	b := &pgx.Batch{}
	queueRowOrNil(b, &r.Membership, scanLeadingFields[protocol.Membership], selectMemberRow, community, user)
	queueList(b, &r.Roles, scanStruct[protocol.Role], selectRolesInCommunity, user, community)
	queueList(b, &r.Listed, scanStruct[ListEntry], selectListEntriesOfMember, community, user)
	queueList(b, &r.Overrides, scanStruct[OverrideList], selectOverridesOfMember, community, user)
	queueRowOrNil(b, &r.Newcomer, scanStruct[Newcomer], selectNewcomer, community, user)
	queueRowOrZero(b, &r.TimedOutUntil, selectTimeoutEnd, community, user)
	queueRowOrZero(b, &r.IsOwner, selectIsOwnerOf, community, user)
	queueRowOrZero(b, &r.IsInstanceOwner, selectIsInstanceOwner, user)
	err := db.pool.SendBatch(ctx, b).Close()
	return r, TranslateError(err, "read member "+user.String()+" of "+community.String())
}

// selectMemberOrder returns one row with the lists of a MemberOrder at the time $2.
// folded_name holds "username\ndisplay name", and is NULL in rows from earlier releases. The name is the first of these
// that is not empty: the folded nickname, the display name in folded_name, display_name in lower case, username in lower case.
var selectMemberOrder = query(`
	SELECT coalesce(array_agg(u.id ORDER BY coalesce(m.folded_nickname, nullif(split_part(u.folded_name, E'\n', 2), ''),
			lower(coalesce(nullif(u.display_name, ''), u.username))) COLLATE "C", u.id), '{}'),
		coalesce(array_agg(u.id) FILTER (WHERE ` + mayBeOnlineUntil + ` > $2), '{}'),
		coalesce(array_agg(u.id) FILTER (WHERE u.banned), '{}')
	FROM membership m JOIN app_user u ON u.id = m.user_id WHERE m.community_id = $1`)

// MemberOrder has what the server needs to sort the list of members, besides their roles.
type MemberOrder struct {
	ByName         []protocol.UserID // all members, sorted by name
	RecentlyOnline []protocol.UserID // who are online, as far as their actors have stored it
	Banned         []protocol.UserID // from the server; they stay members, because the ban can end
}

// MemberOrder reads the order of a community's members. With 100,000 members it takes a few tenths of a second.
func (db *DB) MemberOrder(ctx context.Context, community protocol.CommunityID, now protocol.Instant) (MemberOrder, error) {
	return readRowOrZero(ctx, db, "read order of members of "+community.String(), scanStruct[MemberOrder], selectMemberOrder,
		community, now)
}
