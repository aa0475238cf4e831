package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/urfave/cli/v3"
	"golang.org/x/term"

	"github.com/rookery-chat/rookery/cmd/rookery/loadtest"
)

// Environment variables with the name and password of an instance owner. They do not begin with ROOKERY_, because serve
// refuses to start if it finds an unknown variable with that prefix.
const (
	ownerVariable    = "LOADTEST_OWNER"
	passwordVariable = "LOADTEST_PASSWORD"
)

// loadTestCommand returns the command loadtest, which finds out how many users a server can carry.
func loadTestCommand() *cli.Command {
	var cfg loadtest.Config
	return &cli.Command{
		Name: "loadtest", Usage: "measure how many users a server can handle", ArgsUsage: "URL",
		Description: "Adds users who connect, read, type and send messages until latency is too high, then deletes them.\n" +
			"Asks for a server owner's username and password, unless they are set in $" + ownerVariable +
			" and $" + passwordVariable + ".",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "max-users", Value: 1000, Destination: &cfg.MaxUsers, Usage: "stop at this many `users`"},
			&cli.DurationFlag{Name: "max-latency", Value: 500 * time.Millisecond, Destination: &cfg.MaxLatency,
				Usage: "highest acceptable p99 `latency`"},
			&cli.DurationFlag{Name: "interval", Value: 10 * time.Second, Destination: &cfg.Interval,
				Usage: "average `time` between each user's messages"},
		},
		Action: func(ctx context.Context, command *cli.Command) error {
			if command.Args().Len() != 1 {
				return fmt.Errorf("loadtest needs the URL of a server, such as http://127.0.0.1:3000, %w", errUsage)
			}
			cfg.URL, cfg.Out = command.Args().First(), command.Root().Writer
			if err := cfg.Check(); err != nil {
				return fmt.Errorf("%w, %w", err, errUsage)
			}
			var err error
			if cfg.Owner, cfg.Password, err = askOwner(ctx, cfg.URL); err != nil {
				return err
			}
			return loadtest.Run(ctx, cfg)
		},
	}
}

// askOwner returns the name and password of an instance owner. Unless the environment has both, it prompts at the terminal.
func askOwner(ctx context.Context, url string) (name, password string, err error) {
	name, password = os.Getenv(ownerVariable), os.Getenv(passwordVariable)
	if name != "" && password != "" {
		return name, password, nil
	}
	stdin := int(os.Stdin.Fd())
	originalState, err := term.GetState(stdin)
	if err != nil { // standard input is not a terminal
		return "", "", fmt.Errorf("without a terminal, an owner's username and password must be in $%s and $%s",
			ownerVariable, passwordVariable)
	}
	// A read from the terminal cannot be interrupted, so exit the process when ctx is cancelled (Ctrl-C). Restore the
	// terminal first, because ReadPassword turns its echo off.
	stopWatching := context.AfterFunc(ctx, func() {
		_ = term.Restore(stdin, originalState)
		fmt.Fprintln(os.Stderr)
		os.Exit(1)
	})
	defer stopWatching()
	if name == "" {
		fmt.Fprintf(os.Stderr, "Username of an owner of %s: ", url)
		if name, err = bufio.NewReader(os.Stdin).ReadString('\n'); err != nil {
			return "", "", fmt.Errorf("read the username: %w", err)
		}
		name = strings.TrimSpace(name)
	}
	fmt.Fprint(os.Stderr, "Password: ")
	typed, err := term.ReadPassword(stdin)
	fmt.Fprintln(os.Stderr)
	if err == nil && (name == "" || len(typed) == 0) {
		err = errors.New("the username or password is empty")
	}
	if err != nil {
		return "", "", fmt.Errorf("read the credentials: %w", err)
	}
	return name, string(typed), nil
}
