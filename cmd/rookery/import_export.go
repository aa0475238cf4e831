package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"path/filepath"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/mattermost"
	"github.com/rookery-chat/rookery/actors/importer/sources"
	"github.com/rookery-chat/rookery/actors/importer/worker"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/protocol"
)

// newFileImport returns the subcommand that imports exports of a platform. The subcommand has the name of the platform,
// and its only argument is the file or folder with the export. argsUsage describes that argument in the help.
// flag is the one flag that only this platform has, such as --name for Slack.
func newFileImport(platform, usage, argsUsage string, flag cli.Flag) *cli.Command {
	command := newImport(platform, usage, openArgument, flag)
	command.ArgsUsage = argsUsage
	return command
}

// openArgument opens the export whose path is the command's argument.
func openArgument(ctx context.Context, _ *config, command *cli.Command) (importSource, error) {
	if command.Args().Len() != 1 {
		return importSource{}, fmt.Errorf("name one export: %s, %w", command.ArgsUsage, errUsage)
	}
	// A subcommand has only one of the flags --name, --server and --public; the other two read as zero values.
	options := sources.Options{
		Name:   cmp.Or(command.String("name"), command.String("server")),
		Public: command.Bool("public"),
	}
	source, err := sources.Open(ctx, command.Name, command.Args().First(), options)
	if err != nil {
		return importSource{}, err
	}
	newJob := func(c importcli.Command) (importer.Job, error) {
		c.OpenChannels = options.Public
		job, err := c.NewJob(ctx, source)
		if errors.Is(err, mattermost.ErrTooManyRenames) {
			return job, fmt.Errorf("%w with --server", err)
		}
		if source.Origin() == protocol.DiscordOrigin && !options.Public {
			job.Notes = append(job.Notes, "The export does not say who could read a channel. "+
				"So only users who posted or reacted there can read it, and owners. With --public every member can.")
		}
		return job, err
	}
	return importSource{newJob, func() { _ = source.Close() }}, nil
}

// urlForImports returns the beginning of links to imported messages. The web client follows them on any host.
func (c *config) urlForImports() string {
	_, port, _ := net.SplitHostPort(c.listen)
	return cmp.Or(c.publicURL, "http://localhost:"+port)
}

// startImports starts the worker for imports that instance owners start in the web client.
func (s *server) startImports() {
	s.imports = worker.Start(worker.Config{
		// An import writes directly to Postgres, which the actors do not notice. So Reload makes all nodes load their data again.
		Target: importer.Target{
			DB: s.db, Blobs: s.blobs, RefusedTypes: filecheck.ParseTypes(s.cfg.refusedTypes), Reload: s.nodeDirectory.Reload,
			URL: s.cfg.urlForImports(),
		},
		Dir: filepath.Join(s.cfg.data, importsDir), Open: sources.Open, DiscordReader: s.cfg.discord.reader(),
		DatabaseDir: s.cfg.databaseDir(), Log: s.log,
	})
}
