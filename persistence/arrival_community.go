package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// movedCommunities is a FROM clause: the communities c that come from Discord. r.foreign_id is their guild.
const movedCommunities = discordRows + ` JOIN community c ON r.kind = 'community' AND c.id = r.id AND c.deleted_at IS NULL`

// maxGuildChecks limits the requests to Discord for one login.
const maxGuildChecks = 20

var (
	selectMovedCommunities = query(`
		SELECT c.id, c.name, n.arrived, n.waiting FROM ` + movedCommunities + `, LATERAL (
			SELECT count(*) FILTER (WHERE NOT u.placeholder) AS arrived, count(*) FILTER (WHERE u.placeholder) AS waiting
			FROM membership m JOIN app_user u ON u.id = m.user_id WHERE m.community_id = c.id AND ` + IsImported("app_user", "u.id") + `
		) AS n ORDER BY r.run_id DESC, c.id LIMIT 100`)

	selectArrivalInvite = query(`
		SELECT p.id, c.name, c.description, c.avatar_file_id, ` + countMembers + `, (
			SELECT m.user_id FROM membership m JOIN app_user u ON u.id = m.user_id WHERE m.community_id = c.id AND NOT u.banned LIMIT 1)
		FROM ` + movedCommunities + ` JOIN sso_provider p ON p.issuer = '` + discordOrigin + `' AND p.enabled WHERE c.id = $1`)

	// selectAwaitingGuilds begins with the guilds that have the placeholder $1.
	selectAwaitingGuilds = query(`
		SELECT r.foreign_id FROM ` + movedCommunities + ` WHERE NOT ` + hasArrived + `
		ORDER BY EXISTS (SELECT FROM membership m WHERE m.user_id = $1 AND m.community_id = c.id) DESC, r.run_id DESC LIMIT $2`)
)

// MovedCommunities lists the communities that come from Discord, the newest first.
func (db *DB) MovedCommunities(ctx context.Context) ([]protocol.MovedCommunity, error) {
	return listRows(ctx, db, "list moved communities", scanStruct[protocol.MovedCommunity], selectMovedCommunities)
}

// ArrivalInvite also returns a member, in whose name a visitor can read the community's icon.
func (db *DB) ArrivalInvite(ctx context.Context, id protocol.CommunityID) (invite protocol.ArrivalInvite, member protocol.UserID, err error) {
	c := &invite.Community
	err = db.pool.QueryRow(ctx, selectArrivalInvite, id).Scan(&invite.ProviderID, &c.Name, &c.Description, &c.Avatar, &c.MemberCount, &member)
	return invite, member, TranslateError(replaceNoRows(err, errInviteNotFound), "describe moved community")
}

// AwaitingGuilds lists the imported guilds from which a Discord user hasn't arrived yet.
func (db *DB) AwaitingGuilds(ctx context.Context, discordUser string) ([]string, error) {
	return listRows(ctx, db, "list imported guilds", pgx.RowTo[string], selectAwaitingGuilds, placeholderOf(discordUser), maxGuildChecks)
}
