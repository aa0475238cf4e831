package persistence

import (
	"context"
	"crypto/rand"
	"errors"

	"github.com/jackc/pgx/v5"
)

// A random data key encrypts all secrets. The database stores it wrapped, that is encrypted, with the encryption key. So
// replacing the encryption key rewrites one row, and nodes that are running meanwhile keep working.

// KeyLocation says where the encryption key is kept.
type KeyLocation string

// The locations. They are stored in the database.
const (
	KeyInSetting  KeyLocation = "setting"
	KeyInFile     KeyLocation = "file"
	KeyInDatabase KeyLocation = "database"
)

// EncryptionKeys are the keys that a node has. With the zero value, the key is generated and kept in the database.
type EncryptionKeys struct {
	Setting  string // chosen by the operator
	Previous string // an earlier Setting or File, which only unwraps
	File     string // generated, and kept in the data directory
	IsAlone  bool   // no other node needs the key, so File can be its only copy
}

// current returns the key that should wrap the data key.
func (k EncryptionKeys) current() (KeyLocation, string) {
	switch {
	case k.Setting != "":
		return KeyInSetting, k.Setting
	case k.IsAlone && k.File != "":
		return KeyInFile, k.File
	}
	return KeyInDatabase, NewEncryptionKey()
}

// NewEncryptionKey returns a text with 256 random bits.
func NewEncryptionKey() string { return rand.Text() + rand.Text() }

// ErrWrongEncryptionKey means that none of a node's keys unwraps the data key.
var ErrWrongEncryptionKey = errors.New("the encryption key is wrong or missing")

const dataKeyPurpose = "data key"

// wrappedKey is the stored form of the data key. It is zero in a new database.
type wrappedKey struct {
	Location      KeyLocation `json:"location"`
	DataKey       []byte      `json:"dataKey"`
	EncryptionKey string      `json:"encryptionKey,omitempty"` // only for KeyInDatabase
}

var (
	selectWrappedKey = query(`SELECT value::jsonb FROM instance_secret WHERE name = 'encryption'`)
	updateWrappedKey = query(`UPDATE instance_secret SET value = $1::jsonb::text WHERE name = 'encryption'`)
	lockWrappedKey   = query(`
		INSERT INTO instance_secret AS s (name, value) VALUES ('encryption', '{}')
		ON CONFLICT (name) DO UPDATE SET value = s.value RETURNING value::jsonb`)
)

func (w *wrappedKey) unwrap(keys EncryptionKeys) ([]byte, error) {
	for _, key := range []string{keys.Setting, keys.Previous, keys.File, w.EncryptionKey} {
		aead, err := newCipher([]byte(key), dataKeyPurpose)
		if err != nil {
			return nil, err
		}
		if dataKey, err := aead.Open(nil, nil, w.DataKey, nil); err == nil {
			return dataKey, nil
		}
	}
	return nil, ErrWrongEncryptionKey
}

// unwrapOrGenerate returns a new data key if there is none, or if a key file is lost that has protected nothing. A wrong
// setting is always an error, because other nodes may be running with the right one.
func (w *wrappedKey) unwrapOrGenerate(ctx context.Context, q querier, keys EncryptionKeys) ([]byte, error) {
	if w.Location != "" {
		dataKey, unwrapErr := w.unwrap(keys)
		if unwrapErr == nil || w.Location != KeyInFile {
			return dataKey, unwrapErr
		}
		switch isUsed, err := hasEncryptedSecrets(ctx, q); {
		case err != nil:
			return nil, err
		case isUsed:
			return nil, unwrapErr
		}
	}
	return []byte(NewEncryptionKey()), nil
}

func storeDataKey(ctx context.Context, tx pgx.Tx, dataKey []byte, keys EncryptionKeys) error {
	location, key := keys.current()
	aead, err := newCipher([]byte(key), dataKeyPurpose)
	if err != nil {
		return err
	}
	w := wrappedKey{Location: location, DataKey: aead.Seal(nil, nil, dataKey, nil)}
	if location == KeyInDatabase {
		w.EncryptionKey = key
	}
	_, err = tx.Exec(ctx, updateWrappedKey, w)
	return err
}

// UnlockSecrets enables Encrypt and Decrypt, and must return before another goroutine calls them. Any of the keys may
// unwrap the data key; afterwards only the current one does. If none does, it returns ErrWrongEncryptionKey.
func (db *DB) UnlockSecrets(ctx context.Context, keys EncryptionKeys) error {
	var dataKey []byte
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		stored, err := firstRowOrNil(ctx, tx, pgx.RowTo[wrappedKey], lockWrappedKey)
		if err != nil {
			return err
		}
		if dataKey, err = stored.unwrapOrGenerate(ctx, tx, keys); err != nil {
			return err
		}
		return storeDataKey(ctx, tx, dataKey, keys)
	})
	if err != nil {
		return TranslateError(err, "unlock secrets")
	}
	db.dataKey = dataKey
	return db.encryptWebhookSecrets(ctx)
}

// CheckEncryptionKeys returns where the key is kept, or "" if there is none yet. It also returns ErrWrongEncryptionKey if
// UnlockSecrets would. It changes nothing.
func (db *DB) CheckEncryptionKeys(ctx context.Context, keys EncryptionKeys) (KeyLocation, error) {
	stored, err := readValueOrZero[wrappedKey](ctx, db, "read data key", selectWrappedKey)
	if err == nil {
		_, err = stored.unwrapOrGenerate(ctx, db.pool, keys)
	}
	return stored.Location, err
}

// DiscardDataKey makes the next UnlockSecrets generate a data key. No node may be running. The secrets stay in their rows,
// unreadable, so that what they protect stays protected.
func (db *DB) DiscardDataKey(ctx context.Context) error {
	return db.exec(ctx, "discard data key", updateWrappedKey, wrappedKey{})
}

// RestoreKeyFile moves the key of another server's key file into a restored database, where any node finds it.
func RestoreKeyFile(ctx context.Context, tx pgx.Tx, key string) error {
	stored, err := firstRowOrNil(ctx, tx, pgx.RowTo[wrappedKey], selectWrappedKey)
	if err != nil || stored == nil || stored.Location != KeyInFile {
		return err
	}
	if dataKey, err := stored.unwrap(EncryptionKeys{File: key}); err == nil {
		return storeDataKey(ctx, tx, dataKey, EncryptionKeys{})
	}
	return nil // the other data is worth restoring, and the server reports the missing key when it starts
}
