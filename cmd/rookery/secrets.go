package main

import (
	"context"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/persistence"
)

// secrets sign tokens and protect the cluster. Nodes that share a database have the same secrets. If the operator has
// not set a secret, the first node generates it and stores it in the database.
type secrets struct {
	Access  string `json:"jwtSecret"`        // signs access tokens
	Refresh string `json:"jwtRefreshSecret"` // signs refresh tokens
	Cluster string `json:"clusterSecret"`    // encrypts and authenticates all traffic between nodes
	Voice   string `json:"voiceSecret"`      // API secret of the media server that this server starts
	// Cookies is not secret. It is appended to the names of cookies, so that instances on one host do not share cookies.
	Cookies string `json:"cookieSuffix"`

	linkKey []byte // signs links to files
	salts   persistence.KeySalts
}

const secretsFile = "secrets.json"

// loadSecrets returns the secrets and writes them to secretsFile in the data directory. Each secret comes from the first
// place that has it: the settings, the database, or secretsFile. A secret that none of them has is generated.
func loadSecrets(ctx context.Context, cfg *config, db *persistence.DB) (*secrets, error) {
	path := filepath.Join(cfg.data, secretsFile)
	var s secrets
	raw, err := os.ReadFile(path)
	switch {
	case err == nil:
		if err := json.Unmarshal(raw, &s); err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
	case !errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("read secrets: %w", err)
	}
	if err := refuseNewShortSecrets(ctx, cfg, db, &s); err != nil {
		return nil, err
	}
	if err := s.agree(ctx, cfg, db); err != nil {
		return nil, err
	}
	return &s, s.save(cfg)
}

// agree replaces the secrets by those of the settings and the database, and stores those that both lack.
func (s *secrets) agree(ctx context.Context, cfg *config, db *persistence.DB) (err error) {
	if s.salts, err = db.LoadRestoreOptions(ctx); err != nil { // first, because reloadKeys recognizes outdated secrets by their salts
		return err
	}
	for _, secret := range []struct {
		name    string
		field   *string
		setting string // empty: not set
	}{
		{persistence.SecretAccess, &s.Access, cfg.jwtSecret},
		{persistence.SecretRefresh, &s.Refresh, cfg.jwtRefreshSecret},
		{persistence.SecretCluster, &s.Cluster, cfg.clusterSecret},
		{persistence.SecretVoice, &s.Voice, ""},
		{persistence.SecretCookies, &s.Cookies, ""},
	} {
		offer := *secret.field
		if offer == "" || settings.IsMasked(offer) { // earlier releases accepted the mask as a setting, and kept it
			offer = newSecret()
		}
		if *secret.field, err = db.AgreeSecret(ctx, secret.name, secret.setting, offer); err != nil {
			return err
		}
	}
	s.linkKey = []byte(cfg.fileSecret)
	if cfg.fileSecret == "" {
		s.linkKey = deriveKey(s.Access, "file links")
	}
	return nil
}

func (s *secrets) save(cfg *config) error {
	raw, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return fmt.Errorf("encode secrets: %w", err)
	}
	return writePrivate(filepath.Join(cfg.data, secretsFile), raw)
}

func newSecret() string {
	var b [32]byte
	_, _ = rand.Read(b[:]) // never fails
	return base64.RawURLEncoding.EncodeToString(b[:])
}

// writePrivate replaces a file atomically, so that no reader finds half of it. The new file has the mode 0600.
func writePrivate(path string, content []byte) error {
	f, err := os.CreateTemp(filepath.Dir(path), ".new-*") // CreateTemp makes files with mode 0600
	if err != nil {
		return fmt.Errorf("write secrets: %w", err)
	}
	defer func() { _ = os.Remove(f.Name()) }() // after the rename there is nothing to remove
	_, err = f.Write(content)
	err = errors.Join(err, f.Sync(), f.Close())
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return fmt.Errorf("write secrets: %w", err)
	}
	return nil
}

// clusterKey returns the key that encrypts gossip. Package cluster derives the key of its mutual TLS from it.
func (s *secrets) clusterKey() []byte { return deriveKey(s.Cluster+s.salts.Cluster, "gossip") }

// accessKey returns the key that signs access tokens.
func (s *secrets) accessKey() []byte { return []byte(s.Access + s.salts.Access) }

// webhookKey returns the key from which the tokens of webhooks are derived.
func webhookKey(accessSecret string) []byte { return deriveKey(accessSecret, "webhook tokens") }

func deriveKey(secret, purpose string) []byte {
	key, err := hkdf.Key(sha256.New, []byte(secret), nil /* salt */, "rookery "+purpose, 32 /* bytes */)
	if err != nil {
		panic(err) // only in strict FIPS mode, for a short secret
	}
	return key
}
