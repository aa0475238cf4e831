package importdb

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A link is a reference that an import stores after the rows themselves, because it may be part of a cycle: a user refers
// to the avatar's file, and the file to the user. A run updates only the rows that it has added, so that it preserves what
// users have changed since an earlier import. Only missing pictures are also filled in for rows of earlier imports.

// addedByRun is an SQL condition: the run $1 has added the row r.id of a table.
func addedByRun(table string) string {
	return `EXISTS (SELECT FROM import_row i WHERE i.kind = '` + table + `' AND i.id = r.id AND i.run_id = $1)`
}

// linkPictures returns a statement that gives the rows $2 the avatars $3 and the banners $4, where they have none yet.
// The rows may come from any import (persistence.IsImported), but the files must come from the run $1.
func linkPictures(table string) string {
	ifAdded := func(id string) string {
		return `(SELECT r.id FROM file r WHERE r.id = ` + id + ` AND r.deleted_at IS NULL AND ` + addedByRun("file") + `)`
	}
	return query(`
		UPDATE ` + table + ` t SET avatar_file_id = coalesce(t.avatar_file_id, l.avatar), banner_file_id = coalesce(t.banner_file_id, l.banner)
		FROM (
			SELECT id, ` + ifAdded("avatar") + ` AS avatar, ` + ifAdded("banner") + ` AS banner
			FROM unnest($2::uuid[], $3::uuid[], $4::uuid[]) AS u (id, avatar, banner)
		) AS l
		WHERE t.id = l.id AND ` + persistence.IsImported(table, "t.id") + `
			AND (t.avatar_file_id IS NULL AND l.avatar IS NOT NULL OR t.banner_file_id IS NULL AND l.banner IS NOT NULL)`)
}

var (
	linkUserPictures      = linkPictures("app_user")
	linkCommunityPictures = linkPictures("community")

	// linkBans stores that the users $2 were banned by the users $3. The subquery gives NULL if the latter does not exist.
	linkBans = query(`
		UPDATE app_user r SET banned_by = (SELECT b.id FROM app_user b WHERE b.id = l.banned_by)
		FROM unnest($2::uuid[], $3::uuid[]) AS l (id, banned_by)
		WHERE r.id = l.id AND r.banned AND ` + addedByRun("app_user"))

	// replaceInstance overwrites the only row of settings, unless the instance has users.
	replaceInstance = query(`
		UPDATE instance_settings SET id = $1, name = $2, description = $3, registration_mode = $4, created_at = $5, updated_at = $6,
			default_storage_quota_bytes = $7, max_file_size_bytes = $8, vapid_public_key = coalesce($9, vapid_public_key),
			vapid_private_key = coalesce($10, vapid_private_key), vapid_subject = coalesce($11, vapid_subject),
			member_invites = $12, sso_required = $13
		WHERE NOT EXISTS (SELECT FROM app_user)`)

	recordInstance = query(`INSERT INTO import_row (kind, id, run_id) VALUES ('instance_settings', $1, $2) ON CONFLICT DO NOTHING`)

	// selectInstanceRun returns the run that has stored the settings $1, or no row if no import has stored them.
	selectInstanceRun = query(`
		SELECT i.run_id FROM instance_settings s JOIN import_row i ON i.kind = 'instance_settings' AND i.id = s.id WHERE s.id = $1`)

	// hasOtherOwners reports whether the instance has owners who do not come from the origin $1.
	hasOtherOwners = query(`
		SELECT EXISTS (SELECT FROM app_user u WHERE u.role = 'OWNER' AND NOT EXISTS (
			SELECT FROM import_row i JOIN import_run r ON r.id = i.run_id
			WHERE i.kind = 'app_user' AND i.id = u.id AND r.origin = $1))`)

	// deleteUnusedRoles frees the names $1 for the new roles $2. It skips a name if its new role is already imported.
	deleteUnusedRoles = query(`
		DELETE FROM role r USING unnest($1::text[], $2::uuid[]) AS n (name, id)
		WHERE r.community_id IS NULL AND r.name = n.name AND r.id <> n.id AND NOT EXISTS (SELECT FROM role_assignment a WHERE a.role_id = r.id)
			AND NOT EXISTS (SELECT FROM import_row i WHERE i.kind = 'role' AND i.id = n.id)`)

	pinImported = query(`
		UPDATE message r SET pinned = true, pinned_at = coalesce(p.at, r.sent_at), pinned_by = (SELECT u.id FROM app_user u WHERE u.id = p.by)
		FROM unnest($2::uuid[], $3::timestamptz[], $4::uuid[]) AS p (id, at, by)
		WHERE r.id = p.id AND r.deleted_at IS NULL AND ` + addedByRun("message") + ` RETURNING r.id`)

	selectClaimed = query(`SELECT id, foreign_id::uuid FROM import_row WHERE kind = '` + persistence.ClaimedPlaceholder + `'`)

	// selectImportDefaults returns a quota of 50 GiB until the instance has settings.
	selectImportDefaults = query(`
		SELECT coalesce((SELECT default_storage_quota_bytes FROM instance_settings), 53687091200),
			ARRAY (SELECT id FROM app_user WHERE role = 'OWNER' AND NOT banned ORDER BY created_at, id LIMIT 100)`)

	storeImportedKey = query(`
		INSERT INTO instance_secret (name, value, expires_at) VALUES ($1, $2, $3)
		ON CONFLICT (name) DO UPDATE SET expires_at = greatest(instance_secret.expires_at, excluded.expires_at)`)
)

// UserLinks are references of a user that are stored after all other rows. Zero IDs mean that there are none.
type UserLinks struct {
	User           protocol.UserID
	Avatar, Banner protocol.FileID
	BannedBy       protocol.UserID
}

// LinkUsers stores references of users.
func (i *Import) LinkUsers(ctx context.Context, tx pgx.Tx, list []UserLinks) error {
	columns := persistence.Columns(list)
	users, avatars, banners, bannedBy := columns[0], columns[1], columns[2], columns[3]
	if _, err := tx.Exec(ctx, linkUserPictures, i.run, users, avatars, banners); err != nil {
		return persistence.TranslateError(err, "store pictures of users")
	}
	_, err := tx.Exec(ctx, linkBans, i.run, users, bannedBy)
	return persistence.TranslateError(err, "store who has banned users")
}

// CommunityLinks are references of a community that are stored after all other rows.
type CommunityLinks struct {
	Community      protocol.CommunityID
	Avatar, Banner protocol.FileID
}

// LinkCommunities stores references of communities.
func (i *Import) LinkCommunities(ctx context.Context, tx pgx.Tx, list []CommunityLinks) error {
	_, err := tx.Exec(ctx, linkCommunityPictures, append([]any{i.run}, persistence.Columns(list)...)...) // $2 to $4: an array per field
	return persistence.TranslateError(err, "store pictures of communities")
}

// Instance has the settings of another instance.
type Instance struct {
	ID                        protocol.AnyID
	Name                      string
	Description               *string
	RegistrationMode          string
	CreatedAt, UpdatedAt      protocol.Instant
	DefaultQuota, MaxFileSize int64   // bytes
	VapidPublic, VapidPrivate *string // keys for push services
	VapidSubject              *string // address of the operator for push services
	MemberInvites             bool    // an invite into a community also creates accounts
	RequiresSSO               bool
}

// ReplaceInstance copies the settings of another instance (Added). If this instance has users, it only reports who
// has already stored these settings: this run (Counted), an earlier run (Known), or no import (Refused).
func (i *Import) ReplaceInstance(ctx context.Context, tx pgx.Tx, s Instance) (Outcome, error) {
	if _, err := tx.Exec(ctx, persistence.EnsureSettings, s.ID); err != nil { // replaceInstance needs a row
		return Refused, persistence.TranslateError(err, "store settings")
	}
	changed, err := tx.Exec(ctx, replaceInstance, s.ID, s.Name, s.Description, s.RegistrationMode, s.CreatedAt, s.UpdatedAt,
		s.DefaultQuota, s.MaxFileSize, s.VapidPublic, s.VapidPrivate, s.VapidSubject, s.MemberInvites, s.RequiresSSO)
	if err != nil {
		return Refused, persistence.TranslateError(err, "store settings")
	}
	if changed.RowsAffected() > 0 {
		_, err := tx.Exec(ctx, recordInstance, s.ID, i.run)
		return Added, persistence.TranslateError(err, "store settings")
	}
	var run int32
	switch err := tx.QueryRow(ctx, selectInstanceRun, s.ID).Scan(&run); {
	case errors.Is(err, pgx.ErrNoRows):
		return Refused, nil
	case err != nil:
		return Refused, persistence.TranslateError(err, "read settings")
	case run == i.run:
		return Counted, nil
	}
	return Known, nil
}

// HasOtherOwners reports whether the instance has owners who are not from the origin. If so, imports add no owners.
func (i *Import) HasOtherOwners(ctx context.Context) (found bool, err error) {
	err = i.conn.QueryRow(ctx, hasOtherOwners, i.origin).Scan(&found)
	return found, persistence.TranslateError(err, "look for owners of the instance")
}

// FreeRoleNames deletes the instance's roles with these names if nobody has them, so that imported roles can take the names.
// Names collide because each server creates default roles when it starts. ids[i] is the ID of the imported role names[i].
func (i *Import) FreeRoleNames(ctx context.Context, tx pgx.Tx, names []string, ids []protocol.RoleID) error {
	_, err := tx.Exec(ctx, deleteUnusedRoles, names, ids)
	return persistence.TranslateError(err, "delete unused roles")
}

// Defaults is what new users and communities get.
type Defaults struct {
	Quota  int64             // storage of a new user, in bytes
	Owners []protocol.UserID // instance owners, at most 100, who become members of new communities
}

// Defaults reads the Defaults of this instance.
func (i *Import) Defaults(ctx context.Context) (d Defaults, err error) {
	err = i.conn.QueryRow(ctx, selectImportDefaults).Scan(&d.Quota, &d.Owners)
	return d, persistence.TranslateError(err, "read settings of the instance")
}

// Claimed returns the accounts that have claimed placeholders, by the ID of the placeholder.
func (i *Import) Claimed(ctx context.Context) (map[protocol.AnyID]protocol.AnyID, error) {
	accounts, err := persistence.CollectMap[protocol.AnyID, protocol.AnyID](ctx, i.conn, selectClaimed)
	return accounts, persistence.TranslateError(err, "read claimed placeholders")
}

// Pin says who has pinned a message.
type Pin struct {
	Message protocol.MessageID
	At      protocol.Instant // 0: unknown
	By      protocol.UserID  // zero: unknown
}

// PinMessages pins messages that this run has added, and returns their IDs.
func (i *Import) PinMessages(ctx context.Context, tx pgx.Tx, list []Pin) ([]protocol.MessageID, error) {
	pinned, err := persistence.Collect(ctx, tx, pgx.RowTo[protocol.MessageID], pinImported, append([]any{i.run}, persistence.Columns(list)...)...)
	return pinned, persistence.TranslateError(err, "pin messages")
}

// StoreRefreshKey makes this server accept the refresh tokens that another server has signed with key. The key expires
// at the time until. Only tokens whose login was imported are valid.
func (i *Import) StoreRefreshKey(ctx context.Context, tx pgx.Tx, key string, until protocol.Instant) error {
	name := persistence.ImportedKeyPrefix + fmt.Sprintf("%x", sha256.Sum256([]byte(key)))
	_, err := tx.Exec(ctx, storeImportedKey, name, key, until)
	return persistence.TranslateError(err, "store key of logins")
}

var selectCommunityClaims = query(`SELECT id FROM import_row WHERE kind = 'placeholder claimed in community'`)

// CommunityClaims returns the placeholders whose claim link did not come from an instance owner. A later import must not
// give these people access to anything else: the link's creator may have used it, and may not read what the import adds.
func (i *Import) CommunityClaims(ctx context.Context) (map[protocol.AnyID]bool, error) {
	ids, err := persistence.Collect(ctx, i.conn, pgx.RowTo[protocol.AnyID], selectCommunityClaims)
	return setOf(ids), persistence.TranslateError(err, "load claimed placeholders")
}
