package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

func storageCommand() *cli.Command {
	return &cli.Command{
		Name: "storage", Usage: "claim the file storage for this server, or delete orphaned files", Action: admin.NoSubcommand,
		Commands: []*cli.Command{
			withStorage(cli.Command{
				Name: "claim", Usage: "hand the file storage over to this server's database, so that only it deletes files there",
			}, claimStorage),
			withStorage(cli.Command{
				Name: "delete-orphans", Usage: "delete the stored files that this server's database doesn't know",
				Flags: []cli.Flag{&cli.BoolFlag{Name: "yes", Usage: "confirm that no other database needs these files"}},
			}, deleteOrphans),
		},
	}
}

type storageAction func(ctx context.Context, command *cli.Command, db *persistence.DB, blobs *blob.Store) error

// withStorage returns a command that works on the database and the files of a server, which may be running.
func withStorage(command cli.Command, run storageAction) *cli.Command {
	command.HideHelpCommand = true
	return withConfig(command, func(ctx context.Context, cfg *config, command *cli.Command) error {
		if err := cmp.Or(requireDatabase(cfg), becomeServerUser(cfg)); err != nil {
			return err
		}
		db, err := openOrCreateDatabase(ctx, cfg)
		if err != nil {
			return err
		}
		defer db.close()
		if err := commandUpgrader(cfg).migrateAlone(ctx, db.DB); err != nil { // a restored database has the schema of its archive
			return err
		}
		if err := cfg.requireRememberedStorage(ctx, db.DB); err != nil {
			return err
		}
		if _, err := db.LoadRestoreOptions(ctx); err != nil || db.IsCopy() {
			return cmp.Or(err, errors.New(copyNotice))
		}
		blobs, err := blob.Open(ctx, cfg.blobConfig().Of(db.DB))
		if err != nil {
			return fmt.Errorf("open file storage: %w", err)
		}
		defer func() { _ = blobs.Close() }()
		return run(ctx, command, db.DB, blobs)
	}, storageFlags...)
}

func claimStorage(ctx context.Context, command *cli.Command, db *persistence.DB, blobs *blob.Store) error {
	if err := blobs.Claim(ctx, db); err != nil {
		return err
	}
	_, err := fmt.Fprintf(command.Root().Writer, "this server's database now owns %s, and no other deletes files there\n", blobs)
	return err
}

func deleteOrphans(ctx context.Context, command *cli.Command, db *persistence.DB, blobs *blob.Store) error {
	if ownership, err := blobs.Ownership(ctx, db); ownership != protocol.OwnershipOwn {
		return cmp.Or(err, fmt.Errorf("this server's database doesn't own %s: see rookery storage claim --help", blobs))
	}
	if !command.Bool("yes") {
		return errors.New("this deletes every uploaded file that this database doesn't know, even if a newer or another " +
			"database needs it: this can't be undone, so add --yes to confirm")
	}
	out := command.Root().Writer
	sweeper := &blob.Sweeper{DB: db, Blobs: blobs, IsConfirmed: true, Log: slog.New(slog.NewTextHandler(out, nil))}
	for now := protocol.InstantOf(time.Now()); ; {
		more, err := sweeper.SweepOrphans(ctx, now)
		if err != nil {
			return err
		}
		if !more {
			_, err = fmt.Fprintln(out, "done; files of the last hour stay, and so do all files while a backup is running")
			return err
		}
	}
}
