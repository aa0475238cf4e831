package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A replay is the recording of a user's screen share, from which the user can cut clips. Replays are in the table
// egress_session, named after LiveKit Egress, a program that can record them. replayColumns lists the columns of a Replay.
const replayColumns = `id, egress_id, user_id, channel_id, node, started_at`

var (
	selectReplay = query(`SELECT ` + replayColumns + ` FROM egress_session WHERE user_id = $1 AND status = 'active'`)

	// insertReplay inserts nothing if the community $9 already has $10 active recordings.
	insertReplay = query(`
		INSERT INTO egress_session (id, egress_id, user_id, room_name, channel_id, segment_path, status, started_at, node)
		SELECT $1, $2, $3, $4, $5, $6, 'active', $7, $8
		WHERE (SELECT count(*) FROM egress_session e JOIN channel c ON c.id = e.channel_id
			WHERE e.status = 'active' AND c.community_id = $9) < $10`)

	// endReplay ends the recording $1 at the time $3. $2 says why it failed, and is empty if it was stopped.
	endReplay = query(`
		UPDATE egress_session SET status = CASE WHEN $2 = '' THEN 'stopped' ELSE 'failed' END,
			error = nullif($2, ''), ended_at = $3, updated_at = $3
		WHERE id = $1 AND status = 'active' RETURNING ` + replayColumns)

	selectReplays = query(`
		SELECT ` + replayColumns + ` FROM egress_session
		WHERE status = 'active' AND ($1::uuid IS NULL OR id > $1) ORDER BY id LIMIT $2`)

	setEgressID          = query(`UPDATE egress_session SET egress_id = $2 WHERE id = $1 AND status = 'active'`)
	moveReplay           = query(`UPDATE egress_session SET node = $3 WHERE id = $1 AND node = $2 AND status = 'active'`)
	selectHasReplay      = query(`SELECT EXISTS (SELECT FROM egress_session WHERE id = $1)`)
	selectNodesOfReplays = query(`SELECT id, node FROM egress_session WHERE id = ANY ($1) AND status = 'active'`)

	// claimReplays assigns the recordings $2 to the node $1. That node may have had another name when they began.
	claimReplays = query(`UPDATE egress_session SET node = $1 WHERE id = ANY ($2) AND status = 'active' RETURNING id`)
)

// Replay is an active recording: its end is not stored yet. Its node may have crashed.
type Replay struct {
	ID        protocol.AnyID
	EgressID  string // assigned by LiveKit Egress; if the node itself records, an ID of a similar form
	User      protocol.UserID
	Channel   protocol.ChannelID
	Node      string // the node that has the files on its disk
	StartedAt protocol.Instant
}

// ActiveReplay reads the active recording of a user. It returns nil if there is none.
func (db *DB) ActiveReplay(ctx context.Context, user protocol.UserID) (*Replay, error) {
	return readRowOrNil(ctx, db, "read recording of a user", scanStruct[Replay], selectReplay, user)
}

// BeginReplay stores a new recording, or returns false if the community already has maxActive active recordings.
func (db *DB) BeginReplay(ctx context.Context, r Replay, community protocol.CommunityID, maxActive int) (bool, error) {
	roomName, segmentPath := r.Channel.String(), r.ID.String() // filled because these columns must not be null
	return db.execAndReportChange(ctx, "begin a recording", insertReplay, r.ID, r.EgressID, r.User, roomName, r.Channel,
		segmentPath, r.StartedAt, r.Node, community, maxActive)
}

// EndReplay records that a recording has ended. failure says why it failed; empty: it was stopped. EndReplay returns
// the recording, or nil if it had already ended.
func (db *DB) EndReplay(ctx context.Context, id protocol.AnyID, failure string, at protocol.Instant) (*Replay, error) {
	return readRowOrNil(ctx, db, "end a recording", scanStruct[Replay], endReplay, id, failure, at)
}

// SetEgressID stores the ID that LiveKit Egress has given to a recording. It returns false if the recording has ended.
func (db *DB) SetEgressID(ctx context.Context, id protocol.AnyID, egress string) (bool, error) {
	return db.execAndReportChange(ctx, "name a recording", setEgressID, id, egress)
}

// MoveReplay hands a recording over from oldNode to newNode. It returns false if oldNode does not have it, or it has ended.
func (db *DB) MoveReplay(ctx context.Context, id protocol.AnyID, oldNode, newNode string) (bool, error) {
	return db.execAndReportChange(ctx, "move a recording", moveReplay, id, oldNode, newNode)
}

// NodesOfReplays returns the node that has each of the given recordings. It leaves out recordings that have ended.
func (db *DB) NodesOfReplays(ctx context.Context, ids []protocol.AnyID) (map[protocol.AnyID]string, error) {
	nodes, err := CollectMap[protocol.AnyID, string](ctx, db.pool, selectNodesOfReplays, ids)
	return nodes, TranslateError(err, "list recordings")
}

// HasReplay reports whether a recording is this database's, even if it has ended.
func (db *DB) HasReplay(ctx context.Context, id protocol.AnyID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for recording", selectHasReplay, id)
}

// ClaimReplays records that a node has found the files of recordings on its disk. It returns those that are still active.
func (db *DB) ClaimReplays(ctx context.Context, node string, ids []protocol.AnyID) ([]protocol.AnyID, error) {
	return listRows(ctx, db, "claim recordings", pgx.RowTo[protocol.AnyID], claimReplays, node, ids)
}

// ActiveReplays lists at most limit active recordings, sorted by ID.
func (db *DB) ActiveReplays(ctx context.Context, after protocol.AnyID, limit int) ([]Replay, error) {
	return listRows(ctx, db, "list recordings", scanStruct[Replay], selectReplays, after, limit)
}
