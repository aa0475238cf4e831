package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"strings"

	"golang.org/x/crypto/argon2"

	"github.com/rookery-chat/rookery/persistence"
)

// minSecret is the least length of a new secret. Anyone with a token can guess its key offline.
const minSecret = 32

// chosenSecret is a secret that the operator can choose.
type chosenSecret struct {
	flag    string
	setting string // empty: not set
	loaded  string // in the secrets
}

// chosenSecrets omits --jwt-refresh-secret, which gives no login by itself, and which an import takes over from another server.
func (c *config) chosenSecrets(s *secrets) []chosenSecret {
	return []chosenSecret{
		{"--jwt-secret", c.jwtSecret, s.Access},
		{"--cluster-secret", c.clusterSecret, s.Cluster},
		{"--file-signing-secret", c.fileSecret, ""},
	}
}

func isShort(secret string) bool { return secret != "" && len(secret) < minSecret }

// shortSecrets returns the flags of the secrets that are too short.
func (c *config) shortSecrets(s *secrets) (flags []string) {
	for _, secret := range c.chosenSecrets(s) {
		if isShort(cmp.Or(secret.setting, secret.loaded)) {
			flags = append(flags, secret.flag)
		}
	}
	return flags
}

// refuseNewShortSecrets accepts a short secret only if it is in use. last has the secrets of this node's last start.
func refuseNewShortSecrets(ctx context.Context, cfg *config, db *persistence.DB, last *secrets) error {
	for _, secret := range cfg.chosenSecrets(last) {
		if !isShort(secret.setting) || secret.setting == secret.loaded {
			continue
		}
		use, err := db.SecretUse(ctx, secret.flag)
		if err != nil {
			return err
		}
		if !isInUse(secret.setting, use) {
			return fmt.Errorf("%s needs at least %d characters, because a shorter one can be guessed: "+
				"generate it with openssl rand -hex 32, or remove the setting", secret.flag, minSecret)
		}
	}
	return nil
}

// isInUse gives the benefit of the doubt to data that comes from a server whose secrets aren't recorded, until the next start
// records them.
func isInUse(secret string, use persistence.SecretUse) bool {
	switch {
	case use.Fingerprint != "":
		salt, _, _ := strings.Cut(use.Fingerprint, ":")
		return fingerprint(secret, salt) == use.Fingerprint
	case use.IsRecorded:
		return use.HasNewImport
	}
	return use.HasAccounts
}

// recordUse lets further nodes, and a restored server, tell a short secret that is in use from a new one. Commands don't
// call it, because they may lack the server's settings.
func (s *secrets) recordUse(ctx context.Context, cfg *config, db *persistence.DB) error {
	for _, secret := range cfg.chosenSecrets(s) {
		var record string
		if value := cmp.Or(secret.setting, secret.loaded); isShort(value) {
			record = fingerprint(value, rand.Text())
		}
		if err := db.RecordSecretUse(ctx, secret.flag, record); err != nil {
			return err
		}
	}
	return nil
}

// fingerprint is as slow as the hash of a password, because backups have it. Stored ones depend on its parameters.
func fingerprint(secret, salt string) string {
	const passes, kibibytes, threads, length = 2, 19 << 10, 1, 32
	return fmt.Sprintf("%s:%x", salt, argon2.IDKey([]byte(secret), []byte(salt), passes, kibibytes, threads, length))
}
