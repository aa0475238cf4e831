package persistence

import "context"

// shortPrefix is followed by the name of a setting. The row has a fingerprint of the short secret that is in use, or is empty.
const shortPrefix = "short/"

var (
	selectSecretUse = query(`
		SELECT s.name IS NOT NULL, coalesce(s.value, ''), EXISTS (SELECT FROM app_user WHERE NOT placeholder),
			EXISTS (SELECT FROM import_run WHERE starts_with(origin, 'semaphore/') AND coalesce(finished_at, now()) > s.created_at)
		FROM (VALUES ($1::text)) AS wanted (name) LEFT JOIN instance_secret s ON s.name = wanted.name`)

	recordSecretUse = query(`
		INSERT INTO instance_secret AS s (name, value) VALUES ($1, $2)
		ON CONFLICT (name) DO UPDATE SET value = excluded.value, created_at = now() WHERE s.value = ''`)
)

// SecretUse is what the database knows about a secret of the operator. It never has the secret itself.
type SecretUse struct {
	IsRecorded  bool   // false for the data of 1.2.0 and earlier releases, and for a downloaded backup
	Fingerprint string // of the short secret in use; empty: none
	HasAccounts bool
	// HasNewImport is true if Semaphore Chat's data was imported after the record was last written.
	HasNewImport bool
}

// SecretUse reads the record of a setting.
func (db *DB) SecretUse(ctx context.Context, setting string) (SecretUse, error) {
	return readRowOrZero(ctx, db, "read the use of "+setting, scanStruct[SecretUse], selectSecretUse, shortPrefix+setting)
}

// RecordSecretUse stores SecretUse.Fingerprint. It never replaces one, so a start without the setting loses nothing.
func (db *DB) RecordSecretUse(ctx context.Context, setting, fingerprint string) error {
	return db.exec(ctx, "record the use of "+setting, recordSecretUse, shortPrefix+setting, fingerprint)
}
