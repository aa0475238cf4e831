package persistence

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The names of the secrets that all nodes share.
const (
	SecretAccess  = "jwt"
	SecretRefresh = "jwt-refresh"
	SecretCluster = "cluster"
	SecretVoice   = "voice"
	SecretCookies = "cookies"
)

// Prefixes of names in instance_secret, which also has secrets of other kinds, such as the set-up token.
const (
	sharedPrefix  = "shared/"
	retiredPrefix = "retired/" // followed by the SHA-256 of a replaced secret
)

// IsDownloadableSecret is an SQL condition for the rows of instance_secret that a downloaded backup has. SecretRefresh gives
// no login without the nonce of a token, and keeps users logged in after a restore, unless IsNoAccessKey rules it out.
const IsDownloadableSecret = `starts_with(name, '` + retiredPrefix + `') OR name IN ('encryption', 'clock', '` + accessSalt + `',
	'` + sharedPrefix + SecretRefresh + `', '` + sharedPrefix + SecretCookies + `', 'backup-settings') AND ` + IsNoAccessKey

// IsNoAccessKey is an SQL condition for the rows of instance_secret besides the keys that sign access tokens and admit nodes.
// It compares values, because an operator may have used one for several secrets.
const IsNoAccessKey = `value NOT IN (SELECT value FROM instance_secret
	WHERE name IN ('` + sharedPrefix + SecretAccess + `', '` + sharedPrefix + SecretCluster + `'))`

var (
	replaceSecret = query(`
		WITH retired AS (
			INSERT INTO instance_secret (name, value)
			SELECT '` + retiredPrefix + `' || encode(sha256(convert_to(value, 'UTF8')), 'hex'), '' FROM instance_secret WHERE name = $1
			ON CONFLICT DO NOTHING)
		UPDATE instance_secret SET value = $2, created_at = now() WHERE name = $1`)
	selectRetiredSecrets = query(`SELECT name FROM instance_secret WHERE starts_with(name, '` + retiredPrefix + `')`)
)

// agreeSecret stores $2 as the value of the secret $1, unless it has a value already, and returns the stored value.
// The update changes nothing. It is needed because RETURNING returns only inserted or updated rows.
var agreeSecret = query(`
	INSERT INTO instance_secret AS s (name, value) VALUES ($1, $2)
	ON CONFLICT (name) DO UPDATE SET value = s.value RETURNING value`)

var sweepSecrets = query(`DELETE FROM instance_secret WHERE expires_at < $1`)

// SweepSecrets deletes expired rows: secrets (such as an unused set-up token), records of completed commands
// that no client can retry any more, claim links, desktop codes, reserved usernames, emails
// and known devices.
func (db *DB) SweepSecrets(ctx context.Context, now protocol.Instant) error {
	b := &pgx.Batch{}
	b.Queue(sweepSecrets, now)
	b.Queue(sweepDoneCommands, now)
	b.Queue(sweepClaims, now)
	b.Queue(sweepDesktopCodes, now)
	b.Queue(sweepEmails, now)
	b.Queue(sweepKnownDevices, now)
	b.Queue(sweepDeletedAccounts, now)
	b.Queue(sweepFormerUsernames, now)
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "sweep secrets and commands")
}

// AgreeSecret returns the value of a secret that all nodes share: the operator's setting, or else the stored value. If none
// is stored yet, it stores the offered value. It ignores values that ReplaceKeys has replaced, because backups have them.
func (db *DB) AgreeSecret(ctx context.Context, name, setting, offered string) (string, error) {
	value, err := chooseSecret(ctx, db.pool, name, setting, offered)
	return value, TranslateError(err, "agree on secret "+name)
}

func chooseSecret(ctx context.Context, q querier, name, setting, offered string) (value string, err error) {
	retired, err := Collect(ctx, q, pgx.RowTo[string], selectRetiredSecrets)
	if err != nil {
		return "", err
	}
	isUsable := func(secret string) bool {
		isRetired := slices.Contains(retired, fmt.Sprintf("%s%x", retiredPrefix, sha256.Sum256([]byte(secret))))
		return secret != "" && (!isRetired || name == SecretRefresh) // which is never replaced, but may equal another secret
	}
	if isUsable(setting) {
		return setting, nil
	}
	if !isUsable(offered) {
		offered = NewEncryptionKey()
	}
	err = q.QueryRow(ctx, agreeSecret, sharedPrefix+name, offered).Scan(&value)
	return value, err
}
