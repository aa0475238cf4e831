package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The statements of this file pass the restrictions of the placeholder $1 on to the account $2.

// passesOn is an SQL condition about a sanction s. It spares instance owners and the community's admins, or a claim link
// could leave a community without anyone who can lift it.
var passesOn = `s.user_id = $1 AND NOT EXISTS (SELECT FROM app_user u WHERE u.id = $2 AND u.role = 'OWNER') AND NOT EXISTS (
	SELECT FROM role_assignment a JOIN role r ON r.id = a.role_id
	WHERE a.user_id = $2 AND a.community_id = s.community_id AND ` + hasKind(protocol.RoleCommunityAdmin) + `)`

var (
	// selectPassedSanctions returns the communities with a ban (true) or a timeout.
	selectPassedSanctions = query(`
		SELECT s.community_id, true FROM community_ban s WHERE ` + passesOn + ` AND s.active AND coalesce(s.expires_at > now(), true)
		UNION ALL SELECT s.community_id, false FROM community_timeout s WHERE ` + passesOn + ` AND s.expires_at > now()`)

	moveSanctions = []string{
		deleteShorter("community_ban", `s.active AND (NOT own.active OR own.expires_at < coalesce(s.expires_at, 'infinity'))`),
		deleteShorter("community_timeout", `own.expires_at < s.expires_at`),
		moveSanction("community_ban"), moveSanction("community_timeout"),
		moveSanction("community_voice_mute"), moveSanction("community_voice_deafen"),
	}

	// addDenials is for the channels and categories in which both have an override. What the account's allows stays.
	addDenials = query(`
		UPDATE permission_override own SET deny = ARRAY (SELECT unnest(own.deny || o.deny) EXCEPT SELECT unnest(own.allow))
		FROM permission_override o
		WHERE o.user_id = $1 AND own.user_id = $2 AND (own.channel_id = o.channel_id OR own.category_id = o.category_id)`)
)

func deleteShorter(table, isShorter string) string {
	return query(`
		DELETE FROM ` + table + ` own USING ` + table + ` s
		WHERE own.user_id = $2 AND own.community_id = s.community_id AND ` + passesOn + ` AND ` + isShorter)
}

// moveSanction keeps the ID of the row, by which a later import lifts a ban.
func moveSanction(table string) string {
	return query(`
		UPDATE ` + table + ` s SET user_id = $2 WHERE ` + passesOn + `
			AND NOT EXISTS (SELECT FROM ` + table + ` own WHERE own.user_id = $2 AND own.community_id = s.community_id)`)
}

// queueSanctions also ends the memberships that a ban forbids. It returns the communities that must reload the account.
func queueSanctions(ctx context.Context, tx pgx.Tx, b *pgx.Batch, m Merge) (communities []protocol.CommunityID, err error) {
	type sanction struct {
		Community protocol.CommunityID
		IsBan     bool
	}
	sanctions, err := Collect(ctx, tx, scanStruct[sanction], selectPassedSanctions, m.Placeholder, m.Into)
	for _, move := range moveSanctions {
		b.Queue(move, m.Placeholder, m.Into)
	}
	for _, s := range sanctions {
		if communities = append(communities, s.Community); s.IsBan {
			queueRemoval(b, s.Community, &LostAccess{}, m.Into)
		}
	}
	return communities, err
}
