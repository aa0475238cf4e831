package persistence

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The tables store a call as a room, whose ID is that of its channel or group.
// A ticket allows one login session to join one call. It becomes invalid when the session ends.
var (
	// selectVoiceRoom returns $1 if it is a voice channel (else null), $1 if it is a group (else null), and the call's node.
	selectVoiceRoom = query(`
		SELECT (SELECT id FROM channel WHERE id = $1 AND type = 'VOICE' AND deleted_at IS NULL),
			(SELECT id FROM direct_message_group WHERE id = $1 AND deleted_at IS NULL),
			coalesce((SELECT node FROM voice_room WHERE id = $1), ''), (SELECT community_id FROM channel WHERE id = $1)`)

	selectVoiceMutes = query(`SELECT user_id FROM voice_mute WHERE room_id = $1`)

	selectVoiceMembers = query(`
		SELECT u.id, u.username, u.display_name, u.avatar_file_id, m.joined_at, ` + voiceStandingColumns + `
		FROM voice_member m JOIN app_user u ON u.id = m.user_id` + joinVoiceHand + `WHERE m.room_id = $1 ORDER BY m.joined_at, u.id`)

	// selectVoiceUsers reads a VoiceProfile for each of the users $2 whose ticket in $3 is valid for the call $1.
	// If $3 is null, it checks no tickets.
	selectVoiceUsers = query(`
		SELECT u.id, u.username, u.display_name, u.avatar_file_id, u.role = 'OWNER', u.bot,
			CASE WHEN u.role <> 'OWNER' THEN (SELECT greatest(
				(SELECT o.expires_at FROM community_timeout o WHERE o.community_id = c.community_id AND o.user_id = u.id),
				(SELECT now() + interval '1 day' FROM community_voice_mute v WHERE v.community_id = c.community_id AND v.user_id = u.id))
				FROM channel c WHERE c.id = $1) END, ` + voiceStandingColumns + `
		FROM unnest($2::uuid[], $3::uuid[]) AS p (user_id, ticket_id)
		JOIN app_user u ON u.id = p.user_id AND NOT u.banned AND u.leaving_at IS NULL
			AND NOT EXISTS (SELECT FROM bot b JOIN app_user o ON o.id = b.owner_id WHERE b.user_id = u.id AND o.banned)` + joinVoiceHand + `
		WHERE $3 IS NULL OR EXISTS (
			SELECT FROM voice_ticket t WHERE t.id = p.ticket_id AND t.user_id = p.user_id AND t.room_id = $1 AND t.ended_at IS NULL)`)

	upsertVoiceRoom = query(`
		INSERT INTO voice_room (id, node) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET node = excluded.node`)

	selectVoiceRooms         = query(`SELECT id FROM voice_room`)
	existsVoiceRoom          = query(`SELECT EXISTS (SELECT FROM voice_room WHERE id = $1)`)
	deleteVoiceRoom          = query(`DELETE FROM voice_room WHERE id = $1`)
	deleteVoiceMutes         = query(`DELETE FROM voice_mute WHERE room_id = $1`)
	insertVoiceMute          = query(`INSERT INTO voice_mute (user_id, room_id) VALUES ($1, $2) ON CONFLICT DO NOTHING`)
	deleteVoiceMute          = query(`DELETE FROM voice_mute WHERE user_id = $1 AND room_id = $2`)
	deleteVoiceMembersExcept = query(`DELETE FROM voice_member WHERE room_id = $1 AND user_id <> ALL ($2)`)

	insertVoiceMembers = query(`
		INSERT INTO voice_member (user_id, room_id, joined_at)
		SELECT m.user_id, $1, m.joined_at FROM unnest($2::uuid[], $3::timestamptz[]) AS m (user_id, joined_at)
		JOIN app_user u ON u.id = m.user_id
		ON CONFLICT (user_id, room_id) DO NOTHING`)

	selectOtherCalls = query(`
		SELECT m.user_id, m.room_id FROM voice_member m JOIN app_user u ON u.id = m.user_id
		WHERE m.user_id = ANY ($1) AND m.room_id <> $2 AND (NOT u.bot
			OR (SELECT community_id FROM channel WHERE id = m.room_id) = (SELECT community_id FROM channel WHERE id = $2))`)

	selectCallsOf = query(`SELECT room_id FROM voice_member WHERE user_id = $1`)

	selectVoiceChannelsOf = query(`
		SELECT c.id FROM voice_member m JOIN channel c ON c.id = m.room_id
		WHERE m.user_id = $1 AND c.deleted_at IS NULL ORDER BY m.joined_at, c.id`)

	selectDisplayName = query(`SELECT coalesce(nullif(display_name, ''), username) FROM app_user WHERE id = $1`)
)

// VoiceRoom is the stored state of a call.
type VoiceRoom struct {
	Place     protocol.Place       // the voice channel or group; zero: there is none with this ID
	Community protocol.CommunityID // of the channel
	Node      string               // the node whose media server hosts the call; empty: none yet
	Muted     []protocol.UserID    // by a moderator
	Members   []protocol.VoiceUser // who are in the call, according to the last StoreVoiceMembers

	CallMessage CallMessage
}

// VoiceRoom reads the stored state of the call in a channel or group. If no call is running, only Place and Community are set.
func (db *DB) VoiceRoom(ctx context.Context, id protocol.AnyID) (r VoiceRoom, err error) {
	b := &pgx.Batch{}
	b.Queue(selectVoiceRoom, id).QueryRow(func(row pgx.Row) error {
		return row.Scan(&r.Place.Channel, &r.Place.Group, &r.Node, &r.Community)
	})
	b.Queue(selectCallMessage, id).QueryRow(func(row pgx.Row) error { return replaceNoRows(row.Scan(&r.CallMessage), nil) })
	queueList(b, &r.Muted, pgx.RowTo[protocol.UserID], selectVoiceMutes, id)
	queueList(b, &r.Members, func(row pgx.CollectableRow) (u protocol.VoiceUser, err error) {
		err = row.Scan(fieldPointers(&u.ID, &u.Username, &u.DisplayName, &u.AvatarID, &u.JoinedAt, &u.VoiceStanding)...)
		return u, err
	}, selectVoiceMembers, id)
	err = db.pool.SendBatch(ctx, b).Close()
	return r, TranslateError(err, "read the call in "+id.String())
}

// VoiceProfile is a user who is in a call or wants to join it.
type VoiceProfile struct {
	User            protocol.VoiceUser
	IsInstanceOwner bool // if so, SilencedUntil is always 0
	IsBot           bool
	// The end of a timeout, which can be in the past; 0: none. During a voice mute it is always at least a day ahead.
	SilencedUntil protocol.Instant
}

// VoiceUsers reads the profiles of users. It leaves out users who are banned or deleted, or whose ticket for the call
// is invalid because their login session has ended. tickets[i] belongs to users[i]; nil: tickets are not checked.
func (db *DB) VoiceUsers(ctx context.Context, room protocol.AnyID, users []protocol.UserID, tickets []protocol.AnyID) ([]VoiceProfile, error) {
	return listRows(ctx, db, "read users of a call", func(row pgx.CollectableRow) (p VoiceProfile, err error) {
		err = row.Scan(fieldPointers(&p.User.ID, &p.User.Username, &p.User.DisplayName, &p.User.AvatarID, &p.IsInstanceOwner, &p.IsBot,
			&p.SilencedUntil, &p.User.VoiceStanding)...)
		return p, err
	}, selectVoiceUsers, room, users, tickets)
}

// SetVoiceRoomNode stores which node's media server hosts a call.
func (db *DB) SetVoiceRoomNode(ctx context.Context, id protocol.AnyID, node string) error {
	return db.exec(ctx, "place a call", upsertVoiceRoom, id, node)
}

// VoiceRooms lists the channels and groups with a running call, also those whose node has failed.
func (db *DB) VoiceRooms(ctx context.Context) ([]protocol.AnyID, error) {
	return listRows(ctx, db, "list calls", pgx.RowTo[protocol.AnyID], selectVoiceRooms)
}

// HasVoiceRoom reports whether a call is running in a channel or group.
func (db *DB) HasVoiceRoom(ctx context.Context, id protocol.AnyID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for a call", existsVoiceRoom, id)
}

// EndVoiceRoom deletes the stored state of a call.
func (db *DB) EndVoiceRoom(ctx context.Context, id protocol.AnyID) error {
	b := &pgx.Batch{}
	b.Queue(deleteVoiceRoom, id)
	b.Queue(deleteVoiceMutes, id)
	b.Queue(deleteVoiceMembersExcept, id, []protocol.UserID{} /* nobody */)
	b.Queue(deleteVoiceHandsExcept, id, []protocol.UserID{})
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "end a call")
}

// MuteInVoice stores that a moderator has muted a user in a call, or unmuted them if mute is false.
func (db *DB) MuteInVoice(ctx context.Context, id protocol.AnyID, user protocol.UserID, mute bool) error {
	statement := deleteVoiceMute
	if mute {
		statement = insertVoiceMute
	}
	return db.exec(ctx, "mute somebody in a call", statement, user, id)
}

// OtherCall says that a user who has joined a call is still in another one.
type OtherCall struct {
	User protocol.UserID
	Room protocol.AnyID
}

// StoreVoiceMembers stores who is in a call. added lists those members who have just joined. The result lists the other calls
// that they are still in. The caller must remove them from those calls, because a user can be in only one, and a bot
// in one per community. Only members and reconnecting users keep a raised hand or an invitation to speak.
func (db *DB) StoreVoiceMembers(
	ctx context.Context, id protocol.AnyID, members []protocol.VoiceUser, added []protocol.UserID, reconnecting ...protocol.UserID,
) ([]OtherCall, error) {
	users, joinedAt := make([]protocol.UserID, len(members)), make([]protocol.Instant, len(members))
	for i, m := range members {
		users[i], joinedAt[i] = m.ID, m.JoinedAt
	}
	var other []OtherCall
	b := &pgx.Batch{}
	b.Queue(deleteVoiceMembersExcept, id, users)
	b.Queue(deleteVoiceHandsExcept, id, append(slices.Clip(users), reconnecting...))
	b.Queue(insertVoiceMembers, id, users, joinedAt)
	queueList(b, &other, scanStruct[OtherCall], selectOtherCalls, added, id)
	err := db.pool.SendBatch(ctx, b).Close()
	return other, TranslateError(err, "store who is in a call")
}

// CallsOf lists the calls in which a user is.
func (db *DB) CallsOf(ctx context.Context, user protocol.UserID) ([]protocol.AnyID, error) {
	return listRows(ctx, db, "list calls of "+user.String(), pgx.RowTo[protocol.AnyID], selectCallsOf, user)
}

// VoiceChannelsOf lists the channels in whose calls a user is.
func (db *DB) VoiceChannelsOf(ctx context.Context, user protocol.UserID) ([]protocol.ChannelID, error) {
	return listRows(ctx, db, "list voice channels of "+user.String(), pgx.RowTo[protocol.ChannelID], selectVoiceChannelsOf, user)
}

// DisplayNameOf returns the name that others see of a user, or ErrUnauthorized if there is no such user.
func (db *DB) DisplayNameOf(ctx context.Context, user protocol.UserID) (string, error) {
	return readRowOrError(ctx, db, "read the name of "+user.String(), protocol.ErrUnauthorized, pgx.RowTo[string], selectDisplayName, user)
}

var (
	// insertVoiceTicket stores a ticket, or extends the one that the session $4 has for the call. It returns the
	// ticket's ID, or no row if the session has ended.
	insertVoiceTicket = query(`
		INSERT INTO voice_ticket (id, user_id, room_id, session_id, expires_at)
		SELECT $1, u.id, $3, $4, $5 FROM app_user u
		WHERE u.id = $2 AND NOT EXISTS (SELECT FROM revoked_token WHERE id = $4 AND user_id = $2)
		ON CONFLICT (user_id, room_id, session_id)
			DO UPDATE SET expires_at = greatest(voice_ticket.expires_at, excluded.expires_at) WHERE voice_ticket.ended_at IS NULL
		RETURNING id`)

	// trimVoiceTickets keeps the $2 tickets of the user that expire last, and deletes the others.
	trimVoiceTickets = query(`
		DELETE FROM voice_ticket WHERE id IN (
			SELECT id FROM voice_ticket WHERE user_id = $1 ORDER BY expires_at DESC, id OFFSET $2)`)

	// endVoiceTickets ends the tickets of the sessions $2, and endOtherVoiceTickets those of all but the session $2.
	endVoiceTickets      = query(`UPDATE voice_ticket SET ended_at = $3 WHERE user_id = $1 AND session_id = ANY ($2::uuid[]) AND ended_at IS NULL`)
	endOtherVoiceTickets = query(`UPDATE voice_ticket SET ended_at = $3 WHERE user_id = $1 AND session_id IS DISTINCT FROM $2 AND ended_at IS NULL`)

	// sweepVoiceTickets deletes expired tickets, except those of users who are still in the call.
	sweepVoiceTickets = query(`
		DELETE FROM voice_ticket t WHERE expires_at < $1
			AND NOT EXISTS (SELECT FROM voice_member m WHERE m.user_id = t.user_id AND m.room_id = t.room_id)`)
)

// VoiceTicket returns the ticket with which a login session of the user can join the call of a channel or group. The
// ticket becomes invalid when the session ends. If that has happened already, VoiceTicket returns ErrUnauthorized.
func (db *DB) VoiceTicket(
	ctx context.Context, user protocol.UserID, room protocol.AnyID, session protocol.SessionID, now protocol.Instant,
) (protocol.AnyID, error) {
	id := protocol.NewRandomID[protocol.AnyID]() // Scan below replaces it if the session has a ticket already
	if session.IsZero() {
		return id, protocol.ErrUnauthorized
	}
	const maxTicketsPerUser = 500
	expires := protocol.InstantOf(now.Time().Add(protocol.MaxVoiceTTL * time.Second))
	b := &pgx.Batch{}                // Postgres runs a batch as one transaction
	b.Queue(lockAccountShared, user) // without this lock, a concurrent logout could miss the new ticket and leave it valid
	b.Queue(insertVoiceTicket, id, user, room, session, expires).QueryRow(func(row pgx.Row) error { return row.Scan(&id) })
	b.Queue(trimVoiceTickets, user, maxTicketsPerUser)
	err := db.pool.SendBatch(ctx, b).Close()
	return id, TranslateError(replaceNoRows(err, protocol.ErrUnauthorized), "make a ticket for a call")
}
