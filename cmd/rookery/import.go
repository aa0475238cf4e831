package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/semaphore"
	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/persistence/textfile"
	"github.com/rookery-chat/rookery/protocol"
)

// importSource is an open source of an import.
type importSource struct {
	newJob func(importcli.Command) (importer.Job, error) // returns the job that imports its data
	close  func()
}

// openSource opens the source that the command line names.
type openSource func(ctx context.Context, cfg *config, command *cli.Command) (importSource, error)

// importCommand returns the command import, with a subcommand for each source.
func importCommand() *cli.Command {
	return &cli.Command{
		Name: "import", Usage: "import data from another chat server, even while this server is running",
		Action: admin.NoSubcommand,
		Commands: []*cli.Command{
			newImport("semaphore", "import a Semaphore server's database and files", openSemaphore,
				&cli.StringFlag{Name: "from", Usage: "`URL` of the old server's Postgres database, which is only read",
					Sources: cli.EnvVars(settings.ImportVariable)},
				&cli.StringFlag{Name: "files", Usage: "`folder` or ZIP file with the old server's uploaded files"},
				&cli.StringFlag{Name: "bucket", Usage: "`URL` of the old server's S3 bucket, which is only read"},
				&cli.StringFlag{Name: "refresh-secret-file",
					Usage: "`file` with the old server's JWT_REFRESH_SECRET, to keep users logged in"}),
			discordImportCommand(),
			newFileImport("slack", "import a Slack workspace export", "FILE.zip | FOLDER",
				&cli.StringFlag{Name: "name", Usage: "`name` of the new community (default: taken from the file name)"}),
			newFileImport("mattermost", "import a Mattermost bulk export", "FILE.zip | FOLDER | FILE.jsonl",
				&cli.StringFlag{Name: "server",
					Usage: "`name` of the old server, to keep users separate if you import several servers"}),
		},
	}
}

// newImport returns the subcommand that imports from one source. The subcommand has the given flags and the settings of
// this server. If a flag and a setting have the same name, the setting gets a prefix: --files becomes --server-files.
func newImport(name, usage string, open openSource, flags ...cli.Flag) *cli.Command {
	importFlags := slices.Concat(flags, []cli.Flag{
		&cli.BoolFlag{Name: "dry-run", Usage: "only show what would be imported, skipped or out of order"},
		&cli.StringFlag{Name: "if-deleted", Validator: importcli.CheckIfDeleted,
			Usage: "`action` if you deleted the community after an earlier import: restore, purge (and import anew) or skip"},
		&cli.StringFlag{Name: "report", Usage: "append a line for each repaired or skipped record to this `file`"},
	})
	run := func(ctx context.Context, cfg *config, command *cli.Command) error {
		return runImport(ctx, cfg, command, open)
	}
	withoutSettings := cli.Command{Name: name, Usage: usage, Flags: importFlags, HideHelpCommand: true}
	// withConfig appends a flag for each setting of the server. Of these, the help lists only storageFlags.
	command := withConfig(withoutSettings, run, storageFlags...)
	serverSettings := command.Flags[len(importFlags):]
	for _, setting := range serverSettings {
		if stringSetting, ok := setting.(*cli.StringFlag); ok && hasFlagNamed(importFlags, stringSetting.Name) {
			stringSetting.Name = "server-" + stringSetting.Name
		}
	}
	return command
}

func hasFlagNamed(flags []cli.Flag, name string) bool {
	return slices.ContainsFunc(flags, func(flag cli.Flag) bool { return flag.Names()[0] == name })
}

// openSemaphore is the openSource for a Semaphore Chat server.
func openSemaphore(ctx context.Context, _ *config, command *cli.Command) (source importSource, err error) {
	cfg := semaphore.Config{Files: command.String("files"), Bucket: command.String("bucket")}
	if command.String("from") == "" {
		return source, fmt.Errorf("--from is missing: the URL of the old server's Postgres database, %w", errUsage)
	}
	if cfg.Database, err = pgx.ParseConfig(command.String("from")); err != nil {
		return source, fmt.Errorf("--from: %w", persistence.OneLine(err))
	}
	if file := command.String("refresh-secret-file"); file != "" {
		secret, err := textfile.Read(file)
		if err != nil {
			return source, fmt.Errorf("--refresh-secret-file: %w", err)
		}
		if cfg.RefreshKey = strings.TrimRight(string(secret), "\r\n"); cfg.RefreshKey == "" {
			return source, fmt.Errorf("--refresh-secret-file: %s is empty", file)
		}
	}
	job, closeSource, err := semaphore.Open(ctx, cfg)
	if _, isAboutFiles := errors.AsType[*semaphore.FilesError](err); isAboutFiles {
		return source, fmt.Errorf("--files: %w", err)
	}
	if _, isAboutBucket := errors.AsType[*semaphore.BucketError](err); isAboutBucket {
		return source, fmt.Errorf("--bucket: %w", err)
	}
	if err != nil {
		return source, fmt.Errorf("--from: %w", err)
	}
	if cfg.Files == "" && cfg.Bucket == "" {
		job.Notes = append(job.Notes, "Without --files the names of uploaded files are imported, but not their contents.")
	}
	if cfg.RefreshKey == "" {
		job.Notes = append(job.Notes, "Without --refresh-secret-file users have to log in again, unless this server has the same "+
			"JWT_REFRESH_SECRET as the old one.")
	}
	return importSource{func(importcli.Command) (importer.Job, error) { return job, nil }, closeSource}, nil
}

// runImport carries out an import. It works whether or not the server is running.
func runImport(ctx context.Context, cfg *config, command *cli.Command, open openSource) error {
	source, err := open(ctx, cfg, command)
	if err != nil {
		return err
	}
	defer source.close()
	out := admin.EscapingWriter{Writer: command.Root().Writer}
	terminal := importcli.Command{Out: out, Status: os.Stderr, DryRun: command.Bool("dry-run"), IfDeleted: command.String("if-deleted")}
	if err := cmp.Or(cfg.requireDataDir(), cfg.requireLastBucket()); err != nil && !terminal.DryRun {
		return err
	}
	if name := command.String("report"); name != "" {
		file, err := os.OpenFile(name, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
		if err != nil {
			return fmt.Errorf("--report: %w", err)
		}
		defer func() { _ = file.Close() }()
		terminal.Details = file
	}
	var target importer.Target
	var closeTarget func()
	if terminal.DryRun {
		target, closeTarget = inspectTarget(ctx, cfg, out)
	} else if target, closeTarget, err = openTarget(ctx, cfg); err != nil {
		return err
	}
	defer closeTarget()
	target.RefusedTypes, terminal.DB = filecheck.ParseTypes(cfg.refusedTypes), target.DB
	job, err := source.newJob(terminal)
	if err != nil {
		return err
	}
	if !terminal.DryRun { // logged first, because an import has many transactions and can be interrupted
		record := &protocol.AuditRecord{Kind: protocol.ImportStart.Name, Source: protocol.AuditByCommandLine}
		record.Add("source", nil, command.Name)
		if err := target.DB.StoreAudit(ctx, record); err != nil {
			return err
		}
	}
	return disk.Watch(ctx, cfg.databaseDir(), func(ctx context.Context) error { return terminal.Run(ctx, target, job) })
}

// inspectTarget opens the database for a dry run, without creating or migrating it. An export can be checked on any
// machine, so without a database the dry run goes on, after a note to out.
func inspectTarget(ctx context.Context, cfg *config, out io.Writer) (target importer.Target, closeTarget func()) {
	db, err := openExistingDatabase(ctx, cfg)
	if err != nil {
		fmt.Fprintf(out, "Warning: the export isn't compared with what the server already has: %v\n\n", err)
		return target, func() {}
	}
	if hasTables, err := importdb.HasTables(ctx, db.DB); hasTables || err != nil { // the dry run reports a lasting error itself
		target.DB = db.DB
	}
	return target, db.close
}

// openExistingDatabase connects to the database of the running server, or else to the one that cfg names.
func openExistingDatabase(ctx context.Context, cfg *config) (*storedDatabase, error) {
	server, err := admin.FindServer(ctx, cfg.data)
	switch {
	case err != nil:
		return nil, err
	case server != nil:
		return connectDatabase(ctx, server.Settings().DatabaseURL, func() {}, commandLogger())
	case !hasDatabase(cfg):
		return nil, fmt.Errorf("%s has no database yet", cfg.data)
	}
	return openOrCreateDatabase(ctx, cfg)
}

// importConns is how many connections to Postgres an import opens. It is small, to leave enough for a running server.
const importConns = 4

// openTarget opens the database and the file storage that an import writes to. If a server is running with this data
// directory, openTarget uses that server's settings instead of cfg.
func openTarget(ctx context.Context, cfg *config) (target importer.Target, closeTarget func(), err error) {
	var opened closers
	defer func() {
		if err != nil {
			opened.close()
		}
	}()
	if err := checkImportUser(cfg); err != nil {
		return target, nil, err
	}
	server, err := admin.FindServer(ctx, cfg.data)
	if err != nil {
		return target, nil, err
	}
	log := commandLogger()
	blobs := cfg.blobConfig()
	var url string
	if target.URL = cfg.urlForImports(); server != nil {
		target.URL = cmp.Or(server.Settings().PublicURL, target.URL)
		url, blobs = server.Settings().DatabaseURL, server.Settings().Blobs
	} else {
		var stopPostgres func()
		if err := makeDataDir(cfg.data); err != nil {
			return target, nil, err
		}
		if url, stopPostgres, err = openPostgres(ctx, cfg, log); err != nil {
			return target, nil, err
		}
		opened = append(opened, stopPostgres)
	}
	if target.DB, err = persistence.Open(ctx, persistence.Config{URL: url, MaxConns: importConns, Log: log}); err != nil {
		return target, nil, err
	}
	opened = append(opened, target.DB.Close)
	if err := commandUpgrader(cfg).migrateAlone(ctx, target.DB); err != nil {
		return target, nil, err
	}
	if server == nil {
		// No server uses this data directory, but one with another directory might use the same database. That server would
		// not notice the import, so refuse to run in that case.
		if err := cmp.Or(refuseSecondServer(ctx, cfg, target.DB), cfg.requireRememberedStorage(ctx, target.DB)); err != nil {
			return target, nil, err
		}
	}
	if target.Blobs, err = blob.Open(ctx, blobs.Of(target.DB)); err != nil {
		return target, nil, fmt.Errorf("open file storage: %w", err)
	}
	opened = append(opened, func() { _ = target.Blobs.Close() })
	target.Reload = func(ctx context.Context) error { return reloadServer(ctx, cfg.data) }
	if err := target.Blobs.CheckAccess(ctx); err != nil {
		return target, nil, err
	}
	if _, err := target.Blobs.Ownership(ctx, target.DB); err != nil { // before the imported files make a foreign storage look like ours
		return target, nil, err
	}
	return target, opened.close, nil
}

// checkImportUser returns an error if the import runs as another system user than the server. The server could then not
// read the imported files.
func checkImportUser(cfg *config) error {
	adminSettings := cfg.adminSettings()
	if _, err := os.Stat(cfg.data); err == nil { // without a data directory there is no user to compare with
		if err := adminSettings.CheckUser(); err != nil {
			return err
		}
	}
	if isRoot := os.Geteuid() == 0; isRoot { // root can write even to an upload directory of another user
		return requireOwnDirectory(cfg.blobConfig().Dir)
	}
	return nil
}

// reloadServer makes the server that uses a data directory load the imported data. It looks for the server again, because
// one might have started during the import. If none is running, it does nothing.
func reloadServer(ctx context.Context, dataDir string) error {
	server, err := admin.FindServer(ctx, dataDir)
	if err != nil || server == nil {
		return err
	}
	return server.Reload(ctx)
}
