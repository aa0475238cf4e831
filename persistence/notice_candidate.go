package persistence

import (
	"bytes"
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Candidates are the users about whom rules.Notification is asked. Each kind has an index, so the size of the community doesn't matter.
// The queries take the ID of what the users belong to as $1, and return the first $3 of them after the user $2.

const nextUsers = ` AND user_id > coalesce($2::uuid, '00000000-0000-0000-0000-000000000000') ORDER BY user_id LIMIT $3`

// onlyListReads is Notice.onlyListReads for the channel c.
const onlyListReads = `(` + isGated + ` AND NOT c.view_overridden)`

// onlyListReads reports whether the channel is private, and no override can open it to a role.
func (n *Notice) onlyListReads() bool { return n.Private && !n.ViewOverridden }

var (
	selectNextInCommunity = query(`SELECT user_id FROM membership WHERE community_id = $1` + nextUsers)
	selectNextInChannel   = query(`SELECT user_id FROM channel_membership WHERE channel_id = $1` + nextUsers)
	selectNextInGroup     = query(`SELECT user_id FROM direct_message_group_member WHERE group_id = $1` + nextUsers)
	selectNextFollowers   = query(`SELECT user_id FROM thread_subscriber WHERE parent_message_id = $1` + nextUsers)

	selectNextInAliases = query(`SELECT user_id FROM unnest($1::uuid[]) AS a (id),
		LATERAL (SELECT user_id FROM alias_group_member WHERE alias_group_id = a.id` + nextUsers + `) AS m`)
	selectNextWithRoles = query(`SELECT user_id FROM unnest($1::uuid[]) AS r (id),
		LATERAL (SELECT user_id FROM role_assignment WHERE role_id = r.id` + nextUsers + `) AS m`)

	// selectNextWithPush is for a community. A plain DISTINCT could hash all subscriptions for each batch.
	selectNextWithPush = query(`
		SELECT user_id FROM (SELECT DISTINCT ON (user_id) user_id FROM push_subscription ORDER BY user_id) AS s
		WHERE ` + RowExists(`FROM membership h WHERE h.user_id = s.user_id AND h.community_id = $1`) + nextUsers)

	// chooserBelongs leaves out those who aren't members of the community or of the private channel c, even the server's owners,
	// who could read it.
	chooserBelongs = `CASE WHEN ` + onlyListReads + `
		THEN ` + RowExists(`FROM channel_membership h WHERE h.user_id = chooser.user_id AND h.channel_id = c.id`) + `
		ELSE ` + RowExists(`FROM membership h WHERE h.user_id = chooser.user_id AND h.community_id = c.community_id`) + ` END`

	// nextWithLevelAll finds the users who may have the level "all" in the channel c. The index of the accounts' levels covers the whole
	// server, so a place with few members looks at these instead.
	nextWithLevelAll = `
		WITH few AS MATERIALIZED (
			SELECT user_id FROM channel_membership WHERE ` + onlyListReads + ` AND channel_id = c.id
			UNION ALL SELECT user_id FROM membership WHERE NOT ` + onlyListReads + ` AND community_id = c.community_id LIMIT $4
		)
		(SELECT user_id FROM channel_notification_override chooser
			WHERE channel_id = c.id AND level = 'all' AND ` + chooserBelongs + nextUsers + `)
		UNION (SELECT user_id FROM membership chooser
			WHERE community_id = c.community_id AND notification_level = 'all' AND ` + chooserBelongs + nextUsers + `)
		UNION (SELECT user_id FROM membership chooser
			WHERE community_id = c.community_id AND ` + defaultLevel + ` = 'all' AND ` + chooserBelongs + nextUsers + `)
		UNION (SELECT user_id FROM few WHERE (SELECT count(*) FROM few) < $4
			AND (SELECT default_channel_level FROM user_notification_settings s WHERE s.user_id = few.user_id) = 'all'` + nextUsers + `)
		UNION (SELECT user_id FROM user_notification_settings chooser
			WHERE (SELECT count(*) FROM few) >= $4 AND default_channel_level = 'all' AND ` + chooserBelongs + nextUsers + `)`

	// selectNextWithLevelAll returns the name of a channel and nextWithLevelAll. $4 members or more aren't few. Its condition is
	// faster than the search, and usually false.
	selectNextWithLevelAll = query(`
		SELECT c.name, CASE WHEN ` + defaultLevel + ` = 'all'
			OR EXISTS (SELECT FROM channel_notification_override o WHERE o.channel_id = c.id AND o.level = 'all')
			OR EXISTS (SELECT FROM membership h WHERE h.community_id = c.community_id AND h.notification_level = 'all')
			OR EXISTS (SELECT FROM user_notification_settings s JOIN membership h ON h.user_id = s.user_id
				WHERE h.community_id = c.community_id AND s.default_channel_level = 'all')
		THEN ARRAY (` + nextWithLevelAll + `) END FROM channel c WHERE c.id = $1`)
)

// withLevelAll is the result of selectNextWithLevelAll.
type withLevelAll struct {
	ChannelName string
	Users       []protocol.UserID
}

// nextCandidates returns the next NoticeBatch users whom the message may notify. present has those that only actors know.
func (n *Notice) nextCandidates(ctx context.Context, tx pgx.Tx, present []protocol.UserID) ([]protocol.UserID, error) {
	users := slices.Concat(n.MentionedUsers, present)
	b := &pgx.Batch{}
	add := func(sql string, of any) {
		var user protocol.UserID
		queueEach(b, []any{&user}, func() { users = append(users, user) }, sql, of, n.After, NoticeBatch)
	}
	var levelAll withLevelAll
	includesAbsent := n.Pass == noBroadcast
	switch {
	case !n.In.Group.IsZero():
		add(selectNextInGroup, n.In.Group)
	case n.MentionsChannel && includesAbsent && n.onlyListReads():
		add(selectNextInChannel, n.In.Channel)
	case n.MentionsChannel && includesAbsent:
		add(selectNextInCommunity, n.Community)
	case n.Parent != nil:
		add(selectNextFollowers, n.Parent)
	default:
		queueRowOrZero(b, &levelAll, selectNextWithLevelAll, n.In.Channel, n.After, NoticeBatch, NoticeBatch)
	}
	if len(n.MentionedAliases) > 0 {
		add(selectNextInAliases, n.MentionedAliases)
	}
	if len(n.MentionedRoles) > 0 && includesAbsent {
		add(selectNextWithRoles, n.MentionedRoles)
	}
	if n.Pass == firstPass {
		add(selectNextWithPush, n.Community)
	}
	err := tx.SendBatch(ctx, b).Close()

	compare := func(a, b protocol.UserID) int { return bytes.Compare(a[:], b[:]) } // the order of Postgres
	isDone := func(user protocol.UserID) bool { return n.After != nil && compare(user, *n.After) <= 0 }
	users = slices.DeleteFunc(append(users, levelAll.Users...), isDone)
	slices.SortFunc(users, compare)
	users = slices.Compact(users)
	return users[:min(len(users), NoticeBatch)], err
}
