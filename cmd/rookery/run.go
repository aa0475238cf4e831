package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/cmd/rookery/garbage"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/embedded"
)

// Directories below the data directory.
const (
	postgresDir = "postgres"  // the embedded Postgres
	uploadsDir  = "uploads"   // files of users, unless --files or --blob-url names another place
	replayDir   = "replay"    // recordings of screen shares
	importsDir  = "importing" // temporary copies of exports that are imported
)

// serve opens everything in order, runs until the context ends, and then closes everything in reverse order.
func serve(ctx context.Context, cfg *config, command *cli.Command) (err error) {
	log, err := cfg.logger(os.Stderr)
	if err != nil {
		return err
	}
	// Open the port first. If a server is already running, this fails before we have touched that server's data.
	listener, err := listen(ctx, "--listen" /* the flag to name in errors */, cfg.listen)
	if err != nil {
		return err
	}
	defer listener.Close()
	if err := checkDataOwnership(cfg); err != nil { // fails if the data belongs to another system user and is inaccessible
		return err
	}
	if err := checkFilesOwnership(cfg); err != nil { // the same check for uploads; the server can run without them
		log.Error("some uploaded files cannot be read or deleted", "error", err)
	}
	https, err := openHTTPS(ctx, cfg, log) // opens the ports for HTTPS, or none if HTTPS is off
	if err != nil {
		return err
	}
	defer https.close() // closes the ports
	defer func() { err = cfg.blameFullDisk(err) }()
	if err := makeDataDir(cfg.data); err != nil {
		return err
	}
	makeKeyPrivate(cfg, log)
	databaseURL, stopPostgres, err := openPostgres(ctx, cfg, log)
	if err != nil {
		return err
	}
	defer stopPostgres()
	upgrade := upgrader{cfg: cfg, log: log, isServer: true}
	db, wasDown, err := upgrade.awaitDatabase(ctx, databaseURL, listener)
	if err != nil && ctx.Err() != nil {
		log.Info("stopped before the database was ready")
		return nil // the operator has asked the server to stop
	}
	if err != nil {
		return err
	}
	defer db.Close()
	if err := cfg.requireRememberedStorage(ctx, db); err != nil { // before a deployment stops the old server for this one
		return unlessStopped(ctx, err)
	}
	recovery := &lossRecovery{db: db, log: log}
	if err := recovery.record(ctx); err != nil { // first, or this process would wait for its predecessor
		return unlessStopped(ctx, err)
	}
	registered, endRegistration, err := upgrade.registerAndMigrate(ctx, db, wasDown, listener)
	if err != nil {
		return unlessStopped(ctx, err)
	}
	defer endRegistration()
	defer repeat(waiterCheckInterval, db.LessOftenIfIdle(time.Minute, watchWaiters(db, log)))()
	if cfg.databaseURL != "" { // the embedded Postgres can't go back while this process runs
		if err := recovery.watch(registered); err != nil {
			return unlessStopped(ctx, err)
		}
	}
	defer repeat(persistence.PulseInterval, func(ctx context.Context) { _ = db.Pulse(ctx) })() // checkDatabase reports an outage
	return runServer(registered, cfg, db, recovery, listener, https, command.Root().Writer, log)
}

// unlessStopped returns nil if the operator has asked the server to stop.
func unlessStopped(ctx context.Context, err error) error {
	if errors.Is(ctx.Err(), context.Canceled) {
		return nil
	}
	return err
}

// runServer serves clients on a database that this server is registered in, until the context ends.
func runServer(ctx context.Context, cfg *config, db *persistence.DB, recovery *lossRecovery, listener net.Listener, https *httpsPorts,
	out io.Writer, log *slog.Logger) error {
	if cfg.replicaURL != "" {
		if err := db.UseReplicas(cfg.replicaURL); err != nil {
			return err
		}
	}
	secrets, err := loadSecrets(ctx, cfg, db)
	if err == nil {
		err = secrets.recordUse(ctx, cfg, db)
	}
	if err != nil {
		return err
	}
	if err := cfg.rememberSettings(ctx, db, log); err != nil {
		return err
	}
	if err := db.RecordPublicURL(ctx, cfg.publicURL != ""); err != nil { // not in newServer, because a command may lack the URL
		return err
	}
	s, err := newServer(ctx, cfg, secrets, db, listener.Addr(), log)
	if err != nil {
		return err
	}
	recovery.onServerStarted(ctx, s)
	if os.Getenv("GOGC") == "" { // tune the garbage collector to the load, unless the operator has configured it
		go garbage.Govern(ctx)
	}
	httpsListeners, err := https.start(db, s.http)
	if err != nil {
		s.stop()
		return err
	}
	defer https.stop()   // ends the redirects to HTTPS and the renewal of the certificate
	s.reportStorage(ctx) // before the first upload, and so that a wrong --files is in the first lines of the log
	s.watchCertificates(https)
	s.scheduleBackups(ctx)
	listenerErrors := s.start(append(httpsListeners, listener)...)
	stopAdmin := s.serveAdmin(ctx, cfg.data, listener.Addr())
	// Close the admin socket only after s.stop below. Otherwise an admin command would find no socket, and would start a
	// temporary server while this one still runs.
	defer stopAdmin()
	log.Info("listening", "address", listener.Addr().String())
	s.greet(ctx, out, listener.Addr()) // prints the URL of the server and the next steps
	select {
	case <-ctx.Done():
		log.Info("stopping")
		if errors.Is(context.Cause(ctx), persistence.ErrReplaced) {
			err = persistence.ErrReplaced
		}
		if cfg.databaseURL == "" && len(s.node.View().Members) > 1 {
			log.Warn("the embedded Postgres stops with this node, so the other nodes can't work until it starts again")
		}
	case err = <-listenerErrors:
		log.Error("stopping, because the HTTP server failed", "error", err)
	}
	s.stop()
	return err
}

// makeDataDir creates the data directory and checks that it is writable. Mode 0711 lets other system users enter the
// directory but not list it. They must be able to enter it, because the embedded Postgres can run as another user.
func makeDataDir(dir string) error {
	if err := os.MkdirAll(dir, 0o711); err != nil {
		return fmt.Errorf("create data directory: %w", err)
	}
	probe, err := os.CreateTemp(dir, ".probe-*")
	if err != nil {
		return fmt.Errorf("data directory is not writable: %w", err)
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

// openPostgres returns the URL of the database. It starts the embedded Postgres if the operator has
// given no URL; stop then stops that Postgres.
func openPostgres(ctx context.Context, cfg *config, log *slog.Logger) (url string, stop func(), err error) {
	if cfg.databaseURL != "" {
		return cfg.databaseURL, func() {}, nil
	}
	pg, err := embedded.Start(ctx, embedded.Config{Dir: filepath.Join(cfg.data, postgresDir), Log: log})
	if err != nil {
		return "", nil, cfg.blameFullDisk(err)
	}
	return pg.URL(), func() {
		ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
		defer cancel()
		if err := pg.Stop(ctx); err != nil {
			log.Error("the embedded Postgres did not stop: the next start may have to recover it", "error", err)
		}
	}, nil
}

// postgresURL implements "rookery postgres-url". The embedded Postgres answers at that URL only while the server runs.
func postgresURL(_ context.Context, cfg *config, command *cli.Command) error {
	url, err := embedded.URL(filepath.Join(cfg.data, postgresDir))
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(command.Root().Writer, url)
	return err
}
