package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A member's holdings are their roles, private channels, mention groups, interest in events, and the columns of their membership.
// Items can be restored in any order, because a row that can't come back yet passes to the item that is in its way: a later kick or
// ban, the deleted object that it belongs to, or a waiting item.
//
// A waiting item has the holdings of those whose kick or ban was undone, until they rejoin. No one can list or restore it. Like
// a kick or ban, it has a row with the source 'member' for each of its users.

// isRowOfMember is an SQL condition: the user of the trash_row t is a member of the community $2.
const isRowOfMember = `$2 = ANY (ARRAY (SELECT community_id FROM membership WHERE user_id = t.user_id))`

// firstItemOfUser returns an SQL expression: the oldest item i in the community $2 that matches a condition, among the kicks,
// bans and waiting items of the user of the trash_row t. The array keeps Postgres from reading a whole item for each user.
func firstItemOfUser(condition string) string {
	return `(SELECT i.id FROM unnest(ARRAY (SELECT item_id FROM trash_row WHERE user_id = t.user_id AND source = 'member')) AS own (id)
		JOIN trash_item i USING (id) WHERE i.community_id = $2 AND i.kept_until IS NOT NULL AND ` + condition + `
		ORDER BY i.deleted_at LIMIT 1)`
}

// passRows returns a statement that moves the rows t of the item $1 that match a condition to another item, unless that is null.
func passRows(condition, item string) string {
	return query(`UPDATE trash_row t SET item_id = ` + item + ` WHERE t.item_id = $1 AND ` + condition + ` AND ` + item + ` IS NOT NULL`)
}

const isHolding = `t.source IN ('member', 'role_assignment', 'channel_membership', 'alias_group_member', 'event_interest')`

var (
	passToLaterRemoval = passRows(isHolding, firstItemOfUser(`i.kind <> 'WAITING' AND i.deleted_at > $3`))
	passToWaitingItem  = passRows(isHolding+` AND NOT `+isRowOfMember, firstItemOfUser(`i.kind = 'WAITING'`))
	passToParent       = query(`
		WITH parent AS MATERIALIZED (
			SELECT id, target_id::text FROM trash_item
			WHERE community_id = $2 AND kind IN ('ROLE', 'CATEGORY', 'ALIAS_GROUP', 'EVENT') AND kept_until IS NOT NULL AND id <> $1)
		UPDATE trash_row t SET item_id = parent.id FROM parent
		WHERE t.item_id = $1 AND parent.target_id IN (
			t.content ->> 'role_id', t.content ->> 'category_id', t.content ->> 'alias_group_id', t.content ->> 'event_id')`)

	selectTrashedHoldings = query(`
		SELECT user_id, array_remove(array_agg((content ->> 'role_id')::uuid), NULL),
			jsonb_agg(jsonb_build_object('channel', content -> 'channel_id', 'user', user_id))
				FILTER (WHERE source = 'channel_membership'), ''
		FROM trash_row t WHERE item_id = $1 AND ` + isHolding + ` GROUP BY user_id`)

	selectMembersInItem = query(`SELECT DISTINCT user_id FROM trash_row t WHERE item_id = $1 AND ` + isHolding + ` AND ` + isRowOfMember)

	// dropSurplusRoles keeps the users $3 within the limit of $4 roles, and spares what they have picked from a group since.
	dropSurplusRoles = query(`
		DELETE FROM trash_row WHERE id = ANY (ARRAY (
			SELECT id FROM (
				SELECT t.id, cardinality(held.roles) + dense_rank() OVER (PARTITION BY t.user_id ORDER BY r.position, r.id) > $4
					OR r.pick_one AND EXISTS (SELECT FROM role picked WHERE picked.id = ANY (held.roles)
						AND picked.group_name = r.group_name) AS is_surplus
				FROM trash_row t JOIN role r ON r.id = (t.content ->> 'role_id')::uuid, LATERAL (
					SELECT ` + rolesOfUser("t.user_id", "$2") + ` AS roles OFFSET 0) AS held
				WHERE t.item_id = $1 AND t.source = 'role_assignment' AND ` + isRowOfUsers("$3") + ` AND r.id <> ALL (held.roles)
			) AS counted WHERE is_surplus))`)

	restoreNicknames = query(`
		WITH taken AS (
			DELETE FROM trash_row t WHERE item_id = $1 AND source = 'member' AND ` + isRowOfUsers("$3") + ` RETURNING user_id, content)
		UPDATE membership m SET nickname = content ->> 'nickname', folded_nickname = content ->> 'folded_nickname' FROM taken
		WHERE m.community_id = $2 AND m.user_id = taken.user_id AND m.nickname IS NULL AND content ->> 'nickname' IS NOT NULL`)

	// resumeMembership gives the new membership of the user $1 in the community $2 the columns of the oldest one that is waiting.
	resumeMembership = query(`
		UPDATE membership m SET pending = m.pending AND was.pending, joined_at = was.joined_at, last_broadcast = was.last_broadcast,
			muted_until = was.muted_until, mutes = was.mutes, hide_muted = was.hide_muted, notification_level = was.notification_level,
			suppress_everyone = was.suppress_everyone, suppress_roles = was.suppress_roles,
			list_position = was.list_position, folder = was.folder, events_seen_at = was.events_seen_at
		FROM (SELECT r.* FROM trash_row t JOIN trash_item i ON i.id = t.item_id, jsonb_populate_record(NULL::membership, t.content) AS r
			WHERE t.user_id = $1 AND t.source = 'member' AND i.community_id = $2 AND i.kind = 'WAITING' AND i.kept_until IS NOT NULL
				AND r.joined_at IS NOT NULL ORDER BY r.joined_at LIMIT 1) AS was
		WHERE m.user_id = $1 AND m.community_id = $2`)

	selectHoldings = query(`
		SELECT u.id, ` + rolesOfUser("u.id", "$1") + `,
			(SELECT jsonb_agg(` + listEntryJSON + `) FROM (SELECT * FROM channel_membership WHERE user_id = u.id OFFSET 0) AS cm
				JOIN channel c ON c.id = cm.channel_id WHERE c.community_id = $1 AND ` + isGated + ` AND c.deleted_at IS NULL),
			coalesce((SELECT min(nickname) FILTER (WHERE community_id = $1) FROM membership WHERE user_id = u.id), '')
		FROM unnest($2::uuid[]) AS u (id)`)

	selectWaitingItems = query(`
		SELECT DISTINCT i.id, i.community_id FROM trash_row t JOIN trash_item i ON i.id = t.item_id
		JOIN membership m ON m.community_id = i.community_id AND m.user_id = $1
		WHERE t.user_id = $1 AND i.community_id = ANY ($2) AND i.kind = 'WAITING' AND i.kept_until IS NOT NULL`)

	// forgetTrashedHoldings keeps the trash from giving a claimed placeholder what the claim would have taken.
	forgetTrashedHoldings = query(`DELETE FROM trash_row WHERE user_id = $1 AND source IN ('role_assignment', 'channel_membership')`)
)

// isRowOfUsers returns an SQL condition on the trash_row t. IS TRUE makes Postgres hash the list, whatever its statistics say.
func isRowOfUsers(users string) string {
	return `(t.user_id IN (SELECT unnest(` + users + `::uuid[]))) IS TRUE`
}

// rolesOfUser returns an SQL expression. With WHERE in place of FILTER, Postgres could read the whole community for each user.
func rolesOfUser(user, community string) string {
	return `(SELECT coalesce(array_agg(role_id) FILTER (WHERE community_id = ` + community + `), '{}')
		FROM role_assignment WHERE user_id = ` + user + `)`
}

// Holdings is what one user has in a community, or in an item of its trash.
type Holdings struct {
	User     protocol.UserID
	Roles    []protocol.RoleID
	Listed   []ListEntry
	Nickname string
}

// TrashedHoldings reads the roles and channels that an item would return. Some may no longer exist.
func (db *DB) TrashedHoldings(ctx context.Context, item protocol.AnyID) ([]Holdings, error) {
	return listRows(ctx, db, "read the roles in the trash", scanStruct[Holdings], selectTrashedHoldings, item)
}

// restoreHoldings returns all that the affected members have afterward. Rows that have nowhere to go stay in the item.
func restoreHoldings(ctx context.Context, tx pgx.Tx, item TrashItemRow) ([]Holdings, error) {
	var members []protocol.UserID
	b := &pgx.Batch{}
	b.Queue(disableTableScans)
	b.Queue(passToLaterRemoval, item.ID, item.Community, item.At)
	b.Queue(passToParent, item.ID, item.Community) // before they wait, so that whoever restores the role is checked
	b.Queue(passToWaitingItem, item.ID, item.Community)
	queueList(b, &members, pgx.RowTo[protocol.UserID], selectMembersInItem, item.ID, item.Community)
	if err := tx.SendBatch(ctx, b).Close(); err != nil || len(members) == 0 {
		return nil, err
	}
	return giveHoldings(ctx, tx, item.ID, item.Community, members)
}

func giveHoldings(ctx context.Context, tx pgx.Tx, item protocol.AnyID, community protocol.CommunityID,
	members []protocol.UserID) ([]Holdings, error) {
	b := &pgx.Batch{}
	b.Queue(dropSurplusRoles, item, community, members, MaxRolesOfMember)
	b.Queue(restoreNicknames, item, community, members)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	for _, table := range []string{"role_assignment", "channel_membership", "alias_group_member", "event_interest"} {
		if _, err := restoreRows(ctx, tx, table, `t.item_id = $1 AND `+isRowOfUsers("$2"), item, members); err != nil {
			return nil, err
		}
	}
	return Collect(ctx, tx, scanStruct[Holdings], selectHoldings, community, members)
}

// giveWaitingHoldings must follow each join of an existing account. It returns nothing if nothing was waiting.
func giveWaitingHoldings(ctx context.Context, tx pgx.Tx, user protocol.UserID, joined ...protocol.CommunityID) (now []Holdings, err error) {
	type waiting struct {
		ID        protocol.AnyID
		Community protocol.CommunityID
	}
	items, err := Collect(ctx, tx, scanStruct[waiting], selectWaitingItems, user, joined)
	if err != nil {
		return nil, err
	}
	for _, item := range items {
		if _, err := tx.Exec(ctx, passToParent, item.ID, item.Community); err != nil {
			return nil, err
		}
		if now, err = giveHoldings(ctx, tx, item.ID, item.Community, []protocol.UserID{user}); err != nil {
			return nil, err
		}
	}
	return now, nil
}
