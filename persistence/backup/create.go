package backup

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"sync"
	"time"

	"filippo.io/age"
	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
)

// Source is what Create reads.
type Source struct {
	DB       *persistence.DB
	Blobs    *blob.Store
	Release  string // version of this program
	Progress Progress

	AllowedMissing int64  // how many files the operator knows to be lost; see Summary.CheckMissing
	EncryptionKey  string // see Manifest.EncryptionKey

	Recipients []age.Recipient // the public keys to which the backup is encrypted; empty: no encryption

	SnapshotTimeout time.Duration // how long a slow output may hold up vacuum and migrations; 0: no limit

	pool          *pool // nil: the files go into the archive
	withholdsKeys bool  // for a download
	omitsBucket   bool  // see Manifest.FilesInBucket
}

// Summary counts what is in an archive.
type Summary struct {
	Manifest
	Missing int64 // files that the storage did not have; missing/ lists them
	Lost    int64 // files that were backed up, but are now damaged or missing in the pool

	// A scheduled backup rereads a share of the files that earlier ones have stored.
	Checked  int64
	Repaired int64 // were damaged, and have been copied again
	Damaged  int64 // could not be repaired

	// UnknownTables are not part of the schema, so Restore omits them. Restore and Verify set this field.
	UnknownTables []string
	// NeedsClaim means that Restore has found files in the storage, which therefore stays another database's.
	NeedsClaim bool
	// NeedsEncryptionKey means that the operator's own key protects the secrets in the rows. Restore and Verify set this field.
	NeedsEncryptionKey bool
	// LacksAccessKeys means that the rows lack the keys that sign access tokens and admit nodes. Restore and Verify set this field.
	LacksAccessKeys bool
}

// copySettings are the settings of a transaction that copies rows. The text of a value depends on the first four, and
// the operator may have changed their defaults. The timeouts of 0 let the transaction last as long as it needs.
const copySettings = `
	SET LOCAL datestyle = 'ISO, YMD'; SET LOCAL intervalstyle = 'postgres';
	SET LOCAL bytea_output = 'hex'; SET LOCAL extra_float_digits = 1;
	SET LOCAL statement_timeout = 0; SET LOCAL lock_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0`

type creator struct {
	Source
	conn      *pgx.Conn
	fileBytes int64 // size of all files together, according to the database

	mu      sync.Mutex // guards the following and the pool's list while addFiles runs
	archive *writer
	summary *Summary
	failure error // has left an entry incomplete, so the archive takes no other file
}

// Create writes an archive. Servers may run at the same time. If too many files are missing, it returns a
// *MissingFilesError. After any error, the output is an archive that Check refuses.
func Create(ctx context.Context, source Source, output io.Writer) (*Summary, error) {
	pooled, err := source.DB.Pool().Acquire(ctx)
	if err != nil {
		return nil, persistence.OneLine(fmt.Errorf("connect to the database: %w", err))
	}
	conn := pooled.Hijack() // takes the connection out of the pool
	defer func() { _ = conn.Close(context.WithoutCancel(ctx)) }()
	if err := persistence.KeepDeletedFiles(ctx, conn); err != nil { // lasts until conn is closed
		return nil, persistence.OneLine(fmt.Errorf("keep deleted files: %w", err))
	}
	now := time.Now().UTC().Truncate(time.Second)
	summary := &Summary{Format: selfContainedFormat, Release: cmp.Or(source.Release, "dev"), Created: now}
	summary.EncryptionKey = source.EncryptionKey
	if source.pool != nil {
		summary.Format = pooledFormat
		if source.pool.keyID != "" {
			summary.ChecksumKey = source.pool.checksumKey
		}
	}
	c := &creator{Source: source, conn: conn, summary: summary}
	snapshot := pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly}
	err = pgx.BeginTxFunc(ctx, conn, snapshot, func(tx pgx.Tx) error { return c.addDatabase(ctx, tx, output) })
	if err != nil {
		return nil, persistence.OneLine(fmt.Errorf("back up the database: %w", err))
	}
	if err := c.addFiles(ctx); err != nil {
		return nil, err
	}
	return summary, c.archive.close()
}

// addDatabase begins the archive with the manifest and the rows of all tables, and makes the list of files for addFiles.
func (c *creator) addDatabase(ctx context.Context, tx pgx.Tx, output io.Writer) error {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(c.SnapshotTimeout, math.MaxInt64))
	defer cancel()
	if _, err := tx.Exec(ctx, copySettings); err != nil {
		return err
	}
	if err := c.describeTables(ctx, tx, &c.summary.Manifest); err != nil {
		return err
	}
	if err := tx.QueryRow(ctx, selectRestoration).Scan(&c.summary.Restoration); err != nil {
		return err
	}
	if err := c.listFiles(ctx, tx); err != nil {
		return err
	}
	if err := c.beginArchive(ctx, tx, output); err != nil {
		return err
	}
	progress := &counter{report: c.Progress, step: stepRows}
	for _, t := range c.summary.Tables {
		progress.total += t.Rows
	}
	for _, t := range c.summary.Tables {
		// parts divides the rows into the archive entries 000001.copy, 000002.copy and so on.
		parts := &partWriter{folder: databaseFolder + t.Name + "/", suffix: ".copy", store: c.archive.add}
		_, err := tx.Conn().PgConn().CopyTo(ctx, &rowCounter{Writer: parts, rows: progress}, t.copySQL("TO STDOUT"))
		if err == nil {
			err = parts.flush()
		}
		if err != nil {
			return fmt.Errorf("copy table %s: %w", t.Name, err)
		}
	}
	return nil
}

func (c *creator) beginArchive(ctx context.Context, tx pgx.Tx, output io.Writer) (err error) {
	recipients := c.Recipients
	if len(recipients) > 0 && c.pool == nil {
		if recipients, err = withLabel(ctx, tx, &c.summary.Manifest, recipients); err != nil {
			return err
		}
	}
	if c.archive, err = newWriter(output, recipients, c.summary.Created); err != nil {
		return err
	}
	text, err := json.MarshalIndent(c.summary.Manifest, "", " ")
	if err != nil {
		return err
	}
	return c.archive.add(manifestName, int64(len(text)), bytes.NewReader(text))
}

// rowCounter counts each Write as one row, because Postgres sends each row in one piece.
type rowCounter struct {
	io.Writer
	rows *counter
}

func (w *rowCounter) Write(p []byte) (int, error) {
	w.rows.add(1)
	return w.Writer.Write(p)
}

// describeTables stores in m the version of the schema, and the tables with their numbers of rows.
func (c *creator) describeTables(ctx context.Context, tx pgx.Tx, m *Manifest) (err error) {
	if m.Schema, err = schemaVersion(ctx, tx); err != nil {
		return err
	}
	if m.Schema == 0 { // no migration has run
		return errors.New("there are no data of Rookery in this database")
	}
	if m.Tables, err = listTables(ctx, tx); err != nil {
		return err
	}
	for i := range m.Tables {
		t := &m.Tables[i]
		c.withholding().applyTo(t)
		if err := tx.QueryRow(ctx, `SELECT count(*) FROM `+t.quoted()+t.where).Scan(&t.Rows); err != nil {
			return err
		}
	}
	return nil
}
