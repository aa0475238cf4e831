package main

import (
	"cmp"
	"context"
	"fmt"

	"filippo.io/age"
	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
)

const (
	encryptToSetting = persistence.BackupKeysSetting
	identityFlagName = "identity"
)

func (c *backupConfig) recipients() ([]age.Recipient, error) {
	recipients, err := backup.ParseRecipients(c.encryptTo)
	if err != nil {
		return nil, fmt.Errorf("--%s %w", encryptToSetting, err)
	}
	return recipients, nil
}

// archiveRecipients returns the keys for "rookery backup". Those of the server apply unless the command has its own setting, so
// that a cron job that can't see the server's settings doesn't write an archive in the clear. The data directory's keys come
// first, because a restore brings replaced keys back into the database.
func (c *config) archiveRecipients(ctx context.Context, db *persistence.DB) ([]age.Recipient, error) {
	remembered, err := db.BackupKeys(ctx)
	if err != nil {
		return nil, err
	}
	if err := c.settings.FallBack(encryptToSetting, cmp.Or(c.lastStart().BackupEncryptTo, remembered), "the last start"); err != nil {
		return nil, err
	}
	return c.backup.recipients()
}

// identityFlag is no setting, so that the server's configuration never leads to a private key.
func identityFlag() cli.Flag {
	return &cli.StringFlag{Name: identityFlagName, Usage: "`file` with the private key that opens an encrypted backup"}
}

// readIdentities must be called only once, because the file may be a pipe.
func readIdentities(command *cli.Command) ([]age.Identity, error) {
	if command.String(identityFlagName) == "" {
		return nil, nil
	}
	keys, err := backup.ReadIdentities(command.String(identityFlagName))
	if err != nil {
		return nil, fmt.Errorf("--%s: %w", identityFlagName, err)
	}
	return keys, nil
}
