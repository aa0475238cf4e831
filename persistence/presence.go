package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// maxAcquaintances limits the friends in selectPresenceAudience, and the users that selectAcquaintances returns.
const maxAcquaintances = 2000

// acquaintances selects the IDs of the user $1, of $1's friends, and of the members of $1's groups.
var acquaintances = `SELECT friend FROM ` + friendshipsOf("$1") + ` UNION ` + groupMatesOf("$1") + ` UNION SELECT $1`

var (
	// selectPresenceAudience returns the topics of the groups of each of the users $1, and of up to $2 friends.
	// The numbers are protocol.TopicKinds: 4 is a group, 1 is a user. 0 is a member of a group.
	selectPresenceAudience = query(`
		SELECT u.id, audience.* FROM unnest(` + usersArg + `) AS u (id), LATERAL (
			SELECT 4, group_id FROM direct_message_group_member WHERE user_id = u.id
			UNION ALL SELECT 0, user_id FROM (` + groupMatesOf("u.id") + `) AS mates
			UNION ALL (SELECT 1, friend FROM ` + friendshipsOf("u.id") + ` LIMIT (SELECT $2::bigint))
		) AS audience`)

	// selectVisibleUsers reads a VisibleUser for each of the users $2 who shares a community with $1, or is an acquaintance.
	selectVisibleUsers = query(`
		SELECT id, community_id FROM (
			SELECT u.id, (SELECT m.community_id FROM membership m WHERE m.user_id = u.id AND array_position(ARRAY (
				SELECT c.id FROM membership own JOIN community c ON c.id = own.community_id WHERE own.user_id = $1 AND c.deleted_at IS NULL
			), m.community_id) > 0 LIMIT 1) AS community_id
			FROM (SELECT DISTINCT unnest($2::uuid[])) AS u (id) OFFSET 0
		) AS wanted WHERE community_id IS NOT NULL OR id IN (` + acquaintances + `)`)

	selectAcquaintances = query(acquaintances + ` LIMIT $2`)

	updateAvailability = query(`UPDATE app_user SET availability = $2 WHERE id = $1`)
)

// PresenceAudience is who learns that a user goes online or offline, besides the user's communities.
type PresenceAudience struct {
	Topics       []protocol.Topic  // of the user's friends and groups of direct messages
	GroupMembers []protocol.UserID // of all these groups
}

// PresenceAudience reads the audience of a user. Concurrent calls may share the result, so do not change it.
func (db *DB) PresenceAudience(ctx context.Context, user protocol.UserID) (PresenceAudience, error) {
	audience, _, err := db.presenceAudiences(ctx, user) // concurrent calls share one query
	return audience, TranslateError(err, "list friends and groups of "+user.String())
}

// readPresenceAudiences runs the shared query of PresenceAudience. Users without topics are not in the result.
func (db *DB) readPresenceAudiences(ctx context.Context, users []protocol.UserID) (map[protocol.UserID]PresenceAudience, error) {
	audiences := map[protocol.UserID]PresenceAudience{}
	var user protocol.UserID
	var topic protocol.Topic
	err := db.forEachBatchedRow(ctx, selectPresenceAudience, []any{users, maxAcquaintances}, fieldPointers(&user, &topic), func() {
		audience := audiences[user]
		if topic.Kind == 0 {
			audience.GroupMembers = append(audience.GroupMembers, topic.ID)
		} else {
			audience.Topics = append(audience.Topics, topic)
		}
		audiences[user] = audience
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

// SetAvailability stores the availability that a user has chosen.
func (db *DB) SetAvailability(ctx context.Context, user protocol.UserID, a protocol.Availability) error {
	return db.exec(ctx, "store availability", updateAvailability, user, a)
}
