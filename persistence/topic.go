package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// selectTopics returns the topicRows of the users in usersArg, the array $1. The second column is a protocol.TopicKind.
// Public channels without overrides about seeing them are returned once per community, not once per user.
var selectTopics = query(`
	WITH joined AS MATERIALIZED (
		SELECT u.id AS user_id, p.community_id, p.granted AS may_read
		FROM unnest(` + usersArg + `) AS u (id), community_permission(u.id, 'READ_MESSAGE') AS p
		JOIN community c ON c.id = p.community_id WHERE c.deleted_at IS NULL
	)
	SELECT user_id, 2 /* community */, community_id, may_read FROM joined
	UNION ALL
	SELECT community_id, 3 /* public channel */, id, false FROM channel
	WHERE community_id = ANY (ARRAY (SELECT DISTINCT community_id FROM joined WHERE may_read)) AND deleted_at IS NULL
		AND NOT is_private AND NOT view_overridden
	UNION ALL
	SELECT j.user_id, 3 /* channel with overrides */, c.id, false
	FROM joined j JOIN channel c ON c.community_id = j.community_id,
		channel_permission(j.user_id, 'READ_MESSAGE', c.community_id, c.id, ` + isGated + `, c.view_overridden)
	WHERE (c.view_overridden OR c.private_by_override) AND (NOT ` + isGated + ` OR c.open_roles IS NOT NULL) AND c.deleted_at IS NULL
	UNION ALL
	SELECT cm.user_id, 3 /* private channel that only its list opens */, p.id, false
	FROM channel_membership cm JOIN channel p ON p.id = cm.channel_id JOIN community c ON c.id = p.community_id,
		channel_permission(cm.user_id, 'READ_MESSAGE', p.community_id, p.id, true, p.view_overridden)
	WHERE cm.user_id = ANY (` + usersArg + `) AND p.is_private AND NOT p.private_by_override AND p.open_roles IS NULL
		AND p.deleted_at IS NULL AND c.deleted_at IS NULL
	UNION ALL
	SELECT user_id, 4 /* group */, group_id, false FROM direct_message_group_member WHERE user_id = ANY (` + usersArg + `)
	UNION ALL
	SELECT m.user_id, 5 /* alias group */, g.id, false FROM alias_group_member a JOIN alias_group g ON g.id = a.alias_group_id
	JOIN membership m ON m.user_id = a.user_id AND m.community_id = g.community_id JOIN community c ON c.id = m.community_id
	WHERE a.user_id = ANY (` + usersArg + `) AND c.deleted_at IS NULL`)

type topicRow struct {
	Of      protocol.AnyID // the user whose topic it is; for a public channel: its community
	Topic   protocol.Topic // read from two columns: kind and id
	MayRead bool           // the topic is a community, and the user may read its public channels
}

// Topics lists the topics of the events that the sockets of a user may receive: the user, communities, channels that
// the user may read, groups of direct messages and alias groups. Callers must not change the list.
func (db *DB) Topics(ctx context.Context, id protocol.UserID) ([]protocol.Topic, error) {
	topics, _, err := db.topics(ctx, id)
	return topics, TranslateError(err, "list topics of user "+id.String())
}

// readTopics reads the topics of several users with one query. db.topics uses it to combine concurrent calls of Topics.
func (db *DB) readTopics(ctx context.Context, users []protocol.UserID) (map[protocol.UserID][]protocol.Topic, error) {
	rowsOf := make(map[protocol.AnyID][]topicRow, len(users)) // by user; the rows of public channels by community
	var row topicRow
	err := db.forEachBatchedRow(ctx, selectTopics, []any{users}, fieldPointers(&row), func() { // called after each scan into row
		rowsOf[row.Of] = append(rowsOf[row.Of], row)
	})
	topicsOf := make(map[protocol.UserID][]protocol.Topic, len(users))
	for _, user := range users {
		topics := append(make([]protocol.Topic, 0, 8), protocol.UserTopic(user))
		for _, own := range rowsOf[protocol.AnyID(user)] {
			topics = append(topics, own.Topic)
			if own.MayRead { // own.Topic is a community
				for _, publicChannel := range rowsOf[own.Topic.ID] {
					topics = append(topics, publicChannel.Topic)
				}
			}
		}
		topicsOf[user] = topics
	}
	return topicsOf, err
}
