package persistence

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/jackc/pgx/v5"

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
// The rows may come from any import (isImported), but the files must come from the run $1.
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
		WHERE t.id = l.id AND ` + isImported(table, "t.id") + `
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
			vapid_private_key = coalesce($10, vapid_private_key), vapid_subject = coalesce($11, vapid_subject)
		WHERE NOT EXISTS (SELECT FROM app_user)`)

	recordInstance = query(`INSERT INTO import_row (kind, id, run_id) VALUES ('instance_settings', $1, $2) ON CONFLICT DO NOTHING`)

	// selectInstanceRun returns the run that has stored the settings $1, or no row if no import has stored them.
	selectInstanceRun = query(`
		SELECT i.run_id FROM instance_settings s JOIN import_row i ON i.kind = 'instance_settings' AND i.id = s.id WHERE s.id = $1`)

	// hasOtherOwners reports whether the instance has owners who do not come from the origin of the run $1.
	hasOtherOwners = query(`
		SELECT EXISTS (SELECT FROM app_user u WHERE u.role = 'OWNER' AND NOT EXISTS (
			SELECT FROM import_row i JOIN import_run r ON r.id = i.run_id
			WHERE i.kind = 'app_user' AND i.id = u.id AND r.origin = (SELECT origin FROM import_run WHERE id = $1)))`)

	// deleteUnusedRoles frees the names $1 for the new roles $2. It skips a name if its new role is already imported.
	deleteUnusedRoles = query(`
		DELETE FROM role r USING unnest($1::text[], $2::uuid[]) AS n (name, id)
		WHERE r.community_id IS NULL AND r.name = n.name AND r.id <> n.id AND NOT EXISTS (SELECT FROM role_assignment a WHERE a.role_id = r.id)
			AND NOT EXISTS (SELECT FROM import_row i WHERE i.kind = 'role' AND i.id = n.id)`)

	pinImported = query(`
		UPDATE message r SET pinned = true, pinned_at = coalesce(p.at, r.sent_at), pinned_by = (SELECT u.id FROM app_user u WHERE u.id = p.by)
		FROM unnest($2::uuid[], $3::timestamptz[], $4::uuid[]) AS p (id, at, by)
		WHERE r.id = p.id AND r.deleted_at IS NULL AND ` + addedByRun("message") + ` RETURNING r.id`)

	selectClaimed = query(`SELECT id, foreign_id::uuid FROM import_row WHERE kind = '` + claimedPlaceholder + `'`)

	// selectImportDefaults returns a quota of 50 GiB until the instance has settings.
	selectImportDefaults = query(`
		SELECT coalesce((SELECT default_storage_quota_bytes FROM instance_settings), 53687091200),
			ARRAY (SELECT id FROM app_user WHERE role = 'OWNER' AND NOT banned ORDER BY created_at, id LIMIT 100)`)

	storeImportedKey = query(`
		INSERT INTO instance_secret (name, value, expires_at) VALUES ($1, $2, $3)
		ON CONFLICT (name) DO UPDATE SET expires_at = greatest(instance_secret.expires_at, excluded.expires_at)`)

	selectImportedKeys = query(`SELECT value FROM instance_secret WHERE name LIKE '` + importedKeyPrefix + `%' AND expires_at > now()`)
)

// UserLinks are references of a user that are stored after all other rows. Zero IDs mean that there are none.
type UserLinks struct {
	User           protocol.UserID
	Avatar, Banner protocol.FileID
	BannedBy       protocol.UserID
}

// LinkUsers stores references of users.
func (i *Import) LinkUsers(ctx context.Context, tx pgx.Tx, list []UserLinks) error {
	columns := Columns(list)
	users, avatars, banners, bannedBy := columns[0], columns[1], columns[2], columns[3]
	if _, err := tx.Exec(ctx, linkUserPictures, i.run, users, avatars, banners); err != nil {
		return translateError(err, "store pictures of users")
	}
	_, err := tx.Exec(ctx, linkBans, i.run, users, bannedBy)
	return translateError(err, "store who has banned users")
}

// CommunityLinks are references of a community that are stored after all other rows.
type CommunityLinks struct {
	Community      protocol.CommunityID
	Avatar, Banner protocol.FileID
}

// LinkCommunities stores references of communities.
func (i *Import) LinkCommunities(ctx context.Context, tx pgx.Tx, list []CommunityLinks) error {
	_, err := tx.Exec(ctx, linkCommunityPictures, append([]any{i.run}, Columns(list)...)...) // $2 to $4: an array per field
	return translateError(err, "store pictures of communities")
}

// ImportedInstance has the settings of another instance.
type ImportedInstance struct {
	ID                        protocol.AnyID
	Name                      string
	Description               *string
	RegistrationMode          string
	CreatedAt, UpdatedAt      protocol.Instant
	DefaultQuota, MaxFileSize int64   // bytes
	VapidPublic, VapidPrivate *string // keys for push services
	VapidSubject              *string // address of the operator for push services
}

// ReplaceInstance copies the settings of another instance (ImportAdded). If this instance has users, it only reports who
// has already stored these settings: this run (ImportCounted), an earlier run (ImportKnown), or no import (ImportRefused).
func (i *Import) ReplaceInstance(ctx context.Context, tx pgx.Tx, s ImportedInstance) (ImportOutcome, error) {
	if _, err := tx.Exec(ctx, ensureSettings, s.ID); err != nil { // replaceInstance needs a row
		return ImportRefused, translateError(err, "store settings")
	}
	changed, err := tx.Exec(ctx, replaceInstance, s.ID, s.Name, s.Description, s.RegistrationMode, s.CreatedAt, s.UpdatedAt,
		s.DefaultQuota, s.MaxFileSize, s.VapidPublic, s.VapidPrivate, s.VapidSubject)
	if err != nil {
		return ImportRefused, translateError(err, "store settings")
	}
	if changed.RowsAffected() > 0 {
		_, err := tx.Exec(ctx, recordInstance, s.ID, i.run)
		return ImportAdded, translateError(err, "store settings")
	}
	run, err := firstOf(ctx, tx, pgx.RowTo[int32], selectInstanceRun, s.ID)
	switch {
	case err != nil || run == nil:
		return ImportRefused, translateError(err, "read settings")
	case *run == i.run:
		return ImportCounted, nil
	}
	return ImportKnown, nil
}

// HasOtherOwners reports whether the instance has owners who are not from the origin. If so, imports add no owners.
func (i *Import) HasOtherOwners(ctx context.Context) (found bool, err error) {
	err = i.conn.QueryRow(ctx, hasOtherOwners, i.run).Scan(&found)
	return found, translateError(err, "look for owners of the instance")
}

// FreeRoleNames deletes the instance's roles with these names if nobody has them, so that imported roles can take the names.
// Names collide because each server creates default roles when it starts. ids[i] is the ID of the imported role names[i].
func (i *Import) FreeRoleNames(ctx context.Context, tx pgx.Tx, names []string, ids []protocol.RoleID) error {
	_, err := tx.Exec(ctx, deleteUnusedRoles, names, ids)
	return translateError(err, "delete unused roles")
}

// ImportDefaults is what new users and communities get.
type ImportDefaults struct {
	Quota  int64             // storage of a new user, in bytes
	Owners []protocol.UserID // instance owners, at most 100, who become members of new communities
}

// Defaults reads the ImportDefaults of this instance.
func (i *Import) Defaults(ctx context.Context) (d ImportDefaults, err error) {
	err = i.conn.QueryRow(ctx, selectImportDefaults).Scan(&d.Quota, &d.Owners)
	return d, translateError(err, "read settings of the instance")
}

// claimedPlaceholder is the kind of an import_row that records a claim: id is the placeholder, and foreign_id is the account.
const claimedPlaceholder = "claimed placeholder"

// Claimed returns the accounts that have claimed placeholders, by the ID of the placeholder.
func (i *Import) Claimed(ctx context.Context) (map[protocol.AnyID]protocol.AnyID, error) {
	accounts, err := readMap[protocol.AnyID, protocol.AnyID](ctx, i.conn, selectClaimed)
	return accounts, translateError(err, "read claimed placeholders")
}

// ImportedPin says who has pinned a message.
type ImportedPin struct {
	Message protocol.MessageID
	At      protocol.Instant // 0: unknown
	By      protocol.UserID  // zero: unknown
}

// PinMessages pins messages that this run has added, and returns their IDs.
func (i *Import) PinMessages(ctx context.Context, tx pgx.Tx, list []ImportedPin) ([]protocol.MessageID, error) {
	pinned, err := collect(ctx, tx, pgx.RowTo[protocol.MessageID], pinImported, append([]any{i.run}, Columns(list)...)...)
	return pinned, translateError(err, "pin messages")
}

// importedKeyPrefix begins the names of the keys with which other servers have signed refresh tokens.
const importedKeyPrefix = "imported-refresh-key/"

// StoreRefreshKey makes this server accept the refresh tokens that another server has signed with key. The key expires
// at the time until. Only tokens whose login was imported are valid.
func (i *Import) StoreRefreshKey(ctx context.Context, tx pgx.Tx, key string, until protocol.Instant) error {
	name := importedKeyPrefix + fmt.Sprintf("%x", sha256.Sum256([]byte(key)))
	_, err := tx.Exec(ctx, storeImportedKey, name, key, until)
	return translateError(err, "store key of logins")
}

// ImportedRefreshKeys returns the keys of StoreRefreshKey that have not expired.
func (db *DB) ImportedRefreshKeys(ctx context.Context) ([]string, error) {
	return listRows(ctx, db, "read keys of imported logins", pgx.RowTo[string], selectImportedKeys)
}

// ImportedTokenHash returns the hash under which the table refresh_token stores an imported token. It covers only the
// token's ID, so the token's signature must be checked too. The other server's own hashes cannot be used: they cover
// only the first 72 bytes of a token, which are the same in all tokens of a user.
func ImportedTokenHash(token protocol.AnyID) [sha256.Size]byte {
	return sha256.Sum256([]byte("imported refresh token " + token.String()))
}

// tokenHashes returns the two hashes under which a token with a valid signature may be stored: as our own, or as imported.
func tokenHashes(token protocol.AnyID, ownHash [sha256.Size]byte) [][]byte {
	importedHash := ImportedTokenHash(token)
	return [][]byte{ownHash[:], importedHash[:]}
}
