package persistence

import "context"

// BackupKeysSetting is the name of the setting with the public keys to which backups are encrypted.
const BackupKeysSetting = "backup-encrypt-to"

const backupKeys = `coalesce((SELECT value::json ->> '` + BackupKeysSetting + `' FROM instance_secret WHERE name = 'backup-settings'), '')`

// The settings are a row of instance_secret, so that they reach every node, and a restored server.
var (
	mergeBackupSettings = query(`
		INSERT INTO instance_secret AS s (name, value) SELECT 'backup-settings', $1::jsonb::text WHERE $1::jsonb <> '{}'
		ON CONFLICT (name) DO UPDATE SET value = (s.value::jsonb || excluded.value::jsonb)::text`)
	selectBackupSettings = query(`SELECT coalesce((SELECT value FROM instance_secret WHERE name = 'backup-settings'), '{}')::json`)
	selectBackupKeys     = query(`SELECT ` + backupKeys)
)

// RememberBackupSettings stores the given values by their setting's name, and returns the last value of each that was ever given.
func (db *DB) RememberBackupSettings(ctx context.Context, given map[string]string) (map[string]string, error) {
	if err := db.exec(ctx, "store the backup settings", mergeBackupSettings, given); err != nil {
		return nil, err
	}
	return readValueOrZero[map[string]string](ctx, db, "read the backup settings", selectBackupSettings)
}

// BackupKeys returns the last BackupKeysSetting that any node was started with, or "". It works with a database of any release,
// and with one that is empty or read-only.
func (db *DB) BackupKeys(ctx context.Context) (keys string, err error) {
	if err = db.pool.QueryRow(ctx, selectBackupKeys).Scan(&keys); IsUndefinedTable(err) {
		return "", nil
	}
	return keys, TranslateError(err, "read the public keys for backups")
}
