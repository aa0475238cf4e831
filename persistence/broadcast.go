package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A broadcast is a message that mentions over NoticeBatch members with @channel or roles. Most of them are absent, so it
// notifies only those who are connected, have push subscriptions or want all messages, and leaves one row for the others.
// catchUp turns that row into a member's notification when they return.
//
// catchUp sends no event and no push, so it must not see the row before the first pass has ended. A second pass reaches
// those who have connected meanwhile.
type broadcastPass int16

const (
	noBroadcast broadcastPass = iota
	firstPass
	secondPass
)

// broadcastLock makes broadcasts commit in the order of their IDs, so that a member's last_broadcast skips none.
const broadcastLock = 0x62726f61 // "broa" in ASCII

var (
	// startBroadcast changes the notice $1 if the community $2, the private channel $3 or the roles $4 have over $5 members.
	startBroadcast = query(`
		UPDATE notice SET broadcast_pass = 1 WHERE message_id = $1 AND EXISTS (
			(SELECT user_id FROM membership WHERE community_id = $2 ORDER BY user_id LIMIT $5 + 1)
			UNION ALL SELECT user_id FROM channel_membership WHERE channel_id = $3
			UNION ALL SELECT a.user_id FROM unnest($4::uuid[]) AS r (id), LATERAL (
				SELECT user_id FROM role_assignment WHERE role_id = r.id ORDER BY user_id LIMIT $5 + 1) AS a
			OFFSET $5)`)

	// notifyPresent is the statement of both passes. A plain DISTINCT could hash all subscriptions for each batch.
	notifyPresent = query(notifyStatement(namedCandidates + `
		UNION ` + nextBatch(`id`, `unnest($20::uuid[]) AS n (id) WHERE true`) + `
		UNION ` + nextBatch(`user_id`, `(SELECT DISTINCT ON (user_id) user_id FROM push_subscription ORDER BY user_id) AS s
			WHERE $18::boolean AND `+RowExists(`FROM membership h WHERE h.user_id = s.user_id AND h.community_id = $6`))))

	insertBroadcast = query(`
		WITH again AS (UPDATE notice SET broadcast_pass = 2, after_user = NULL WHERE message_id = $1)
		INSERT INTO broadcast (message_id, community_id, kinds, created_at, shown_to)
		SELECT m.id, $2, $3, m.sent_at, CASE WHEN ` + isGated + ` AND c.view_overridden OR EXISTS (
			SELECT FROM permission_override o LEFT JOIN role r ON r.id = o.role_id
			WHERE o.channel_id = m.channel_id AND 'READ_CHANNEL' = ANY (o.deny) AND o.user_id IS NULL AND (r.id IS NULL OR r.kind = 'MEMBER')
		) THEN ARRAY (SELECT target_id FROM permission_override WHERE channel_id = m.channel_id AND 'READ_CHANNEL' = ANY (allow)
			UNION ALL SELECT user_id FROM channel_membership WHERE channel_id = c.id AND ` + isGated + `) END
		FROM message m JOIN channel c ON c.id = m.channel_id WHERE m.id = $1
		ON CONFLICT DO NOTHING`)

	// hasNewBroadcast is an SQL condition for the membership h.
	hasNewBroadcast = RowExists(`FROM broadcast b WHERE b.community_id = h.community_id AND b.id > h.last_broadcast`)

	// selectBehind returns those of the users $1 who have missed a broadcast. Members who were present have all their
	// notifications, so it only advances their last_broadcast.
	selectBehind = query(withBehind + ` ` + usersBehind)
	usersBehind  = `SELECT user_id FROM behind WHERE id NOT IN (SELECT id FROM advanced)`
	withBehind   = `
		WITH behind AS MATERIALIZED (
			SELECT h.id, h.user_id, ` + RowExists(`FROM broadcast b WHERE b.community_id = h.community_id AND b.id > h.last_broadcast
				AND NOT `+RowExists(`FROM notification n WHERE n.message_id = b.message_id AND n.user_id = h.user_id`)) + ` AS has_missed
			FROM membership h WHERE h.user_id = ANY (` + usersArg + `)
				AND ` + hasNewBroadcast + `
		), advanced AS (
			UPDATE membership h
			SET last_broadcast = greatest(last_broadcast, (SELECT max(b.id) FROM broadcast b WHERE b.community_id = h.community_id))
			WHERE h.id = ANY (ARRAY (
				SELECT id FROM membership WHERE id = ANY (ARRAY (SELECT id FROM behind WHERE NOT has_missed))
				FOR NO KEY UPDATE SKIP LOCKED))
			RETURNING id
		)`

	// catchUpMember makes the notifications of the user $1 for the newest $2 broadcasts that they have missed. It leaves out
	// those from before the user had the channel or the role, those during a mute, and mentions that an edit has removed. A
	// mention in a thread is read if the user has read the channel since.
	catchUpMember = query(`
		WITH missed AS (
			SELECT b.*, h.joined_at, h.suppress_everyone, h.suppress_roles FROM (
				SELECT community_id, last_broadcast, joined_at, suppress_everyone, suppress_roles FROM membership WHERE user_id = $1 ORDER BY id FOR NO KEY UPDATE
			) AS h JOIN broadcast b ON b.community_id = h.community_id AND b.id > h.last_broadcast
		), advanced AS (
			UPDATE membership h SET last_broadcast = newest.id FROM (SELECT community_id, max(id) AS id FROM missed GROUP BY 1) AS newest
			WHERE h.user_id = $1 AND h.community_id = newest.community_id
		), mentioning AS MATERIALIZED (
			SELECT m.* FROM (SELECT * FROM missed WHERE created_at >= joined_at OFFSET 0) AS b CROSS JOIN LATERAL (
				SELECT id, channel_id, author_id, parent_message_id, seq, sent_at FROM message m
				WHERE m.id = b.message_id AND m.deleted_at IS NULL AND ` + threadVisible + ` AND ` + RowExists(`FROM `+senderOf("m.author_id", "m.id")+` AS a`) + `
				FOR KEY SHARE OF m
			) AS m
			WHERE ` + RowExists(`FROM message_mention x WHERE x.message_id = b.message_id AND x.special_kind = ANY (b.kinds)
				AND (x.special_kind = 'channel' AND NOT b.suppress_everyone OR NOT b.suppress_roles AND `+hadRole(`a.role_id::text = x.special_kind`)+`)`) + `
				AND (b.shown_to IS NULL OR $1 = ANY (b.shown_to) OR ` + hadRole(`a.role_id = ANY (b.shown_to)`) + ` OR ` + isInstanceOwner + `)
				AND NOT ` + RowExists(`FROM notification n WHERE n.message_id = b.message_id AND n.user_id = $1`) + `
		), place AS MATERIALIZED (
			SELECT c.id, greatest(` + enteredAt + `, ` + mutedUntil("c.id") + `) AS since
			FROM channel c JOIN membership h ON h.user_id = $1 AND h.community_id = c.community_id
			LEFT JOIN channel_membership entered ON entered.user_id = $1 AND entered.channel_id = c.id
			WHERE c.id = ANY (ARRAY (SELECT DISTINCT channel_id FROM mentioning)) AND ` + readsChannel("$1", "c.id") + `
				AND ` + levelOf("$1", "c.id") + ` <> 'none'
		)
		INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id, parent_message_id, created_at, read)
		SELECT ` + newNotificationID + `, $1, 'USER_MENTION', m.id, m.channel_id, m.author_id, m.parent_message_id, m.sent_at,
			coalesce(CASE WHEN m.parent_message_id IS NULL THEN m.seq <= r.last_read_seq ELSE m.sent_at < r.last_read_at END, false)
		FROM mentioning m JOIN place ON place.id = m.channel_id AND m.sent_at >= place.since
		LEFT JOIN read_receipt r ON r.user_id = $1 AND r.channel_id = m.channel_id
		WHERE ` + takesNotifications("$1", "m.author_id") + `
		ORDER BY m.sent_at DESC LIMIT $2
		ON CONFLICT DO NOTHING RETURNING id`)

	sweepBroadcasts = query(`DELETE FROM broadcast WHERE created_at < $1`)
)

// hadRole returns an SQL condition: the user $1 has an assignment a from before the broadcast b that meets a condition.
func hadRole(condition string) string {
	return RowExists(`FROM role_assignment a WHERE a.user_id = $1 AND coalesce(a.assigned_at <= b.created_at, true) AND ` + condition)
}

// chooseBroadcast starts the first pass if a new notice is a broadcast.
func chooseBroadcast(ctx context.Context, tx pgx.Tx, n *Notice) error {
	mentionsMany := n.In.Group.IsZero() && (n.MentionsChannel || len(n.MentionedRoles) > 0)
	if !mentionsMany || n.After != nil || n.Pass != noBroadcast {
		return nil
	}
	var community protocol.CommunityID
	var private protocol.ChannelID
	if n.MentionsChannel && n.onlyListReads() {
		private = n.In.Channel
	} else if n.MentionsChannel {
		community = n.Community
	}
	started, err := tx.Exec(ctx, startBroadcast, n.Message, community, private, n.MentionedRoles, NoticeBatch)
	if started.RowsAffected() > 0 {
		n.Pass = firstPass
	}
	return err
}

// storeBroadcast ends the first pass and starts the second.
func storeBroadcast(ctx context.Context, tx pgx.Tx, n *Notice) error {
	kinds := []string{}
	if n.MentionsChannel {
		kinds = append(kinds, protocol.SpecialChannel)
	}
	for _, role := range n.MentionedRoles {
		kinds = append(kinds, role.String())
	}
	b := &pgx.Batch{}
	b.Queue(lockUntilCommit, int64(broadcastLock))
	b.Queue(insertBroadcast, n.Message, n.Community, kinds)
	return tx.SendBatch(ctx, b).Close()
}

// catchUp makes the notifications of the broadcasts that a user has missed. Call it before you list, count or delete the
// user's notifications, and before the user changes a setting that decides about them.
func (db *DB) catchUp(ctx context.Context, user protocol.UserID) error {
	_, isBehind, err := db.behind(ctx, user)
	var added []protocol.AnyID
	if isBehind {
		added, err = Collect(ctx, db.pool, pgx.RowTo[protocol.AnyID], catchUpMember, user, protocol.MaxNotifications)
	}
	if len(added) > 0 {
		b := &pgx.Batch{}
		queueRecheck(b, added)
		err = db.pool.SendBatch(ctx, b).Close()
	}
	return TranslateError(err, "make missed notifications of "+user.String())
}

// readBehind finds the users who have missed a broadcast.
func (db *DB) readBehind(ctx context.Context, users []protocol.UserID) (map[protocol.UserID]struct{}, error) {
	behind := map[protocol.UserID]struct{}{}
	var user protocol.UserID
	err := db.forEachBatchedRow(ctx, selectBehind, []any{users}, []any{&user}, func() { behind[user] = struct{}{} })
	return behind, err
}
