package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
)

// StorageClaim says which database owns a storage of files. Storages keep it as JSON.
type StorageClaim struct {
	// Database is a random ID and two OIDs. Standbys and pg_upgrade keep the OIDs; dumps and CREATE DATABASE don't.
	Database string `json:"database"`
	// Address and StartedAt are those of Postgres. Both change with a failover, and with a physical copy beside the original.
	Address   string    `json:"address"`
	StartedAt time.Time `json:"startedAt"`
	RenewedAt time.Time `json:"renewedAt"`
}

// OwnClaim is what this database knows about its claim to a storage. Database is empty if it has none.
type OwnClaim struct {
	StorageClaim
	Now time.Time // by the clock of Postgres
	// MayAdopt is false for a database that was restored or created beside another one's files.
	MayAdopt bool
}

const (
	claimColumns = `
		coalesce(c.id || '/' || c.tableoid || '/' || (SELECT oid FROM pg_database WHERE datname = current_database()), ''),
		concat(host(inet_server_addr()), ':', current_setting('port')), pg_postmaster_start_time(), coalesce(c.renewed_at, now())`

	// noAdoption is a row of instance_secret, because a restore writes it into the schema of any release.
	noAdoption = `'no-storage-adoption'`
)

var (
	selectOwnClaim = query(`
		SELECT ` + claimColumns + `, now(), NOT EXISTS (SELECT FROM instance_secret WHERE name = ` + noAdoption + `)
		FROM (SELECT) AS one LEFT JOIN storage_claim c ON c.storage_type = $1`)
	renewStorageClaim = query(`
		INSERT INTO storage_claim AS c (storage_type) VALUES ($1) ON CONFLICT (storage_type) DO UPDATE SET renewed_at = now()
		RETURNING ` + claimColumns)
	replaceStorageClaims = query(`UPDATE storage_claim SET id = DEFAULT`)

	forbidAdoption = query(`INSERT INTO instance_secret (name, value) VALUES (` + noAdoption + `, '') ON CONFLICT DO NOTHING`)
	allowAdoption  = query(`DELETE FROM instance_secret WHERE name = ` + noAdoption)

	selectHasFilesIn  = query(`SELECT EXISTS (SELECT FROM file WHERE storage_type = $1)`)
	updateKeptOrphans = query(`UPDATE storage_claim SET kept_orphans = $2 WHERE storage_type = $1`)
	selectKeptOrphans = query(`SELECT coalesce(sum(kept_orphans), 0) FROM storage_claim WHERE storage_type = ANY ($1)`)
)

// OwnClaim returns this database's claim to its storage of a type.
func (db *DB) OwnClaim(ctx context.Context, storageType string) (OwnClaim, error) {
	return readRowOrZero(ctx, db, "read storage claim", pgx.RowToStructByPos[OwnClaim], selectOwnClaim, storageType)
}

// RenewStorageClaim creates or renews a claim. The caller writes it to the storage.
func (db *DB) RenewStorageClaim(ctx context.Context, storageType string) (StorageClaim, error) {
	return readRowOrZero(ctx, db, "renew storage claim", pgx.RowToStructByPos[StorageClaim], renewStorageClaim, storageType)
}

// ReplaceStorageClaims gives the claims new IDs, which no copy of this database has.
func (db *DB) ReplaceStorageClaims(ctx context.Context) error {
	return db.exec(ctx, "replace storage claims", replaceStorageClaims)
}

// SetMayAdopt sets OwnClaim.MayAdopt.
func SetMayAdopt(ctx context.Context, tx pgx.Tx, mayAdopt bool) error {
	statement := forbidAdoption
	if mayAdopt {
		statement = allowAdoption
	}
	_, err := tx.Exec(ctx, statement)
	return err
}

// HasFilesIn reports whether a file is in the storage of a type. It may read all files.
func (db *DB) HasFilesIn(ctx context.Context, storageType string) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for files", selectHasFilesIn, storageType)
}

// SetKeptOrphans records how many files without a row a sweep has left in a storage.
func (db *DB) SetKeptOrphans(ctx context.Context, storageType string, count int) error {
	return db.exec(ctx, "record kept orphans", updateKeptOrphans, storageType, count)
}

// KeptOrphans adds up what SetKeptOrphans has recorded.
func (db *DB) KeptOrphans(ctx context.Context, storageTypes []string) (int, error) {
	return readValueOrZero[int](ctx, db, "count kept orphans", selectKeptOrphans, storageTypes)
}
