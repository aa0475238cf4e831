package persistence

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The row of a one-to-one conversation also names its two users: pair_low has the smaller ID, pair_high the greater.
// These columns ensure that two users have only one such conversation, even if one of them has left it.
var (
	selectGroup = query(`
		SELECT name, avatar_file_id, is_group, created_at, pair_low, pair_high, EXISTS (SELECT FROM voice_room WHERE id = $1),
			` + groupRefusalColumns + `, ` + groupHasBots + `, is_uncounted
		FROM direct_message_group WHERE id = $1 AND deleted_at IS NULL`)

	selectExistingGroup = query(`SELECT id FROM direct_message_group WHERE id = $1 AND deleted_at IS NULL`)

	selectGroupMembers = query(`
		SELECT user_id FROM direct_message_group_member WHERE group_id = $1 ORDER BY joined_at, id`)

	// selectGroupOfPair also returns whether both are still members.
	selectGroupOfPair = query(`
		SELECT id, (SELECT count(*) = 2 FROM direct_message_group_member WHERE group_id = g.id) FROM direct_message_group g
		WHERE pair_low = least($1::uuid, $2::uuid) AND pair_high = greatest($1::uuid, $2::uuid) AND deleted_at IS NULL`)

	// lockFutureMembers locks the users who have an account that is not being deleted.
	lockFutureMembers = query(`
		SELECT id FROM app_user WHERE id = ANY ($1) AND leaving_at IS NULL AND erasing_at IS NULL AND NOT placeholder
		ORDER BY id FOR NO KEY UPDATE`)

	selectBlockWithAny = query(`
		SELECT EXISTS (SELECT FROM user_block
			WHERE blocker_id = $1 AND blocked_id = ANY ($2) OR blocked_id = $1 AND blocker_id = ANY ($2))`)

	selectHasMaxGroups = query(`SELECT count(*) >= $2 FROM direct_message_group_member WHERE user_id = $1`)

	insertGroup = query(`
		INSERT INTO direct_message_group (id, name, created_at, is_group, pair_low, pair_high)
		VALUES ($1, $2, $3, $4, least($5::uuid, $6::uuid), greatest($5::uuid, $6::uuid))`)

	// insertGroupMembers adds the users $2 to the group $1 at the time $3. $4 has a new row ID for each user.
	insertGroupMembers = query(`
		INSERT INTO direct_message_group_member (id, group_id, user_id, joined_at)
		SELECT n.id, $1, n.user_id, $3 FROM unnest($4::uuid[], $2::uuid[]) AS n (id, user_id)
		ON CONFLICT (group_id, user_id) DO NOTHING`)

	// updateGroup omits the picture if its file was deleted since the actor read the ID.
	updateGroup = query(`
		UPDATE direct_message_group SET name = $2, avatar_file_id = (SELECT id FROM file WHERE id = $3) WHERE id = $1`)

	deleteGroupMember = query(`DELETE FROM direct_message_group_member WHERE group_id = $1 AND user_id = $2`)

	// markEmptyGroupsDeleted marks each of the groups $1 as deleted if it has no members. It clears the columns of the
	// pair, so that the two users can open a new conversation.
	markEmptyGroupsDeleted = query(`
		UPDATE direct_message_group g SET deleted_at = $2, pair_low = NULL, pair_high = NULL
		WHERE g.id = ANY ($1) AND g.deleted_at IS NULL
			AND NOT EXISTS (SELECT FROM direct_message_group_member m WHERE m.group_id = g.id)
			AND NOT EXISTS (SELECT FROM trash_account WHERE g.id = ANY (groups))`)
)

// groupsAsShown begins a query for groups g as clients see them: with the members as JSON, and with the newest message.
var groupsAsShown = `
	SELECT g.id, g.name, g.avatar_file_id, g.is_group, g.created_at,
		g.pair_low IS NOT NULL AND (SELECT count(*) FROM app_user u WHERE u.id IN (g.pair_low, g.pair_high)) < 2,
		(SELECT coalesce(json_agg(json_build_object('id', m.id, 'groupId', m.group_id, 'userId', m.user_id,
			'joinedAt', ` + iso("m.joined_at") + `, 'user', json_build_object(
				'id', u.id, 'username', u.username, 'displayName', u.display_name, 'avatarUrl', u.avatar_file_id, 'bot', u.bot))
			ORDER BY m.joined_at, m.id), '[]')
			FROM direct_message_group_member m JOIN app_user u ON u.id = m.user_id WHERE m.group_id = g.id),
		last.id, last.author_id, last.spans, last.sent_at, last.extra -> 'call', last.described
	FROM direct_message_group g LEFT JOIN LATERAL (
		SELECT m.id, m.author_id, m.spans, m.sent_at, m.extra, ` + describedExtra + ` AS described FROM message m
		WHERE m.direct_message_group_id = g.id AND m.deleted_at IS NULL AND ` + threadVisible + `
			AND m.position_at IS NULL /* not backdated */ ORDER BY m.seq DESC LIMIT 1
	) AS last ON true`

var (
	selectDirectGroup = query(groupsAsShown + ` WHERE g.id = $1 AND g.deleted_at IS NULL`)

	// ownDirectGroups sorts the groups of the user $1 by their last message, or by their creation if they have none.
	ownDirectGroups = groupsAsShown + `
		WHERE g.id IN (SELECT group_id FROM direct_message_group_member WHERE user_id = $1) AND g.deleted_at IS NULL
		ORDER BY coalesce(last.sent_at, g.created_at) DESC, g.id DESC`
	selectDirectGroups = query(ownDirectGroups + ` LIMIT $2`)
)

// Group is everything that the actor of a group of direct messages keeps in memory, besides the messages.
type Group struct {
	Name      *string
	Avatar    *protocol.FileID
	IsGroup   bool // false: a one-to-one conversation
	CreatedAt protocol.Instant
	Pair      [2]protocol.UserID // the users of a one-to-one conversation, even after they left; zero for other groups
	Members   []protocol.UserID  // in the order of joining
	Blocked   bool               // nobody can write: the group has only two users, and one blocks the other
	Refusals  GroupRefusals
	HasCall   bool // a call is running
	HasBots   bool

	IsUncounted bool           // CountFirstMessage must precede the first message or call
	Unposted    []MemberChange // left by an earlier activation
}

// GroupLog reads a group and its newest messages (the Log, limited by scope) in one round trip. A nil *Group means no such group.
func (db *DB) GroupLog(ctx context.Context, id protocol.GroupID, scope LogScope) (*Group, *Log, error) {
	var g *Group
	log, members, blocked := &Log{}, []protocol.UserID{}, false
	var unposted []MemberChange
	b := &pgx.Batch{}
	queueRowOrNil(b, &g, func(row pgx.CollectableRow) (r Group, err error) {
		err = row.Scan(&r.Name, &r.Avatar, &r.IsGroup, &r.CreatedAt, &r.Pair[0], &r.Pair[1], &r.HasCall,
			&r.Refusals.NotAccepted, &r.Refusals.ByOwnSetting, &r.HasBots, &r.IsUncounted)
		return r, err
	}, selectGroup, id)
	queueList(b, &members, pgx.RowTo[protocol.UserID], selectGroupMembers, id)
	queueRowOrZero(b, &blocked, selectGroupBlocked, id)
	queueList(b, &unposted, scanStruct[MemberChange], selectMemberChanges, id)
	log.queue(b, protocol.InGroup(id), scope)
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil {
		return nil, nil, TranslateError(err, "load direct message group "+id.String())
	}
	if g != nil {
		g.Members, g.Blocked = members, blocked
		g.Unposted = unposted
	}
	return g, log, nil
}

var errNoGroup = protocol.NotFound(protocol.ReasonDMNotFound, "DM group not found")

// ExistingGroup returns id if the group exists, or NotFound. It returns the ID so that callers can cache it.
func (db *DB) ExistingGroup(ctx context.Context, id protocol.GroupID) (protocol.GroupID, error) {
	return readRowOrError(ctx, db, "look for group", errNoGroup, pgx.RowTo[protocol.GroupID], selectExistingGroup, id)
}

// NewGroup describes a group for OpenGroup.
type NewGroup struct {
	ID      protocol.GroupID
	Creator protocol.UserID
	Members []protocol.UserID // including the creator
	Name    *string
	IsGroup bool // a one-to-one conversation has IsGroup false and exactly two Members
	At      protocol.Instant
}

// pair returns the two users of a one-to-one conversation, or else zero IDs.
func (n NewGroup) pair() (a, b protocol.UserID) {
	if n.IsGroup || len(n.Members) != 2 { // a user can open a conversation without anyone else
		return a, b
	}
	return n.Members[0], n.Members[1]
}

// OpenGroup stores a group with its members and returns its ID. If two users already have a one-to-one conversation, it
// returns the ID of the existing one. A repeated call changes nothing.
//
// The transaction locks the users, so that none of them can block another before it ends. It also records the new
// group as an unacknowledged change, so that the group's actor notifies the members even if the caller crashes.
func (db *DB) OpenGroup(ctx context.Context, n NewGroup) (id protocol.GroupID, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		if err := db.lockNewMembers(ctx, tx, n.Creator, n.Members); err != nil {
			return err
		}
		if len(n.Members) == 2 { // in a larger group, the others can reply whatever the creator's setting is
			if err := refuseIf(ctx, tx, protocol.ErrDMOwnPrivacy, selectExcludesAny, n.Creator, n.Members); err != nil {
				return err
			}
		}
		a, b := n.pair()
		lookup, args := selectExistingGroup, []any{n.ID}
		if isOneToOne := !a.IsZero(); isOneToOne {
			lookup, args = selectGroupOfPair, []any{a, b}
		} else if err := refuseBots(ctx, tx, n.Members...); err != nil {
			return err
		}
		isComplete := true
		existing := []any{&id}
		if !a.IsZero() {
			existing = append(existing, &isComplete)
		}
		lookupErr := tx.QueryRow(ctx, lookup, args...).Scan(existing...)
		isNew := errors.Is(lookupErr, pgx.ErrNoRows)
		if !isNew && (lookupErr != nil || isComplete) {
			return lookupErr
		}
		if !isNew {
			return db.chargeFirstContacts(ctx, tx, n.Creator, n.Members...)
		}
		// The limit applies only to the creator, who could do nothing about another member having too many groups.
		errFull := protocol.Conflict(protocol.ReasonTooManyDMs, "You are a member of as many DM groups as you can be")
		if err := refuseIf(ctx, tx, errFull, selectHasMaxGroups, n.Creator, protocol.MaxGroups); err != nil {
			return err
		}
		id = n.ID
		batch := &pgx.Batch{}
		batch.Queue(insertGroup, n.ID, n.Name, n.At, n.IsGroup, a, b)
		batch.Queue(insertGroupMembers, n.ID, n.Members, n.At, newMembershipIDs(n.Members))
		batch.Queue(insertUnacknowledgedGroups, []protocol.GroupID{n.ID})
		if err := tx.SendBatch(ctx, batch).Close(); err != nil {
			return err
		}
		return db.chargeNewGroup(ctx, tx, n)
	})
	return id, db.reportIfOverBudget(ctx, n.Creator, TranslateError(err, "open direct message group"))
}

// newMembershipIDs returns a new ID for each user's membership. The IDs ascend, so sorting by ID keeps the users' order.
func newMembershipIDs(users []protocol.UserID) []protocol.AnyID {
	ids := make([]protocol.AnyID, len(users))
	for i := range ids {
		ids[i] = protocol.NewID[protocol.AnyID]()
	}
	return ids
}

// lockNewMembers locks the users whom adder wants to make members of a group. It returns NotFound if one of them has no
// account or is being deleted, ErrForbidden if one of them blocks adder or is blocked by adder, the errors of checkRestrictions,
// and ErrDMNotAccepted.
func (db *DB) lockNewMembers(ctx context.Context, tx pgx.Tx, adder protocol.UserID, users []protocol.UserID) error {
	tag, err := tx.Exec(ctx, lockFutureMembers, users)
	if err != nil {
		return err
	}
	if tag.RowsAffected() != int64(len(users)) {
		return errNoUser
	}
	if err := refuseApplicants(ctx, tx, users...); err != nil {
		return err
	}
	if err := refuseIf(ctx, tx, protocol.ErrForbidden, selectBlockWithAny, adder, users); err != nil {
		return err
	}
	if err := db.checkRestrictions(ctx, tx, adder, users...); err != nil {
		return err
	}
	return refuseIf(ctx, tx, protocol.ErrDMNotAccepted, selectNotAcceptedByAny, adder, users)
}

// ReturnToGroup makes users who have left a one-to-one conversation members again. Call OpenGroup first: it checks for blocks.
func (db *DB) ReturnToGroup(ctx context.Context, lease Lease, id protocol.GroupID, users []protocol.UserID,
	at protocol.Instant) error {
	return db.fencedExec(ctx, lease, "return to direct message group", insertGroupMembers, id, users, at, newMembershipIDs(users))
}

// AddToGroup adds users to a group at the request of adder, who is a member. It returns the change to post, or the
// errors of lockNewMembers. users must not contain duplicates.
func (db *DB) AddToGroup(ctx context.Context, lease Lease, id protocol.GroupID, adder protocol.UserID,
	users []protocol.UserID, at protocol.Instant) (changes []MemberChange, err error) {
	err = db.fencedTx(ctx, lease, "add to direct message group", func(tx pgx.Tx) (err error) {
		if err := refuseBots(ctx, tx, users...); err != nil {
			return err
		}
		if err := db.lockNewMembers(ctx, tx, adder, users); err != nil {
			return err
		}
		if err := db.chargeGroupAddition(ctx, tx, &id, adder, users); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, insertGroupMembers, id, users, at, newMembershipIDs(users)); err != nil {
			return err
		}
		changes, err = recordMemberChange(ctx, tx, id, adder, users)
		return err
	})
	return changes, db.reportIfOverBudget(ctx, adder, err)
}

// UpdateGroup stores the new name and picture of a group. A new picture must be user's upload of a group avatar.
// The old picture is marked as deleted, unless this group or anything else still shows it.
func (db *DB) UpdateGroup(ctx context.Context, lease Lease, id protocol.GroupID, old, updated Group,
	user protocol.UserID, now protocol.Instant) error {
	return db.fencedTx(ctx, lease, "update direct message group", func(tx pgx.Tx) error {
		if !sameFile(old.Avatar, updated.Avatar) {
			noCommunity := protocol.CommunityID{}
			if err := checkAvatarOrBanner(ctx, tx, updated.Avatar, user, protocol.FileGroupAvatar, noCommunity); err != nil {
				return err
			}
		}
		b := &pgx.Batch{}
		b.Queue(updateGroup, id, updated.Name, updated.Avatar)
		b.Queue(markUnsharedFilesDeleted, []*protocol.FileID{old.Avatar}, now)
		return tx.SendBatch(ctx, b).Close()
	})
}

// LeaveGroup ends a membership, and marks the group as deleted if it has no other members. It returns the change to post, if any.
func (db *DB) LeaveGroup(ctx context.Context, lease Lease, id protocol.GroupID, user protocol.UserID,
	at protocol.Instant) (changes []MemberChange, err error) {
	err = db.fencedTx(ctx, lease, "leave direct message group", func(tx pgx.Tx) (err error) {
		b := &pgx.Batch{}
		b.Queue(deleteGroupMember, id, user)
		b.Queue(markEmptyGroupsDeleted, []protocol.GroupID{id}, at)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		changes, err = recordMemberChange(ctx, tx, id, user, nil /* no one was added */)
		return err
	})
	return changes, err
}

// DirectGroup reads a group as its members see it. It returns NotFound if there is no such group.
func (db *DB) DirectGroup(ctx context.Context, id protocol.GroupID) (protocol.DirectGroup, error) {
	return readRowOrError(ctx, db, "read direct message group", errNoGroup, scanDirectGroup, selectDirectGroup, id)
}

// DirectGroups lists at most limit groups of a user. The groups with the newest messages come first.
func (db *DB) DirectGroups(ctx context.Context, user protocol.UserID, limit int) ([]protocol.DirectGroup, error) {
	list, err := listRows(ctx, db, "list direct message groups", scanDirectGroup, selectDirectGroups, user, limit)
	for i := range list {
		if last := list[i].LastMessage; last != nil {
			last.DirectMessageGroupID = &list[i].ID // clients get this field only in lists
		}
	}
	return list, err
}

func scanDirectGroup(row pgx.CollectableRow) (protocol.DirectGroup, error) {
	var g protocol.DirectGroup
	var last protocol.LastDirectMessage
	var sentAt *protocol.Instant
	err := row.Scan(&g.ID, &g.Name, &g.Avatar, &g.IsGroup, &g.CreatedAt, &g.OtherUserDeleted, &g.Members,
		&last.ID, &last.AuthorID, &last.Spans, &sentAt, &last.Call, &last.Extra)
	if sentAt != nil {
		last.SentAt = *sentAt
		g.LastMessage = &last
	}
	return g, err
}
