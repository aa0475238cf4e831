package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A server ban's cleanup takes a conversation from its recipients by moving their memberships to the trash, so no query has to
// hide it. A group that has no one else left also loses the banned user and its pair, so that the two can start afresh.
// The trigger trash_group_released deletes such a group when it leaves the trash without members.

// hasMessage returns an SQL condition: a message m of the group g matches a condition.
func hasMessage(condition string) string {
	return RowExists(`FROM message m WHERE m.direct_message_group_id = g.id AND m.deleted_at IS NULL AND ` + isWritten + `
		AND ` + condition)
}

// starterOfGroup is an SQL expression: who wrote first in the group g, or else its creator.
const starterOfGroup = `coalesce(
	(SELECT author_id FROM message m WHERE direct_message_group_id = g.id AND deleted_at IS NULL AND ` + isWritten + `
		ORDER BY seq LIMIT 1),
	(SELECT user_id FROM direct_message_group_member WHERE group_id = g.id ORDER BY joined_at, id LIMIT 1))`

// silentRecipients ends a query for the memberships r that the cleanup $1 takes. The group is one that the user has started
// during the cleanup's period, or in which they have written then, no one else ever has, and nothing is older than the longest
// period. So those who only read in an established group stay. CASE keeps Postgres from searching its history for each member.
var silentRecipients = `FROM cleanup k, direct_message_group g JOIN direct_message_group_member r ON r.group_id = g.id
	WHERE k.act_id = $1 AND k.community_id IS NULL AND r.user_id <> k.user_id AND CASE
		WHEN g.created_at >= k.sent_since AND g.created_at < k.sent_before AND ` + starterOfGroup + ` = k.user_id
			OR NOT ` + hasMessage(`(m.author_id IS DISTINCT FROM k.user_id OR m.sent_at < k.created_at - interval '7 days')`) + `
				AND ` + hasMessage(`m.sent_at >= k.sent_since`) + `
		THEN NOT ` + hasMessage(`(m.author_id = r.user_id OR m.author_id = k.user_id AND m.sent_at >= k.sent_before)`) + ` END`

// isRowOfGroup is an SQL condition: the trash_row t belongs to the item $1 and the group $2.
const isRowOfGroup = `t.item_id = $1 AND t.content ->> 'group_id' = $2::uuid::text`

var (
	selectGroupsToClean = query(`
		SELECT DISTINCT g.id ` + silentRecipients + ` AND g.id = ANY (ARRAY (
			SELECT group_id FROM direct_message_group_member WHERE user_id = $2
			UNION SELECT direct_message_group_id FROM message WHERE author_id = $2 AND direct_message_group_id IS NOT NULL))
		LIMIT $3`)

	selectSilentRecipients = query(`SELECT r.user_id ` + silentRecipients + ` AND g.id = $2`)

	trashGroupMembers  = trashRows("direct_message_group_member", `r.group_id = $2 AND r.user_id = ANY ($3)`)
	deleteGroupMembers = query(`DELETE FROM direct_message_group_member WHERE group_id = $1 AND user_id = ANY ($2)`)

	withdrawGroupNotifications = withdrawBatch(`SELECT id FROM notification WHERE direct_message_group_id = $1 AND user_id = ANY ($2)`)

	trashGroup = query(`
		WITH kept AS (
			INSERT INTO trash_row (item_id, source, content)
			SELECT $1, 'direct_message_group', jsonb_build_object('group_id', id, 'is_pair', pair_low IS NOT NULL)
			FROM direct_message_group WHERE id = $2)
		UPDATE direct_message_group SET pair_low = NULL, pair_high = NULL WHERE id = $2`)

	selectGroupsInItem = query(`
		SELECT DISTINCT (content ->> 'group_id')::uuid FROM trash_row
		WHERE item_id = $1 AND source IN ('direct_message_group', 'direct_message_group_member') LIMIT $2`)

	// restorePair does nothing if the two users have opened a new conversation. Then they have both.
	restorePair = query(`
		UPDATE direct_message_group SET pair_low = p.users[1], pair_high = p.users[2]
		FROM (SELECT ARRAY (SELECT user_id FROM direct_message_group_member WHERE group_id = $2 ORDER BY 1)) AS p (users)
		WHERE id = $2 AND cardinality(p.users) = 2
			AND EXISTS (SELECT FROM trash_row t WHERE ` + isRowOfGroup + ` AND t.content -> 'is_pair' = 'true')
			AND NOT EXISTS (SELECT FROM direct_message_group WHERE pair_low = p.users[1] AND pair_high = p.users[2])`)

	deleteRowsOfGroup = query(`DELETE FROM trash_row t WHERE ` + isRowOfGroup)
)

// GroupsToClean lists at most limit groups that the cleanup of a server ban has yet to take from their recipients.
func (db *DB) GroupsToClean(ctx context.Context, c Cleanup, limit int) ([]protocol.GroupID, error) {
	return listByIndex(ctx, db, "list direct messages to clean up", pgx.RowTo[protocol.GroupID], selectGroupsToClean,
		c.Act, c.Users[0], limit)
}

// CleanUpGroup moves the recipients who never wrote in a group to the trash, and returns the remaining members.
func (db *DB) CleanUpGroup(ctx context.Context, lease Lease, id protocol.GroupID, act protocol.AnyID) ([]protocol.UserID, error) {
	return db.changeGroupMembers(ctx, lease, id, func(tx pgx.Tx, members []protocol.UserID) error {
		banned, _, err := beginServerCleanupStep(ctx, tx, act)
		if err != nil {
			return replaceNoRows(err, nil)
		}
		leaving, err := Collect(ctx, tx, pgx.RowTo[protocol.UserID], selectSilentRecipients, act, id)
		if err != nil || len(leaving) == 0 {
			return err
		}
		b := &pgx.Batch{}
		if !slices.ContainsFunc(members, func(u protocol.UserID) bool { return u != banned && !slices.Contains(leaving, u) }) {
			leaving = members
			b.Queue(trashGroup, act, id)
		}
		b.Queue(trashGroupMembers, act, id, leaving)
		b.Queue(withdrawGroupNotifications, id, leaving)
		b.Queue(deleteGroupMembers, id, leaving)
		return tx.SendBatch(ctx, b).Close()
	})
}

// GroupsInItem lists at most limit groups whose members are in the item of a server ban.
func (db *DB) GroupsInItem(ctx context.Context, item protocol.AnyID, limit int) ([]protocol.GroupID, error) {
	return listRows(ctx, db, "list direct messages to restore", pgx.RowTo[protocol.GroupID], selectGroupsInItem, item, limit)
}

// RestoreGroup is the reverse of CleanUpGroup. No one returns to a group that was deleted, and no one to a full one.
func (db *DB) RestoreGroup(ctx context.Context, lease Lease, id protocol.GroupID, item protocol.AnyID) ([]protocol.UserID, error) {
	return db.changeGroupMembers(ctx, lease, id, func(tx pgx.Tx, members []protocol.UserID) error {
		const returning = `t.id IN (SELECT t.id FROM trash_row t WHERE ` + isRowOfGroup + ` AND t.user_id IS NOT NULL LIMIT $3)
			AND EXISTS (SELECT FROM direct_message_group WHERE id = $2 AND deleted_at IS NULL)`
		room := max(0, protocol.MaxGroupMembers-len(members))
		if _, err := restoreRows(ctx, tx, "direct_message_group_member", returning, item, id, room); err != nil {
			return err
		}
		return tx.SendBatch(ctx, batchOf([]string{restorePair, deleteRowsOfGroup}, item, id)).Close()
	})
}

// changeGroupMembers passes the members of a group to change, and returns those that it has afterward.
func (db *DB) changeGroupMembers(ctx context.Context, lease Lease, id protocol.GroupID,
	change func(pgx.Tx, []protocol.UserID) error) (members []protocol.UserID, err error) {
	err = db.fencedTx(ctx, lease, "change the members of a group for a server ban", func(tx pgx.Tx) (err error) {
		if members, err = Collect(ctx, tx, pgx.RowTo[protocol.UserID], selectGroupMembers, id); err != nil {
			return err
		}
		if err := change(tx, members); err != nil {
			return err
		}
		members, err = Collect(ctx, tx, pgx.RowTo[protocol.UserID], selectGroupMembers, id)
		return err
	})
	return members, err
}
