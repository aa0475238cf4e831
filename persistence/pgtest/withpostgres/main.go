// Command withpostgres runs another command with one Postgres for all tests that it starts:
//
//	go run ./persistence/pgtest/withpostgres go test ./...
//
// Without it, each test binary starts a Postgres and creates the schema, which costs a second and a half of
// processor time.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func main() {
	err := run(os.Args[1:])
	if failed, ok := errors.AsType[*exec.ExitError](err); ok { // the command has printed its own error
		os.Exit(failed.ExitCode())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "withpostgres:", err)
		os.Exit(1)
	}
}

func run(command []string) error {
	if len(command) == 0 {
		return errors.New("name the command to run")
	}
	url, err := pgtest.SharedServer()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(context.Background(), command[0], command[1:]...)
	cmd.Env = append(os.Environ(), pgtest.URLVariable+"="+url)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd.Run()
}
