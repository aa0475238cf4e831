package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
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

	// takeMissed returns each missedBroadcast of the user $1, the newest first, and advances last_broadcast. It leaves out those from
	// before the user had the channel or the role, and mentions that an edit has removed.
	takeMissed = query(`
		WITH missed AS (
			SELECT b.*, h.joined_at FROM (
				SELECT community_id, last_broadcast, joined_at FROM membership WHERE user_id = $1 ORDER BY id FOR NO KEY UPDATE
			) AS h JOIN broadcast b ON b.community_id = h.community_id AND b.id > h.last_broadcast
		), advanced AS (
			UPDATE membership h SET last_broadcast = newest.id FROM (SELECT community_id, max(id) AS id FROM missed GROUP BY 1) AS newest
			WHERE h.user_id = $1 AND h.community_id = newest.community_id
		)
		SELECT m.*, mentions.everyone, mentions.role
		FROM (SELECT * FROM missed WHERE created_at >= joined_at OFFSET 0) AS b, LATERAL (
			SELECT bool_or(x.special_kind = 'channel') AS everyone, bool_or(` + hadRole(`a.role_id::text = x.special_kind`) + `) AS role
			FROM message_mention x WHERE x.message_id = b.message_id AND x.special_kind = ANY (b.kinds)
		) AS mentions, LATERAL (
			SELECT id, channel_id, author_id, sent_at FROM message m
			WHERE (mentions.everyone OR mentions.role) AND m.id = b.message_id AND m.deleted_at IS NULL AND ` + threadVisible + `
				AND ` + RowExists(`FROM `+senderOf("m.author_id", "m.id")+` AS a`) + `
			FOR KEY SHARE OF m
		) AS m
		WHERE (b.shown_to IS NULL OR $1 = ANY (b.shown_to) OR ` + hadRole(`a.role_id = ANY (b.shown_to)`) + ` OR ` + isInstanceOwner + `)
			AND NOT ` + RowExists(`FROM channel c LEFT JOIN channel_membership entered ON entered.user_id = $1 AND entered.channel_id = c.id
				WHERE c.id = m.channel_id AND m.sent_at < `+enteredAt) + `
		ORDER BY m.sent_at DESC`)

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
	var stored storedDecisions
	if isBehind {
		err = db.InTx(ctx, func(tx pgx.Tx) (err error) {
			stored, err = notifyOfMissed(ctx, tx, user)
			return err
		})
	}
	if err == nil && len(stored.Unread) > 0 {
		added := make([]protocol.AnyID, len(stored.Unread))
		for i, n := range stored.Unread {
			added[i] = n.ID
		}
		b := &pgx.Batch{}
		queueRecheck(b, added)
		err = db.pool.SendBatch(ctx, b).Close()
	}
	return TranslateError(err, "make missed notifications of "+user.String())
}

type missedBroadcast struct {
	Message                        protocol.MessageID
	Channel                        protocol.ChannelID
	Author                         protocol.UserID
	SentAt                         protocol.Instant
	MentionsEveryone, MentionsRole bool // a role that the user had then
}

func notifyOfMissed(ctx context.Context, tx pgx.Tx, user protocol.UserID) (storedDecisions, error) {
	missed, err := Collect(ctx, tx, scanStruct[missedBroadcast], takeMissed, user)
	if err != nil || len(missed) == 0 {
		return storedDecisions{}, err
	}
	list := make([]audience, len(missed))
	for i, m := range missed {
		list[i] = audience{
			Place: protocol.AnyID(m.Channel), Users: []protocol.UserID{user}, Author: m.Author, MutedAt: m.SentAt, Message: m.Message,
		}
	}
	d := decisions{isLate: true, isQuiet: true}
	err = readRecipients(ctx, tx, protocol.InChannel(missed[0].Channel), list, func(i int, r *rules.Recipient) {
		m := &missed[i]
		r.HasMentionedRole = m.MentionsRole
		// Users who wanted all messages were notified when it was sent.
		result := rules.Notification(&rules.SentMessage{Author: m.Author, MentionsEveryone: m.MentionsEveryone}, r)
		if result == protocol.NoticeUserMention && len(d.list) < protocol.MaxNotifications {
			d.list = append(d.list, decision{Message: m.Message, User: user, Type: result, At: m.SentAt})
		}
	})
	if err != nil {
		return storedDecisions{}, err
	}
	return d.store(ctx, tx)
}

// readBehind finds the users who have missed a broadcast.
func (db *DB) readBehind(ctx context.Context, users []protocol.UserID) (map[protocol.UserID]struct{}, error) {
	behind := map[protocol.UserID]struct{}{}
	var user protocol.UserID
	err := db.forEachBatchedRow(ctx, selectBehind, []any{users}, []any{&user}, func() { behind[user] = struct{}{} })
	return behind, err
}
