package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/jobs"
)

const endSessionsFlag, keepSessionsFlag = "end-sessions", "keep-sessions"

func restoreCommand() *cli.Command {
	return withConfig(cli.Command{
		Name: "restore", Usage: "restore a backup into a data directory or database that has no users",
		ArgsUsage: "FILE | DIRECTORY | BUCKET",
		Flags: []cli.Flag{
			backupNameFlag(),
			identityFlag(),
			&cli.Uint32Flag{Name: allowMissingFlag, Usage: "`number` of files that a scheduled backup may have lost", HideDefault: true},
			&cli.BoolFlag{
				Name:  endSessionsFlag,
				Usage: "log everyone out, and end push subscriptions and login links (default for a scheduled backup)",
			},
			&cli.BoolFlag{Name: keepSessionsFlag, Usage: "keep sessions, even those that have ended since (default for an archive)"},
			&cli.BoolFlag{Name: "copy", Usage: "make a test copy, which sends no email or push and deletes no files"},
		},
	}, restore, storageFlags...)
}

// restore implements "rookery restore".
func restore(ctx context.Context, cfg *config, command *cli.Command) error {
	if command.Args().Len() != 1 {
		return fmt.Errorf("restore needs one file, directory or bucket, %w", errUsage)
	}
	if command.Bool(endSessionsFlag) && command.Bool(keepSessionsFlag) {
		return fmt.Errorf("choose either --%s or --%s, %w", endSessionsFlag, keepSessionsFlag, errUsage)
	}
	if err := cfg.requireLastBucket(); err != nil {
		return err
	}
	progress := newProgressLine(os.Stderr)
	progress.log = os.Stderr // kubectl exec and docker run have no terminal
	defer progress.clear()
	source := command.Args().First()
	archive, err := findBackup(ctx, command, source, progress.show)
	if err != nil {
		return err
	}
	defer archive.Close()
	// An archive usually moves a server that has just stopped. A scheduled backup has sessions that have ended since.
	endsSessions := command.Bool(endSessionsFlag) || archive.IsScheduled() && !command.Bool(keepSessionsFlag)
	archive.Options = persistence.RestoreOptions{EndsSessions: endsSessions, IsCopy: command.Bool("copy"), Settings: cfg.storageSettings()}
	archive.Options.Settings[backupToSetting] = ""
	archive.AllowedLost = int64(command.Uint32(allowMissingFlag))
	if err := becomeServerUserWithBackup(cfg, archive); err != nil {
		return err
	}
	if !hasDatabase(cfg) {
		// Checking this early avoids creating a database for a damaged archive.
		if err := archive.CheckArchive(ctx); err != nil {
			return explainFailedRestore(ctx, err, source, archive)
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
	if err := backup.RequireUnused(ctx, db.DB); err != nil { // first, so that no one stops a server in vain
		return err
	}
	archive.RequireStopped = func(ctx context.Context) error { return requireStoppedServer(ctx, cfg, db.DB) }
	if err := archive.RequireStopped(ctx); err != nil {
		return err
	}
	blobs, err := blob.Open(ctx, cfg.blobConfig())
	if err != nil {
		return fmt.Errorf("open file storage: %w", err)
	}
	defer func() { _ = blobs.Close() }()
	if err := archive.Restore(ctx, db.DB, blobs); err != nil {
		return explainFailedRestore(ctx, err, source, archive)
	}
	if err := cfg.recordRestore(); err != nil {
		return err
	}
	progress.clear()
	target := absolutePath(cfg.data)
	if cfg.databaseURL != "" {
		database := db.Pool().Config().ConnConfig
		target = "database " + database.Database + " at " + database.Host
	}
	err = printSummary(command.Root().Writer, "restored "+archive.Name()+" into "+target, &archive.Summary)
	printRestoreEffects(command.Root().Writer, archive)
	fmt.Fprintln(command.Root().Writer, "backups go to the default destination, unless you start the server with --"+backupToSetting)
	if keys, _ := db.BackupKeys(ctx); keys != "" || command.String(identityFlagName) != "" { // the restore has succeeded anyway
		fmt.Fprintln(command.Root().Writer, "settings aren't restored: to keep encrypting backups, set --"+encryptToSetting)
	}
	return err
}

func explainFailedRestore(ctx context.Context, err error, source string, archive *backup.Archive) error {
	switch {
	case ctx.Err() != nil:
		return errors.New("interrupted: the database is not restored yet, run the same command again to continue")
	case errors.Is(err, backup.ErrLostFiles): // refused, because a finished restore can't be repeated
		return fmt.Errorf("the database was not restored, because %w: copy the whole folder, including files/, and run the same "+
			"command again; if they are lost, add --%s %d (rookery backup verify names them; older backups share the same files)",
			err, allowMissingFlag, archive.Lost)
	}
	return withBackupRemedy(err, source)
}

func printRestoreEffects(out io.Writer, archive *backup.Archive) {
	fmt.Fprint(out, `every change since then is undone, so repeat those that matter:
  - old passwords, second factors, passkeys and backup codes work again
  - revoked bot tokens, webhook URLs and invites work again
  - bans, timeouts, roles, permissions and published channels are as they were
  - deleted accounts, messages and files are back
`)
	if archive.Options.EndsSessions {
		fmt.Fprintln(out, "all sessions, push subscriptions, calendar feeds and login links have ended")
	} else {
		fmt.Fprintln(out, "  - sessions that were logged out, and used reset links, can work again")
		fmt.Fprintln(out, "users whose client has run since the backup must log in again")
	}
	if archive.LacksAccessKeys {
		fmt.Fprint(out, `the backup lacks the keys that sign access tokens and admit nodes
unless the settings or the data directory still have them, the server generates new ones, and then:
  - earlier access tokens and signed file links stop working
  - webhooks that bots have created keep working, but the bots can't look up their URLs anymore
  - nodes get the new keys from the database when they start
`)
	}
	fmt.Fprintln(out, "automatic deletion pauses for 48 hours: check the retention periods before it resumes")
	if archive.Options.IsCopy {
		fmt.Fprintln(out, copyNotice)
	}
}

// requireStoppedServer returns an error if a server runs with the database. That server would keep its old keys, and would
// still offer its setup to the first visitor.
func requireStoppedServer(ctx context.Context, cfg *config, db *persistence.DB) error {
	hasLeader, err := jobs.HasLeader(ctx, db) // also finds servers with another data directory
	if persistence.IsUndefinedTable(err) {    // no server has ever started
		return nil
	}
	// With --database-url, the server of the data directory may be using another database.
	if hasLeader || cfg.isServerRunning && cfg.databaseURL == "" {
		return errors.New("a server is running with this database: stop it first (systemctl stop rookery), " +
			"or wait 15 seconds if it has crashed")
	}
	return err
}
