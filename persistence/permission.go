package persistence

import "github.com/rookery-chat/rookery/protocol"

// No statement decides by itself what a user may do in a community or channel. It names one of the SQL functions
// community_permission, channel_permission and readable_channels in its FROM clause. Migration 80 and that of overrides
// define them, and the first says how to call them so that Postgres inlines them. The arguments below are SQL expressions.

// isInstanceOwner is an SQL condition: the user $1 is an owner of the instance.
const isInstanceOwner = `EXISTS (SELECT FROM app_user u WHERE u.id = $1 AND u.role = 'OWNER')`

// readsChannel returns an SQL condition: a user may read a channel. Postgres checks only this channel, instead of
// listing all that the user may read.
func readsChannel(user, channel string) string {
	return RowExists(`FROM readable_channels(` + user + `) AS readable WHERE readable.id = ` + channel)
}

// permittedCommunities returns a query: the communities, also deleted ones, in which a user is a member with a permission.
func permittedCommunities(user string, permission protocol.Action) string {
	return `SELECT community_id FROM community_permission(` + user + `, '` + permission.String() + `') WHERE granted`
}

// suspendingCommunities returns a query: the communities in which a timeout keeps a user from moderating and managing.
func suspendingCommunities(user string) string {
	return `SELECT timeout.community_id FROM community_timeout timeout WHERE timeout.user_id = ` + user + ` AND timeout.expires_at > now()
		AND timeout.user_id IS DISTINCT FROM (SELECT owner_id FROM community WHERE id = timeout.community_id)`
}

// hasPrivilege returns an SQL condition: the user $1 can use a permission that needs a second factor, in the row's community_id.
func hasPrivilege(permission protocol.Action) string {
	return `(NOT ` + lacksFactor("$1") + ` AND (` + isInstanceOwner + ` OR community_id IN (
		SELECT id FROM community WHERE deleted_at IS NULL AND id IN (` + permittedCommunities("$1", permission) + `))))`
}

// isLiveCommunity returns an SQL condition. A deleted community keeps its members and roles while it is in the trash.
func isLiveCommunity(id string) string {
	return RowExists(`FROM community live WHERE live.id = ` + id + ` AND live.deleted_at IS NULL`)
}
