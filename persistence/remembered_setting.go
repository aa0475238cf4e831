package persistence

import "context"

// BackupKeysSetting is the name of the setting with the public keys to which backups are encrypted.
const BackupKeysSetting = "backup-encrypt-to"

const backupKeys = `coalesce((SELECT value::json ->> '` + BackupKeysSetting + `' FROM instance_secret WHERE name = 'backup-settings'), '')`

// The settings are a row of instance_secret, so that they reach every node, and a restored server.
var (
	mergeRememberedSettings = query(`
		INSERT INTO instance_secret AS s (name, value) VALUES ('backup-settings', ($2::jsonb || $1::jsonb)::text)
		ON CONFLICT (name) DO UPDATE SET value = ($2::jsonb || s.value::jsonb || $1::jsonb)::text`)
	selectRememberedSettings = query(`SELECT coalesce((SELECT value FROM instance_secret WHERE name = 'backup-settings'), '{}')::json`)
)

// RememberSettings stores the values that the operator has given, by their setting's name. A value in assumed is stored only
// if its setting has none yet. Neither map may be nil or have a secret, because owners can download the values.
func (db *DB) RememberSettings(ctx context.Context, given, assumed map[string]string) error {
	return db.exec(ctx, "remember the settings", mergeRememberedSettings, given, assumed)
}

// RememberedSettings returns what any node has stored with RememberSettings. It works with a database of any release, and with
// one that is empty or read-only.
func (db *DB) RememberedSettings(ctx context.Context) (values map[string]string, err error) {
	if err = db.pool.QueryRow(ctx, selectRememberedSettings).Scan(&values); IsUndefinedTable(err) {
		return values, nil
	}
	return values, TranslateError(err, "read the settings of earlier starts")
}

// BackupKeys returns the last BackupKeysSetting that any node was started with, or "".
func (db *DB) BackupKeys(ctx context.Context) (string, error) {
	values, err := db.RememberedSettings(ctx)
	return values[BackupKeysSetting], err
}
