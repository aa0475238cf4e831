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

	fileLinks string // signs links to files; empty: derived from Access
	salts     persistence.KeySalts
}

// secretVault stores the first value that a node offers for a name, and returns that value to all nodes.
type secretVault interface {
	AgreeSecret(ctx context.Context, name, value string) (string, error)
}

const secretsFile = "secrets.json"

// loadSecrets returns the secrets and writes them to secretsFile in the data directory. Each secret comes from the first
// place that has it: the settings, the database (vault), or secretsFile. A secret that none of them has is generated.
func loadSecrets(ctx context.Context, cfg *config, vault secretVault) (*secrets, error) {
	path := filepath.Join(cfg.data, secretsFile)
	s := secrets{fileLinks: cfg.fileSecret}
	raw, err := os.ReadFile(path)
	switch {
	case err == nil:
		if err := json.Unmarshal(raw, &s); err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
	case !errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("read secrets: %w", err)
	}
	all := []struct {
		nameInVault  string
		field        *string // points into s, which so far has the values from the file
		fromSettings string  // empty: not set
	}{
		{nameInVault: "jwt", field: &s.Access, fromSettings: cfg.jwtSecret},
		{nameInVault: "jwt-refresh", field: &s.Refresh, fromSettings: cfg.jwtRefreshSecret},
		{nameInVault: "cluster", field: &s.Cluster, fromSettings: cfg.clusterSecret},
		{nameInVault: "voice", field: &s.Voice},
		{nameInVault: "cookies", field: &s.Cookies},
	}
	for _, secret := range all {
		if secret.fromSettings != "" {
			*secret.field = secret.fromSettings
			continue
		}
		offer := *secret.field
		if offer == "" || settings.IsMasked(offer) { // earlier releases accepted the mask as a setting, and kept it
			offer = newSecret()
		}
		// If the database already has this secret, its value replaces ours.
		if *secret.field, err = vault.AgreeSecret(ctx, secret.nameInVault, offer); err != nil {
			return nil, err
		}
	}
	if raw, err = json.MarshalIndent(&s, "", "  "); err != nil {
		return nil, fmt.Errorf("encode secrets: %w", err)
	}
	return &s, writePrivate(path, raw)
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
func (s *secrets) clusterKey() ([]byte, error) {
	key, err := hkdf.Key(sha256.New, []byte(s.Cluster+s.salts.Cluster), nil /* salt */, "rookery gossip", 32 /* bytes */)
	if err != nil {
		return nil, fmt.Errorf("derive cluster key: %w", err)
	}
	return key, nil
}

// webhookKey returns the key from which the tokens of webhooks are derived.
func (s *secrets) webhookKey() ([]byte, error) {
	key, err := hkdf.Key(sha256.New, []byte(s.Access), nil /* salt */, "rookery webhook tokens", 32 /* bytes */)
	if err != nil {
		return nil, fmt.Errorf("derive key for webhooks: %w", err)
	}
	return key, nil
}

// botVoiceKey returns the key that signs the tokens of the voice gateway.
func (s *secrets) botVoiceKey() ([]byte, error) {
	key, err := hkdf.Key(sha256.New, []byte(s.Access), nil /* salt */, "rookery bot voice tokens", 32 /* bytes */)
	if err != nil {
		return nil, fmt.Errorf("derive key for the voice gateway: %w", err)
	}
	return key, nil
}

// linkKey returns the key that signs links to files. Unless the operator has set one, it is derived
// from the secret of access tokens, so that all nodes have the same key.
func (s *secrets) linkKey() ([]byte, error) {
	if s.fileLinks != "" {
		return []byte(s.fileLinks), nil
	}
	key, err := hkdf.Key(sha256.New, []byte(s.Access), nil /* salt */, "rookery file links", 32 /* bytes */)
	if err != nil {
		return nil, fmt.Errorf("derive signing key for file URLs: %w", err)
	}
	return key, nil
}
