package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"text/tabwriter"

	"filippo.io/age"
	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
)

func backupNameFlag() cli.Flag {
	return &cli.StringFlag{Name: "backup", Usage: "`name` of a backup in a directory or bucket (default: the newest)"}
}

// findBackup opens a file, or a backup in the destination of scheduled backups.
func findBackup(ctx context.Context, command *cli.Command, source string, progress backup.Progress) (*backup.Archive, error) {
	keys, err := readIdentities(command)
	if err != nil {
		return nil, err
	}
	archive, err := backup.Find(ctx, blob.Address(source), command.String("backup"), progress, keys...)
	if errors.Is(err, backup.ErrSeveralSeries) {
		return nil, errors.Join(fmt.Errorf("%w: choose one with --backup NAME", err), listBackups(ctx, command.Root().Writer, source, keys))
	}
	if errors.Is(err, fs.ErrPermission) {
		return nil, withAccessRemedy(err, source)
	}
	return archive, withBackupRemedy(err, source)
}

// listBackups implements "rookery backup list".
func listBackups(ctx context.Context, out io.Writer, address string, keys []age.Identity) error {
	destination, err := blob.OpenDestination(ctx, blob.Address(address))
	if err != nil {
		return withAccessRemedy(err, address)
	}
	defer destination.Close()
	list, err := backup.List(ctx, destination)
	if err != nil {
		return withAccessRemedy(err, address)
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "NAME\tFOLDER\tCONTENT")
	for _, stored := range list {
		m, err := stored.Manifest(ctx, destination, keys...)
		content := fmt.Sprintf("users %d, messages %d, files %d", m.Users(), m.Rows("message"), m.Files)
		if m.FilesInBucket > 0 {
			content += fmt.Sprintf(", without the %d in the bucket", m.FilesInBucket)
		}
		switch {
		case errors.Is(err, backup.ErrNeedsKey):
			content = "encrypted"
		case errors.Is(err, backup.ErrWrongKey):
			content = "encrypted to another key"
		case err != nil:
			content = "unreadable: " + err.Error()
		case stored.KeyID != "":
			content += ", encrypted"
		}
		fmt.Fprintf(table, "%s\t%s\t%s\n", stored.Name, stored.Folder, content)
	}
	return table.Flush()
}
