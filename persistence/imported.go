package persistence

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Package importdb stores imports. This file has what the running server needs to know about the rows that they have left.

// IsImported is an SQL condition: the row with this id comes from an import, or is a user who claimed a placeholder.
func IsImported(table, id string) string {
	stored := `EXISTS (SELECT FROM import_row r WHERE r.kind = '` + table + `' AND r.id = ` + id + `)`
	if table != "app_user" {
		return stored
	}
	usersWhoClaimed := `SELECT foreign_id FROM import_row WHERE kind = '` + ClaimedPlaceholder + `'` // IDs of accounts
	return `(` + stored + ` OR ` + id + `::text = ANY (ARRAY (` + usersWhoClaimed + `)))`
}

// ReadsByRoles returns an SQL condition: roles and overrides would let a user read the channel c if it weren't private. Overrides
// count if the condition isOverridden holds.
func ReadsByRoles(user, isOverridden string) string {
	return `(SELECT count(*) = 2 FROM unnest('{READ_CHANNEL,READ_MESSAGE}'::text[]) AS needed,
		channel_permission(` + user + `, needed, c.community_id, c.id, false, ` + isOverridden + `))`
}

// ClaimedPlaceholder is the kind of an import_row that records a claim: id is the placeholder, and foreign_id is the account.
const ClaimedPlaceholder = "claimed placeholder"

// ErasedAuthor is the kind of an import_row that keeps imports from adding more messages of the user with its id.
const ErasedAuthor = "erased author"

var recordErasedAuthor = query(`
	INSERT INTO import_row (kind, id, run_id) SELECT '` + ErasedAuthor + `', u.id, 0 FROM app_user u
	WHERE u.id = $1 AND u.erasing_at IS NOT NULL AND ` + IsImported("app_user", "u.id") + ` ON CONFLICT DO NOTHING`)

// RemoveMembersIn ends memberships behind the back of the community's actor, which must reload afterwards.
func RemoveMembersIn(ctx context.Context, tx pgx.Tx, community protocol.CommunityID, users ...protocol.UserID) error {
	b := &pgx.Batch{}
	queueRemoval(b, community, &LostAccess{}, users...)
	return tx.SendBatch(ctx, b).Close()
}

// adoptCommunities makes the user $1 an admin of all imported communities and a member of their private channels, at the
// time $2. The memberships of channels count as imported with their channels: see importdb.Import.PrivateChannels.
var adoptCommunities = query(`
	WITH imported AS (
		SELECT c.id FROM community c WHERE c.deleted_at IS NULL AND ` + IsImported("community", "c.id") + `
	), joined AS (
		INSERT INTO membership (id, joined_at, user_id, community_id) SELECT gen_random_uuid(), $2, $1, id FROM imported
	), assigned AS (
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, r.community_id, r.id
		FROM role r JOIN imported ON imported.id = r.community_id WHERE ` + hasKind(protocol.RoleCommunityAdmin) + `
	), entered AS (
		INSERT INTO channel_membership (id, joined_at, user_id, channel_id) SELECT gen_random_uuid(), $2, $1, c.id
		FROM channel c JOIN imported ON imported.id = c.community_id WHERE ` + isGated + ` AND c.deleted_at IS NULL RETURNING id, channel_id
	)
	INSERT INTO import_row (kind, id, run_id) SELECT 'channel_membership', entered.id, r.run_id
	FROM entered JOIN import_row r ON r.kind = 'channel' AND r.id = entered.channel_id`)

// adoptImports gives the first user of the instance what an import gives the owners, because it may have run before there
// was an owner.
func adoptImports(ctx context.Context, tx pgx.Tx, firstUser protocol.UserID, at protocol.Instant) error {
	_, err := tx.Exec(ctx, adoptCommunities, firstUser, at)
	return err
}

// ImportedKeyPrefix begins the names of the keys with which other servers have signed refresh tokens.
const ImportedKeyPrefix = "imported-refresh-key/"

var selectImportedKeys = query(`SELECT value FROM instance_secret WHERE name LIKE '` + ImportedKeyPrefix + `%' AND expires_at > now()`)

// ImportedRefreshKeys returns the keys of importdb.Import.StoreRefreshKey that have not expired.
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

// ImportedID returns the id of an imported record: a hash of the origin, the table and the keys. The id is the same in
// each import, so a record can refer to another one without a database query.
func ImportedID[Key ~string](origin, table string, keys ...Key) protocol.AnyID {
	sum := sha256.New()
	fmt.Fprintf(sum, "%q %q", origin, table)
	for _, k := range keys {
		fmt.Fprintf(sum, " %q", string(k))
	}
	id := protocol.AnyID(sum.Sum(nil)[:16])
	id[6] = id[6]&0x0f | 0x80 // UUID version 8: a custom format
	id[8] = id[8]&0x3f | 0x80 // UUID variant of RFC 9562
	return id
}
