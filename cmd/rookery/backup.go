package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
)

// storageFlags are the flags that say where a server stores its data.
var storageFlags = []string{"data", "database-url", "files", "blob-url"}

// backUp implements "rookery backup". The argument is a file, "-" for standard output, or "verify" and a file.
func backUp(ctx context.Context, cfg *config, command *cli.Command) error {
	args := command.Args()
	switch {
	case args.Len() == 2 && args.First() == "verify":
		return verifyBackup(ctx, cfg, command, args.Get(1))
	case args.Len() != 1 || args.First() == "verify":
		return fmt.Errorf("backup needs one file, or - for standard output, or verify and a file, %w", errUsage)
	}
	if !hasDatabase(cfg) { // neither --database-url nor an embedded Postgres in the data directory
		return fmt.Errorf("there is no database in %s: name the directory with --data, or the database with --database-url",
			cfg.data)
	}
	db, err := openOrCreateDatabase(ctx, cfg) // only opens: there is a database
	if err != nil {
		return err
	}
	defer db.close()
	blobs, err := persistence.OpenBlobs(ctx, cfg.blobConfig())
	if err != nil {
		return fmt.Errorf("open storage of files: %w", err)
	}
	defer func() { _ = blobs.Close() }()
	progress := newProgressLine(os.Stderr)
	defer progress.clear()
	create := func(to io.Writer) (*backup.Summary, error) {
		return backup.Create(ctx, backup.Source{DB: db.DB, Blobs: blobs, Release: version, Progress: progress.show}, to)
	}
	file := args.First()
	if file == "-" {
		summary, err := create(command.Root().Writer)
		if err != nil {
			return err
		}
		progress.clear()
		return printSummary(os.Stderr, "backed up", summary)
	}
	summary, err := createFile(file, create)
	if err != nil {
		return err
	}
	progress.clear()
	return printSummary(command.Root().Writer, "backed up to "+file, summary)
}

// createFile calls create to write an archive to a temporary file, and renames the file when it is complete. Only the
// system user who runs the command can read the file.
func createFile(name string, create func(io.Writer) (*backup.Summary, error)) (*backup.Summary, error) {
	file, err := os.CreateTemp(filepath.Dir(name), "."+filepath.Base(name)+".*.incomplete") // with mode 0600
	if err != nil {
		return nil, fmt.Errorf("create archive: %w", err)
	}
	defer func() {
		_ = file.Close()
		_ = os.Remove(file.Name()) // after the rename there is nothing to remove
	}()
	summary, err := create(file)
	if err != nil {
		return nil, err
	}
	if err := file.Sync(); err != nil {
		return nil, fmt.Errorf("write archive: %w", err)
	}
	if err := os.Rename(file.Name(), name); err != nil {
		return nil, fmt.Errorf("write archive: %w", err)
	}
	return summary, nil
}

// verifyBackup implements "rookery backup verify". It checks that the archive is undamaged, and then restores its rows
// into a temporary database as a test.
func verifyBackup(ctx context.Context, cfg *config, command *cli.Command, file string) error {
	progress := newProgressLine(os.Stderr)
	defer progress.clear()
	archive, err := backup.Open(file, progress.show)
	if err != nil {
		return err
	}
	defer archive.Close()
	if err := archive.Check(ctx); err != nil {
		return err
	}
	if !hasDatabase(cfg) { // the test restore needs a Postgres server: run the embedded one in a temporary directory
		if cfg.data, err = os.MkdirTemp("", "rookery-verify-*"); err != nil {
			return fmt.Errorf("make a temporary database: %w", err)
		}
		defer func() { _ = os.RemoveAll(cfg.data) }()
		if err := os.Chmod(cfg.data, 0o711); err != nil { // Postgres may run as another user
			return fmt.Errorf("make a temporary database: %w", err)
		}
	}
	db, err := openOrCreateDatabase(ctx, cfg)
	if err != nil {
		return err
	}
	defer db.close()
	if err := archive.Verify(ctx, db.url); err != nil {
		return err
	}
	progress.clear()
	return printSummary(command.Root().Writer, file+" is complete and can be restored", &archive.Summary)
}

// restore implements "rookery restore".
func restore(ctx context.Context, cfg *config, command *cli.Command) error {
	if command.Args().Len() != 1 {
		return fmt.Errorf("restore needs one file, %w", errUsage)
	}
	progress := newProgressLine(os.Stderr)
	defer progress.clear()
	file := command.Args().First()
	archive, err := backup.Open(file, progress.show)
	if err != nil {
		return err
	}
	defer archive.Close()
	if !hasDatabase(cfg) {
		// Restore checks the archive, too. Checking it here avoids creating a database for a damaged archive.
		if err := archive.Check(ctx); err != nil {
			return err
		}
		if err := makeDataDir(cfg.data); err != nil {
			return err
		}
	}
	db, err := openOrCreateDatabase(ctx, cfg)
	if err != nil {
		return err
	}
	defer db.close()
	blobs, err := persistence.OpenBlobs(ctx, cfg.blobConfig())
	if err != nil {
		return fmt.Errorf("open storage of files: %w", err)
	}
	defer func() { _ = blobs.Close() }()
	if err := archive.Restore(ctx, db.DB, blobs); err != nil {
		if ctx.Err() != nil {
			return errors.New("interrupted: the database is still empty, run the same command again")
		}
		return err
	}
	progress.clear()
	return printSummary(command.Root().Writer, "restored "+file, &archive.Summary)
}

// printSummary prints what an archive contains and what it lacks. The output begins with headline, such as "backed up".
func printSummary(out io.Writer, headline string, s *backup.Summary) error {
	archivedFiles := s.Files - s.Missing
	_, err := fmt.Fprintf(out, "%s: users %d, messages %d, files %d, as of %s\n",
		headline, s.Rows("app_user"), s.Rows("message"), archivedFiles, s.Created.Local().Format("2006-01-02 15:04:05 MST"))
	if s.Missing > 0 {
		fmt.Fprintf(out, "%d more files were already missing in the storage: missing/ in the archive lists them\n", s.Missing)
	}
	for _, table := range s.UnknownTables {
		fmt.Fprintf(out, "table %s is not part of Rookery and was left out\n", table)
	}
	return err
}

// progressInterval is the time between two updates of a progressLine.
const progressInterval = 200 * time.Millisecond

// eraseLine makes a terminal move the cursor to the start of the line and erase the line.
const eraseLine = "\r\x1b[K"

// progressLine shows the progress of a command in one line of a terminal.
type progressLine struct {
	terminal *os.File // nil: the output is not a terminal
	updated  time.Time
}

// newProgressLine returns a progressLine that writes to out. If out is not a terminal, the line shows nothing.
func newProgressLine(out *os.File) *progressLine {
	info, err := out.Stat()
	if err != nil || info.Mode()&os.ModeCharDevice == 0 {
		return &progressLine{}
	}
	return &progressLine{terminal: out}
}

// show replaces the line by the name of a step and its progress in percent. It skips calls that come too soon.
func (p *progressLine) show(step string, done, total int64) {
	if p.terminal == nil || time.Since(p.updated) < progressInterval {
		return
	}
	p.updated = time.Now()
	fmt.Fprintf(p.terminal, eraseLine+"%s: %d%%", step, 100*min(done, total)/max(total, 1))
}

// clear removes the line.
func (p *progressLine) clear() {
	if p.terminal != nil && !p.updated.IsZero() {
		fmt.Fprint(p.terminal, eraseLine)
	}
}
