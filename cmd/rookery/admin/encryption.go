package admin

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
)

// KeySources are where a node looks for the key that encrypts secrets in the database.
type KeySources struct {
	Setting  string // the value of --encryption-key
	Previous string // the value of --previous-encryption-key
	File     string // path of the generated key, which may not exist
}

// Read returns the keys.
func (s KeySources) Read() (persistence.EncryptionKeys, error) {
	content, err := os.ReadFile(s.File)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return persistence.EncryptionKeys{}, fmt.Errorf("read the encryption key: %w", err)
	}
	return persistence.EncryptionKeys{Setting: s.Setting, Previous: s.Previous, File: strings.TrimSpace(string(content))}, nil
}

// Check returns where the key of a database is kept. If the node doesn't have that key, the error says what to do.
func (s KeySources) Check(ctx context.Context, db *persistence.DB) (persistence.KeyLocation, error) {
	keys, err := s.Read()
	if err != nil {
		return "", err
	}
	location, err := db.CheckEncryptionKeys(ctx, keys)
	if !errors.Is(err, persistence.ErrWrongEncryptionKey) {
		return location, err
	}
	remedy := "set --encryption-key to the key that this database was last used with, or pass that key as --previous-encryption-key to change it"
	if location == persistence.KeyInFile {
		remedy = "copy encryption.key from the data directory that this database was last used with to " + s.File
	}
	return location, fmt.Errorf("%w: %s; if it is lost, run rookery reset-encryption-key", err, remedy)
}

// checkEncryption says where the encryption key is. db is nil if the database can't be asked.
func (e *examination) checkEncryption(ctx context.Context, db *persistence.DB) {
	const subject = "encryption"
	var location persistence.KeyLocation
	var err error
	file, fileErr := os.Stat(e.Keys.File)
	switch {
	case db != nil:
		location, err = e.Keys.Check(ctx, db)
	case e.Keys.Setting != "":
		location = persistence.KeyInSetting
	case fileErr == nil:
		location = persistence.KeyInFile
	}
	switch {
	case err != nil:
		e.problem(subject, "the server won't start until this is fixed", "%s", firstLine(err))
	case location == persistence.KeyInSetting:
		e.ok(subject, "the key is in --encryption-key; backups don't include it, so keep a copy")
	case location == persistence.KeyInDatabase:
		e.note(subject, "set the same --encryption-key on all nodes", "the key is in the database, so a copy of the database reveals its secrets")
	case location == "" || fileErr != nil:
		e.ok(subject, "the server sets up its key when it starts")
	case file.Mode().Perm()&0o077 != 0:
		e.problem(subject, "chmod 600 "+e.Keys.File, "other users of this machine can read the key")
	default:
		e.ok(subject, "the key is in %s, and backups include it", e.Keys.File)
	}
}
