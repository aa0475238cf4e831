package persistence

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Secrets that the server must read again, and so can't hash, are encrypted with AES-256-GCM. Store them in columns whose
// names begin with encrypted_, by which hasEncryptedSecrets finds them. encryption_key.go manages the keys.

var errSecretsLocked = errors.New("UnlockSecrets has not been called")

// Encrypt encrypts a secret. Decrypt needs the same purpose and row, so a value is useless if it is copied to another row.
func (db *DB) Encrypt(purpose, row string, plain []byte) ([]byte, error) {
	if db.dataKey == nil {
		return nil, errSecretsLocked
	}
	aead, err := newCipher(db.dataKey, purpose)
	if err != nil {
		return nil, err
	}
	return aead.Seal(nil, nil, plain, []byte(row)), nil
}

// Decrypt reverses Encrypt, or returns protocol.ErrSecretUnreadable.
func (db *DB) Decrypt(purpose, row string, encrypted []byte) ([]byte, error) {
	if db.dataKey == nil {
		return nil, errSecretsLocked
	}
	aead, err := newCipher(db.dataKey, purpose)
	if err != nil {
		return nil, err
	}
	plain, err := aead.Open(nil, nil, encrypted, []byte(row))
	if err != nil {
		return nil, protocol.ErrSecretUnreadable
	}
	return plain, nil
}

// newCipher derives a cipher for one purpose from a key. The cipher chooses its nonces itself.
func newCipher(key []byte, purpose string) (cipher.AEAD, error) {
	derived, err := hkdf.Key(sha256.New, key, nil /* salt */, "rookery "+purpose, 32 /* bytes */)
	if err != nil {
		return nil, fmt.Errorf("derive key for %s: %w", purpose, err)
	}
	block, err := aes.NewCipher(derived)
	if err != nil {
		return nil, fmt.Errorf("create cipher for %s: %w", purpose, err)
	}
	return cipher.NewGCMWithRandomNonce(block)
}

var selectEncryptedColumnChecks = query(`
	SELECT format('SELECT FROM %I WHERE %I IS NOT NULL LIMIT 1', table_name, column_name) FROM information_schema.columns
	WHERE table_schema = current_schema() AND starts_with(column_name, 'encrypted_')
	UNION ALL SELECT $$SELECT FROM trash_row WHERE content ->> 'encrypted_secret' IS NOT NULL LIMIT 1$$
	WHERE to_regclass('trash_row') IS NOT NULL`)

func hasEncryptedSecrets(ctx context.Context, q querier) (bool, error) {
	checks, err := Collect(ctx, q, pgx.RowTo[string], selectEncryptedColumnChecks)
	for _, check := range checks {
		if found, err := q.Exec(ctx, check); err != nil || found.RowsAffected() > 0 {
			return err == nil, err
		}
	}
	return false, err
}
