package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// adminCommands returns the commands of package admin. Each of them accepts all settings of the server.
func adminCommands() []*cli.Command {
	return admin.Commands(completeAdminCommand)
}

// completeAdminCommand adds the settings of the server to an admin command as flags, and makes the command run action.
func completeAdminCommand(command cli.Command, action admin.Action) *cli.Command {
	run := func(ctx context.Context, c *config, parsed *cli.Command) error {
		startTemporaryServer := func(ctx context.Context, socketDir string) (stop func(), err error) {
			return startForCommand(ctx, *c, socketDir)
		}
		parsed.Root().Writer = admin.EscapingWriter{Writer: parsed.Root().Writer} // these commands print users' text
		host := &admin.Host{Settings: c.adminSettings(), Start: startTemporaryServer}
		host.Settings.Certificates = c.nextCertificates()
		if command.Name == "doctor" { // other commands don't wait for a trial run
			if _, err := c.mediaCommand(ctx); err != nil {
				host.Settings.MissingMediaServer = err.Error()
			}
		}
		return action(ctx, host, parsed)
	}
	const onlyFlagInHelp = "data" // the other settings work too, but the help does not list them
	if command.Name == "doctor" { // it asks the running server itself, and must find mistakes in the configuration file
		return withNextConfig(command, run, onlyFlagInHelp)
	}
	return withConfig(command, run, onlyFlagInHelp)
}

// serveAdmin lets admin commands reach the server through a Unix socket in dir, until stop is called. If the socket
// cannot be opened, serveAdmin only logs a warning. addr is where the server listens for clients.
func (s *server) serveAdmin(ctx context.Context, dir string, addr net.Addr) (stop func()) {
	stop, err := admin.Serve(ctx, dir, admin.Config{
		API: s.http, Log: s.log,
		Reload:  s.nodeDirectory.Reload, // makes all nodes reload their state from the database
		Storage: s.examineStorage,
		Backups: s.examineBackups, FormerBackups: s.dropFormerBackups,
		State: func(ctx context.Context) (admin.State, error) { return s.adminState(ctx, addr) },
	})
	if err != nil {
		s.log.Warn("commands such as rookery user do not reach this server", "error", err)
		return func() {}
	}
	return stop
}

// adminState returns what admin commands need to know about this server. That includes an access token with which they
// act as an instance owner. The token is empty if the instance has no owner yet.
func (s *server) adminState(ctx context.Context, addr net.Addr) (admin.State, error) {
	state := admin.State{URL: cmp.Or(s.cfg.publicURL, clientURL(addr)), OpenFileLimit: admin.OpenFileLimit()}
	state.Revision = protocol.CurrentRevision
	state.SetupLink = s.setupLink(addr)
	state.Settings = s.cfg.adminSettings()
	state.Settings.DatabaseURL = s.db.Pool().Config().ConnString() // cfg has no URL for the embedded Postgres
	state.Settings.ShortSecrets = s.cfg.shortSecrets(s.keys.current.Load())
	state.Settings.MissingMediaServer = s.mediaRemedy // the file may have come or gone since the start
	if s.certificates != nil {
		state.Settings.Certificates = s.certificates()
	}

	if state.OutReason = s.node.OutReason(); state.OutReason != "" {
		return state, nil
	}

	smtp, err := s.mailer.Config(ctx)
	if err != nil && !errors.Is(err, protocol.ErrEmailNotConfigured) {
		return state, err
	}
	state.Settings.SMTP = smtp

	const limit = 1 // any owner will do
	owners, err := s.db.AdminUsers(ctx, persistence.AccountFilter{Role: protocol.RoleOwner, Banned: new(false)}, limit)
	if err == nil && len(owners.Users) > 0 {
		state.Token, err = s.authenticator.IssueOperator(owners.Users[0].ID, owners.Users[0].Username)
	}
	return state, err
}

// startForCommand starts a temporary server for an admin command that has found no running server. The temporary server
// has no media server and makes no recordings. It listens only on a Unix socket in socketDir, until stop is called.
func startForCommand(ctx context.Context, cfg config, socketDir string) (stop func(), err error) {
	if _, err := os.Stat(filepath.Join(cfg.data, secretsFile)); errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("no server has run with the data directory %s: name another with --data, or start the server once", cfg.data)
	}
	// cfg is a copy, so these changes affect only the temporary server.
	cfg.voice = "off"
	cfg.recordings = 0 // how many recordings may run at once
	cfg.profileListen, cfg.monitoring.listen = "", ""
	log := commandLogger()
	addr, err := net.ResolveTCPAddr("tcp", cfg.listen) // only for URLs: nothing listens there
	if err != nil {
		return nil, fmt.Errorf("--listen: %w", err)
	}
	var started closers // cleanup functions; close calls them in reverse order
	defer func() {
		if err != nil {
			started.close()
		}
	}()
	url, stopPostgres, err := openPostgres(ctx, &cfg, log)
	if err != nil {
		return nil, err
	}
	started = append(started, stopPostgres)
	upgrade := commandUpgrader(&cfg)
	db, err := upgrade.open(ctx, url)
	if err != nil {
		return nil, err
	}
	started = append(started, db.Close)
	registration := db.NewRegistration("a command on " + cfg.displayName())
	if err := register(ctx, registration, refuseRival); err != nil {
		return nil, err
	}
	ctx, endRegistration := keepRegistered(ctx, registration)
	started = append(started, endRegistration)
	if err := upgrade.migrate(ctx, db); err != nil {
		return nil, err
	}
	keys, err := loadSecrets(ctx, &cfg, db)
	if err != nil {
		return nil, err
	}
	s, err := newServer(ctx, &cfg, keys, db, addr, log)
	if err != nil {
		return nil, err
	}
	stopAdmin := s.serveAdmin(ctx, socketDir, addr)
	started = append(started, s.stop, stopAdmin)
	return started.close, nil
}

// adminSettings returns the settings that the commands of package admin need.
func (c *config) adminSettings() admin.Settings {
	data := absolutePath(c.data)
	s := admin.Settings{
		Data: data, Postgres: filepath.Join(data, postgresDir), Secrets: filepath.Join(data, secretsFile),
		DatabaseURL: c.databaseURL, Files: absolutePath(c.filesDir), Blobs: c.blobConfig(), PublicURL: c.publicURL,
		ReplicaURL: c.replicaURL, RefusedTypes: c.refusedTypes, BucketVariables: c.bucketVariables(),
		Join:     c.seeds(), // the addresses of --join
		Keys:     c.keySources(),
		SMTP:     c.emailConfig(),
		HasVoice: c.livekitURL != "" || c.voice == "on",
		// The keys for web push notifications.
		Push: persistence.VAPID{PublicKey: c.vapidPublic, PrivateKey: c.vapidPrivate, Subject: c.vapidSubject},
	}
	s.Blobs.Dir = absolutePath(s.Blobs.Dir)
	s.ShortSecrets = c.shortSecrets(&secrets{})
	s.HasEmbeddedPostgres = c.databaseURL == ""
	s.BackupTo = c.operatorsDestination()
	ports := []admin.Port{
		{Setting: "--listen", Network: "tcp", Address: c.listen},
		{Setting: "--metrics-listen", Network: "tcp", Address: c.monitoring.listen},
		{Setting: "--profile-listen", Network: "tcp", Address: c.profileListen},
		{Setting: "--cluster-listen", Network: "tcp", Address: c.clusterListen}, // gossip uses both TCP and UDP
		{Setting: "--cluster-listen", Network: "udp", Address: c.clusterListen},
		{Setting: "--cluster-listen", Network: "tcp", Address: remotingAddress(c.clusterListen)},
		{Setting: "--media-udp-port", Network: "udp", Address: portAddress(c.mediaUDP)},
		{Setting: "--media-tcp-port", Network: "tcp", Address: portAddress(c.mediaTCP)},
	}
	if c.https.enabled() {
		ports = append(ports, admin.Port{Setting: "--https-listen", Network: "tcp", Address: c.https.httpsListen},
			admin.Port{Setting: "--http-listen", Network: "tcp", Address: c.https.httpListen})
	}
	s.Ports = slices.DeleteFunc(ports, func(p admin.Port) bool { return p.Address == "" })
	return s
}

// remotingAddress returns the address for remoting: the host of --cluster-listen with the next higher port. It returns ""
// if --cluster-listen is not set, or if its port is 0, which lets the system choose.
func remotingAddress(clusterListen string) string {
	host, text, _ := net.SplitHostPort(clusterListen)
	if port, err := strconv.Atoi(text); err == nil && port > 0 {
		return net.JoinHostPort(host, strconv.Itoa(port+1))
	}
	return ""
}

// portAddress returns ":port" for a port of the media server. It returns "" if the port is automatic or off.
func portAddress(port int) string {
	if port <= 0 {
		return ""
	}
	return ":" + strconv.Itoa(port)
}
