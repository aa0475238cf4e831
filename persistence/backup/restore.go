package backup

import (
	"context"
	"crypto/rand"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
)

// Restore fills a database that is empty, or that a server has started with but no one has used. It stores the files in
// blobs. It refuses a damaged archive and a database with data before it changes anything. After any other error, the
// database has nothing of the archive, and another Restore continues with the files that are stored. One such error is
// ErrLostFiles. No server may be running with the database.
func (a *Archive) Restore(ctx context.Context, db *persistence.DB, blobs *blob.Store) error {
	if err := RequireUnused(ctx, db); err != nil { // before anything changes the schema
		return err
	}
	db.Pool().Reset() // the next steps can take hours, and a proxy may drop idle connections without a word
	if err := a.CheckArchive(ctx); err != nil {
		return err
	}
	if err := blobs.CheckAccess(ctx); err != nil {
		return err
	}
	storage, err := blobs.NewRestorer(ctx)
	if err != nil {
		return err
	}
	if hasNoUploads := storage.WasEmpty || blobs.NewFileDir() != ""; hasNoUploads && a.FilesInBucket > a.AllowedLost {
		return fmt.Errorf("the database was not restored, because the backup lacks the uploads in the server's bucket: "+
			"restore with its --blob-url, or add --allow-missing %d", a.FilesInBucket)
	}
	a.NeedsClaim = !storage.WasEmpty && !a.Options.IsCopy
	if err := a.restoreFiles(ctx, storage); err != nil {
		return err
	}
	if a.RequireStopped != nil { // no lock has kept a server from starting in the meantime
		if err := a.RequireStopped(ctx); err != nil {
			return err
		}
	}
	beforeCommit := func(tx pgx.Tx) error {
		if err := a.Options.Apply(ctx, tx); err != nil {
			return err
		}
		if err := persistence.RestoreKeyFile(ctx, tx, a.EncryptionKey); err != nil {
			return err
		}
		if err := persistence.PauseDeletionAfterRestore(ctx, tx); err != nil {
			return err
		}
		if err := persistence.SetMayAdopt(ctx, tx, storage.WasEmpty); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, upsertRestoration, Restoration{ID: rand.Text(), From: a.Created}); err != nil {
			return err
		}
		// The old server may have had another kind of storage. NewFileStorageType is the kind in which this one stores files.
		for _, t := range a.Tables {
			if t.Name != "file" && t.Name != "quarantine_copy" {
				continue
			}
			update := `UPDATE ` + t.Name + ` SET storage_type = $1 WHERE storage_type <> $1`
			if _, err := tx.Exec(ctx, update, blobs.NewFileStorageType()); err != nil {
				return err
			}
		}
		// The old server may have kept raising the epochs after the backup. Skip far ahead, so that none is reused.
		_, err := tx.Exec(ctx, `UPDATE actor_lease SET epoch = epoch + 1000000`)
		return err
	}
	if err := a.load(ctx, db, beforeCommit); err != nil || !storage.WasEmpty {
		return err
	}
	return blobs.EndRestore(ctx)
}

// checkRelease returns an error if the format or the schema of the archive is newer than this release supports.
func (a *Archive) checkRelease() error {
	newestSchema := persistence.NewestSchema()
	if a.Format > pooledFormat || a.Schema > newestSchema {
		return fmt.Errorf("the archive is of a newer release: rookery %s wrote it with schema %d, and this one knows %d; "+
			"use the newest release that has run with that database", a.Release, a.Schema, newestSchema)
	}
	return nil
}

// inTx runs f in a transaction. It formats errors as a single line.
func inTx(ctx context.Context, db *persistence.DB, f func(pgx.Tx) error) error {
	err := db.InTx(ctx, f)
	if err != nil && ctx.Err() != nil {
		return ctx.Err() // err may only say that the connection was closed
	}
	return persistence.OneLine(err)
}
