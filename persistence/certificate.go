package persistence

import (
	"context"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/caddyserver/certmagic"
	"github.com/jackc/pgx/v5"
)

const (
	// These prefixes distinguish certificates and their locks from the other rows of the table instance_secret.
	certificatePrefix     = "tls/"
	certificateLockPrefix = "tls-lock/"

	// certificateLockLife is longer than it usually takes to order a certificate. After this time other nodes get the
	// lock, because its holder may have crashed. If the holder is only slow, two certificates do no harm.
	certificateLockLife = 2 * time.Minute
	certificateLockPoll = time.Second // interval at which a waiting node tries to take the lock
)

var (
	storeCertificate = query(`
		INSERT INTO instance_secret (name, value) VALUES ($1, encode($2::bytea, 'base64'))
		ON CONFLICT (name) DO UPDATE SET value = excluded.value, created_at = now()`)

	loadCertificate = query(`SELECT decode(value, 'base64') FROM instance_secret WHERE name = $1`)

	// deleteCertificate deletes $1 and, as in a directory, everything below it.
	deleteCertificate = query(`DELETE FROM instance_secret WHERE name = $1 OR starts_with(name, $1 || '/')`)

	listCertificates = query(`
		SELECT name, created_at, length(decode(value, 'base64')) FROM instance_secret
		WHERE name = $1 OR starts_with(name, $1 || '/') ORDER BY name COLLATE "C"`)

	// lockCertificate takes the lock $1 for the holder $2. It returns no row while the lock is taken, even by this holder.
	lockCertificate = query(`
		INSERT INTO instance_secret AS s (name, value, expires_at) VALUES ($1, $2, now() + $3::interval)
		ON CONFLICT (name) DO UPDATE SET value = excluded.value, expires_at = excluded.expires_at
		WHERE s.expires_at < now() RETURNING true`)

	unlockCertificate = query(`DELETE FROM instance_secret WHERE name = $1 AND value = $2`)
)

// Certificates stores the TLS certificates that this instance has ordered, their keys and the account at the
// certificate authority. All nodes share them, and a lock lets only one node at a time order a certificate.
// Certificates implements certmagic.Storage and is safe for concurrent use.
type Certificates struct {
	db     *DB
	holder string // a random id, stored in each lock that this process takes
}

// Certificates returns the storage of certificates.
func (db *DB) Certificates() *Certificates { return &Certificates{db: db, holder: randomHex(16)} }

// Store implements certmagic.Storage.
func (c *Certificates) Store(ctx context.Context, key string, value []byte) error {
	return c.db.exec(ctx, "store certificate", storeCertificate, certificatePrefix+key, value)
}

// Load implements certmagic.Storage.
func (c *Certificates) Load(ctx context.Context, key string) ([]byte, error) {
	return readRowOrError(ctx, c.db, "get certificate", fs.ErrNotExist, pgx.RowTo[[]byte], loadCertificate, certificatePrefix+key)
}

// Delete implements certmagic.Storage.
func (c *Certificates) Delete(ctx context.Context, key string) error {
	return c.db.exec(ctx, "delete certificate", deleteCertificate, certificatePrefix+key)
}

// Exists implements certmagic.Storage.
func (c *Certificates) Exists(ctx context.Context, key string) bool {
	_, err := c.Stat(ctx, key)
	return err == nil
}

// Stat implements certmagic.Storage.
func (c *Certificates) Stat(ctx context.Context, key string) (certmagic.KeyInfo, error) {
	found, err := c.find(ctx, key)
	if err != nil {
		return certmagic.KeyInfo{}, err
	}
	if found[0].Key == key { // if key itself has a value, it is first: "a" sorts before "a/b"
		return found[0], nil
	}
	return certmagic.KeyInfo{Key: key, Modified: found[0].Modified}, nil // key is like a directory
}

// List implements certmagic.Storage.
func (c *Certificates) List(ctx context.Context, path string, recursive bool) ([]string, error) {
	found, err := c.find(ctx, path)
	if err != nil {
		return nil, err
	}
	keys := map[string]bool{}
	for _, info := range found {
		name, isBelow := strings.CutPrefix(info.Key, path+"/")
		if !isBelow {
			continue
		}
		if !recursive {
			name, _, _ = strings.Cut(name, "/") // the name of a directory, if the value is deeper
		}
		keys[path+"/"+name] = true
	}
	return slices.Sorted(maps.Keys(keys)), nil
}

// find describes the value of a key and all values below it, sorted by key. It returns fs.ErrNotExist if there is none.
func (c *Certificates) find(ctx context.Context, key string) ([]certmagic.KeyInfo, error) {
	scanInfo := func(row pgx.CollectableRow) (certmagic.KeyInfo, error) {
		info := certmagic.KeyInfo{IsTerminal: true} // the key has a value, and is not like a directory
		err := row.Scan(&info.Key, &info.Modified, &info.Size)
		info.Key = strings.TrimPrefix(info.Key, certificatePrefix)
		return info, err
	}
	found, err := Collect(ctx, c.db.pool, scanInfo, listCertificates, certificatePrefix+key)
	if err == nil && len(found) == 0 {
		return nil, fs.ErrNotExist
	}
	return found, TranslateError(err, "find certificates")
}

// Lock implements certmagic.Storage. It waits until the lock is free, even if this process holds it. The lock is a row,
// because an advisory lock would occupy a connection until Unlock. That can take days if an order keeps failing.
func (c *Certificates) Lock(ctx context.Context, name string) error {
	for {
		locked, err := readValueOrZero[bool](ctx, c.db, "lock certificates",
			lockCertificate, certificateLockPrefix+name, c.holder, certificateLockLife)
		if locked || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(certificateLockPoll):
		}
	}
}

// Unlock implements certmagic.Storage.
func (c *Certificates) Unlock(ctx context.Context, name string) error {
	return c.db.exec(ctx, "unlock certificates", unlockCertificate, certificateLockPrefix+name, c.holder)
}
