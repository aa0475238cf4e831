package persistence_test

import (
	"bytes"
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func unlockAndEncrypt(t *testing.T, db *persistence.DB, keys persistence.EncryptionKeys) []byte {
	t.Helper()
	if err := db.UnlockSecrets(t.Context(), keys); err != nil {
		t.Fatal(err)
	}
	encrypted, err := db.Encrypt("test", "row", []byte("secret"))
	if err != nil || bytes.Contains(encrypted, []byte("secret")) {
		t.Fatalf("encrypted to %q, %v", encrypted, err)
	}
	return encrypted
}

func TestEncryptionIsBoundToPurposeAndRow(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	if _, err := db.Encrypt("test", "row", nil); err == nil {
		t.Error("encrypted without a key")
	}
	encrypted := unlockAndEncrypt(t, db, persistence.EncryptionKeys{})
	expectUnreadable := func(purpose, row string, value []byte) {
		t.Helper()
		if plain, err := db.Decrypt(purpose, row, value); !errors.Is(err, protocol.ErrSecretUnreadable) {
			t.Errorf("%s, %s, %x: got %q, %v", purpose, row, value, plain, err)
		}
	}
	expectUnreadable("other", "row", encrypted)
	expectUnreadable("test", "other", encrypted)
	for i := range encrypted {
		damaged := bytes.Clone(encrypted)
		damaged[i] ^= 1
		expectUnreadable("test", "row", damaged)
		expectUnreadable("test", "row", encrypted[:i])
	}
}

// Each row is a start of a node. The secret must survive all of them.
func TestEncryptionKeyMoves(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	type keys = persistence.EncryptionKeys
	db := pgtest.New(t)
	unlockAndEncrypt(t, db, keys{File: "lost before it protected anything", IsAlone: true})
	encrypted := unlockAndEncrypt(t, db, keys{File: "file", IsAlone: true})
	run(t, db, `CREATE TABLE feature AS SELECT 'x'::bytea AS encrypted_value`)
	for _, start := range []struct {
		name string
		keys keys
		want persistence.KeyLocation // empty: refused
	}{
		{"file lost", keys{File: "other", IsAlone: true}, ""},
		{"restart", keys{File: "file", IsAlone: true}, persistence.KeyInFile},
		{"first node of a cluster", keys{File: "file"}, persistence.KeyInDatabase},
		{"node with an empty disk", keys{}, persistence.KeyInDatabase},
		{"key set later", keys{Setting: "one"}, persistence.KeyInSetting},
		{"setting forgotten", keys{File: "file", IsAlone: true}, ""},
		{"wrong setting", keys{Setting: "two"}, ""},
		{"key changed", keys{Setting: "two", Previous: "one"}, persistence.KeyInSetting},
		{"old key", keys{Setting: "one"}, ""},
		{"setting removed", keys{Previous: "two", File: "file", IsAlone: true}, persistence.KeyInFile},
	} {
		unlockErr := db.UnlockSecrets(t.Context(), start.keys)
		location, checkErr := db.CheckEncryptionKeys(t.Context(), start.keys)
		if start.want == "" {
			if !errors.Is(unlockErr, persistence.ErrWrongEncryptionKey) || !errors.Is(checkErr, persistence.ErrWrongEncryptionKey) {
				t.Fatalf("%s: %v, %v", start.name, unlockErr, checkErr)
			}
			continue
		}
		plain, err := db.Decrypt("test", "row", encrypted)
		if err = errors.Join(err, unlockErr, checkErr); err != nil || location != start.want || string(plain) != "secret" {
			t.Fatalf("%s: key in %s, %q, %v", start.name, location, plain, err)
		}
		if _, err := db.CheckEncryptionKeys(t.Context(), keys{}); (err == nil) != (location == persistence.KeyInDatabase) {
			t.Errorf("%s: with the database alone: %v", start.name, err)
		}
	}
}

func TestEncryptionOfEarlierWebhookSecrets(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	id := protocol.NewID[protocol.WebhookID]()
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'Nest')`, id)
	run(t, db, `INSERT INTO channel (id, community_id, name, type) VALUES ($1, $1, 'general', 'TEXT')`, id)
	run(t, db, `INSERT INTO webhook (id, channel_id, name, style, token_hash, signing_secret) VALUES ($1, $1, 'CI', 'DISCORD', '', 's3cret')`, id)
	unlockAndEncrypt(t, db, persistence.EncryptionKeys{})
	run(t, db, `DELETE FROM webhook WHERE signing_secret IS NOT NULL`)
	hook, err := db.Webhook(t.Context(), id)
	if err != nil || !hook.HasSecret {
		t.Fatalf("%+v, %v", hook, err)
	}
	if secret, err := db.WebhookSecret(&hook); secret != "s3cret" {
		t.Errorf("%q, %v", secret, err)
	}
}
