package persistence

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	// reuseGrace is how long a consumed refresh token may be used again, because several tabs of a browser share the
	// same token. A later use means that somebody has stolen it.
	reuseGrace = 10 * time.Second
	// deviceReuseGrace is reuseGrace for a client with a device ID, which repeats a refresh after 10 seconds without an answer.
	deviceReuseGrace = 30 * time.Second
	// longestDelay is how long a stalled connection may hold back a request or its answer.
	longestDelay = `interval '15 minutes'`
)

var (
	// rotateRefreshToken consumes the refresh token $1 of the user $2 at the time $4, and inserts the next token, $5. It does
	// nothing if $1 was already consumed. The stored hash must be one of $3: imported tokens have another kind of hash.
	// It also makes $13 a known network and keeps $14 others, because a session can last much longer than the network of its login.
	rotateRefreshToken = query(`
		WITH account AS (SELECT id FROM app_user WHERE id = $2 AND NOT banned FOR SHARE),
		used AS (
			UPDATE refresh_token t SET consumed_at = $4, replaced_by = $5 FROM account
			WHERE t.id = $1 AND t.user_id = account.id AND t.token_hash = ANY ($3::bytea[]) AND t.consumed_at IS NULL AND t.expires_at > $4
			RETURNING t.user_id, t.family_id, t.device_name),
		place AS (
			INSERT INTO login_place (user_id, network, used_at) SELECT user_id, $13, $4 FROM used ` + touchNetwork + `),
		trimmed AS (
			DELETE FROM login_place WHERE user_id = (SELECT user_id FROM used) AND network IN (
				SELECT network FROM login_place WHERE user_id = $2 AND network <> $13 ORDER BY used_at DESC, network OFFSET $14))
		INSERT INTO refresh_token (id, user_id, family_id, token_hash, created_at, last_used_at, expires_at,
			device_name, user_agent, ip_address, device_id, request_hash, has_nonce)
		SELECT $5, user_id, family_id, $6, $4, $4, $7, coalesce(nullif($8, ''), device_name), $9, $10, $11, $12, true FROM used
		RETURNING family_id`)

	// lockUsedRefreshToken locks a consumed token, so that only one of several requests reports it as stolen.
	lockUsedRefreshToken = query(`
		SELECT family_id, consumed_at, device_id FROM refresh_token
		WHERE id = $1 AND user_id = $2 AND token_hash = ANY ($3::bytea[]) AND consumed_at IS NOT NULL AND expires_at > $4
		FOR UPDATE`)

	// selectRepeatedRequest finds the session to which the request $2 has already given tokens. If one of them was used, the
	// client has received an answer. Then a repeat is accepted only as long as the network may have delayed it.
	selectRepeatedRequest = query(`
		SELECT family_id FROM refresh_token WHERE user_id = $1 AND request_hash = $2
		GROUP BY family_id HAVING bool_and(consumed_at IS NULL OR consumed_at > $3::timestamptz - ` + longestDelay + `)`)

	// consumeLostTokens makes it theft to use a token that the client has reported as lost by repeating the request $2.
	consumeLostTokens = query(`
		UPDATE refresh_token SET consumed_at = created_at, request_hash = NULL
		WHERE user_id = $1 AND request_hash = $2 AND consumed_at IS NULL AND created_at < $3::timestamptz - ` + longestDelay)
)

// Rotation is the result of RotateSession.
type Rotation struct {
	Session protocol.SessionID
	Valid   bool // the new token was stored
	Stolen  bool // the old token was used again after reuseGrace, so the session was ended
}

// RotateSession replaces a refresh token by next. old is the ID of the old token, and oldHash its SHA-256. If further
// requests use the old token within reuseGrace, or have the same RequestHash, each gets a new token of the session. Other
// requests end the session.
func (db *DB) RotateSession(ctx context.Context, old protocol.AnyID, oldHash [32]byte, next RefreshToken) (Rotation, error) {
	var r Rotation
	err := db.pool.QueryRow(ctx, rotateRefreshToken, old, next.User, tokenHashes(old, oldHash), next.At, next.ID,
		next.TokenHash[:], next.Expires, next.DeviceName, next.UserAgent, nullIfEmpty(next.IPAddress), next.DeviceID, next.RequestHash,
		next.Network, maxNetworks-1,
	).Scan(&r.Session)
	switch {
	case err == nil:
		r.Valid = true
		return r, nil
	case !errors.Is(err, pgx.ErrNoRows):
		return r, TranslateError(err, "rotate session")
	}
	err = db.InTx(ctx, func(tx pgx.Tx) (err error) {
		r, err = rotateUsedToken(ctx, tx, old, oldHash, next)
		return err
	})
	return r, TranslateError(err, "rotate used token")
}

// rotateUsedToken is the second step of RotateSession, for a refresh token that rotateRefreshToken has not found. If
// there is no such token, or the user is banned, nothing changes and the Rotation is not Valid.
func rotateUsedToken(ctx context.Context, tx pgx.Tx, old protocol.AnyID, oldHash [32]byte, next RefreshToken) (Rotation, error) {
	var r Rotation
	// Lock the account before the token, because transactions that end sessions lock them in this order.
	if err := tx.QueryRow(ctx, lockIfNotBanned, next.User).Scan(nil); err != nil {
		return r, replaceNoRows(err, nil) // no row: the user is banned or deleted
	}
	addToken := func() (Rotation, error) {
		next.Session, r.Valid = r.Session, true
		_, err := tx.Exec(ctx, insertRefreshToken, next.values(false /* from a refresh */)...)
		return r, err
	}
	if next.RequestHash != nil { // the old token's row may have been swept since
		switch err := tx.QueryRow(ctx, selectRepeatedRequest, next.User, next.RequestHash, next.At).Scan(&r.Session); {
		case err == nil:
			if _, err := tx.Exec(ctx, consumeLostTokens, next.User, next.RequestHash, next.At); err != nil {
				return r, err
			}
			return addToken()
		case !errors.Is(err, pgx.ErrNoRows):
			return r, err
		}
	}
	var consumed protocol.Instant
	var device protocol.AnyID
	err := tx.QueryRow(ctx, lockUsedRefreshToken, old, next.User, tokenHashes(old, oldHash), next.At).Scan(&r.Session, &consumed, &device)
	if err != nil {
		return r, replaceNoRows(err, nil) // no row: the token is unknown or has expired
	}
	grace := reuseGrace
	if !device.IsZero() && device == next.DeviceID {
		grace = deviceReuseGrace
	}
	if next.At.Time().Sub(consumed.Time()) <= grace {
		return addToken()
	}
	r.Stolen = true
	return r, revokeSessions(ctx, tx, next.User, []protocol.SessionID{r.Session}, next.At) // the account is locked above
}
