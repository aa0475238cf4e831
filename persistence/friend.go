package persistence

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// While the status of a friendship row is PENDING, it is a friend request from user_a to user_b.
const friendshipColumns = `f.id, f.user_a_id, f.user_b_id, f.created_at, f.status`

// isBetweenUsers is an SQL condition: the friendship f is between the users $1 and $2. Either may be user_a, so it
// compares the smaller and the greater ID, for which there is an index.
const isBetweenUsers = `least(f.user_a_id, f.user_b_id) = least($1::uuid, $2::uuid)
	AND greatest(f.user_a_id, f.user_b_id) = greatest($1::uuid, $2::uuid)`

// friendshipsOf returns a subquery with a row for each friend of a user: f.id is the friendship's ID, and f.friend the friend's.
func friendshipsOf(user string) string {
	return `(SELECT id, user_b_id AS friend FROM friendship WHERE user_a_id = ` + user + ` AND status = 'ACCEPTED'
		UNION ALL SELECT id, user_a_id FROM friendship WHERE user_b_id = ` + user + ` AND status = 'ACCEPTED') AS f`
}

var (
	selectFriends = query(`
		SELECT ` + publicUserColumns + `, f.id FROM ` + friendshipsOf("$1") + ` JOIN app_user u ON u.id = f.friend
		ORDER BY ` + byUsername + ` LIMIT $2`)

	selectSentRequests     = selectRequests("user_a_id")
	selectReceivedRequests = selectRequests("user_b_id")

	selectFriendship = query(`SELECT ` + friendshipColumns + ` FROM friendship f WHERE ` + isBetweenUsers)
	lockFriendship   = query(selectFriendship + ` FOR UPDATE`)

	endFriendship = query(`DELETE FROM friendship f WHERE ` + isBetweenUsers + ` RETURNING ` + friendshipColumns)

	// lockUsers makes transactions that store a friendship or a block of the same users wait for each other. They must
	// run it before they read friendships or blocks. It locks in the order of the IDs, to avoid deadlocks.
	lockUsers = query(`SELECT id FROM app_user WHERE id = ANY ($1) ORDER BY id FOR NO KEY UPDATE`)

	insertFriendship = query(`
		INSERT INTO friendship (id, user_a_id, user_b_id, created_at, status) VALUES ($1, $2, $3, $4, $5)`)

	// selectBannedFromAny returns whether $1 is banned from a community of one of the users $2, and shares no other with them.
	selectBannedFromAny = anyRecipient(isBannedFromCommunityOf("recipient", "sender") + ` AND NOT ` + shareCommunity("recipient", "sender"))

	selectNotifiesOfRequests = query(`
		SELECT NOT EXISTS (SELECT FROM user_notification_settings WHERE user_id = $1 AND NOT friend_request_notifications)`)

	selectIsPlaceholder = query(`SELECT placeholder FROM app_user WHERE id = $1`)

	selectFriendshipByID = query(`SELECT ` + friendshipColumns + ` FROM friendship f WHERE f.id = $1`)
	lockFriendshipByID   = query(selectFriendshipByID + ` FOR UPDATE`)

	acceptFriendship = query(`UPDATE friendship SET status = 'ACCEPTED' WHERE id = $1`)
	deleteFriendship = query(`DELETE FROM friendship WHERE id = $1`)
)

// selectRequests returns the query for the friend requests that have the user $1 in the given column.
func selectRequests(column string) string {
	return query(`
		SELECT ` + friendshipColumns + `, a.*, b.* FROM friendship f
		JOIN (SELECT ` + publicUserColumns + ` FROM app_user u) AS a ON a.id = f.user_a_id
		JOIN (SELECT ` + publicUserColumns + ` FROM app_user u) AS b ON b.id = f.user_b_id
		WHERE f.` + column + ` = $1 AND f.status = 'PENDING' ORDER BY f.created_at DESC, f.id LIMIT $2`)
}

// Friends lists at most limit friends of a user, by name.
func (db *DB) Friends(ctx context.Context, user protocol.UserID, limit int) ([]protocol.Friend, error) {
	return listRows(ctx, db, "list friends of user", scanStruct[protocol.Friend], selectFriends, user, limit)
}

// FriendRequests lists the friend requests of a user that are not answered yet: at most limit that the user has sent
// and limit that the user has received, newest first.
func (db *DB) FriendRequests(ctx context.Context, user protocol.UserID, limit int) (protocol.FriendRequests, error) {
	var r protocol.FriendRequests
	b := &pgx.Batch{}
	queueList(b, &r.Sent, scanStruct[protocol.FriendRequest], selectSentRequests, user, limit)
	queueList(b, &r.Received, scanStruct[protocol.FriendRequest], selectReceivedRequests, user, limit)
	err := db.pool.SendBatch(ctx, b).Close()
	return r, TranslateError(err, "list friend requests of user")
}

// FriendshipBetween returns the friendship or the friend request between two users, or nil.
func (db *DB) FriendshipBetween(ctx context.Context, a, b protocol.UserID) (*protocol.Friendship, error) {
	return readRowOrNil(ctx, db, "read friendship", scanStruct[protocol.Friendship], selectFriendship, a, b)
}

func lockTwoUsers(ctx context.Context, tx pgx.Tx, a, b protocol.UserID, errIfMissing error) error {
	tag, err := tx.Exec(ctx, lockUsers, []protocol.UserID{a, b})
	if err == nil && tag.RowsAffected() < 2 { // one of the users does not exist
		return errIfMissing
	}
	return err
}

// RequestFriend stores a friend request from user A to user B and returns it. If B has already sent a request to A,
// RequestFriend accepts and returns that request instead. A repeated call with the same ID returns the stored request.
func (db *DB) RequestFriend(ctx context.Context, f protocol.Friendship) (protocol.Friendship, error) {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if err := lockTwoUsers(ctx, tx, f.UserAID, f.UserBID, errNoUser); err != nil {
			return err
		}
		if err := refuseIf(ctx, tx, errPlaceholder, selectIsPlaceholder, f.UserBID); err != nil {
			return err
		}
		if err := refuseApplicants(ctx, tx, f.UserBID); err != nil {
			return err
		}
		if err := refuseBots(ctx, tx, f.UserBID); err != nil {
			return err
		}
		if err := refuseIf(ctx, tx, errFriendRequestNotAllowed, selectBlockWithAny, f.UserAID, []protocol.UserID{f.UserBID}); err != nil {
			return err
		}
		existing, err := firstRowOrNil(ctx, tx, scanStruct[protocol.Friendship], lockFriendship, f.UserAID, f.UserBID)
		switch {
		case err != nil:
			return err
		case existing == nil:
			if err := db.admitFriendRequest(ctx, tx, f.UserAID, f.UserBID); err != nil {
				return err
			}
			_, err = tx.Exec(ctx, insertFriendship, f.ID, f.UserAID, f.UserBID, f.CreatedAt, f.Status)
			return err
		case existing.ID == f.ID: // a repeated call
			f = *existing
			return nil
		case existing.Status != protocol.FriendPending:
			return protocol.Conflict(protocol.ReasonAlreadyFriends, "Already friends with this user")
		case existing.UserAID == f.UserAID:
			return protocol.Conflict(protocol.ReasonFriendRequestSent, "Friend request already sent")
		}
		f = *existing // a pending request from B to A
		f.Status = protocol.FriendAccepted
		_, err = tx.Exec(ctx, acceptFriendship, f.ID)
		return err
	})
	return f, db.reportIfOverBudget(ctx, f.UserAID, TranslateError(err, "request friend"))
}

// WantsFriendRequestNotifications returns a user's setting friendRequestNotifications, which is on by default.
func (db *DB) WantsFriendRequestNotifications(ctx context.Context, user protocol.UserID) (bool, error) {
	return readRowOrZero(ctx, db, "read the setting for friend requests", pgx.RowTo[bool], selectNotifiesOfRequests, user)
}

var errFriendRequestNotAllowed = protocol.Forbidden(protocol.ReasonFriendRequestNotAllowed, "Cannot send friend request to this user")

// admitFriendRequest checks a new request, and charges it to the sender's budget.
func (db *DB) admitFriendRequest(ctx context.Context, tx pgx.Tx, sender, recipient protocol.UserID) error {
	err := db.checkRestrictions(ctx, tx, sender, recipient)
	if protocol.HasReason(err, protocol.ReasonDMWhileHeld) { // released programs know this reason
		return errFriendRequestNotAllowed
	}
	if err == nil {
		err = refuseIf(ctx, tx, errFriendRequestNotAllowed, selectBannedFromAny, sender, []protocol.UserID{recipient})
	}
	if err == nil && db.limitsFirstContacts() {
		err = refuseIf(ctx, tx, errFriendRequestNotAllowed, selectWasDeclined, sender, recipient)
	}
	if err != nil {
		return err
	}
	return db.chargeFirstContacts(ctx, tx, sender, recipient)
}

// FriendChange says how ChangeFriendship changes a friendship, and under which conditions.
type FriendChange struct {
	Accept         bool                             // accept the request; false: delete the friendship or request
	IsDecline      bool                             // the sender can't repeat the request for a while
	Allowed        func(f protocol.Friendship) bool // reports whether the user may make this change
	RequiredStatus string                           // the status that the friendship must have
	Unknown        *protocol.Error                  // error if there is no such friendship
	Forbidden      *protocol.Error                  // error if Allowed returns false
	Conflict       *protocol.Error                  // error if the status is not RequiredStatus
}

// ChangeFriendship accepts or deletes a friendship and returns it. It locks the friendship and does not check the lease:
// owner only identifies the command. A repeated acceptance succeeds, and a repeated deletion returns ErrAlreadyDone.
func (db *DB) ChangeFriendship(ctx context.Context, lease Lease, id protocol.FriendshipID,
	c FriendChange) (protocol.Friendship, error) {
	var changed protocol.Friendship
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if err := storeCommand(ctx, tx, lease); err != nil { // ErrAlreadyDone for a repeated command
			return err
		}
		f, err := firstRowOrNil(ctx, tx, scanStruct[protocol.Friendship], lockFriendshipByID, id)
		switch {
		case err != nil:
			return err
		case f == nil:
			return c.Unknown
		case !c.Allowed(*f):
			return c.Forbidden
		case f.Status != c.RequiredStatus:
			return c.Conflict
		}
		changed = *f
		if c.IsDecline {
			if _, err := tx.Exec(ctx, putDecline, f.UserAID, f.UserBID, f.CreatedAt); err != nil {
				return err
			}
		}
		if !c.Accept {
			_, err = tx.Exec(ctx, deleteFriendship, id)
			return err
		}
		changed.Status = protocol.FriendAccepted
		_, err = tx.Exec(ctx, acceptFriendship, id)
		return err
	})
	if errors.Is(err, ErrAlreadyDone) && c.Accept { // return the friendship again, or ErrAlreadyDone if it no longer exists
		return readRowOrError(ctx, db, "read friendship", ErrAlreadyDone, scanStruct[protocol.Friendship], selectFriendshipByID, id)
	}
	return changed, TranslateError(err, "change friendship")
}

var (
	insertBlock = query(`
		INSERT INTO user_block (id, blocker_id, blocked_id, created_at) VALUES ($1, $2, $3, $4)
		ON CONFLICT (blocker_id, blocked_id) DO NOTHING`)

	deleteBlock = query(`DELETE FROM user_block WHERE blocker_id = $1 AND blocked_id = $2`)

	blockedUsers = `
		SELECT ` + publicUserColumns + ` FROM user_block x JOIN app_user u ON u.id = x.blocked_id
		WHERE x.blocker_id = $1 ORDER BY ` + byUsername
	selectBlocked = query(blockedUsers + ` LIMIT $2`)

	// selectGroupBlocked returns whether a block applies to the group $1. A block between two users applies to their
	// one-to-one conversation, even if one has left it, and to other groups with only these two members.
	// In a one-to-one conversation, pair_low is the smaller and pair_high the greater of the two user IDs.
	selectGroupBlocked = query(`
		SELECT EXISTS (SELECT FROM direct_message_group g
				JOIN user_block b ON (b.blocker_id = g.pair_low AND b.blocked_id = g.pair_high)
					OR (b.blocker_id = g.pair_high AND b.blocked_id = g.pair_low)
				WHERE g.id = $1)
			OR ((SELECT count(*) FROM direct_message_group_member WHERE group_id = $1) = 2
				AND EXISTS (SELECT FROM direct_message_group_member m1
					JOIN direct_message_group_member m2 ON m2.group_id = m1.group_id
					JOIN user_block b ON b.blocker_id = m1.user_id AND b.blocked_id = m2.user_id WHERE m1.group_id = $1))`)

	// selectAffectedGroups returns the groups to which a block between $1 and $2 would apply, as in selectGroupBlocked.
	selectAffectedGroups = query(`
		SELECT id FROM direct_message_group
		WHERE pair_low = least($1::uuid, $2::uuid) AND pair_high = greatest($1::uuid, $2::uuid) AND deleted_at IS NULL
		UNION
		SELECT m1.group_id FROM direct_message_group_member m1
		JOIN direct_message_group_member m2 ON m2.group_id = m1.group_id AND m2.user_id = $2
		WHERE m1.user_id = $1 AND (SELECT count(*) FROM direct_message_group_member WHERE group_id = m1.group_id) = 2`)

	selectIsBlocked = query(`SELECT EXISTS (SELECT FROM user_block WHERE blocker_id = $1 AND blocked_id = $2)`)
)

// BlockUser stores a block. It deletes and returns the friendship or friend request between the two users, or returns
// nil if there was none. A repeated block changes nothing.
func (db *DB) BlockUser(ctx context.Context, blocker, blocked protocol.UserID,
	at protocol.Instant) (ended *protocol.Friendship, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		if err := lockTwoUsers(ctx, tx, blocker, blocked, protocol.NotFound(protocol.ReasonUserNotFound, "User to block not found")); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, insertBlock, protocol.NewRandomID[protocol.AnyID](), blocker, blocked, at); err != nil {
			return err
		}
		ended, err = firstRowOrNil(ctx, tx, scanStruct[protocol.Friendship], endFriendship, blocker, blocked)
		return err
	})
	return ended, TranslateError(err, "block user")
}

// UnblockUser deletes a block, if there is one.
func (db *DB) UnblockUser(ctx context.Context, blocker, blocked protocol.UserID) error {
	if err := db.catchUp(ctx, blocker); err != nil {
		return err
	}
	return db.exec(ctx, "unblock user", deleteBlock, blocker, blocked)
}

// BlockedUsers lists at most limit users whom the blocker has blocked, by name.
func (db *DB) BlockedUsers(ctx context.Context, blocker protocol.UserID, limit int) ([]protocol.PublicUser, error) {
	return listRows(ctx, db, "list blocked users", scanStruct[protocol.PublicUser], selectBlocked, blocker, limit)
}

// HasBlocked reports whether blocker has blocked the user other.
func (db *DB) HasBlocked(ctx context.Context, blocker, other protocol.UserID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for block", selectIsBlocked, blocker, other)
}

// GroupsAffectedByBlock lists the groups to which a block between two users would apply (see selectGroupBlocked).
func (db *DB) GroupsAffectedByBlock(ctx context.Context, a, b protocol.UserID) ([]protocol.GroupID, error) {
	return listRows(ctx, db, "list groups with a block", pgx.RowTo[protocol.GroupID], selectAffectedGroups, a, b)
}

// IsGroupBlocked reports whether any block applies to a group, so that nobody can write there.
func (db *DB) IsGroupBlocked(ctx context.Context, id protocol.GroupID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for a block", selectGroupBlocked, id)
}
