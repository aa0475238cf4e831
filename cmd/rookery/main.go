package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	_ "time/tzdata" // users choose time zones for do-not-disturb, and some containers have no time zone database

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/cmd/rookery/launcher"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
)

// errUsage marks a mistake in the command line. An error that wraps it ends the process with exit code 2.
var errUsage = admin.ErrUsage

func main() {
	settings.TrimEnvironment()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args, os.Stdout)
	stop()
	if err == nil {
		return
	}
	if status, isOfBot := errors.AsType[launcher.ExitStatus](err); isOfBot {
		os.Exit(int(status))
	}
	fmt.Fprintf(os.Stderr, "rookery: %s\n", admin.Escape(err.Error()))
	if errors.Is(err, errUsage) {
		os.Exit(2)
	}
	os.Exit(1)
}

// run executes a command line. args[0] is the name of the program.
func run(ctx context.Context, args []string, out io.Writer) error {
	configureHelp()
	args = newConfig().settings.JoinSwitches(args)
	if len(args) > 1 && args[1] == "help" { // as in "rookery help serve"
		args[1] = "--help"
	}
	root := &cli.Command{
		Name: "rookery", Usage: "a self-hosted community chat server", Version: version, Writer: out,
		HideHelpCommand: true, Commands: commands(), Action: noCommand,
		OnUsageError: func(_ context.Context, _ *cli.Command, err error, _ bool) error {
			return fmt.Errorf("%w, %w", err, errUsage)
		},
		// Without this handler, package cli prints errors and ends the process.
		ExitErrHandler: func(context.Context, *cli.Command, error) {},
	}
	return root.Run(ctx, args) //nolint:wrapcheck // the commands have already wrapped their errors
}

// commands returns all subcommands. withConfig(command, action, flagsInHelp...) returns a command that accepts all settings
// of the server. Its help lists only flagsInHelp.
func commands() []*cli.Command {
	list := []*cli.Command{
		withHelpAll(withOwnConfig(cli.Command{Name: "serve", Usage: "start the server"}, serve)),
		withHelpAll(withNextConfig(cli.Command{
			Name: "config", Usage: "print the settings that serve would use, as a configuration file",
		}, printConfig, "data")),
		withSettings(cli.Command{
			Name: "postgres-url", Usage: "print the URL of a data directory's embedded Postgres",
		}, (*config).findDataDir, postgresURL, "data"),
		backupCommand(),
		restoreCommand(),
		endCopyCommand(),
		storageCommand(),
		resetEncryptionKeyCommand(),
		importCommand(),
		botCommand(),
		loadTestCommand(),
		{Name: "version", Usage: "print the version and the database schema", Action: printVersion},
	}
	list = append(list, adminCommands()...)
	for _, command := range list {
		command.HideHelpCommand = true
		acceptYes(command)
	}
	return list
}

// acceptYes lets a script pass --yes to a command and its subcommands, even to those that ask no question.
func acceptYes(command *cli.Command) {
	for _, subcommand := range command.Commands {
		acceptYes(subcommand)
	}
	if len(command.Commands) == 0 && !hasFlagNamed(command.Flags, "yes") {
		command.Flags = append(command.Flags, &cli.BoolFlag{Name: "yes", Hidden: true})
	}
}

// noCommand runs if the command line names no known command. It prints the help, or returns an error for a wrong name.
func noCommand(_ context.Context, root *cli.Command) error {
	name := root.Args().First()
	if name == "" {
		return cli.ShowRootCommandHelp(root) //nolint:wrapcheck // only writing the output can fail
	}
	if known := cli.SuggestCommand(root.Commands, name); known != "" {
		return fmt.Errorf("unknown command %q, did you mean %s? %w", name, known, errUsage)
	}
	return fmt.Errorf("unknown command %q, %w", name, errUsage)
}
