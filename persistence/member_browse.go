package persistence

import (
	"cmp"
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// browsedMembers selects the members m of the community $4 with the role $5 and the status $6. $1 to $3 are nameArgs, with
// which Postgres plans each call anew, and so drops the filters that aren't used.
// Only a condition outside of CASE and OR can become a join. For (SELECT $4), see unbannedNewcomers.
const browsedMembers = ` FROM membership m LEFT JOIN app_user u ON u.id = m.user_id
	WHERE m.community_id = $4 AND ($1 = '' OR m.user_id IN (SELECT u.id FROM app_user u WHERE ` + nameContains + `)
			OR m.nickname IS NOT NULL AND m.folded_nickname ~ $1)
		AND m.user_id NOT IN (SELECT id FROM app_user WHERE banned)
		AND ($5::uuid IS NULL OR m.user_id = ANY (SELECT user_id FROM role_assignment WHERE role_id = $5))
		AND NOT EXISTS (SELECT FROM role_assignment a WHERE $6::text = 'noRole' AND a.user_id = m.user_id AND a.community_id = (SELECT $4)
			AND a.role_id <> ALL (ARRAY (SELECT id FROM role WHERE community_id = $4 AND kind = 'MEMBER')))
		AND CASE $6::text
			WHEN 'new' THEN m.joined_at > now() - interval '7 days'
			WHEN 'pending' THEN m.pending
			WHEN 'timedOut' THEN m.user_id IN (SELECT user_id FROM community_timeout WHERE community_id = $4 AND expires_at > now())
			WHEN 'bot' THEN u.bot
			ELSE true END`

func browseMembersBy(order, condition string) string {
	return query(`SELECT ` + membershipColumns + `, ` + publicUserColumns + ` FROM membership m JOIN app_user u ON u.id = m.user_id
		WHERE m.id = ANY (ARRAY (SELECT m.id` + browsedMembers + condition + ` ORDER BY ` + order + ` LIMIT $7 OFFSET $8)) ORDER BY ` + order)
}

var (
	countBrowsedMembers = query(`SELECT count(*)` + browsedMembers)
	browseMembers       = map[string]string{
		"newest": browseMembersBy(`m.joined_at DESC, m.id DESC`, ""), "oldest": browseMembersBy(`m.joined_at, m.id`, ""),
		"name": browseMembersBy(byUsername, ` AND u.id IS NOT NULL`), // an inner join can follow the index of usernames
	}
)

// BrowseMembers answers protocol.MemberBrowse.
func (db *DB) BrowseMembers(ctx context.Context, q *protocol.BrowseMembers) (found protocol.FoundMembers, err error) {
	filters := append(nameArgs(q.Query), q.CommunityID, q.RoleID, q.Status)
	if q.Offset == 0 {
		if found.Total, err = readValueOrZero[int](ctx, db, "count members", countBrowsedMembers, filters...); err != nil {
			return found, err
		}
	}
	found.Members, err = listRows(ctx, db, "browse members", scanMember, browseMembers[cmp.Or(q.Order, "newest")], append(filters, q.Limit, q.Offset)...)
	return found, err
}
