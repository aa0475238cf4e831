package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// waitingPeriod is how long holdings wait for someone whose kick or ban was undone.
const waitingPeriod = `interval '90 days'`

// These statements take an item, its community and the removed users.
var (
	// trashMembers leaves out kicked bots, which can't rejoin, and a moderator's repetition of their own ban until $4.
	trashMembers = query(`
		INSERT INTO trash_row (item_id, source, user_id, content)
		SELECT i.id, 'member', u.id, coalesce(to_jsonb(m) - '{id,user_id,community_id}'::text[], '{}')
			|| jsonb_build_object('had_overrides', EXISTS (SELECT FROM permission_override o WHERE o.user_id = m.user_id AND o.allow <> '{}'
				AND $2 IN (SELECT community_id FROM channel WHERE id = o.channel_id
					UNION ALL SELECT community_id FROM category WHERE id = o.category_id)))
		FROM trash_item i, app_user u LEFT JOIN membership m ON m.user_id = u.id AND m.community_id = $2
		WHERE i.id = $1 AND u.id = ANY ($3) AND (i.kind = 'BAN' OR NOT u.bot) AND NOT EXISTS (
			SELECT FROM community_ban b WHERE b.community_id = $2 AND b.user_id = u.id AND b.active
				AND b.moderator_id = i.deleter_id AND b.expires_at IS NOT DISTINCT FROM $4)`)

	trashWithMembers = []string{
		// Single sign-on decides anew about the roles that it has given.
		trashRows("role_assignment", `r.community_id = $2 AND r.user_id = ANY ($3)
			AND NOT EXISTS (SELECT FROM role WHERE id = r.role_id AND kind = 'MEMBER')
			AND NOT EXISTS (SELECT FROM sso_identity i WHERE i.user_id = r.user_id AND r.role_id = ANY (i.role_ids))`),
		trashRows("channel_membership", `r.user_id = ANY ($3)
			AND (SELECT community_id FROM channel c WHERE id = r.channel_id AND `+isGated+`) = $2`),
		trashRows("alias_group_member", `r.user_id = ANY ($3) AND (SELECT community_id FROM alias_group WHERE id = r.alias_group_id) = $2`),
		trashRows("event_interest", `r.user_id = ANY ($3) AND (SELECT community_id FROM scheduled_event WHERE id = r.event_id) = $2`),
		query(`
			INSERT INTO trash_row (item_id, source, user_id, content)
			SELECT $1, 'community_ban', user_id, jsonb_build_object('user_id', user_id, 'moderator_id', moderator_id,
				'created_at', created_at, 'expires_at', expires_at)
			FROM community_ban WHERE community_id = $2 AND user_id = ANY ($3) AND active`),
		query(`
			UPDATE trash_row t SET item_id = $1 FROM trash_item i
			WHERE t.user_id = ANY ($3) AND i.id = t.item_id AND i.community_id = $2 AND i.kind = 'WAITING' AND i.kept_until IS NOT NULL`),
	}
)

// usersInItem is an SQL expression: the users whom the item $1 has kicked or banned.
const usersInItem = `ARRAY (SELECT user_id FROM trash_row WHERE item_id = $1 AND source = 'member')`

var (
	deleteEmptyRemoval = query(`DELETE FROM trash_item WHERE id = $1 AND ` + usersInItem + ` = '{}'`)

	// The item of a ban has the ban that it replaced. If a later ban stays, that one takes over the replaced ban.
	laterBan        = firstItemOfUser(`i.kind = 'BAN' AND i.deleted_at > $3`)
	forgetUndoneBan = query(`
		DELETE FROM trash_row t WHERE t.source = 'community_ban' AND t.user_id = ANY (` + usersInItem + `) AND t.item_id = ` + laterBan)
	passToLaterBan = passRows(`t.source = 'community_ban'`, laterBan)

	// revertBans undoes the bans of the item $1 from the time $3. It returns the users who are thereby unbanned at the time $4.
	// A moderator's repetition of their own ban has no item, so it's undone with it.
	revertBans = query(`
		WITH reverted AS (
			UPDATE community_ban b SET delete_messages_since = NULL, active = old.user_id IS NOT NULL,
				created_at = coalesce(old.created_at, b.created_at),
				expires_at = CASE WHEN old.user_id IS NULL THEN b.expires_at ELSE old.expires_at END,
				moderator_id = CASE WHEN old.user_id IS NULL THEN b.moderator_id
					ELSE (SELECT id FROM app_user WHERE id = old.moderator_id) END
			FROM unnest(` + usersInItem + `) AS t (user_id)
			LEFT JOIN ` + trashed("community_ban") + ` AS old ON old.user_id = t.user_id AND coalesce(old.expires_at > $4, true)
			WHERE b.community_id = $2 AND b.user_id = t.user_id AND b.active AND ` + laterBan + ` IS NULL
				AND (b.created_at <= $3 OR b.moderator_id = (SELECT deleter_id FROM trash_item WHERE id = $1))
				AND NOT EXISTS (SELECT FROM membership m WHERE m.community_id = $2 AND m.user_id = t.user_id)
			RETURNING b.user_id, b.active)
		SELECT user_id FROM reverted WHERE NOT active`)

	// allowArrival is the reverse of preventArrival.
	allowArrival = query(`
		DELETE FROM import_row a USING app_user u
		WHERE u.id = ANY (` + usersInItem + `) AND u.placeholder AND a.kind = 'arrival in ' || $2::uuid AND a.id = u.id`)

	// startWaiting moves the rest of the item $1 to the new item $4 in the community $3 at the time $2, except for banned users.
	startWaiting = query(`
		WITH moved AS (
			UPDATE trash_row t SET item_id = $4 WHERE t.item_id = $1 AND ` + isHolding + ` AND NOT EXISTS (
				SELECT FROM community_ban b WHERE b.community_id = $3 AND b.user_id = t.user_id AND ` + isCurrentBan + `)
			RETURNING id)
		INSERT INTO trash_item (id, act_id, kind, community_id, deleted_at, kept_until)
		SELECT $4, $4, 'WAITING', $3, $2, $2 + ` + waitingPeriod + ` WHERE EXISTS (TABLE moved)`)
)

// queueTrashMembers must come before the kick or ban that it makes restorable. until is the end of the ban, if it has one.
func queueTrashMembers(ctx context.Context, b *pgx.Batch, act ModerationAct, until protocol.Instant, users ...protocol.UserID) {
	item := NewTrashItem(AuditOf(ctx), protocol.TrashedKick, act.Community, act.At)
	item.By = act.Moderator
	item.Count = len(users)
	if act.Action == protocol.LogBan {
		item.Kind = protocol.TrashedBan
	}
	if len(users) == 1 {
		item.User = users[0]
	} else if len(users) > 1 {
		item.Target = protocol.AnyID(users[0]) // clients find the item by the first user in the reply
	}
	queueTrashItem(b, item)
	b.Queue(trashMembers, item.ID, act.Community, users, until)
	for _, statement := range trashWithMembers {
		b.Queue(statement, item.ID, act.Community, users)
	}
	b.Queue(deleteEmptyRemoval, item.ID)
}

// RestoredMembers is the result of RestoreMembers.
type RestoredMembers struct {
	Members  []Holdings
	Unbanned []protocol.UserID
}

// RestoreMembers undoes a kick, a ban, or the removal of a role from many members.
func (db *DB) RestoreMembers(ctx context.Context, lease Lease, item TrashItemRow, by protocol.UserID, limit RankLimit,
	now protocol.Instant) (r RestoredMembers, err error) {
	err = db.restoreTrashItem(ctx, lease, item.ID, func(tx pgx.Tx) (err error) {
		if item.Kind == protocol.TrashedBan {
			b := limit.batch(selectTrashedBanHasRank, now, item.Community, item.ID)
			b.Queue(forgetUndoneBan, item.ID, item.Community, item.At)
			b.Queue(passToLaterBan, item.ID, item.Community, item.At)
			queueList(b, &r.Unbanned, pgx.RowTo[protocol.UserID], revertBans, item.ID, item.Community, item.At, now)
			if err := tx.SendBatch(ctx, b).Close(); err != nil {
				return err
			}
		}
		if r.Members, err = restoreHoldings(ctx, tx, item); err != nil || item.Kind == protocol.TrashedHolders {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(deleteCleanup, item.Act)
		queueLiftMembers(ctx, b, item, by, r.Unbanned)
		b.Queue(allowArrival, item.ID, item.Community)
		b.Queue(startWaiting, item.ID, now, item.Community, protocol.NewID[protocol.AnyID]())
		return tx.SendBatch(ctx, b).Close()
	})
	return r, err
}
