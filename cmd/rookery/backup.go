package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/urfave/cli/v3"
	"golang.org/x/term"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/protocol"
)

// storageFlags are the flags that say where a server stores its data.
var storageFlags = []string{"data", "database-url", "files", "blob-url"}

const allowMissingFlag = "allow-missing"

func backupCommand() *cli.Command {
	return withConfig(cli.Command{
		Name: "backup", Usage: "back up the database and all files to an archive, even while the server is running",
		ArgsUsage: "FILE | - | verify SOURCE | list DESTINATION | delete DESTINATION | forget DESTINATION",
		Flags: []cli.Flag{
			&cli.Uint32Flag{Name: allowMissingFlag, Usage: "`number` of uploaded files that are known to be lost", HideDefault: true},
			&cli.BoolFlag{Name: "replace", Usage: "replace FILE even if it is another server's archive"},
			backupNameFlag(),
			identityFlag(),
		},
	}, backUp, append([]string{encryptToSetting}, storageFlags...)...)
}

// backUp implements "rookery backup". The argument is a file, "-" for standard output, or a subcommand with its argument.
func backUp(ctx context.Context, cfg *config, command *cli.Command) error {
	args := command.Args()
	switch {
	case args.First() == "delete" || args.First() == "forget":
		return dropFormerBackups(ctx, cfg, command)
	case args.Len() == 2 && args.First() == "verify":
		return verifyBackup(ctx, cfg, command, args.Get(1))
	case args.Len() == 2 && args.First() == "list":
		keys, err := readIdentities(command)
		if err != nil {
			return err
		}
		return listBackups(ctx, command.Root().Writer, args.Get(1), keys)
	case args.First() == "list":
		return fmt.Errorf("backup list needs a directory or the URL of a bucket, %w", errUsage)
	case args.Len() != 1 || args.First() == "verify" || args.First() == "":
		return fmt.Errorf("backup needs one file, or - for standard output, or verify and a file, %w", errUsage)
	case command.IsSet(identityFlagName):
		return fmt.Errorf("--%s only opens backups: to encrypt one, use --%s, %w", identityFlagName, encryptToSetting, errUsage)
	case args.First() == "-" && term.IsTerminal(int(os.Stdout.Fd())):
		return fmt.Errorf("no backup was made, because a terminal would corrupt the archive: redirect the output to a file, "+
			"and leave out the -t of docker, kubectl or ssh, %w", errUsage)
	}
	if err := requireDatabase(cfg); err != nil {
		return err
	}
	db, err := openOrCreateDatabase(ctx, cfg)
	if err != nil {
		return err
	}
	defer db.close()
	recipients, err := cfg.archiveRecipients(ctx, db.DB)
	if err != nil {
		return err
	}
	create := func(to io.Writer) (*backup.Summary, error) {
		return writeArchive(ctx, cfg, db.DB, int64(command.Uint32(allowMissingFlag)), to)
	}
	headline := "backed up"
	if len(recipients) > 0 {
		headline = "encrypted and backed up"
	}
	file := args.First()
	if file == "-" {
		summary, err := create(command.Root().Writer)
		if err != nil {
			return err
		}
		summary.Record(ctx, db.DB, protocol.BackupByCommand)
		return printSummary(os.Stderr, headline, summary)
	}
	summary, err := createFile(file, func(to io.Writer) (*backup.Summary, error) {
		if !command.Bool("replace") {
			if err := requireOwnArchive(ctx, db.DB, file); err != nil {
				return nil, err
			}
		}
		return create(to)
	})
	if err != nil {
		return err
	}
	summary.Record(ctx, db.DB, protocol.BackupByCommand)
	return printSummary(command.Root().Writer, headline+" to "+file, summary)
}

// requireOwnArchive protects the old server's archive on a new machine, where the nightly backup may run before the restore.
func requireOwnArchive(ctx context.Context, db *persistence.DB, file string) error {
	isOther, err := backup.IsOfAnotherServer(ctx, db, file)
	switch {
	case err != nil:
		return fmt.Errorf("no backup was made, because %s may be another server's archive (%w): name another file, or add --replace", file, err)
	case isOther:
		return fmt.Errorf("no backup was made, because %s is another server's archive, or newer than the one this server was "+
			"restored from: restore it, name another file, or add --replace", file)
	}
	return nil
}

func writeArchive(ctx context.Context, cfg *config, db *persistence.DB, allowedMissing int64, to io.Writer) (*backup.Summary, error) {
	blobs, err := blob.Open(ctx, cfg.blobConfig().Of(db))
	if err != nil {
		return nil, fmt.Errorf("open file storage: %w", err)
	}
	defer func() { _ = blobs.Close() }()
	progress := newProgressLine(os.Stderr)
	defer progress.clear()
	source := backup.Source{DB: db, Blobs: blobs, Release: version, Progress: progress.show, AllowedMissing: allowedMissing}
	source.Recipients, _ = cfg.backup.recipients() // check or backUp has parsed them
	if source.EncryptionKey, err = keyFileForBackup(ctx, cfg, db); err != nil {
		return nil, err
	}
	summary, err := backup.Create(ctx, source, to)
	if lost, ok := errors.AsType[*backup.MissingFilesError](err); ok {
		storage := cfg.blobConfig().Dir
		if cfg.blobURL != "" {
			storage += " and --blob-url" // the URL may have a secret
		}
		return nil, fmt.Errorf("no backup was made, because %w in %s: check that this is the server's storage (--files, "+
			"--blob-url) and that it is mounted; if the files are lost, add --%s %d", err, storage, allowMissingFlag, lost.Missing)
	}
	return summary, err
}

// createFile calls create to write an archive to a temporary file, and renames the file when it is complete. Only the
// system user who runs the command can read the file.
func createFile(name string, create func(io.Writer) (*backup.Summary, error)) (*backup.Summary, error) {
	name, err := archivePath(name)
	if err != nil {
		return nil, err
	}
	prefix := "." + filepath.Base(name) + "."
	removeAbandoned(filepath.Dir(name), prefix)
	file, err := os.CreateTemp(filepath.Dir(name), prefix+"*"+incompleteSuffix) // with mode 0600
	if err != nil {
		return nil, fmt.Errorf("create archive: %w", err)
	}
	defer func() {
		_ = file.Close()
		_ = os.Remove(file.Name()) // after the rename there is nothing to remove
	}()
	summary, err := create(disk.KeepReserve(filepath.Dir(name), file))
	if err != nil {
		return nil, err
	}
	if err := file.Sync(); err != nil {
		return nil, fmt.Errorf("write archive: %w", err)
	}
	if err := os.Rename(file.Name(), name); err != nil {
		return nil, fmt.Errorf("write archive: %w", err)
	}
	_ = persistence.SyncPath(filepath.Dir(name)) // syncs the new name; fails where directories cannot be synced
	return summary, nil
}

const incompleteSuffix = ".incomplete"

// removeAbandoned deletes what killed backups to the same file have left.
func removeAbandoned(dir, prefix string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), prefix) || !strings.HasSuffix(entry.Name(), incompleteSuffix) {
			continue
		}
		if info, err := entry.Info(); err == nil && time.Since(info.ModTime()) > time.Hour {
			_ = os.Remove(filepath.Join(dir, entry.Name()))
		}
	}
}

// archivePath returns the path to which a finished archive is renamed. A rename would fail for a directory, and would
// replace a device or a symbolic link instead of writing to it.
func archivePath(name string) (string, error) {
	info, err := os.Stat(name)
	switch {
	case err == nil && info.IsDir(), strings.HasSuffix(name, "/"):
		return "", fmt.Errorf("%s is a directory: name a file, such as %s, %w", name, filepath.Join(name, "rookery.tar.zst"), errUsage)
	case err != nil: // a new file
		if _, err := os.Stat(filepath.Dir(name)); err != nil {
			return "", fmt.Errorf("find the directory of the archive: %w", err)
		}
		return name, nil
	case !info.Mode().IsRegular():
		return "", fmt.Errorf("%s is not a regular file: name a file, or - for standard output, %w", name, errUsage)
	}
	return filepath.EvalSymlinks(name)
}

// printSummary prints what an archive contains and what it lacks. The output begins with headline, such as "backed up".
func printSummary(out io.Writer, headline string, s *backup.Summary) error {
	archivedFiles := s.Files - s.Missing - s.Lost
	_, err := fmt.Fprintf(out, "%s: users %d, messages %d, files %d, as of %s\n",
		headline, s.Users(), s.Rows("message"), archivedFiles, s.Created.Local().Format("2006-01-02 15:04:05 MST"))
	if s.Missing > 0 {
		fmt.Fprintf(out, "warning: the archive lacks %d of %d files, which were not in the storage: missing/ in it lists them\n",
			s.Missing, s.Files)
	}
	if s.FilesInBucket > 0 {
		fmt.Fprintf(out, "warning: the backup lacks the %d files in the server's bucket, so those that were deleted there stay lost\n",
			s.FilesInBucket)
	}
	if s.Lost > 0 {
		fmt.Fprintf(out, "warning: %d of %d files are damaged or missing in the backup's folder, and were skipped\n", s.Lost, s.Files)
	}
	if s.NeedsClaim {
		fmt.Fprintln(out, "warning: the storage already had files, so the restored server deletes none there: "+
			"if it replaces the old server, run rookery storage claim with the same settings")
	}
	if s.NeedsEncryptionKey {
		fmt.Fprintln(out, "the restored server also needs its --encryption-key, which is in no backup, and isn't the key for --identity")
	}
	for _, table := range s.UnknownTables {
		fmt.Fprintf(out, "table %s is not part of Rookery and was skipped\n", table)
	}
	return err
}
