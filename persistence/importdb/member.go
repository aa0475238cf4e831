package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectDeparted = query(`
		SELECT m.user_id FROM membership m JOIN app_user u ON u.id = m.user_id AND u.placeholder WHERE m.community_id = $1
		EXCEPT SELECT unnest($2::uuid[])`)

	// selectUnmirrored returns a MirroredRoles with the current roles of each account that has come from an export.
	selectUnmirrored = query(`
		SELECT m.user_id, m.community_id, ARRAY (SELECT a.role_id FROM role_assignment a JOIN role r ON r.id = a.role_id AND r.kind IS NULL
			WHERE a.user_id = m.user_id AND a.community_id = $1 AND ` + persistence.IsImported("role", "a.role_id") + `), '', '', p.id
		FROM (SELECT id, id AS account FROM import_row WHERE kind = 'app_user'
			UNION ALL SELECT id, foreign_id::uuid FROM import_row WHERE kind = '` + persistence.ClaimedPlaceholder + `') AS p
		JOIN membership m ON m.user_id = p.account AND m.community_id = $1 JOIN app_user u ON u.id = m.user_id AND NOT u.placeholder
		WHERE NOT EXISTS (SELECT FROM import_row s WHERE ` + persistence.RoleState("p.id", "$1") + `)`)

	// handOverAdmin has the fields of Owner as arguments.
	handOverAdmin = query(`
		WITH admin AS (SELECT id FROM role WHERE community_id = $1 AND kind = '` + string(protocol.RoleCommunityAdmin) + `'), former AS (
			DELETE FROM role_assignment a USING admin WHERE a.role_id = admin.id AND a.user_id <> $2 AND ` + isPlaceholder("a.user_id") + `
		)
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $2, $1, admin.id FROM admin
		WHERE ` + isPlaceholder("$2") + ` OR EXISTS (
			SELECT FROM sso_identity i JOIN membership m USING (user_id) WHERE user_id = $2 AND m.community_id = $1 AND i.issuer = $3 AND i.subject = $4)
		ON CONFLICT DO NOTHING`)

	// handOverCommunity has the same arguments. It replaces no owner who has an account.
	handOverCommunity = query(`
		UPDATE community c SET owner_id = $2 WHERE c.id = $1 AND (c.owner_id IS NULL OR ` + isPlaceholder("c.owner_id") + `)
			AND ` + persistence.IsAdminOf("$2", "$1") + `
			AND (` + isPlaceholder("$2") + ` OR EXISTS (SELECT FROM sso_identity WHERE user_id = $2 AND issuer = $3 AND subject = $4))`)

	// putBan keeps an active ban. Like putTimeout, it spares instance owners.
	putBan = query(`
		INSERT INTO community_ban AS b (id, community_id, user_id, reason)
		SELECT $1, c.id, u.id, $4 FROM community c, app_user u WHERE c.id = $2 AND u.id = $3 AND u.role <> 'OWNER'
			AND NOT EXISTS (SELECT FROM community_ban WHERE id = $1 AND user_id <> $3)
		ON CONFLICT (community_id, user_id) DO UPDATE SET id = $1, reason = $4, active = true, expires_at = NULL, moderator_id = NULL
		WHERE NOT b.active OR b.expires_at IS NOT NULL`)
	// liftBans deletes the imported bans of the community $1, except those with the IDs $2.
	liftBans = query(`
		WITH lifted AS (
			DELETE FROM community_ban WHERE id IN (
				SELECT b.id FROM community_ban b JOIN import_row r ON r.kind = 'state: ` + BanState + `' AND r.id = b.id
				WHERE b.community_id = $1 AND b.moderator_id IS NULL EXCEPT SELECT unnest($2::uuid[])) RETURNING id
		)
		DELETE FROM import_row r USING lifted WHERE r.kind = 'state: ` + BanState + `' AND r.id = lifted.id`)

	putTimeout = query(`
		INSERT INTO community_timeout AS t (id, community_id, user_id, expires_at)
		SELECT gen_random_uuid(), c.id, u.id, $3 FROM community c, app_user u WHERE c.id = $1 AND u.id = $2 AND u.role <> 'OWNER'
		ON CONFLICT (community_id, user_id) DO UPDATE SET expires_at = greatest(t.expires_at, excluded.expires_at)`)
)

// Roster has all members of a community at the origin.
type Roster struct {
	Community protocol.CommunityID
	Members   []protocol.UserID // empty: unknown
}

// Store removes the other placeholders. People with an account stay, because they may have left the origin for this server.
// But they lose those roles from an export that have permissions by now.
func (r Roster) Store(ctx context.Context, tx pgx.Tx) error {
	unmirrored, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[persistence.MirroredRoles], selectUnmirrored, r.Community)
	for i := 0; err == nil && i < len(unmirrored); i++ {
		err = unmirrored[i].Store(ctx, tx)
	}
	if err != nil || len(r.Members) == 0 {
		return err
	}
	departed, err := persistence.Collect(ctx, tx, pgx.RowTo[protocol.UserID], selectDeparted, r.Community, r.Members)
	if err != nil || len(departed) == 0 {
		return err
	}
	return persistence.RemoveMembersIn(ctx, tx, r.Community, departed...)
}

// Owner is the owner of a community at the origin. Its fields are those of persistence.MirroredRoles.
type Owner struct {
	Community   protocol.CommunityID
	User        protocol.UserID `json:"-"`
	Origin, Key string
}

// Store gives them Community Admin, in place of any other placeholder.
func (o Owner) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, handOverAdmin, o.Community, o.User, o.Origin, o.Key)
	return err
}

// Ownership is an Owner who gets the community itself. Store the Owner first.
type Ownership Owner

// Store makes them the community's owner.
func (o Ownership) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, handOverCommunity, o.Community, o.User, o.Origin, o.Key)
	return err
}

// BanState is the name for Import.SetState by which BanList recognizes an imported ban.
const BanState = "bans"

// Ban is a ban at the origin.
type Ban struct {
	ID        protocol.AnyID
	Community protocol.CommunityID
	User      protocol.UserID `json:"-"` // a claim changes it, but not the ban
	Reason    *string
}

// Store bans the user, and ends their membership.
func (b Ban) Store(ctx context.Context, tx pgx.Tx) error {
	banned, err := tx.Exec(ctx, putBan, b.ID, b.Community, b.User, b.Reason)
	if err != nil || banned.RowsAffected() == 0 {
		return err
	}
	return persistence.RemoveMembersIn(ctx, tx, b.Community, b.User)
}

// BanList has all bans of a community at the origin.
type BanList struct {
	Community protocol.CommunityID
	IDs       []protocol.AnyID
}

// Store lifts the other imported bans.
func (l BanList) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, liftBans, l.Community, l.IDs)
	return err
}

// Timeout is a timeout at the origin.
type Timeout struct {
	Community protocol.CommunityID
	User      protocol.UserID
	Until     protocol.Instant
}

// Store never shortens a timeout.
func (t Timeout) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, putTimeout, t.Community, t.User, t.Until)
	return err
}

var putVoiceMute = query(`
	WITH member AS (SELECT FROM membership WHERE community_id = $1 AND user_id = $2), muted AS (
		INSERT INTO community_voice_mute (id, community_id, user_id) SELECT gen_random_uuid(), $1, $2 FROM member WHERE $3 ON CONFLICT DO NOTHING
	)
	INSERT INTO community_voice_deafen (id, community_id, user_id) SELECT gen_random_uuid(), $1, $2 FROM member WHERE $4 ON CONFLICT DO NOTHING`)

// VoiceMute is what a moderator has imposed on a member's calls at the origin.
type VoiceMute struct {
	Community           protocol.CommunityID
	User                protocol.UserID
	IsMuted, IsDeafened bool
}

// Store never lifts anything.
func (m VoiceMute) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, putVoiceMute, m.Community, m.User, m.IsMuted, m.IsDeafened)
	return err
}
