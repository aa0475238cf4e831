package persistence

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// LastSeenInterval is the time between two calls of RecordSeen for a user who stays online.
const LastSeenInterval = 10 * time.Minute

// mayBeOnlineUntil is an SQL expression: until when the user u counts as online for those who cannot ask an actor. That is
// two minutes after the next write of last_seen is due (LastSeenInterval). Without still_online the user went offline
// or turned invisible at last_seen.
const mayBeOnlineUntil = `(u.last_seen + CASE WHEN u.still_online THEN interval '12 minutes' ELSE interval '0' END)`

var selectSeenMembers = query(`
	SELECT m.user_id FROM membership m JOIN app_user u ON u.id = m.user_id
	WHERE m.community_id = $1 AND ` + mayBeOnlineUntil + ` > $2`)

// RecentlyOnlineMembers lists the members of a community who are online, as far as their actors have stored it.
func (db *DB) RecentlyOnlineMembers(ctx context.Context, community protocol.CommunityID, now protocol.Instant) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list recently seen members of "+community.String(), pgx.RowTo[protocol.UserID], selectSeenMembers, community, now)
}

// updateLastSeen stores when the users $1 were last online. The commit does not wait for the disk (synchronous_commit).
// The statement skips rows that other transactions have locked, because waiting could cause a deadlock, and returns their IDs.
var updateLastSeen = query(`
	WITH unlocked AS (
		SELECT u.id, seen.at, seen.still_online
		FROM unnest($1::uuid[], $2::timestamptz[], $3::boolean[]) AS seen (id, at, still_online), app_user AS u,
			(SELECT set_config('synchronous_commit', 'off', true)) AS setting
		WHERE u.id = seen.id FOR NO KEY UPDATE OF u SKIP LOCKED
	), updated AS (
		UPDATE app_user SET last_seen = unlocked.at, still_online = unlocked.still_online FROM unlocked
		WHERE app_user.id = unlocked.id AND (last_seen IS NULL OR last_seen <= unlocked.at)
	)
	SELECT id FROM app_user WHERE id = ANY ($1) EXCEPT SELECT id FROM unlocked`)

const (
	seenDelay      = 100 * time.Millisecond // RecordSeen collects users for this time before they are stored
	seenRetryDelay = 5 * time.Second        // before users are tried again who could not be stored
	seenTimeout    = 10 * time.Second       // of one FlushSeen
	seenBatch      = 1000                   // users in one statement
)

// Seen says that a user was online at a time.
type Seen struct {
	User        protocol.UserID
	At          protocol.Instant
	StillOnline bool // false: the user went offline then
}

// seenUsers holds what is waiting for FlushSeen to store it: at most one entry for each user.
type seenUsers struct {
	mu      sync.Mutex
	pending map[protocol.UserID]Seen // nil while empty; the first entry starts a timer for FlushSeen
	closed  bool                     // the pool is closing, so retries would never end
	flush   sync.Mutex               // held during FlushSeen, so that only one call writes at a time
}

// RecordSeen does not block: FlushSeen later stores the times of many users together.
func (db *DB) RecordSeen(seen Seen) {
	db.seen.mu.Lock()
	defer db.seen.mu.Unlock()
	if seen.At >= db.seen.pending[seen.User].At {
		db.queueSeen(seen, seenDelay)
	}
}

// retrySeen queues entries again, unless newer ones have replaced them.
func (db *DB) retrySeen(list ...Seen) {
	db.seen.mu.Lock()
	defer db.seen.mu.Unlock()
	for _, seen := range list {
		if seen.At > db.seen.pending[seen.User].At && !db.seen.closed {
			db.queueSeen(seen, seenRetryDelay)
		}
	}
}

// queueSeen needs the lock db.seen.mu.
func (db *DB) queueSeen(seen Seen, delay time.Duration) {
	if db.seen.pending == nil {
		db.seen.pending = map[protocol.UserID]Seen{}
		time.AfterFunc(delay, db.FlushSeen)
	}
	db.seen.pending[seen.User] = seen
}

// FlushSeen stores the times that RecordSeen has recorded.
func (db *DB) FlushSeen() {
	defer panics.Log(db.log, "store when users were last online")
	s := &db.seen
	s.flush.Lock()
	defer s.flush.Unlock()
	s.mu.Lock()
	pending := s.pending
	s.pending = nil
	s.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), seenTimeout)
	defer cancel()
	for batch := range slices.Chunk(slices.Collect(maps.Values(pending)), seenBatch) {
		skipped, err := Collect(ctx, db.pool, pgx.RowTo[protocol.UserID], updateLastSeen, Columns(batch)...)
		if err != nil {
			db.log.Debug("cannot store when users were last online; it will be retried", "users", len(batch), "error", OneLine(err))
			db.retrySeen(batch...)
		}
		for _, user := range skipped {
			db.retrySeen(pending[user])
		}
	}
}

// closeSeen stores the pending times without retries.
func (db *DB) closeSeen() {
	db.seen.mu.Lock()
	db.seen.closed = true
	db.seen.mu.Unlock()
	db.FlushSeen()
}

var selectOnlineUsers = query(`SELECT u.id FROM app_user u WHERE ` + mayBeOnlineUntil + ` > $1`)

// OnlineUsers lists the users who have been online after a time, as far as their actors have stored it.
func (db *DB) OnlineUsers(ctx context.Context, after protocol.Instant) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list online users", pgx.RowTo[protocol.UserID], selectOnlineUsers, after)
}
