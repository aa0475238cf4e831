package main

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord"
	"github.com/rookery-chat/rookery/actors/importer/mattermost"
	"github.com/rookery-chat/rookery/actors/importer/semaphore"
	"github.com/rookery-chat/rookery/actors/importer/slack"
	"github.com/rookery-chat/rookery/actors/importer/worker"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/importdb"
)

// newFileImport returns the subcommand that imports exports of a platform. The subcommand has the name of the platform,
// and its only argument is the file or folder with the export. argsUsage describes that argument in the help.
// flag is the one flag that only this platform has, such as --public for Discord.
func newFileImport(platform, usage, argsUsage string, flag cli.Flag) *cli.Command {
	command := newImport(platform, usage, openArgument, flag)
	command.ArgsUsage = argsUsage
	return command
}

// openArgument opens the export whose path is the command's argument.
func openArgument(ctx context.Context, command *cli.Command) (importSource, error) {
	if command.Args().Len() != 1 {
		return importSource{}, fmt.Errorf("name one export: %s, %w", command.ArgsUsage, errUsage)
	}
	// A subcommand has only one of the flags --name, --server and --public; the other two read as zero values.
	// ClaimedImport is the database record of an import from the web client. Here it only carries the flags to openExport.
	options := &importdb.ClaimedTask{
		Name:   cmp.Or(command.String("name"), command.String("server")),
		Public: command.Bool("public"),
	}
	source, err := openExport(ctx, command.Name, options, command.Args().First())
	if err != nil {
		return importSource{}, err
	}
	newJob := func(jobOptions importer.Options) (importer.Job, error) {
		jobOptions.OpenChannels = options.Public
		job, err := importer.NewJob(ctx, source, jobOptions)
		if command.Name == "discord" && !options.Public {
			job.Notes = append(job.Notes, "The export does not say who could read a channel. "+
				"So only users who wrote or reacted there can read it, and owners. With --public every member can.")
		}
		return job, err
	}
	return importSource{newJob, func() { _ = source.Close() }}, nil
}

// openExport opens the export of a platform at a path. It reads two fields of options:
//
//   - Name is the name of the new community for Slack, and the name of the old server for Mattermost.
//   - Public lets every member read the channels from Discord.
func openExport(ctx context.Context, platform string, options *importdb.ClaimedTask,
	path string) (worker.Source, error) {
	switch platform {
	case "slack":
		return slack.Open(ctx, slack.Config{Path: path, Name: options.Name})
	case "mattermost":
		return mattermost.Open(ctx, mattermost.Config{Path: path, Server: options.Name})
	case "discord":
		return discord.Open(ctx, path, discord.Options{Public: options.Public})
	}
	return nil, fmt.Errorf("this server cannot import from %s", platform)
}

// startImports starts the worker for imports that instance owners start in the web client.
func (s *server) startImports() {
	s.imports = worker.Start(worker.Config{
		// An import writes directly to Postgres, which the actors do not notice. So Reload makes all nodes load their data again.
		Target: importer.Target{
			DB: s.db, Blobs: s.blobs, RefusedTypes: filecheck.ParseTypes(s.cfg.refusedTypes), Reload: s.nodeDirectory.Reload,
		},
		Dir: filepath.Join(s.cfg.data, importsDir), Open: openExport, FreeSpace: freeSpace, Log: s.log,
	})
}

// semaphoreTimeout is how long checkSemaphore tries to reach a database.
const semaphoreTimeout = 5 * time.Second

// checkSemaphore checks whether the Semaphore Chat database at a URL can be imported. It returns "host:port/name" of the
// database. Unlike the URL, this text contains no password, so it can be shown to the user.
func checkSemaphore(ctx context.Context, url string) (displayName string, err error) {
	database, err := semaphore.ParseURL(url)
	if err != nil {
		return "", semaphore.Refusal(err, nil /* no database */)
	}
	ctx, cancel := context.WithTimeout(ctx, semaphoreTimeout)
	defer cancel()
	if err := semaphore.Check(ctx, database); err != nil {
		return "", semaphore.Refusal(err, database)
	}
	return semaphore.Place(database), nil // "host:port/name"
}
