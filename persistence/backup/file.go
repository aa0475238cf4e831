package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
)

// readAhead is how many bytes of a file are read while it waits for its turn in the archive.
const readAhead = 1 << 20

// storedFile is what the database knows of a file.
type storedFile struct {
	StorageType, Path string
	Size              int64  // 0: not known
	Checksum          string // SHA-256 in hexadecimal digits; empty: not known
}

// selectFiles returns the uploaded files and thumbnails that the database names, each path once. Smaller versions of
// pictures are not among them: the server makes them on demand.
func (c *creator) selectFiles() string {
	return `SELECT storage_type, path, max(size) AS size, max(checksum) AS checksum FROM (
		SELECT storage_type, storage_path AS path, size, checksum FROM file WHERE (` + c.keptFiles() + `)
		UNION ALL
		SELECT storage_type, thumbnail_path, 0, '' FROM file WHERE (` + c.keptFiles() + `) AND thumbnail_path <> ''
		` + c.quarantinedFiles() + `
	) AS stored GROUP BY storage_type, path ORDER BY storage_type, path`
}

const fetchFiles = `FETCH 1000 FROM backup_file`

// keptFiles returns the condition for the files whose bytes are kept. A database that is not upgraded yet lacks some tables.
func (c *creator) keptFiles() string {
	kept := `deleted_at IS NULL`
	keepers := map[string]string{"report_file": `id IN (SELECT file_id FROM report_file)`, "trash_item": persistence.IsFileInTrash}
	for table, keeps := range keepers {
		if c.hasTable(table) {
			kept += ` OR ` + keeps
		}
	}
	return kept
}

// quarantinedFiles returns the part of selectFiles for the quarantine, which outlasts the rows of its files.
func (c *creator) quarantinedFiles() string {
	if !c.hasTable("quarantine_copy") {
		return ""
	}
	return `UNION ALL SELECT storage_type, storage_path, size, '' FROM quarantine_copy`
}

func (c *creator) hasTable(name string) bool {
	return slices.ContainsFunc(c.summary.Tables, func(t Table) bool { return t.Name == name })
}

func (c *creator) omits(storageType string) bool {
	return c.omitsBucket && storageType == c.Blobs.NewFileStorageType()
}

// listFiles adds up the number and size of the files, and opens the cursor from which addFiles reads their paths.
func (c *creator) listFiles(ctx context.Context, tx pgx.Tx) error {
	var storageType string
	var count, size int64
	countFiles := `SELECT storage_type, count(*), sum(size)::bigint FROM (` + c.selectFiles() + `) AS f GROUP BY storage_type`
	rows, _ := tx.Query(ctx, countFiles) // ForEachRow returns the error
	_, err := pgx.ForEachRow(rows, []any{&storageType, &count, &size}, func() error {
		if !slices.Contains(c.Blobs.StorageTypes(), storageType) {
			return fmt.Errorf("some files are in a storage of type %s: give its --blob-url", storageType)
		}
		if c.omits(storageType) {
			c.summary.FilesInBucket = count
			return nil
		}
		c.summary.Files += count
		c.fileBytes += size
		return nil
	})
	if err != nil {
		return err
	}
	// The list of files may be too long for the memory of this process, and copying the files takes longer than a
	// transaction should. So Postgres keeps the list after the transaction (WITH HOLD), until the connection ends.
	_, err = tx.Exec(ctx, `DECLARE backup_file CURSOR WITH HOLD FOR `+c.selectFiles())
	return err
}

// addFiles reads the files that listFiles has found, many at a time. It lists those that the storage lacks in missing/.
func (c *creator) addFiles(ctx context.Context) error {
	copied := &counter{ctx: ctx, report: c.Progress, step: stepFiles, total: c.fileBytes} // reports the bytes written to it
	missing := &partWriter{folder: missingFolder, suffix: ".txt", store: c.archive.add}   // writes missing/000001.txt and so on
	add := func(ctx context.Context, f storedFile) error {
		err := whileBusy(ctx, func() error { return c.addFile(ctx, f, copied) })
		if errors.Is(err, blob.ErrNotFound) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.summary.Missing++
			_, err = fmt.Fprintf(missing, "%s: the storage %s does not have it\n", f.Path, f.StorageType)
		}
		if err != nil {
			return fmt.Errorf("back up file %s: %w", f.Path, err)
		}
		return nil
	}
	err := runTransfers(ctx, func(ctx context.Context, t *transfers) error {
		return c.eachStoredFile(ctx, func(f storedFile) error { return t.start(f.Size, func() error { return add(ctx, f) }) })
	})
	if err := cmp.Or(err, c.summary.CheckMissing(c.AllowedMissing)); err != nil {
		return err
	}
	return missing.flush()
}

func (c *creator) eachStoredFile(ctx context.Context, use func(storedFile) error) error {
	for {
		rows, _ := c.conn.Query(ctx, fetchFiles) // CollectRows returns the error
		files, err := pgx.CollectRows(rows, pgx.RowToStructByPos[storedFile])
		if err != nil {
			return persistence.OneLine(fmt.Errorf("read the list of files: %w", err))
		}
		if len(files) == 0 {
			return nil
		}
		for _, f := range files {
			if c.omits(f.StorageType) {
				continue
			}
			if err := use(f); err != nil {
				return err
			}
		}
	}
}

// addFile writes a file. It returns blob.ErrNotFound if the storage does not have it.
func (c *creator) addFile(ctx context.Context, f storedFile, copied *counter) error {
	if c.pool != nil {
		return c.addToPool(ctx, f)
	}
	content, err := c.Blobs.OpenWhole(ctx, f.StorageType, f.Path)
	if err != nil {
		return err
	}
	defer content.Close()
	start := make([]byte, min(content.Size(), readAhead))
	if _, err := io.ReadFull(content, start); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.summary.CheckMissing(c.AllowedMissing) != nil { // the backup has failed, and only counts the missing files
		return nil
	}
	if c.failure == nil {
		whole := io.MultiReader(bytes.NewReader(start), content)
		c.failure = c.archive.add(filesFolder+f.Path, content.Size(), io.TeeReader(whole, copied))
	}
	return c.failure
}

func (c *creator) addToPool(ctx context.Context, original storedFile) error {
	f, err := c.pool.add(ctx, original)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	_, err = fmt.Fprintln(c.pool.list, c.pool.line(f))
	return err
}
