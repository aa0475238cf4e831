package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// selectAppealedSanction finds the acts by their time. Those that have changed a ban belong to it.
	selectAppealedSanction = query(`
		SELECT s.id, s.kind, s.user_id, s.lifted_at IS NULL AND coalesce(s.ends_at > now(), true), coalesce(s.act_ids, ARRAY (
			SELECT e.id FROM audit_entry e WHERE e.community_id = $2 AND e.created_at > s.created_at - interval '1 minute'
				AND e.created_at < CASE s.kind WHEN 'ban' THEN coalesce(s.lifted_at, s.ends_at, 'infinity')
					ELSE s.created_at + interval '1 minute' END
				AND (e.kind = 'moderation.' || replace(s.kind, 'warning', 'warn') AND e.user_id = s.user_id
					OR e.kind IN ('raid.' || s.kind, CASE s.kind WHEN 'kick' THEN 'member.remove' END)
						AND e.id IN (SELECT i.act_id FROM trash_row t JOIN trash_item i ON i.id = t.item_id
							WHERE t.user_id = s.user_id AND t.source = 'member'))
			ORDER BY abs(extract(epoch FROM s.created_at - e.created_at)) LIMIT CASE s.kind WHEN 'ban' THEN 100 ELSE 1 END))
		FROM report r JOIN staff_message s ON s.id = ` + appealedID + `
		WHERE r.id = $3 AND r.community_id = $2 AND r.status = 'open' AND ` + seesInCommunity("$1"))

	lockItemsOfActs = query(`
		SELECT id, channel_id IS NULL, user_id IS NULL FROM trash_item
		WHERE act_id = ANY ($1) AND coalesce(user_id, $2) = $2 AND kept_until IS NOT NULL AND NOT restoring
		ORDER BY id FOR UPDATE`)

	// splitMember and splitMessages move what the item $1 has of the user $2 to the new item $3.
	splitMember = splitItem(`
		moved AS (UPDATE trash_row SET item_id = $3 WHERE item_id = $1 AND user_id = $2 RETURNING source),
		part AS (SELECT count(*) FROM moved WHERE source = 'member')`)
	splitMessages = splitItem(`
		own AS (SELECT DISTINCT message_id FROM ` + messagesOfUserInItem + ` AS own),
		parts AS (UPDATE trash_message SET item_id = $3 WHERE item_id = $1 AND message_id IN (TABLE own)
			RETURNING message_id, part, file_ids),
		copies AS (UPDATE trash_row SET item_id = $3 WHERE item_id = $1 AND message_id IN (TABLE own)),
		shown AS (TABLE own UNION SELECT r.id FROM parts p JOIN message r ON r.parent_message_id = p.message_id
			WHERE p.part = 'message' AND r.deleted_at IS NULL),
		files AS (UPDATE file SET trash_id = $3 WHERE trash_id = $1 AND deleted_at IS NOT NULL AND (message_id IN (TABLE shown) OR id IN (
			SELECT unnest(file_ids) FROM parts UNION SELECT file_id FROM message_attachment WHERE message_id IN (TABLE shown)))),
		part AS (SELECT count(*) FROM shown)`)

	releaseEmptiedItem = query(`
		UPDATE trash_item SET kept_until = NULL WHERE id = $1 AND count = 0 AND NOT EXISTS (SELECT FROM trash_row WHERE item_id = $1)
			AND NOT EXISTS (SELECT FROM trash_message WHERE item_id = $1)`)

	// Restoring an item would end the cleanup of everyone in its act.
	selectIsCleaningOthers = query(`SELECT EXISTS (SELECT FROM cleanup WHERE act_id = ANY ($1) AND user_id <> $2)`)

	liftAppealedSanction = query(liftStaffMessage("$1"))
)

var errStillRemoving = protocol.Conflict(protocol.ReasonConflict, "Messages are still being removed. Try again in a few minutes")

// splitItem returns a statement whose CTEs move rows, and count them in "part". It affects no row if there is nothing to move.
func splitItem(ctes string) string {
	return query(`
		WITH ` + ctes + `, rest AS (UPDATE trash_item i SET count = greatest(i.count - part.count, 0) FROM part WHERE id = $1)
		INSERT INTO trash_item
			(id, act_id, kind, community_id, channel_id, user_id, count, deleter_id, deleted_at, kept_until, by_server_staff)
		SELECT $3, i.act_id, kind, community_id, channel_id, $2, part.count, deleter_id, deleted_at, kept_until, by_server_staff
		FROM trash_item i, part WHERE id = $1 AND part.count > 0`)
}

// AppealedSanction is what granting an appeal takes back.
type AppealedSanction struct {
	ID        protocol.AnyID // of the staff message
	Kind      string
	User      protocol.UserID
	IsInForce bool
	Acts      []protocol.AnyID // the entries of the audit log
}

// AppealedSanction reads the sanction of an open appeal that a user sees.
func (db *DB) AppealedSanction(ctx context.Context, q ReportQueue, appeal protocol.AnyID) (AppealedSanction, error) {
	return readRowOrError(ctx, db, "read an appeal", errNoOpenReport, scanStruct[AppealedSanction], selectAppealedSanction,
		q.Viewer, q.Community, appeal)
}

// SanctionItem is an item in the trash. It has members or messages, of one user or of several.
type SanctionItem struct {
	ID                  protocol.AnyID
	HasMembers, IsMixed bool
}

// ItemsOfSanction returns the items in the trash that have what a sanction has removed. If an item has the things of several
// people, it moves the user's to a new one.
func (db *DB) ItemsOfSanction(ctx context.Context, s AppealedSanction) (own []SanctionItem, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		own = nil
		if err := refuseIf(ctx, tx, errStillRemoving, selectIsCleaningOthers, s.Acts, s.User); err != nil {
			return err
		}
		items, err := Collect(ctx, tx, scanStruct[SanctionItem], lockItemsOfActs, s.Acts, s.User)
		if err != nil {
			return err
		}
		for _, i := range items {
			if !i.IsMixed {
				own = append(own, i)
				continue
			}
			split, part := splitMessages, protocol.NewID[protocol.AnyID]()
			if i.HasMembers {
				split = splitMember
			}
			added, err := tx.Exec(ctx, split, i.ID, s.User, part)
			if err != nil {
				return err
			}
			if added.RowsAffected() > 0 {
				own = append(own, SanctionItem{ID: part, HasMembers: i.HasMembers})
			}
			if _, err := tx.Exec(ctx, releaseEmptiedItem, i.ID); err != nil {
				return err
			}
		}
		return nil
	})
	return own, TranslateError(err, "find what a sanction has removed")
}

// LiftSanction tells a user that a sanction was taken back, unless a trigger has.
func (db *DB) LiftSanction(ctx context.Context, s AppealedSanction) error {
	defer db.wakeNotificationWorkers()
	return db.exec(ctx, "lift a sanction", liftAppealedSanction, s.ID)
}
