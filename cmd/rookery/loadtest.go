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
		Name: "loadtest", Usage: "find out how many users a server can carry", ArgsUsage: "URL",
		Description: "It adds users who connect, read, type and send, until they wait too long, and deletes them " +
			"afterwards.\n" +
			"It asks for the name and password of an owner of the instance, unless they are in $" + ownerVariable +
			" and $" + passwordVariable + ".",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "max-users", Value: 1000, Destination: &cfg.MaxUsers, Usage: "largest `number` of users"},
			&cli.DurationFlag{Name: "max-latency", Value: 500 * time.Millisecond, Destination: &cfg.MaxLatency,
				Usage: "`time` that 99 % of all waits may take"},
			&cli.DurationFlag{Name: "interval", Value: 10 * time.Second, Destination: &cfg.Interval,
				Usage: "average `time` between two messages of a user"},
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
		return "", "", fmt.Errorf("without a terminal, the login of an owner must be in $%s and $%s",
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
		fmt.Fprintf(os.Stderr, "Name of an owner of %s: ", url)
		if name, err = bufio.NewReader(os.Stdin).ReadString('\n'); err != nil {
			return "", "", fmt.Errorf("read the name: %w", err)
		}
		name = strings.TrimSpace(name)
	}
	fmt.Fprint(os.Stderr, "Password: ")
	typed, err := term.ReadPassword(stdin)
	fmt.Fprintln(os.Stderr)
	if err == nil && (name == "" || len(typed) == 0) {
		err = errors.New("the name or the password is empty")
	}
	if err != nil {
		return "", "", fmt.Errorf("read the login: %w", err)
	}
	return name, string(typed), nil
}
