package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/persistence"
)

const minEncryptionKey = 32 // characters; keys are not stretched like passwords

// encryptionConfig has the settings for secrets at rest.
type encryptionConfig struct{ key, previousKey string }

func (c *encryptionConfig) define(s *settings.Set) {
	s.Secret(&c.key, "encryption-key", "ROOKERY_ENCRYPTION_KEY",
		"`key` of at least 32 random characters for secrets in the database; keep a copy, as backups lack it (default: generated)")
	s.Secret(&c.previousKey, "previous-encryption-key", "ROOKERY_PREVIOUS_ENCRYPTION_KEY",
		"the old `key`, for the first start after you change or remove --encryption-key")
}

func (c *encryptionConfig) check() error {
	if c.key != "" && len(strings.TrimSpace(c.key)) < minEncryptionKey {
		return fmt.Errorf("--encryption-key needs at least %d characters: generate it with openssl rand -hex 32", minEncryptionKey)
	}
	return nil
}

func (c *config) keySources() admin.KeySources {
	return admin.KeySources{
		Setting: strings.TrimSpace(c.encryption.key), Previous: strings.TrimSpace(c.encryption.previousKey),
		File: absolutePath(filepath.Join(c.data, "encryption.key")),
	}
}

// unlockSecrets gives the database its encryption key. Without a setting, the key is in a file only if the data directory
// lasts as long as the database, and no other node can join.
func unlockSecrets(ctx context.Context, cfg *config, db *persistence.DB) error {
	sources := cfg.keySources()
	keys, err := sources.Read()
	if err != nil {
		return err
	}
	if _, err := sources.Check(ctx, db); err != nil { // first, so that no new file takes the place of a lost one
		return err
	}
	keys.IsAlone = cfg.databaseURL == "" && cfg.clusterListen == ""
	if keys.IsAlone && keys.Setting == "" && keys.File == "" {
		keys.File = persistence.NewEncryptionKey()
		if err := writePrivate(sources.File, []byte(keys.File+"\n")); err != nil {
			return err
		}
		_ = persistence.SyncPath(cfg.data) // syncs the new name; fails where directories cannot be synced
	}
	return db.UnlockSecrets(ctx, keys)
}

// keyFileForBackup returns the generated key if the archive needs it. A key that the operator has set stays out of archives.
func keyFileForBackup(ctx context.Context, cfg *config, db *persistence.DB) (string, error) {
	sources := admin.KeySources{File: cfg.keySources().File}
	keys, err := sources.Read()
	if err != nil {
		return "", err
	}
	// The backup itself reports other errors, such as a database without tables.
	if location, err := db.CheckEncryptionKeys(ctx, keys); location == persistence.KeyInSetting {
		return "", nil
	} else if errors.Is(err, persistence.ErrWrongEncryptionKey) {
		fmt.Fprintf(os.Stderr, "warning: the archive lacks the encryption key, which is not in %s: check --data\n", sources.File)
	}
	return keys.File, nil
}

func resetEncryptionKeyCommand() *cli.Command {
	return withConfig(cli.Command{
		Name: "reset-encryption-key", Usage: "discard the secrets encrypted with a lost key, so that the server can start",
		Flags: []cli.Flag{&cli.BoolFlag{Name: "yes", Usage: "confirm that the key is lost"}},
	}, resetEncryptionKey, "data", "database-url")
}

func resetEncryptionKey(ctx context.Context, cfg *config, command *cli.Command) error {
	const loss = "authenticator apps, and the secrets of single sign-on providers, webhooks and email, must be set up again"
	if err := requireDatabase(cfg); err != nil {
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
	switch _, err := cfg.keySources().Check(ctx, db.DB); {
	case err == nil:
		return errors.New("the encryption key works, so nothing was reset: to change it, set --encryption-key")
	case !errors.Is(err, persistence.ErrWrongEncryptionKey):
		return err
	case !command.Bool("yes"):
		return errors.New("after a reset, " + loss + ": this can't be undone, so add --yes to confirm")
	}
	if err := db.DiscardDataKey(ctx); err != nil {
		return err
	}
	_, err = fmt.Fprintln(command.Root().Writer, "the server can start with a new key; "+loss)
	return err
}
