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

// maxAcquaintances limits the friends in selectPresenceAudience, and the users that selectAcquaintances returns.
const maxAcquaintances = 2000

// acquaintances selects the IDs of the user $1, of $1's friends (subquery friendships), and of the members of $1's groups.
const acquaintances = `
	SELECT friend FROM ` + friendships + `
	UNION SELECT other.user_id FROM direct_message_group_member own JOIN direct_message_group_member other ON other.group_id = own.group_id
		WHERE own.user_id = $1
	UNION SELECT $1`

var (
	// selectPresenceAudience returns the topics of the groups of the user $1, and of up to $2 friends. forEachUser rewrites
	// the query for an array of users. The numbers are protocol.TopicKinds: 4 is a group, 1 is a user.
	selectPresenceAudience = query(forEachUser(`
		SELECT 4, group_id FROM direct_message_group_member WHERE user_id = $1
		UNION ALL (SELECT 1, friend FROM ` + friendships + ` LIMIT $2)`))

	// selectVisibleUsers reads a VisibleUser for each of the users $2 who shares a community with $1, or is an acquaintance.
	selectVisibleUsers = query(`
		SELECT id, community_id FROM (
			SELECT u.id, (SELECT m.community_id FROM membership m JOIN membership own ON own.community_id = m.community_id
				JOIN community c ON c.id = m.community_id
				WHERE m.user_id = u.id AND own.user_id = $1 AND c.deleted_at IS NULL LIMIT 1) AS community_id
			FROM app_user u WHERE u.id = ANY ($2)
		) AS wanted WHERE community_id IS NOT NULL OR id IN (` + acquaintances + `)`)

	selectAcquaintances = query(acquaintances + ` LIMIT $2`)

	selectSeenMembers = query(`
		SELECT m.user_id FROM membership m JOIN app_user u ON u.id = m.user_id
		WHERE m.community_id = $1 AND u.last_seen > $2`)
)

// PresenceAudience lists the topics of a user's friends and groups of direct messages, to which changes of the user's
// presence are published. The user's communities receive them too, but are not in the list.
func (db *DB) PresenceAudience(ctx context.Context, user protocol.UserID) ([]protocol.Topic, error) {
	audience, _, err := db.presenceAudiences.get(ctx, user) // concurrent calls share one query
	return slices.Clone(audience), TranslateError(err, "list friends and groups of "+user.String())
}

// readPresenceAudiences runs the shared query of PresenceAudience. Users without topics are not in the result.
func (db *DB) readPresenceAudiences(ctx context.Context, users []protocol.UserID) (map[protocol.UserID][]protocol.Topic, error) {
	audiences := map[protocol.UserID][]protocol.Topic{}
	var user protocol.UserID
	var topic protocol.Topic
	err := db.forEachJoinedRow(ctx, selectPresenceAudience, []any{users, maxAcquaintances}, fieldPointers(&user, &topic), func() {
		audiences[user] = append(audiences[user], topic) // runs for each row, after it was scanned into user and topic
	})
	return audiences, err
}

// VisibleUser is a user whose presence another user may see.
type VisibleUser struct {
	User protocol.UserID
	// Both users are members of Community, so its actor knows whether User is online. Zero: no common community.
	Community protocol.CommunityID
}

// UsersWithVisiblePresence returns those of the given users whose presence the viewer may see: members of the same
// communities, friends, members of the same groups of direct messages, and the viewer.
func (db *DB) UsersWithVisiblePresence(ctx context.Context, viewer protocol.UserID, users []protocol.UserID) ([]VisibleUser, error) {
	return listRows(ctx, db, "find users whose presence "+viewer.String()+" may see", scanStruct[VisibleUser], selectVisibleUsers, viewer, users)
}

// Acquaintances lists a user, the user's friends and the members of the user's groups: at most maxAcquaintances in all.
func (db *DB) Acquaintances(ctx context.Context, user protocol.UserID) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list acquaintances of "+user.String(), pgx.RowTo[protocol.UserID], selectAcquaintances, user, maxAcquaintances)
}

// RecentlyOnlineMembers lists the members of a community who were online after since.
func (db *DB) RecentlyOnlineMembers(ctx context.Context, community protocol.CommunityID, since protocol.Instant) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list recently seen members of "+community.String(), pgx.RowTo[protocol.UserID], selectSeenMembers, community, since)
}

// updateLastSeen stores when the users $1 were last online. It does no harm if a time gets lost, because an online user
// gets a new one every minute. So the commit does not wait for the disk (synchronous_commit), and the statement skips
// rows that other transactions have locked: waiting for them could cause a deadlock.
var updateLastSeen = query(`
	WITH unlocked AS (
		SELECT u.id, seen.at FROM unnest($1::uuid[], $2::timestamptz[]) AS seen (id, at), app_user AS u,
			(SELECT set_config('synchronous_commit', 'off', true)) AS setting
		WHERE u.id = seen.id FOR NO KEY UPDATE OF u SKIP LOCKED
	)
	UPDATE app_user SET last_seen = unlocked.at FROM unlocked
	WHERE app_user.id = unlocked.id AND (last_seen IS NULL OR last_seen < unlocked.at)`)

const (
	seenDelay   = 100 * time.Millisecond // RecordSeen collects users for this time before they are stored
	seenTimeout = 10 * time.Second       // of one FlushSeen
	seenBatch   = 1000                   // users in one statement
)

// seenUsers holds the last-seen times that are waiting for FlushSeen to store them.
type seenUsers struct {
	mu    sync.Mutex
	times map[protocol.UserID]protocol.Instant // nil while empty; the first entry starts a timer for FlushSeen
	flush sync.Mutex                           // held during FlushSeen, so that only one call writes at a time
}

// RecordSeen records that a user was online at a time. It does not block: FlushSeen later stores the times of many
// users together. The time is lost if the database is not reachable.
func (db *DB) RecordSeen(id protocol.UserID, at protocol.Instant) {
	s := &db.seen
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.times == nil {
		s.times = map[protocol.UserID]protocol.Instant{}
		time.AfterFunc(seenDelay, db.FlushSeen)
	}
	s.times[id] = max(s.times[id], at)
}

// FlushSeen stores the times that RecordSeen has recorded.
func (db *DB) FlushSeen() {
	defer panics.Log(db.log, "store when users were last online")
	s := &db.seen
	s.flush.Lock()
	defer s.flush.Unlock()
	s.mu.Lock()
	times := s.times
	s.times = nil
	s.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), seenTimeout)
	defer cancel()
	for users := range slices.Chunk(slices.Collect(maps.Keys(times)), seenBatch) {
		at := make([]protocol.Instant, len(users))
		for i, id := range users {
			at[i] = times[id]
		}
		if _, err := db.pool.Exec(ctx, updateLastSeen, users, at); err != nil {
			db.log.Debug("cannot store when users were last online: the next minute brings new times",
				"users", len(users), "error", OneLine(err))
			return
		}
	}
}
