package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/jobs"
)

// The first schemas with the tables of a persistence.Registration, and with all columns of a backup.Scheduler.
const (
	registrationSchema = 159
	schedulerSchema    = 184
)

// An upgrader migrates the database for serve and all commands. Only a restore creates the schema of its archive itself.
type upgrader struct {
	cfg *config
	log *slog.Logger
	// isServer lets the migration go ahead without its backup. A command may only lack the server's settings, so it stops.
	isServer bool
}

func commandUpgrader(cfg *config) upgrader { return upgrader{cfg: cfg, log: commandLogger()} }

// open connects to Postgres, and calls prepare.
func (u upgrader) open(ctx context.Context, url string) (*persistence.DB, error) {
	db, err := persistence.Open(ctx, persistence.Config{URL: url, Log: u.log, IsClustered: u.cfg.clusterListen != ""})
	if err != nil {
		return nil, err // it says that connecting failed
	}
	u.log.Info("database opened", "max_connections", db.Connections())
	if err := u.prepare(ctx, db); err != nil {
		db.Close()
		return nil, err
	}
	return db, nil
}

// prepare makes a registration possible. It leaves a schema that allows one as it is, because another server may be using it.
func (u upgrader) prepare(ctx context.Context, db *persistence.DB) error {
	schema, err := db.Schema(ctx)
	if err != nil || schema >= registrationSchema {
		return adviseGrants(ctx, db, err)
	}
	return u.migrate(ctx, db)
}

// migrate is for a process that has registered, so that it shares the database at most with the nodes of its cluster.
func (u upgrader) migrate(ctx context.Context, db *persistence.DB) error {
	isInUse, err := jobs.HasLeader(ctx, db) // first, because a server of this release leads only after it has migrated
	if err != nil && !persistence.IsUndefinedTable(err) {
		return adviseGrants(ctx, db, err)
	}
	schema, err := db.Schema(ctx)
	if err != nil {
		return adviseGrants(ctx, db, err)
	}
	isEmbedded := u.cfg.databaseURL == "" // its server has stopped by now, so a leader is left from a crash
	if isInUse && !isEmbedded && schema < persistence.OldestCompatibleSchema() {
		return errors.New("a server that is too old for this one uses the database, which stays unchanged: stop all its nodes, " +
			"or wait 15 seconds if they have crashed")
	}
	if isEmbedded && schema > 0 && schema < persistence.NewestSchema() {
		if err := u.backUpOnce(ctx, db, schema); err != nil {
			return err
		}
	}
	if err = db.Migrate(ctx); err == nil {
		err = jobs.Migrate(ctx, db) // the queue of background jobs has its own tables and migrations
	}
	return adviseGrants(ctx, db, err)
}

// migrateAlone is for a command that may run beside a server. It upgrades the database only while no server uses it.
func (u upgrader) migrateAlone(ctx context.Context, db *persistence.DB) error {
	if err := u.prepare(ctx, db); err != nil {
		return err
	}
	schema, err := db.Schema(ctx)
	if err != nil {
		return err
	}
	if schema < persistence.NewestSchema() {
		registration := db.NewRegistration("a command on " + u.cfg.displayName())
		err := register(ctx, registration, func(rival *persistence.Rival) error {
			if rival.IsAlive {
				return fmt.Errorf("an older Rookery uses this database, which stays unchanged: restart it with this release first (%s)",
					rival.Name)
			}
			return nil
		})
		if err != nil {
			return err
		}
		var end func()
		ctx, end = keepRegistered(ctx, registration)
		defer end()
	}
	return u.migrate(ctx, db)
}

// backUpOnce makes no second backup if the migration fails and the server restarts, because that would push out the good ones.
func (u upgrader) backUpOnce(ctx context.Context, db *persistence.DB, schema int64) error {
	last := u.cfg.lastStart()
	if last.BackedUpFor == persistence.NewestSchema() {
		return nil
	}
	name, err := u.backUp(ctx, db, schema)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil && !u.isServer:
		return fmt.Errorf("start the server once, because the database needs an upgrade, and this command can't back it up: %w", err)
	case err != nil:
		u.log.Error("upgrading the database without a backup, because the backup has failed", "error", blob.RedactURLs(err.Error()))
		return nil
	case name == "":
		return nil
	}
	u.log.Info("backed up the database before its upgrade", "name", name)
	last.BackedUpFor = persistence.NewestSchema()
	return u.cfg.storeLastStart(last)
}

// backUp returns the name of the backup, or "" if backups are turned off.
func (u upgrader) backUp(ctx context.Context, db *persistence.DB, schema int64) (name string, err error) {
	if _, err := db.LoadRestoreOptions(ctx); err != nil || db.IsCopy() || u.cfg.backupPlan().IsOff {
		return "", err
	}
	if err := u.cfg.requireRememberedStorage(ctx, db); err != nil {
		return "", err
	}
	if keys := u.cfg.backup.encryptTo; keys != "" { // a server that is restored from this backup must know that it was encrypted
		if err := db.RememberSettings(ctx, map[string]string{encryptToSetting: keys}, map[string]string{}); err != nil {
			return "", err
		}
	}
	u.log.Info("the database needs an upgrade, so a backup comes first unless an owner has turned them off")
	if schema < schedulerSchema {
		dir := filepath.Join(u.cfg.data, backupsDir)
		name = filepath.Join(dir, "before-upgrade.tar.zst")
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return "", err
		}
		_, err = createFile(name, func(to io.Writer) (*backup.Summary, error) { return writeArchive(ctx, u.cfg, db, 0, to) })
		return name, err
	}
	blobs, err := blob.Open(ctx, u.cfg.blobConfig().Of(db))
	if err != nil {
		return "", fmt.Errorf("open file storage: %w", err)
	}
	defer func() { _ = blobs.Close() }()
	scheduler, err := u.cfg.newScheduler(ctx, db, blobs, u.log)
	if err != nil {
		return "", err
	}
	return scheduler.BackUpNow(ctx)
}
