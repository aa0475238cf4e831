package persistence

import (
	"context"
	"crypto/rand"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// keyID is an SQL expression for a public text that changes with each replacement of the keys.
const keyID = `left(encode(sha256(convert_to(
	coalesce((SELECT value FROM instance_secret WHERE name = '` + accessSalt + `'), ''), 'UTF8')), 'hex'), 16)`

// keysAreExposed is an SQL condition: someone has downloaded them who is no longer an owner.
const keysAreExposed = `EXISTS (SELECT FROM key_holder h
	WHERE NOT EXISTS (SELECT FROM app_user u WHERE u.id = h.user_id AND u.role = 'OWNER' AND NOT u.banned))`

var (
	selectKeyState = query(`
		SELECT ` + keyID + `, ` + keysAreExposed)
	lockKeys = query(`LOCK TABLE key_holder IN EXCLUSIVE MODE`)

	// endComputableTokens deletes the refresh tokens that a holder of the keys can compute, or all of that kind if $1 is true.
	// A download may have waited for a slot between its audit entry and its snapshot.
	endComputableTokens = query(`
		WITH holder AS (DELETE FROM key_holder RETURNING downloaded_at)
		DELETE FROM refresh_token
		WHERE NOT has_nonce AND ($1 OR created_at <= (SELECT max(downloaded_at) + interval '1 minute' FROM holder))`)
	replaceSummaryTokens = query(`UPDATE email_summary SET token = DEFAULT`)
	selectWebhookSalts   = query(`SELECT id, token_salt FROM webhook WHERE token_salt IS NOT NULL FOR NO KEY UPDATE`)
	updateWebhookHash    = query(`UPDATE webhook SET token_hash = $2 WHERE id = $1`)
)

// KeyState describes the keys that ReplaceKeys replaces.
type KeyState struct {
	ID        string
	IsExposed bool // someone who has downloaded them is no longer an owner
}

// KeyState reads the KeyState.
func (db *DB) KeyState(ctx context.Context) (KeyState, error) {
	return readRowOrZero(ctx, db, "read the state of the keys", scanStruct[KeyState], selectKeyState)
}

// KeyReplacement has the arguments of ReplaceKeys.
type KeyReplacement struct {
	ID            string // of the keys to replace
	IsManual      bool   // so the server doesn't know when the keys were copied
	AccessSetting string // the operator's value for SecretAccess, if any

	// WebhookHash derives the hash of the token of a bot's webhook.
	WebhookHash func(accessSecret string, salt []byte) []byte
}

// ReplaceKeys replaces the stored keys with which someone could act on this server, and the tokens that follow from them.
// It returns protocol.ErrKeysReplaced if the keys have another ID. Running nodes must then load them.
func (db *DB) ReplaceKeys(ctx context.Context, r KeyReplacement) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		var state KeyState
		b := &pgx.Batch{}
		b.Queue(lockKeys)
		b.Queue(selectKeyState).QueryRow(func(row pgx.Row) error { return row.Scan(&state.ID, &state.IsExposed) })
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		if state.ID != r.ID {
			return protocol.ErrKeysReplaced
		}
		b = &pgx.Batch{}
		for _, name := range []string{SecretAccess, SecretCluster, SecretVoice} {
			b.Queue(replaceSecret, sharedPrefix+name, NewEncryptionKey())
		}
		b.Queue(upsertSalt, accessSalt, rand.Text()) // also ends the access tokens of a secret from the settings
		b.Queue(endComputableTokens, r.IsManual)
		b.Queue(replaceSummaryTokens)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		return r.deriveWebhookTokens(ctx, tx)
	}), "replace the keys")
}

func (r KeyReplacement) deriveWebhookTokens(ctx context.Context, tx pgx.Tx) error {
	secret, err := chooseSecret(ctx, tx, SecretAccess, r.AccessSetting, NewEncryptionKey())
	if err != nil {
		return err
	}
	salts, err := CollectMap[protocol.WebhookID, []byte](ctx, tx, selectWebhookSalts)
	if err != nil {
		return err
	}
	b := &pgx.Batch{}
	for id, salt := range salts {
		b.Queue(updateWebhookHash, id, r.WebhookHash(secret, salt))
	}
	return tx.SendBatch(ctx, b).Close()
}
