package persistence

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// mappableRoles is a query: the roles that a protocol.RoleMapping can give.
const mappableRoles = `
	SELECT r.id, r.community_id FROM role r LEFT JOIN community c ON c.id = r.community_id
	WHERE r.bot_id IS NULL AND c.deleted_at IS NULL`

const ssoProviderColumns = `p.id, p.slug, p.name, p.issuer, p.client_id, p.encrypted_client_secret IS NOT NULL, p.scopes, p.enabled,
	p.allows_registration, p.required_claim, p.required_value, (
		SELECT coalesce(jsonb_agg(m.mapping || jsonb_build_object('communityId', r.community_id) ORDER BY m.position), '[]')
		FROM jsonb_array_elements(p.role_mappings) WITH ORDINALITY AS m (mapping, position)
		JOIN (` + mappableRoles + `) r ON r.id = (m.mapping ->> 'roleId')::uuid)`

// publicSSOColumns are the columns of a PublicSSO, in a query of instance_settings s.
const publicSSOColumns = `s.sso_required,
	(SELECT jsonb_agg(jsonb_build_object('id', p.id, 'name', p.name, 'isDiscord', p.issuer = '` + discordOrigin + `') ORDER BY p.id)
		FROM sso_provider p WHERE p.enabled)`

var (
	selectSSOProviders = query(`SELECT ` + ssoProviderColumns + ` FROM sso_provider p ORDER BY p.id`)
	selectEnabledSSO   = query(`SELECT ` + ssoProviderColumns + `, p.encrypted_client_secret FROM sso_provider p WHERE p.id = $1 AND p.enabled`)
	selectSSOBySlug    = query(`SELECT ` + ssoProviderColumns + `, p.encrypted_client_secret FROM sso_provider p WHERE p.slug = $1`)
	selectPublicSSO    = query(`SELECT ` + publicSSOColumns + ` FROM instance_settings s`)
	selectSSORequired  = query(`SELECT sso_required FROM instance_settings`)

	countUnlinkedUsers = query(`
		SELECT count(*) FROM app_user u
		WHERE u.role <> 'OWNER' AND NOT u.bot AND NOT u.placeholder AND NOT u.banned AND NOT ` + hasSSOLogin)

	selectTooManyProviders = query(`SELECT count(*) >= $2 FROM sso_provider WHERE slug <> $1`)

	selectHasUnmappableRole = query(`
		SELECT EXISTS (SELECT FROM unnest($1::uuid[]) AS wanted WHERE NOT EXISTS (` + mappableRoles + ` AND r.id = wanted))`)

	// saveSSOProvider keeps the stored secret unless $13 is true. Unless the issuer changes, it also keeps the mappings into
	// the trash, which owners don't see.
	saveSSOProvider = query(`
		INSERT INTO sso_provider AS p (id, slug, name, issuer, client_id, scopes, enabled, allows_registration, required_claim,
			required_value, role_mappings, encrypted_client_secret)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
		ON CONFLICT (slug) DO UPDATE SET name = $3, issuer = $4, client_id = $5, scopes = $6, enabled = $7, allows_registration = $8,
			required_claim = $9, required_value = $10, role_mappings = $11::jsonb || (
				SELECT coalesce(jsonb_agg(m.mapping), '[]') FROM jsonb_array_elements(p.role_mappings) AS m (mapping)
				JOIN role r ON r.id = (m.mapping ->> 'roleId')::uuid
				JOIN community c ON c.id = r.community_id AND c.deleted_at IS NOT NULL WHERE p.issuer = $4),
			encrypted_client_secret = CASE WHEN $13 THEN $12 ELSE p.encrypted_client_secret END`)

	deleteSSOProvider = query(`DELETE FROM sso_provider WHERE slug = $1`)
	setSSORequired    = query(`UPDATE instance_settings SET sso_required = $1`)

	_ = auditSubject(protocol.AuditSSOProvider, `
		SELECT p.name, p.issuer, p.client_id AS "clientId", p.encrypted_client_secret AS "clientSecret", p.scopes, p.enabled,
			p.allows_registration AS "allowsRegistration", nullif(p.required_claim, '') || ' = ' || p.required_value AS "requiredClaim",
			(SELECT jsonb_object_agg(role, claims) FROM (
				SELECT m."roleId" AS role, array_agg(m.claim || ' = ' || m.value ORDER BY m.claim, m.value) AS claims
				FROM jsonb_to_recordset(p.role_mappings) AS m (claim text, value text, "roleId" uuid) GROUP BY 1) AS by_role) AS "roleMappings"
		FROM sso_provider p WHERE p.slug = target.code`)
)

var (
	errNoSSOProvider = protocol.NotFound(protocol.ReasonSSOProviderNotFound, "Identity provider not found")
	errNeedsProvider = protocol.Conflict(protocol.ReasonSSOProviderNeeded, "Requiring single sign-on needs at least one enabled identity provider")
	errUnmappable    = protocol.NotFound(protocol.ReasonRoleNotFound, "A mapped role does not exist, or belongs to a bot")
	errManyProviders = protocol.Conflict(protocol.ReasonTooManySSOProviders,
		fmt.Sprintf("A server can have at most %d identity providers", protocol.MaxSSOProviders))
)

// PublicSSO is what the login page needs to know about single sign-on.
type PublicSSO struct {
	Required  bool
	Providers []protocol.PublicSSOProvider // the enabled ones
}

// SSOProviderRow is an identity provider with its client secret.
type SSOProviderRow struct {
	protocol.SSOProvider
	EncryptedSecret []byte // nil: none
}

// SSOSettings reads everything but RedirectPrefix.
func (db *DB) SSOSettings(ctx context.Context) (s protocol.SSOSettings, err error) {
	b := &pgx.Batch{}
	queueList(b, &s.Providers, scanStruct[protocol.SSOProvider], selectSSOProviders)
	queueRowOrZero(b, &s.Required, selectSSORequired)
	queueRowOrZero(b, &s.UnlinkedUsers, countUnlinkedUsers)
	err = db.pool.SendBatch(ctx, b).Close()
	return s, TranslateError(err, "read identity providers")
}

// EnabledSSOProvider reads a provider that users can use, or returns NotFound.
func (db *DB) EnabledSSOProvider(ctx context.Context, id protocol.AnyID) (SSOProviderRow, error) {
	return readRowOrError(ctx, db, "read identity provider", errNoSSOProvider, scanStruct[SSOProviderRow], selectEnabledSSO, id)
}

// SSOProviderBySlug reads any provider, or returns NotFound.
func (db *DB) SSOProviderBySlug(ctx context.Context, slug string) (SSOProviderRow, error) {
	return readRowOrError(ctx, db, "read identity provider", errNoSSOProvider, scanStruct[SSOProviderRow], selectSSOBySlug, slug)
}

// SaveSSOProvider creates or replaces a provider.
func (db *DB) SaveSSOProvider(ctx context.Context, lease Lease, p protocol.SaveSSOProvider) (PublicSSO, error) {
	roles := make([]protocol.RoleID, len(p.RoleMappings))
	for i, m := range p.RoleMappings {
		roles[i] = m.RoleID
	}
	mappings, _ := json.Marshal(append([]protocol.RoleMapping{}, p.RoleMappings...)) // cannot fail, and is never null
	return db.changeSSO(ctx, lease, "save identity provider", func(tx pgx.Tx) error {
		if err := refuseIf(ctx, tx, errManyProviders, selectTooManyProviders, p.Slug, protocol.MaxSSOProviders); err != nil {
			return err
		}
		if err := refuseIf(ctx, tx, errUnmappable, selectHasUnmappableRole, roles); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, saveSSOProvider, p.ID, p.Slug, p.Name, p.Issuer, p.ClientID, p.Scopes, p.Enabled, p.AllowsRegistration,
			p.RequiredClaim, p.RequiredValue, string(mappings), p.EncryptedSecret, p.ReplacesSecret)
		return err
	})
}

// DeleteSSOProvider deletes a provider, and keeps the identities of its issuer.
func (db *DB) DeleteSSOProvider(ctx context.Context, lease Lease, slug string) (PublicSSO, error) {
	return db.changeSSO(ctx, lease, "delete identity provider", func(tx pgx.Tx) error {
		return execExpectingChange(ctx, tx, errNoSSOProvider, deleteSSOProvider, slug)
	})
}

// RequireSSO sets whether single sign-on is the only way to log in.
func (db *DB) RequireSSO(ctx context.Context, lease Lease, required bool) (PublicSSO, error) {
	return db.changeSSO(ctx, lease, "require single sign-on", func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, setSSORequired, required)
		return err
	})
}

// changeSSO runs a change and returns the new state. It refuses a state in which no user could log in.
func (db *DB) changeSSO(ctx context.Context, lease Lease, operation string, change func(pgx.Tx) error) (state PublicSSO, err error) {
	err = db.fencedTx(ctx, lease, operation, func(tx pgx.Tx) error {
		if err := change(tx); err != nil {
			return err
		}
		if err := tx.QueryRow(ctx, selectPublicSSO).Scan(fieldPointers(&state)...); err != nil {
			return err
		}
		if state.Required && len(state.Providers) == 0 {
			return errNeedsProvider
		}
		return nil
	})
	return state, err
}
