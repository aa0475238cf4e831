package persistence

import (
	"context"
	"crypto/sha256"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const challengeLifetime = 10 * time.Minute

var (
	storeChallenge = query(`
		INSERT INTO login_challenge (key_hash, user_id, state, expires_at) VALUES ($1, $2, $3, $4)
		ON CONFLICT (key_hash) DO UPDATE SET state = excluded.state, expires_at = excluded.expires_at`)

	selectChallenge  = query(`SELECT user_id, state FROM login_challenge WHERE key_hash = $1 AND expires_at > $2`)
	takeChallenge    = query(`DELETE FROM login_challenge WHERE key_hash = $1 AND expires_at > $2 RETURNING user_id, state`)
	deleteChallenges = query(`DELETE FROM login_challenge WHERE user_id = $1`)
	sweepChallenges  = query(`DELETE FROM login_challenge WHERE expires_at < $1`)
)

// Challenge is the state between two requests of a login or an enrollment. A new password deletes the user's challenges.
type Challenge struct {
	User  protocol.UserID // zero: not known yet
	State []byte
}

// ChallengeKey identifies a Challenge. Only its hash is stored.
type ChallengeKey struct {
	Purpose string // so that a challenge is found only by the step that it was made for
	Token   string
}

func (k ChallengeKey) hash() []byte {
	sum := sha256.Sum256([]byte(k.Purpose + "\x00" + k.Token))
	return sum[:]
}

func (c Challenge) store(ctx context.Context, q querier, key ChallengeKey, now protocol.Instant) error {
	_, err := q.Exec(ctx, storeChallenge, key.hash(), c.User, c.State, protocol.InstantOf(now.Time().Add(challengeLifetime)))
	return err
}

// StoreChallenge stores a challenge for ten minutes. It replaces one with the same key.
func (db *DB) StoreChallenge(ctx context.Context, key ChallengeKey, c Challenge, now protocol.Instant) error {
	return TranslateError(c.store(ctx, db.pool, key, now), "store challenge")
}

// StorePendingLogin is StoreChallenge for a login that awaits its second step. It returns ErrUnauthorized if the account was
// banned, or no longer has passwordHash.
func (db *DB) StorePendingLogin(ctx context.Context, key ChallengeKey, c Challenge, passwordHash string, now protocol.Instant) error {
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, protocol.ErrUnauthorized, lockForLogin, c.User, passwordHash); err != nil {
			return err
		}
		return c.store(ctx, tx, key, now)
	})
	return TranslateError(err, "store pending login")
}

// Challenge reads a challenge, or returns protocol.ErrChallengeExpired.
func (db *DB) Challenge(ctx context.Context, key ChallengeKey, now protocol.Instant) (Challenge, error) {
	return readRowOrError(ctx, db, "read challenge", protocol.ErrChallengeExpired, scanStruct[Challenge], selectChallenge, key.hash(), now)
}

// TakeChallenge is like Challenge, but also deletes it. So only one request gets it.
func (db *DB) TakeChallenge(ctx context.Context, key ChallengeKey, now protocol.Instant) (Challenge, error) {
	return readRowOrError(ctx, db, "use challenge", protocol.ErrChallengeExpired, scanStruct[Challenge], takeChallenge, key.hash(), now)
}
