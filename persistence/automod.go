package persistence

import (
	"context"
	"encoding/json"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectAutoModRules = query(`SELECT id, settings FROM automod_rule WHERE community_id = $1 ORDER BY created_at, id`)
	putAutoModRule     = query(`
		INSERT INTO automod_rule (id, community_id, settings) VALUES ($1, $2, $3) ON CONFLICT (id) DO UPDATE SET settings = excluded.settings`)

	selectScreeningCommunities = query(`
		SELECT m.community_id FROM membership m
		WHERE m.user_id = $1 AND EXISTS (SELECT FROM automod_rule r WHERE r.community_id = m.community_id)
			AND ` + isLiveCommunity("m.community_id"))

	selectScreenedAccount = query(`SELECT coalesce(display_name, username), created_at FROM app_user WHERE id = $1`)

	// selectSamples reads the newest $4 messages of each of the channels $2, and returns the newest $5 of them all.
	selectSamples = query(`
		SELECT m.id, coalesce(` + nicknameOf("u.id", "$1") + `, u.display_name, u.username, ''), u.created_at,
			coalesce(u.role = 'OWNER', false) OR EXISTS (SELECT FROM role_assignment a WHERE a.user_id = u.id
				AND a.role_id = ANY ($3) AND (NOT u.bot OR a.role_id = ANY ($6)))
		FROM (
			SELECT newest.* FROM unnest($2::uuid[]) AS c (id), LATERAL (
				SELECT id, author_id, sent_at, deleted_at FROM message WHERE channel_id = c.id ORDER BY seq DESC LIMIT $4
			) AS newest WHERE newest.deleted_at IS NULL ORDER BY newest.sent_at DESC LIMIT $5
		) AS m LEFT JOIN app_user u ON u.id = m.author_id
		ORDER BY m.sent_at DESC, m.id DESC`)
)

var _ = auditSubject(protocol.AuditAutoModRule, `
	SELECT r.settings ->> 'name' AS name, r.settings - 'name' AS settings FROM automod_rule r WHERE r.id = target.id`)

func scanAutoModRule(row pgx.CollectableRow) (r protocol.AutoModRule, err error) {
	err = row.Scan(&r.ID, &r.AutoModSettings)
	return r, err
}

// PutAutoModRule adds or replaces a rule.
func (db *DB) PutAutoModRule(ctx context.Context, lease Lease, community protocol.CommunityID, r protocol.AutoModRule) error {
	settings, err := json.Marshal(r.AutoModSettings)
	if err != nil {
		return err
	}
	return db.fencedExec(ctx, lease, "store AutoMod rule", putAutoModRule, r.ID, community, string(settings))
}

// ScreeningCommunities lists those of a user's communities that have AutoMod rules.
func (db *DB) ScreeningCommunities(ctx context.Context, user protocol.UserID) ([]protocol.CommunityID, error) {
	return listRows(ctx, db, "list communities with AutoMod", pgx.RowTo[protocol.CommunityID], selectScreeningCommunities, user)
}

// ScreenedAccount is what AutoMod needs to know about an account.
type ScreenedAccount struct {
	Name         string // the display name, or else the username
	RegisteredAt protocol.Instant
}

// ScreenedAccount reads an account. It returns the zero value if there is none.
func (db *DB) ScreenedAccount(ctx context.Context, user protocol.UserID) (ScreenedAccount, error) {
	return readRowOrZero(ctx, db, "read an account for AutoMod", scanStruct[ScreenedAccount], selectScreenedAccount, user)
}

// Sample is a message for a dry run.
type Sample struct {
	Message      protocol.MessageID
	AuthorName   string // as the community shows it; empty without an account
	RegisteredAt protocol.Instant
	IsExempt     bool
}

// Samples lists the newest messages of the granted channels, with thread replies, newest first. Of the grant's exempt
// roles, only those in exemptByRule count for bots.
func (db *DB) Samples(ctx context.Context, community protocol.CommunityID, grant *protocol.DryRunGrant,
	exemptByRule []protocol.RoleID, limit int) ([]Sample, error) {
	const maxRowsRead = 50_000
	perChannel := min(limit, maxRowsRead/max(1, len(grant.Channels)))
	return listRows(ctx, db, "list messages for a dry run", scanStruct[Sample], selectSamples,
		community, grant.Channels, grant.ExemptRoles, perChannel, limit, exemptByRule)
}
