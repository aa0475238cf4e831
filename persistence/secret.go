package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// agreeSecret stores $2 as the value of the secret $1, unless it has a value already, and returns the stored value.
// The update changes nothing. It is needed because RETURNING returns only inserted or updated rows.
var agreeSecret = query(`
	INSERT INTO instance_secret AS s (name, value) VALUES ($1, $2)
	ON CONFLICT (name) DO UPDATE SET value = s.value RETURNING value`)

var sweepSecrets = query(`DELETE FROM instance_secret WHERE expires_at < $1`)

// SweepSecrets deletes expired rows: secrets (such as an unused set-up token), records of completed commands
// that no client can retry any more, claim links, desktop codes, the reserved usernames of deleted accounts, emails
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
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "sweep secrets and commands")
}

// AgreeSecret returns the value of a secret that all nodes share. If none is stored yet, it stores the offered value.
func (db *DB) AgreeSecret(ctx context.Context, name, offered string) (string, error) {
	const prefix = "shared/" // the table also has secrets of other kinds, such as the set-up token
	return readValueOrZero[string](ctx, db, "agree on secret "+name, agreeSecret, prefix+name, offered)
}
