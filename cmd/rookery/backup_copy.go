package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/urfave/cli/v3"
)

const copyNotice = "this server is a test copy: it sends no email or push, makes no scheduled backups and deletes no files, " +
	"until you run rookery end-copy"

func endCopyCommand() *cli.Command {
	return withConfig(cli.Command{
		Name: "end-copy", Usage: "turn a test copy from restore --copy into a real server",
	}, endCopy, "data", "database-url")
}

func endCopy(ctx context.Context, cfg *config, command *cli.Command) error {
	if err := cmp.Or(requireDatabase(cfg), becomeServerUser(cfg)); err != nil {
		return err
	}
	db, err := openOrCreateDatabase(ctx, cfg)
	if err != nil {
		return err
	}
	defer db.close()
	if err := requireStoppedServer(ctx, cfg, db.DB); err != nil {
		return err
	}
	if wasCopy, err := db.EndCopy(ctx); !wasCopy {
		return cmp.Or(err, errors.New("this server is not a test copy"))
	}
	_, err = fmt.Fprintln(command.Root().Writer, "this server is no longer a test copy: if it replaces the original, "+
		"also run rookery storage claim")
	return err
}
