package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// selectAppealedSanction reads the last timeout that shares an act with the appealed message, or else that message: an extension
	// has its own message, and so may the copies that AutoMod has removed. A timeout that came after the appeal isn't part of it.
	selectAppealedSanction = query(`
		SELECT s.id, last.kind, s.user_id, last.lifted_at IS NULL AND coalesce(last.ends_at > now(), true), s.act_ids || last.act_ids
		FROM report r JOIN staff_message s ON s.id = ` + appealedID + ` CROSS JOIN LATERAL (
			SELECT * FROM staff_message o WHERE o.user_id = s.user_id
				AND (o.id = s.id OR o.kind = 'timeout' AND o.act_ids && s.act_ids AND o.created_at <= r.created_at)
			ORDER BY o.kind = 'timeout' DESC, o.created_at DESC, o.ends_at DESC LIMIT 1) AS last
		WHERE r.id = $3 AND r.community_id = $2 AND r.status = 'open' AND ` + seesInCommunity("$1"))

	lockSharedItems = query(`
		SELECT id, kind FROM trash_item WHERE act_id = ANY ($1) AND user_id IS NULL AND kept_until IS NOT NULL AND NOT restoring
		ORDER BY id FOR UPDATE`)
	selectItemsOfUser = query(`
		SELECT ` + actionItemColumns + ` FROM trash_item i
		WHERE act_id = ANY ($1) AND user_id = $2 AND kept_until IS NOT NULL AND NOT restoring
		ORDER BY channel_id IS NOT NULL, deleted_at DESC`)

	selectHasLostItems = query(`SELECT EXISTS (SELECT FROM audit_entry e WHERE e.id = ANY ($1) AND ` + hasLostItems + `)`)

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

	liftAppealedSanction = query(liftStaffMessagesWhere + `user_id = $2 AND (id = $1 OR kind = 'timeout' AND act_ids <@ $3)`)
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
	return readRowOrError(ctx, db, "read an appeal", ErrNoOpenReport, scanStruct[AppealedSanction], selectAppealedSanction,
		q.Viewer, q.Community, appeal)
}

// ActionOfSanction returns what the trash has of a sanction. If an item has the things of several people, it first moves the
// user's to a new one.
func (db *DB) ActionOfSanction(ctx context.Context, s AppealedSanction) (*LoggedAction, error) {
	a := &LoggedAction{}
	a.Entry.UserID = &s.User
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if err := refuseIf(ctx, tx, errStillRemoving, selectIsCleaningOthers, s.Acts, s.User); err != nil {
			return err
		}
		shared, err := CollectMap[protocol.AnyID, protocol.TrashKind](ctx, tx, lockSharedItems, s.Acts)
		if err != nil {
			return err
		}
		b := &pgx.Batch{}
		for id, kind := range shared {
			split := splitMessages
			if kind == protocol.TrashedKick || kind == protocol.TrashedBan {
				split = splitMember
			}
			b.Queue(split, id, s.User, protocol.NewID[protocol.AnyID]())
			b.Queue(releaseEmptiedItem, id)
		}
		queueList(b, &a.Items, scanStruct[ActionItem], selectItemsOfUser, s.Acts, s.User)
		queueRowOrZero(b, &a.HasLostItems, selectHasLostItems, s.Acts)
		return tx.SendBatch(ctx, b).Close()
	})
	return a, TranslateError(err, "find what a sanction has removed")
}

// LiftSanction tells a user that a sanction was taken back, unless lifting it has done that.
func (db *DB) LiftSanction(ctx context.Context, s AppealedSanction) error {
	defer db.wakeNotificationWorkers()
	return db.exec(ctx, "lift a sanction", liftAppealedSanction, s.ID, s.User, s.Acts)
}
