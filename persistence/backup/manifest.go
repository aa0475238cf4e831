package backup

import (
	"archive/tar"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
)

// The formats of archives.
const (
	selfContainedFormat = 1
	pooledFormat        = 2 // the files are in the pool of a series
)

// Names of entries, or the folders that they are in.
const (
	manifestName    = "manifest.json"
	databaseFolder  = "database/"
	filesFolder     = "files/"
	missingFolder   = "missing/"
	checksumsFolder = "checksums/"
)

// Manifest describes an archive. It is the first entry.
type Manifest struct {
	Format  int       `json:"format"`
	Release string    `json:"rookery"` // of the program that wrote the archive
	Schema  int64     `json:"schema"`  // version of the newest migration that the database had
	Created time.Time `json:"created"`
	Tables  []Table   `json:"tables"`
	Files   int64     `json:"files"` // how many files the database names, even if the storage lacks some
	// FilesInBucket are further files, which a backup omits if it's stored in their own bucket by default. A copy would double the bill.
	FilesInBucket int64 `json:"filesInBucket,omitempty"`

	Restoration Restoration `json:"restoration,omitzero"` // of the server that was backed up

	// EncryptionKey is the content of the server's key file, without which the secrets in the rows can't be read.
	EncryptionKey string `json:"encryptionKey,omitempty"`
	// ChecksumKey uncovers the checksums in the list of files, if this is an encrypted scheduled backup.
	ChecksumKey string `json:"checksumKey,omitempty"`
}

// Table describes a table in an archive.
type Table struct {
	Name    string   `json:"name"`
	Columns []string `json:"columns"`
	Rows    int64    `json:"rows"`

	where string // the clause that selects the rows to back up; empty: all
}

// Rows returns the number of rows of a table.
func (m *Manifest) Rows(table string) int64 {
	for _, t := range m.Tables {
		if t.Name == table {
			return t.Rows
		}
	}
	return 0
}

// IsScheduled reports whether a server has stored the backup in its destination, on schedule or on request.
func (m *Manifest) IsScheduled() bool { return m.Format == pooledFormat }

// Users returns the number of users.
func (m *Manifest) Users() int64 { return m.Rows(userTable) }

func readManifest(archive io.Reader) (m Manifest, err error) {
	const maxManifest = 4 << 20 // bytes; a manifest needs about one line per database column
	plain, err := decompress(archive)
	if err != nil {
		return m, err
	}
	defer plain.Close()
	entries := tar.NewReader(plain)
	first, err := entries.Next()
	if err != nil {
		return m, err
	}
	if first.Name != manifestName {
		return m, errors.New("the first entry is not " + manifestName)
	}
	if err := json.NewDecoder(io.LimitReader(entries, maxManifest)).Decode(&m); err != nil {
		return m, fmt.Errorf("read manifest: %w", err)
	}
	if m.Format < 1 {
		return m, errors.New("read manifest: it has no format")
	}
	return m, nil
}

// omittedTables are not backed up. Neither is the job queue, whose tables are in another Postgres schema: the queue
// schedules its work again after a restore, and nobody wants old push notifications.
var omittedTables = []string{
	"schema_migration",                                                           // the migrations write it
	"voice_room", "voice_member", "voice_hand", "voice_ticket", "egress_session", // calls and recordings end with their server
	"cluster_node", "cluster_version", "server_registration", "commit_stamp", // nodes write them when they start
	"upload", "upload_part", // parts are not backed up, so clients begin again
	"import_task",                 // an import needs the file that was uploaded for it, which is not backed up
	"outgoing_email",              // a restore must not revive links that have been used since
	"storage_claim",               // a restored copy must not delete the files of the original
	"backup_series", "backup_run", // or its backups
}

// selectTables returns the ordinary tables (relkind 'r') with their columns. It omits the tables in the list $1, tables
// that belong to extensions (deptype 'e'), system columns (attnum < 0), dropped columns and generated columns.
const selectTables = `
	SELECT c.relname::text, array_agg(a.attname::text ORDER BY a.attnum)
	FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
	WHERE a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
		AND c.relnamespace = current_schema()::regnamespace AND c.relkind = 'r' AND c.relname <> ALL ($1)
		AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
	GROUP BY c.relname ORDER BY c.relname`

func listTables(ctx context.Context, tx pgx.Tx) ([]Table, error) {
	rows, _ := tx.Query(ctx, selectTables, omittedTables) // CollectRows returns the error
	return pgx.CollectRows(rows, func(row pgx.CollectableRow) (t Table, err error) {
		err = row.Scan(&t.Name, &t.Columns)
		return t, err
	})
}

// schemaVersion returns the version of the newest migration, or 0 if there is no schema.
func schemaVersion(ctx context.Context, tx pgx.Tx) (version int64, err error) {
	exists := false
	if err := tx.QueryRow(ctx, `SELECT to_regclass('schema_migration') IS NOT NULL`).Scan(&exists); err != nil || !exists {
		return 0, err
	}
	err = tx.QueryRow(ctx, `SELECT coalesce(max(version_id), 0) FROM schema_migration WHERE is_applied`).Scan(&version)
	return version, err
}

func (t *Table) quoted() string { return pgx.Identifier{t.Name}.Sanitize() }

// copySQL returns a COPY of all columns of the table, in the order in which the archive has them. direction is
// "TO STDOUT" or "FROM STDIN".
func (t *Table) copySQL(direction string) string {
	columns := make([]string, len(t.Columns))
	for i, c := range t.Columns {
		columns[i] = pgx.Identifier{c}.Sanitize()
	}
	if t.where != "" {
		return "COPY (SELECT " + strings.Join(columns, ", ") + " FROM " + t.quoted() + t.where + ") " + direction
	}
	return "COPY " + t.quoted() + " (" + strings.Join(columns, ", ") + ") " + direction
}
