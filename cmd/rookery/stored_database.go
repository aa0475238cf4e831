package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"syscall"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/embedded"
)

// storedDatabase is a command's connection to the database of a server. The server does not have to be running.
type storedDatabase struct {
	*persistence.DB
	url          string
	stopPostgres func() // does nothing unless this command has started the embedded Postgres
}

// hasDatabase reports whether --database-url is set or the data directory has an embedded Postgres. It does not check
// whether the database contains anything.
func hasDatabase(cfg *config) bool {
	_, err := os.Stat(filepath.Join(cfg.data, postgresDir))
	return cfg.databaseURL != "" || err == nil
}

func requireDatabase(cfg *config) error {
	if !hasDatabase(cfg) {
		return fmt.Errorf("there is no database in %s: name the directory with --data, or the database with --database-url", cfg.data)
	}
	return nil
}

// openOrCreateDatabase connects to the database without migrating it. If the embedded Postgres is needed and not running,
// it is started, and runs until close is called. Starting it creates an empty database if there is none.
func openOrCreateDatabase(ctx context.Context, cfg *config) (*storedDatabase, error) {
	log := commandLogger()
	if cfg.databaseURL == "" {
		// First try to connect, in case the embedded Postgres already runs. If that fails, openPostgres starts it below.
		dir := filepath.Join(cfg.data, postgresDir)
		if url, err := embedded.URL(dir); err == nil {
			leaveRunning := func() {} // a running server has started Postgres, so do not stop it
			if db, err := connectDatabase(ctx, url, leaveRunning, log); err == nil {
				return db, nil
			}
		}
		if err := requireOwnDirectory(dir); err != nil {
			return nil, err
		}
	}
	url, stop, err := openPostgres(ctx, cfg, log) // starts nothing if cfg has a databaseURL
	if err != nil {
		return nil, err
	}
	return connectDatabase(ctx, url, stop, log)
}

// connectDatabase connects to the database at url. If that fails, it calls stopPostgres.
func connectDatabase(ctx context.Context, url string, stopPostgres func(), log *slog.Logger) (*storedDatabase, error) {
	// Open few connections, to leave enough for a running server.
	db, err := persistence.Open(ctx, persistence.Config{URL: url, MaxConns: 2, Log: log})
	if err != nil {
		stopPostgres()
		return nil, fmt.Errorf("connect to the database: %w", err)
	}
	return &storedDatabase{DB: db, url: url, stopPostgres: stopPostgres}, nil
}

// requireOwnDirectory returns an error if a directory belongs to another system user. Without this check, a command run
// by root could create files there that the server cannot use afterwards.
func requireOwnDirectory(dir string) error {
	info, err := os.Stat(dir)
	if err != nil {
		return nil //nolint:nilerr // the directory does not exist yet, so it belongs to nobody
	}
	if stat, ok := info.Sys().(*syscall.Stat_t); ok && int(stat.Uid) != os.Geteuid() {
		owner := admin.UserName(int(stat.Uid))
		return fmt.Errorf("%s belongs to user %s: run this command as that user (sudo -u %s)", dir, owner, owner)
	}
	return nil
}

// close closes the connections, and stops the embedded Postgres if this command has started it.
func (d *storedDatabase) close() {
	d.Close()
	d.stopPostgres()
}
