package persistence

import (
	"cmp"
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The staff message about a sanction lists its acts: the one that has imposed it, and those that have changed it since.

// liftStaffMessagesWhere begins a statement that marks sanctions as lifted. Only a user who has appealed gets an unread message.
const liftStaffMessagesWhere = `
	UPDATE staff_message s SET lifted_at = now(), read = read AND appealed_at IS NULL WHERE lifted_at IS NULL AND `

// followBansWhere begins a statement that makes the messages about current bans b say what has become of them.
const followBansWhere = `
	UPDATE staff_message s SET text = coalesce(b.reason, ''), ends_at = b.expires_at,
		lifted_at = CASE WHEN NOT b.active THEN now() END, read = read AND (b.active OR appealed_at IS NULL)
	FROM community_ban b WHERE s.community_id = b.community_id AND s.user_id = b.user_id AND ` + isCurrentBanMessage + `
		AND (true, s.text, s.ends_at) IS DISTINCT FROM (b.active, coalesce(b.reason, ''), b.expires_at) AND `

var (
	// selectSanctionedPeople leaves out those who never were members, so that moderators can't write to strangers.
	selectSanctionedPeople = query(`
		SELECT u.id, m.id IS NOT NULL, s.id, coalesce(s.text, ''), s.act_ids,
			s.id IS NOT NULL AND s.lifted_at IS NULL AND coalesce(s.ends_at > $4, true), s.appealed_at IS NOT NULL
		FROM app_user u LEFT JOIN membership m ON m.community_id = $1 AND m.user_id = u.id
		LEFT JOIN LATERAL (SELECT * FROM staff_message WHERE user_id = u.id AND community_id = $1 AND kind = $3
			ORDER BY created_at DESC, ends_at DESC LIMIT 1) AS s ON true
		WHERE u.id = ANY ($2) AND NOT u.bot AND NOT u.placeholder AND (m.id IS NOT NULL
			OR EXISTS (SELECT FROM member_join j WHERE j.community_id = $1 AND j.user_id = u.id AND j.left_at IS NOT NULL))`)

	endStaffMessage    = query(`UPDATE staff_message SET ends_at = $2 WHERE id = $1`)
	addActToMessages   = query(`UPDATE staff_message SET act_ids = act_ids || $2::uuid WHERE id = ANY ($1)`)
	reuseStaffMessages = query(`
		UPDATE staff_message SET text = $2, created_at = $3, ends_at = $4, act_ids = $5, lifted_at = NULL WHERE id = ANY ($1)`)
	recordEndOfMemberships = query(`UPDATE member_join SET act_id = $3 WHERE community_id = $1 AND user_id = ANY ($2)`)

	followBans         = query(followBansWhere + `b.community_id = $1 AND b.user_id = ANY ($2)`)
	followRestoredBans = query(followBansWhere + `b.community_id = $2 AND b.user_id = ANY (` + usersInItem + `)`)

	liftTimeout = query(liftStaffMessagesWhere + `kind = 'timeout' AND community_id = $1 AND user_id = $2 AND ends_at > $3`)
	liftKicks   = query(liftStaffMessagesWhere + `kind = 'kick' AND $2 = ANY (act_ids) AND user_id = ANY (` + usersInItem + `)`)
	liftWarning = query(liftStaffMessagesWhere + `$2 = ANY (act_ids) AND user_id = $1`)

	// liftRemovals runs when the item $1 is restored. An act has an item in each of its channels, and removals for the same reason
	// share a message.
	liftRemovals = query(`
		UPDATE staff_message s SET act_ids = array_remove(act_ids, restored.act_id),
			lifted_at = CASE WHEN cardinality(act_ids) = 1 THEN now() END,
			read = read AND (cardinality(act_ids) > 1 OR appealed_at IS NULL)
		FROM trash_item restored WHERE restored.id = $1 AND s.kind = 'removal' AND s.act_ids @> ARRAY[restored.act_id] AND NOT EXISTS (
			SELECT FROM trash_item i WHERE i.act_id = restored.act_id AND i.channel_id IS NOT NULL AND NOT i.restoring
				AND coalesce(i.user_id, s.user_id) = s.user_id)`)

	markWarningUndone = query(`
		UPDATE audit_entry SET undone = true
		WHERE id = $3 AND community_id = $1 AND user_id = $2 AND kind = 'moderation.warn' AND NOT undone`)
)

// sanctionedPerson is the target of an act, with their last message about a sanction of that kind.
type sanctionedPerson struct {
	User     protocol.UserID
	IsMember bool
	Last     struct {
		ID                    protocol.AnyID // zero: there is none
		Text                  string
		Acts                  []protocol.AnyID
		IsInForce, IsAppealed bool
	}
}

var staffKindOf = map[string]string{
	protocol.LogTimeout: protocol.StaffTimeout, protocol.LogKick: protocol.StaffKick, protocol.LogBan: protocol.StaffBan,
}

// queueSanctionMessages tells users of a timeout, kick or ban. It must come after the sanction in the batch, and before that is sent.
func queueSanctionMessages(ctx context.Context, q querier, b *pgx.Batch, act ModerationAct, until protocol.Instant,
	users ...protocol.UserID) error {
	id := actOf(ctx)
	kind := staffKindOf[act.Action]
	people, err := Collect(ctx, q, scanStruct[sanctionedPerson], selectSanctionedPeople, act.Community, users, kind, act.At)
	if err != nil {
		return TranslateError(err, "read earlier sanctions")
	}
	text := protocol.ValueOr(act.Reason, "")
	acts := []protocol.AnyID{id}
	var notified, removed []protocol.UserID
	var changed, reused []protocol.AnyID
	for _, p := range people {
		switch {
		case slices.Contains(p.Last.Acts, id): // the command is repeated
		case kind == protocol.StaffTimeout:
			if p.Last.IsInForce { // it replaces that timeout, and can be appealed anew. A timeout has only one target
				b.Queue(endStaffMessage, p.Last.ID, act.At)
				text = cmp.Or(text, p.Last.Text)
				acts = slices.Concat(p.Last.Acts, acts)
			}
			notified = append(notified, p.User)
		case p.IsMember:
			notified = append(notified, p.User)
			removed = append(removed, p.User)
		case kind != protocol.StaffBan: // only a ban affects someone who has left
		case p.Last.IsInForce:
			changed = append(changed, p.Last.ID)
		case p.Last.ID.IsZero() || p.Last.IsAppealed: // an appeal quotes its message, which must stay as it is
			notified = append(notified, p.User)
		default: // moderators must not be able to keep notifying someone who has left
			reused = append(reused, p.Last.ID)
		}
	}
	b.Queue(insertStaffMessages, notified, act.Community, kind, text, act.At, until, acts)
	b.Queue(recordEndOfMemberships, act.Community, removed, id)
	if kind == protocol.StaffBan {
		b.Queue(reuseStaffMessages, reused, text, act.At, until, acts)
		b.Queue(addActToMessages, changed, id)
		b.Queue(followBans, act.Community, users)
	}
	return nil
}

// queueLiftMembers tells the users in an item that their kick or ban is undone, and logs those who are thereby unbanned.
func queueLiftMembers(ctx context.Context, b *pgx.Batch, item TrashItemRow, by protocol.UserID, unbanned []protocol.UserID) {
	queueActParts(ctx, b, &protocol.AuditRecord{Kind: protocol.ModerationUnban.Name, Community: item.Community, Actor: by}, unbanned)
	b.Queue(followRestoredBans, item.ID, item.Community)
	b.Queue(liftKicks, item.ID, item.Act)
}

// WarnMember stores a warning. The moderation log doesn't show it, because existing clients fail on unknown actions.
func (db *DB) WarnMember(ctx context.Context, lease Lease, warning NewStaffMessage, errIfOwner error) error {
	b := &pgx.Batch{}
	queueStaffMessage(b, warning, actOf(ctx))
	return db.moderate(ctx, lease, ModerationAct{Action: warning.Kind, Target: warning.User, ErrIfOwner: errIfOwner}, b)
}

// WithdrawWarning takes a warning out of the member's record. The audit log keeps it.
func (db *DB) WithdrawWarning(ctx context.Context, lease Lease, w protocol.WithdrawWarning, limit RankLimit) error {
	b := limit.batch(selectWarningHasRank, w.WarningID, w.CommunityID, w.UserID)
	queueChange(b, errNoSanction, markWarningUndone, w.CommunityID, w.UserID, w.WarningID)
	b.Queue(liftWarning, w.UserID, w.WarningID)
	return db.fencedTx(ctx, lease, "withdraw warning", func(tx pgx.Tx) error { return tx.SendBatch(ctx, b).Close() })
}
