package backup_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// downloadedSecrets says why the columns that look like secrets give the holder of a download no access to the server.
var downloadedSecrets = map[string][]string{
	"a hash of a long random value": {
		"bot.token_hash", "calendar_feed.secret_hash", "desktop_code.code_hash", "desktop_code.challenge", "interaction.token_hash",
		"login_challenge.key_hash", "password_reset.token_hash", "placeholder_claim.token_hash", "refresh_token.request_hash",
		"two_factor.backup_codes", "webhook.token_hash",
	},
	"a slow hash":                      {"app_user.password_hash"},
	"its dangerous rows are withheld":  {"refresh_token.token_hash", "push_subscription.keys", "push_subscription.endpoint"},
	"useless without withheld rows":    {"instance_settings.vapid_private_key", "webhook.token_salt"},
	"useless without the password":     {"two_factor.encrypted_secret"},
	"useless without a hashed token":   {"login_challenge.state", "webhook.encrypted_secret", "webhook.signing_secret"},
	"for another service":              {"email_settings.encrypted_password", "sso_provider.encrypted_client_secret"},
	"owners see it without a download": {"instance_invite.code", "member_join.invite_code"},
	"a public key":                     {"instance_settings.vapid_public_key", "passkey.credential", "passkey.credential_id"},
	"no secret": {
		"deleted_account.username_hash", "deleted_nonce.hash", "instance_settings.icon", "notification_event.added", "search_shard.data",
		"sticker.keywords",
	},
}

func TestDownloadHasNoKeys(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, to := newInstance(t, pgtest.New(t)), newInstance(t, pgtest.New(t))
	from.fill(1)
	from.exec(`INSERT INTO instance_secret (name, value) SELECT n, n FROM unnest($1::text[]) AS n`, []string{
		"shared/jwt-refresh", "shared/cluster", "shared/voice", "tls/key", "imported-refresh-key/1", "a future secret",
	})
	from.must(from.db.RememberSettings(t.Context(), map[string]string{persistence.BackupKeysSetting: "age1"}, map[string]string{}))
	from.exec(`INSERT INTO email_summary (user_id) VALUES ($1)`, ada)
	from.exec(`INSERT INTO refresh_token (id, user_id, family_id, token_hash, expires_at, has_nonce)
		SELECT gen_random_uuid(), $1, $1, sha256(n::text::bytea), now(), n FROM unnest('{t,f}'::bool[]) AS n`, ada)
	from.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES ($1, $1, 'https://push.test', '{}')`, ada)
	file, err := os.Create(filepath.Join(t.TempDir(), "download"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	scheduler := backup.NewScheduler(backup.Plan{}, backup.Source{DB: from.db, Blobs: from.blobs}, nil)
	if err := scheduler.Download(t.Context(), file); err != nil {
		t.Fatal(err)
	}
	to.mustRestore(file.Name())
	expectSame(t, "restored secrets", to.texts(`
		SELECT name FROM instance_secret WHERE name NOT IN ('clock', 'restoration', 'encryption')
		UNION ALL SELECT 'has nonce: ' || has_nonce FROM refresh_token UNION ALL SELECT 'summary' FROM email_summary
		UNION ALL SELECT 'subscription' FROM push_subscription ORDER BY 1`),
		[]string{"backup-settings", "has nonce: true", "shared/jwt-refresh", "summary"})

	archive, err := backup.Open(file.Name(), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	suspects := from.texts(`SELECT table_name || '.' || column_name FROM information_schema.columns
		WHERE table_schema = 'public' AND udt_name !~ 'bool|int|timestamp' AND (udt_name ~ 'bytea'
			OR column_name ~ 'secret|token|key|code|hash|salt|seed|password|credential|ticket|challenge|signature|endpoint')`)
	var downloaded []string
	for _, table := range archive.Tables {
		for _, column := range table.Columns {
			if name := table.Name + "." + column; slices.Contains(suspects, name) {
				downloaded = append(downloaded, name)
			}
		}
	}
	for reason, columns := range downloadedSecrets {
		for _, column := range columns {
			if !slices.Contains(downloaded, column) {
				t.Errorf("%s (%s) is no longer in downloads", column, reason)
			}
		}
		downloaded = slices.DeleteFunc(downloaded, func(name string) bool { return slices.Contains(columns, name) })
	}
	if len(downloaded) > 0 {
		t.Errorf("downloads have %v: withhold them in withholding.go and replace them in ReplaceKeys, or say why they can stay", downloaded)
	}
}

// TestEarlierDownloads upgrades a database of release 1.0.0, whose downloads have the keys.
func TestEarlierDownloads(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const owner, demoted = "00000000-0000-4000-8000-000000000001", "00000000-0000-4000-8000-000000000002"
	i := newInstance(t, pgtest.Empty(t))
	if err := i.db.MigrateTo(t.Context(), 157); err != nil {
		t.Fatal(err)
	}
	i.exec(`INSERT INTO app_user (id, username, password_hash, role) VALUES ($1, 'a', '', 'OWNER'), ($2, 'b', '', 'USER')`, owner, demoted)
	i.exec(`INSERT INTO audit_entry (id, kind, source, actor_id) SELECT id, 'backup.download', 'USER', id FROM app_user`)
	i.exec(`INSERT INTO backup_run (kind, name, is_running, files, missing_files, started_at)
		VALUES ('DOWNLOAD', '', false, 0, 0, now()), ('DOWNLOAD', '', false, 0, 0, '2001-01-01')`)
	if err := i.db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	holders := i.texts(`SELECT coalesce(user_id::text, 'unknown') FROM key_holder ORDER BY user_id`)
	expectSame(t, "holders", holders, []string{owner, demoted, "unknown"})
	for _, step := range []struct {
		sql       string
		isExposed bool
	}{
		{`DELETE FROM key_holder WHERE user_id = '` + demoted + `'`, true},
		{`DELETE FROM key_holder WHERE user_id IS NULL`, false},
		{`UPDATE app_user SET role = 'USER'`, true},
		{`UPDATE app_user SET role = 'OWNER', banned = true`, true},
		{`DELETE FROM app_user`, true},
	} {
		i.exec(step.sql)
		if state, err := i.db.KeyState(t.Context()); err != nil || state.IsExposed != step.isExposed {
			t.Errorf("after %s: %+v, %v", step.sql, state, err)
		}
	}
}
