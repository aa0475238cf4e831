package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/jobs"
)

func restoreCommand() *cli.Command {
	return withConfig(cli.Command{
		Name: "restore", Usage: "restore an archive into a data directory or database that has no users", ArgsUsage: "FILE",
	}, restore, storageFlags...)
}

// restore implements "rookery restore".
func restore(ctx context.Context, cfg *config, command *cli.Command) error {
	if command.Args().Len() != 1 {
		return fmt.Errorf("restore needs one file, %w", errUsage)
	}
	if err := cfg.requireLastBucket(); err != nil {
		return err
	}
	progress := newProgressLine(os.Stderr)
	defer progress.clear()
	file := command.Args().First()
	archive, err := backup.Open(file, progress.show)
	if err != nil {
		return err
	}
	defer archive.Close()
	if err := becomeServerUser(cfg); err != nil { // after Open, because only root can read the archives that root has made
		return err
	}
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
	if err := backup.RequireUnused(ctx, db.DB); err != nil { // first, so that no one stops a server in vain
		return err
	}
	if err := requireStoppedServer(ctx, cfg, db.DB); err != nil {
		return err
	}
	blobs, err := blob.Open(ctx, cfg.blobConfig())
	if err != nil {
		return fmt.Errorf("open file storage: %w", err)
	}
	defer func() { _ = blobs.Close() }()
	if err := archive.Restore(ctx, db.DB, blobs); err != nil {
		if ctx.Err() != nil {
			return errors.New("interrupted: nothing is restored yet, run the same command again")
		}
		return err
	}
	progress.clear()
	target := absolutePath(cfg.data)
	if cfg.databaseURL != "" {
		database := db.Pool().Config().ConnConfig
		target = "database " + database.Database + " at " + database.Host
	}
	return printSummary(command.Root().Writer, "restored "+file+" into "+target, &archive.Summary)
}

// requireStoppedServer returns an error if a server runs with the database. That server would keep its old keys, and would
// still offer its setup to the first visitor.
func requireStoppedServer(ctx context.Context, cfg *config, db *persistence.DB) error {
	const undefinedTable = "42P01"                                                            // SQLSTATE
	hasLeader, err := jobs.HasLeader(ctx, db)                                                 // also finds servers with another data directory
	if pgErr, ok := errors.AsType[*pgconn.PgError](err); ok && pgErr.Code == undefinedTable { // no server has ever started
		return nil
	}
	// With --database-url, the server of the data directory may be using another database.
	if hasLeader || cfg.isServerRunning && cfg.databaseURL == "" {
		return errors.New("a server is running with this database: stop it first (systemctl stop rookery), " +
			"or wait 15 seconds if it has crashed")
	}
	return err
}
