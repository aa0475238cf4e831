package persistence

import (
	"context"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A trigger stores a NotificationEvent for every change of a staff message.

// isCurrentBanMessage is an SQL condition on the staff message s.
const isCurrentBanMessage = `(s.kind = 'ban' AND s.lifted_at IS NULL AND coalesce(s.ends_at > now(), true))`

// offersRejoining is an SQL condition on the staff message s: its lifted kick or ban is what has ended the user's last membership.
// A later kick, ban or declined application ends the offer.
const offersRejoining = `(s.kind IN ('kick', 'ban') AND s.lifted_at IS NOT NULL
	AND EXISTS (SELECT FROM member_join j
		WHERE j.community_id = s.community_id AND j.user_id = s.user_id AND j.left_at IS NOT NULL AND j.act_id = ANY (s.act_ids))
	AND NOT EXISTS (SELECT FROM staff_message o WHERE o.user_id = s.user_id AND o.community_id = s.community_id
		AND o.kind IN ('kick', 'ban', 'declined') AND o.lifted_at IS NULL AND coalesce(o.ends_at > now(), true)
		AND o.created_at >= s.created_at))`

var (
	// isShownStaffMessage hides the message s while its community is in the trash.
	isShownStaffMessage = `(s.community_id IS NULL OR ` + isLiveCommunity("s.community_id") + `)`

	// staffMessageJSON is the message s as a protocol.StaffMessage.
	staffMessageJSON = `json_build_object('id', s.id, 'kind', s.kind, 'communityId', s.community_id,
		'communityName', (SELECT name FROM community WHERE id = s.community_id),
		'channelId', CASE WHEN s.channel_id IS NOT NULL AND ` + readsChannel("s.user_id", "s.channel_id") + ` THEN s.channel_id END,
		'text', s.text, 'createdAt', ` + iso("s.created_at") + `, 'endsAt', ` + iso("s.ends_at") + `,
		'liftedAt', ` + iso("s.lifted_at") + `, 'appealedAt', ` + iso("s.appealed_at") + `, 'isRead', s.read,
		'mayRejoin', ` + offersRejoining + `)`

	listedStaffMessages = `FROM staff_message s WHERE s.user_id = $1 AND ` + isShownStaffMessage + `
		ORDER BY ` + isCurrentBanMessage + ` DESC, s.read, s.created_at DESC, s.id LIMIT ` + strconv.Itoa(protocol.MaxListedStaffMessages)

	selectStaffMessages = query(`
		SELECT ` + staffMessageJSON + ` FROM (SELECT * ` + listedStaffMessages + `) AS s ORDER BY s.created_at DESC, s.id`)
	selectUnreadStaffMessages = `SELECT id FROM (SELECT id, read ` + listedStaffMessages + `) AS s WHERE NOT read`

	selectChangedStaffMessages = query(`
		SELECT s.id, s.user_id, ` + staffMessageJSON + ` FROM staff_message s WHERE s.id = ANY ($1) AND ` + isShownStaffMessage)

	insertStaffMessages = query(`
		INSERT INTO staff_message (user_id, community_id, kind, text, created_at, ends_at, act_ids)
		SELECT id, $2, $3, $4, $5, $6, $7 FROM app_user WHERE id = ANY ($1) AND NOT bot AND NOT placeholder FOR KEY SHARE`)

	selectOfferToRejoin = query(`
		SELECT id FROM staff_message s WHERE s.user_id = $1 AND s.community_id = $2 AND ` + offersRejoining + ` LIMIT 1`)

	readStaffMessage     = query(`UPDATE staff_message SET read = true WHERE user_id = $1 AND id = $2 AND NOT read`)
	readAllStaffMessages = query(`UPDATE staff_message SET read = true WHERE user_id = $1 AND NOT read`)

	deleteOldStaffMessages = query(`
		DELETE FROM staff_message WHERE id IN (
			SELECT s.id FROM staff_message s LEFT JOIN community co ON co.id = s.community_id
			WHERE greatest(s.created_at, s.ends_at, s.lifted_at, s.appealed_at) < $1::timestamptz
					- make_interval(days => least(90, (SELECT log_retention_days FROM instance_settings), co.log_retention_days))
				AND NOT ` + isCurrentBanMessage + ` AND NOT EXISTS (
					SELECT FROM report r WHERE r.user_id = s.user_id AND r.status = 'open' AND ` + appealedID + ` = s.id)
			LIMIT $2)`)

	selectServerBan = query(`
		SELECT coalesce(ban_reason, ''), coalesce((SELECT public_contact FROM instance_settings), '') FROM app_user WHERE id = $1`)

	exportStaffMessages = query(`
		SELECT json_build_object('kind', kind, 'communityId', community_id, 'text', text, 'createdAt', ` + iso("created_at") + `,
			'endsAt', ` + iso("ends_at") + `, 'liftedAt', ` + iso("lifted_at") + `, 'appealedAt', ` + iso("appealed_at") + `, 'read', read)
		FROM staff_message WHERE user_id = $1 ORDER BY created_at, id`)
)

// NewStaffMessage is a message for a user's inbox.
type NewStaffMessage struct {
	User      protocol.UserID
	Community protocol.CommunityID // zero: from the server's admins
	Kind      string
	Text      string
	At        protocol.Instant
}

// queueStaffMessage adds a message, with its act if it is about a sanction. After a fenced transaction, the user's devices get it
// immediately.
func queueStaffMessage(b *pgx.Batch, m NewStaffMessage, acts ...protocol.AnyID) {
	b.Queue(insertStaffMessages, []protocol.UserID{m.User}, m.Community, m.Kind, m.Text, m.At, nil /* no end */, acts)
}

// CheckMayRejoin returns protocol.ErrForbidden unless a staff message offers a user to rejoin.
func (db *DB) CheckMayRejoin(ctx context.Context, community protocol.CommunityID, user protocol.UserID) error {
	_, err := readRowOrError(ctx, db, "check who may rejoin", protocol.ErrForbidden, pgx.RowTo[protocol.AnyID], selectOfferToRejoin,
		user, community)
	return err
}

// StaffRemovalRow tells a member that staff have removed messages of theirs.
type StaffRemovalRow struct {
	User          protocol.UserID
	Channel       protocol.ChannelID
	Act           protocol.AnyID
	Reason        string
	ByServerStaff bool
	At            protocol.Instant
}

// insertStaffRemovals adds no entry for the later batches of an act. The order prevents deadlocks between lanes.
var insertStaffRemovals = newStatement(Statement{
	Name: "tell members of removals",
	SQL: `
	INSERT INTO staff_message AS s (user_id, community_id, kind, text, channel_id, act_ids, created_at)
	SELECT n.user_id, CASE WHEN NOT n.by_server THEN c.community_id END, 'removal', n.reason,
		CASE WHEN count(DISTINCT c.id) = 1 THEN (array_agg(c.id))[1] END, array_agg(DISTINCT n.act), max(n.at)
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::text[], $5::boolean[], $6::timestamptz[])
		AS n (user_id, channel_id, act, reason, by_server, at)
	JOIN channel c ON c.id = n.channel_id JOIN membership m ON m.community_id = c.community_id AND m.user_id = n.user_id
	WHERE EXISTS (SELECT FROM app_user u WHERE u.id = n.user_id AND NOT u.bot AND NOT u.placeholder FOR KEY SHARE)
		AND NOT EXISTS (SELECT FROM staff_message o WHERE o.user_id = n.user_id AND n.act = ANY (o.act_ids)
			AND (o.read OR o.channel_id IS NULL OR o.channel_id = c.id))
	GROUP BY 1, 2, 4 ORDER BY 1, 2, 4
	ON CONFLICT (user_id, coalesce(community_id, user_id), decode(md5(text), 'hex'))
		WHERE kind = 'removal' AND NOT read AND lifted_at IS NULL
	DO UPDATE SET created_at = excluded.created_at, channel_id = CASE WHEN s.channel_id = excluded.channel_id THEN s.channel_id END,
		act_ids = ARRAY (SELECT DISTINCT unnest(s.act_ids || excluded.act_ids) LIMIT 1000)`,
})

// Statement implements Row.
func (*StaffRemovalRow) Statement() *Statement { return insertStaffRemovals }

// StaffMessages lists a user's staff messages.
func (db *DB) StaffMessages(ctx context.Context, user protocol.UserID) ([]protocol.StaffMessage, error) {
	return listRows(ctx, db, "list staff messages", pgx.RowTo[protocol.StaffMessage], selectStaffMessages, user)
}

// ReadStaffMessage marks a user's staff message as read, if there is one with this ID.
func (db *DB) ReadStaffMessage(ctx context.Context, user protocol.UserID, id protocol.AnyID) error {
	defer db.wakeNotificationWorkers()
	return db.exec(ctx, "read staff message", readStaffMessage, user, id)
}

// ReadStaffMessages marks all of a user's staff messages as read.
func (db *DB) ReadStaffMessages(ctx context.Context, user protocol.UserID) error {
	defer db.wakeNotificationWorkers()
	return db.exec(ctx, "read staff messages", readAllStaffMessages, user)
}

// ServerBan reads what a banned user sees at login.
func (db *DB) ServerBan(ctx context.Context, user protocol.UserID) (protocol.ServerBan, error) {
	return readRowOrZero(ctx, db, "read ban from the server", scanStruct[protocol.ServerBan], selectServerBan, user)
}

// ExpireStaffMessages deletes messages 90 days after their sanction's end or last change, or after the log retention period
// if that is shorter. It keeps current bans and open appeals. more reports whether there may be others.
func (db *DB) ExpireStaffMessages(ctx context.Context, now protocol.Instant) (more bool, err error) {
	return db.execAndReportChange(ctx, "delete old staff messages", deleteOldStaffMessages, now, rowsPerBatch)
}

// ChangedStaffMessage is the current state of a staff message that was added or changed.
type ChangedStaffMessage struct {
	ID      protocol.AnyID
	User    protocol.UserID
	Message protocol.StaffMessage
}

// addStaffMessages reads the messages that events name. Of several events about one message, only the first gets it.
func addStaffMessages(ctx context.Context, tx pgx.Tx, events []NotificationEvent) error {
	first := map[protocol.AnyID]*NotificationEvent{}
	var ids []protocol.AnyID
	for i := range events {
		if id := events[i].staffMessageID; !id.IsZero() && first[id] == nil {
			first[id] = &events[i]
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	changed, err := Collect(ctx, tx, pgx.RowToStructByPos[ChangedStaffMessage], selectChangedStaffMessages, ids)
	for i := range changed {
		first[changed[i].ID].StaffMessage = &changed[i]
	}
	return err
}
