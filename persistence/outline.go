package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// selectMemberDetails describes the members $2 of the community $1 at the time $4, and with $3 also its first admin.
var selectMemberDetails = query(`
	SELECT ` + publicUserColumns + `, m.joined_at, m.nickname, m.pending,
		ARRAY (SELECT r.id FROM role_assignment a JOIN role r ON r.id = a.role_id
			WHERE a.user_id = m.user_id AND a.community_id = $1 AND NOT (` + hasKind(protocol.RoleMember) + `) ORDER BY r.id),
		(SELECT max(t.expires_at) FROM community_timeout t WHERE t.community_id = $1 AND t.user_id = m.user_id AND t.expires_at > $4)
	FROM membership m JOIN app_user u ON u.id = m.user_id
	WHERE m.community_id = $1 AND m.user_id = ANY ($2::uuid[] || ARRAY (
		SELECT u.id FROM role r JOIN role_assignment a ON a.role_id = r.id JOIN app_user u ON u.id = a.user_id
		JOIN membership admin ON admin.community_id = $1 AND admin.user_id = u.id
		WHERE $3 AND r.community_id = $1 AND ` + hasKind(protocol.RoleCommunityAdmin) + ` AND NOT u.placeholder AND NOT u.bot
		ORDER BY u.id IS DISTINCT FROM (SELECT owner_id FROM community WHERE id = $1), admin.joined_at, admin.id LIMIT 1))`)

// DescribeMembers reads the members that a request names, in any order.
func (db *DB) DescribeMembers(ctx context.Context, req protocol.DescribeMembers, now protocol.Instant) ([]protocol.MemberDetails, error) {
	return listRows(ctx, db, "describe members", scanStruct[protocol.MemberDetails], selectMemberDetails,
		req.CommunityID, req.UserIDs, req.FirstAdmin, now)
}
