package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/cmd/rookery/launcher"
)

func botCommand() *cli.Command {
	return &cli.Command{Name: "bot", Usage: "run a bot that was written for Discord", Commands: []*cli.Command{{
		Name: "run", Usage: "run an unchanged Node.js, Python or Go bot against a Rookery server", ArgsUsage: "-- COMMAND...",
		Description:  "Redirects the bot from Discord to the server. Replace its Discord token with one from Settings → Bots.",
		Flags:        []cli.Flag{&cli.StringFlag{Name: "server", Usage: "`URL` of the Rookery server"}},
		StopOnNthArg: new(1), HideHelpCommand: true, Action: runBot,
	}}}
}

func runBot(ctx context.Context, command *cli.Command) error {
	server, err := launcher.ParseServer(command.String("server"))
	if err != nil {
		return fmt.Errorf("%w, %w", err, errUsage)
	}
	if !command.Args().Present() {
		return fmt.Errorf("bot run needs the command that starts the bot, such as -- node bot.js, %w", errUsage)
	}
	return launcher.Run(ctx, launcher.Config{
		Server: server, Command: command.Args().Slice(), Notices: log.New(command.Root().ErrWriter, "rookery: ", 0), WarnAfter: 30 * time.Second,
	})
}
