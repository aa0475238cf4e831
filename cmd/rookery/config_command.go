package main

import (
	"context"
	"fmt"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/cmd/rookery/settings"
)

// configuredAction carries out a command with validated settings.
type configuredAction func(ctx context.Context, c *config, command *cli.Command) error

// newConfig returns a config whose settings are defined, but not yet read.
func newConfig() *config {
	c := &config{settings: settings.New()}
	c.define(c.settings)
	return c
}

// withOwnConfig adds the settings of the server to a command. They come only from its flags, variables and --config.
func withOwnConfig(command cli.Command, run configuredAction) *cli.Command {
	return withSettings(command, (*config).requireLastDatabase, run, commonSettings...)
}

// withNextConfig is withOwnConfig for a command that says whether and how the server would start.
func withNextConfig(command cli.Command, run configuredAction, flagsInHelp ...string) *cli.Command {
	return withSettings(command, (*config).useNextSettings, func(ctx context.Context, c *config, command *cli.Command) error {
		if err := c.checkCertificates(); err != nil {
			return err
		}
		return run(ctx, c, command)
	}, flagsInHelp...)
}

// withConfig is withOwnConfig for a command that works on a server's data: see useServerSettings.
func withConfig(command cli.Command, run configuredAction, flagsInHelp ...string) *cli.Command {
	return withSettings(command, (*config).useServerSettings, func(ctx context.Context, c *config, command *cli.Command) error {
		defer c.removeStrayDataDir()
		return run(ctx, c, command)
	}, flagsInHelp...)
}

// withSettings returns a command that reads the settings, lets complete fill in others, validates them and calls run.
// Its help lists only the settings named in flagsInHelp.
func withSettings(command cli.Command, complete func(*config, context.Context) error, run configuredAction,
	flagsInHelp ...string) *cli.Command {
	c := newConfig()
	c.settings.ShowOnly(flagsInHelp...)
	command.Flags = append(command.Flags, c.settings.Flags()...)
	command.Action = func(ctx context.Context, command *cli.Command) error {
		if command.Args().First() == "help" && command.ArgsUsage != "USER" { // which can be a username
			return cli.ShowSubcommandHelp(command) //nolint:wrapcheck // only writing the output can fail
		}
		takesArguments := command.ArgsUsage != ""
		if !takesArguments && command.Args().Present() {
			return fmt.Errorf("unexpected argument %q, %w", command.Args().First(), errUsage)
		}
		completeErr := complete(c, ctx)
		if err := c.settings.Check(); err != nil { // a misspelled setting is often the cause of completeErr
			return fmt.Errorf("%w, %w", err, errUsage)
		}
		if completeErr != nil {
			return completeErr
		}
		c.normalize()
		// The public URL determines --cors-origin and --secure-cookies, unless the operator has set them.
		if err := c.applyPublicURL(c.settings.IsSet); err != nil {
			return err
		}
		if err := c.check(); err != nil {
			return err
		}
		return run(ctx, c, command)
	}
	return &command
}

// printConfig implements "rookery config".
func printConfig(_ context.Context, c *config, command *cli.Command) error {
	return c.settings.Print(command.Root().Writer)
}
