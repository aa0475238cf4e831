package semaphore

import (
	"context"
	"encoding/hex"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// logins is the table of refresh tokens. The old server stores only their bcrypt hashes, which cannot distinguish a user's
// tokens: bcrypt reads only the first 72 bytes, and these are the same in all of them. So the hashes are not
// imported, and this server recognises an imported token by its signature and its id.
//
// Each entry of columns is a column of the source, or an SQL expression in parentheses, with its check. The entries fill
// the columns of importdb.Logins in order. The check foreignKey converts an id to a UUID. The check pastTime
// replaces a missing, impossible or future time by the time of the import.
var logins = table{name: "RefreshToken", kind: kindLogin, into: importdb.Logins, columns: []column{
	{"userId", foreignKey},
	{`(coalesce(t."familyId", t.id))`, foreignKey}, // family_id: the same in all tokens of one login
	{`(t.id)`, tokenHash},                          // token_hash
	{"createdAt", pastTime}, {"expiresAt", unexpiredEndTime}, {"lastUsedAt", pastTime},
	// consumed_at: when the token was exchanged for a new one
	{`(CASE WHEN t.consumed THEN coalesce(t."consumedAt", t."createdAt") END)`, pastTimeOrNull},
	{"deviceName", textUpTo(maxAgent)}, {"userAgent", textUpTo(maxAgent)}, {"ipAddress", textUpTo(maxName)},
	{"deviceId", foreignKey},
}}

// tokenHash is the check that fills the column for the hash of a token. It gets the id of the token, and returns a
// substitute hash derived from that id, as a Postgres bytea literal.
func tokenHash(v value) *string {
	tokenUUID := v.source.idOf(*v.text) // converts the old server's id to a UUID
	hash := persistence.ImportedTokenHash(tokenUUID)
	return new(`\x` + hex.EncodeToString(hash[:]))
}

// unexpiredEndTime is the check for the time at which a token expires. It refuses a row whose time has already passed.
func unexpiredEndTime(v value) *string {
	if v.text != nil {
		if at, ok := parseTime(*v.text); ok && at <= v.source.now {
			v.refuse("it has expired")
		}
	}
	return endTime(v) // replaces an impossible time by the nearest possible one
}

// copyLogins is the step that copies logins, and the key with which the old server has signed them.
func (s *source) copyLogins(ctx context.Context, to *importer.Store) error {
	if s.cfg.RefreshKey != "" {
		// Keep the key until the last token that the old server has issued expires.
		keyExpiresAt := s.now + protocol.Instant(protocol.RefreshLifetime.Milliseconds())
		err := to.Do(ctx, func(tx pgx.Tx) error {
			return to.Import.StoreRefreshKey(ctx, tx, s.cfg.RefreshKey, keyExpiresAt)
		})
		if err != nil {
			return err
		}
	}
	copyRows := s.copyTable(logins)
	return copyRows(ctx, to)
}
