package backup_test

import (
	"testing"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
)

func TestAccessKeysInBackups(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s, key := newScheduled(t, t.TempDir()), newKey()
	s.exec(`INSERT INTO instance_secret (name, value)
		VALUES ('shared/cluster', 'c'), ('shared/jwt-refresh', 'r'), ('shared/reused', 'c'), ('shared/voice', 'v')`)
	s.exec(`INSERT INTO refresh_token (id, user_id, family_id, token_hash, expires_at, has_nonce)
		SELECT gen_random_uuid(), $1, $1, sha256(n::text::bytea), now(), n FROM unnest('{t,f}'::bool[]) AS n`, ada)
	const secrets = `SELECT name FROM instance_secret WHERE starts_with(name, 'shared/')
		UNION ALL SELECT 'has nonce: ' || has_nonce FROM refresh_token ORDER BY 1`
	file, _ := s.backUp(nil)
	for _, row := range []struct {
		kind, source, name string
		keys               []age.Identity
		want               []string
		lacksKeys          bool
	}{
		{"unencrypted", s.to, s.goodNight(), nil, []string{"has nonce: true", "shared/jwt-refresh", "shared/voice"}, true},
		{"encrypted", s.to, s.encryptedTo(key.Recipient()).goodNight(), []age.Identity{key}, s.texts(secrets), false},
		{"archive", file, "", nil, s.texts(secrets), false},
	} {
		to := migrated(t)
		archive, err := backup.Find(t.Context(), blob.Address(row.source), row.name, nil, row.keys...)
		s.must(err)
		s.must(archive.Restore(t.Context(), to.db, to.blobs))
		archive.Close()
		expectSame(t, row.kind, to.texts(secrets), row.want)
		if archive.LacksAccessKeys != row.lacksKeys {
			t.Errorf("%s: LacksAccessKeys is %t", row.kind, archive.LacksAccessKeys)
		}
	}
}
