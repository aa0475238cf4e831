package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A login session has a valid refresh token. Each refresh consumes the token and stores the next one with the same
// family_id, which is the ID of the session (protocol.SessionID). Access tokens contain this ID, too. They are not
// stored, but can be revoked: revoked_token has the IDs of ended sessions until their access tokens have expired.
//
// A login in a browser that is already logged in replaces the old session there. The old session's access token still works
// until it expires. So the table replaced_session links the old session to its successor: when the successor is ended, the
// access tokens of both are revoked.
//
// A transaction that adds something to a session, such as a refresh token, first locks the user's row. A transaction that
// ends sessions locks that row too (lockAccount). So the two never overlap.

const (
	maxReplaced = 1000 // replaced sessions that are remembered for one user
	maxSessions = 250  // sessions of one user, not counting replaced ones
)

var (
	// lockForLogin locks the row of a user whose password was checked against the hash $2. It finds nothing if the user
	// was banned or got a new password after the check.
	lockForLogin = query(`
		SELECT id FROM app_user WHERE id = $1 AND password_hash = $2 AND NOT banned FOR NO KEY UPDATE`)

	lockAccountShared = query(`SELECT id FROM app_user WHERE id = $1 AND NOT banned FOR SHARE`)
	lockIfNotBanned   = query(`SELECT id FROM app_user WHERE id = $1 AND NOT banned FOR NO KEY UPDATE`)

	// replaceSession makes room for the new session $3 of the user $1 at the time $4:
	//   - ranked numbers the sessions of each device and address separately, from 1 for the one that was used last.
	//   - replaced deletes the browser's previous session $2. It also keeps at most $5 sessions, preferring low ranks. So a
	//     script that logs in every minute pushes out its own sessions (ranks 2, 3, ...), not the user's phone (rank 1).
	//   - replaced_before makes $3 the successor of older sessions whose successor was just deleted.
	//   - The INSERT makes $3 the successor of the deleted sessions themselves.
	replaceSession = query(`
		WITH live AS (
			SELECT family_id, max(last_used_at) AS used_at, max(device_name) AS device, max(ip_address) AS address FROM refresh_token
			WHERE user_id = $1 AND consumed_at IS NULL AND expires_at > $4 GROUP BY family_id),
		ranked AS (
			SELECT family_id, used_at, row_number() OVER (PARTITION BY device, address ORDER BY used_at DESC, family_id) AS rank FROM live),
		replaced AS (
			DELETE FROM refresh_token WHERE user_id = $1 AND (family_id = $2
				OR family_id IN (SELECT family_id FROM ranked ORDER BY rank, used_at DESC, family_id OFFSET $5))
			RETURNING family_id),
		replaced_before AS (
			UPDATE replaced_session SET successor_id = $3
			WHERE user_id = $1 AND successor_id IN (SELECT family_id FROM replaced) AND session_id NOT IN (SELECT family_id FROM replaced))
		INSERT INTO replaced_session (user_id, session_id, successor_id, replaced_at)
		SELECT DISTINCT $1::uuid, family_id, $3::uuid, $4::timestamptz FROM replaced
		ON CONFLICT (user_id, session_id) DO UPDATE SET successor_id = excluded.successor_id, replaced_at = excluded.replaced_at`)

	// inheritSubscriptions moves the push subscriptions of the replaced session $2 to the new session $3, because the
	// browser does not subscribe again after a login.
	inheritSubscriptions = query(`UPDATE push_subscription SET session_id = $3 WHERE user_id = $1 AND session_id = $2`)

	trimReplaced = query(`
		DELETE FROM replaced_session WHERE user_id = $1 AND session_id IN (
			SELECT session_id FROM replaced_session WHERE user_id = $1 ORDER BY replaced_at DESC, session_id OFFSET $2)`)

	// takeReplaced deletes and returns the replaced sessions whose successor is the session $2, except those in the list $3.
	// It also takes those whose successor has already ended, which the user could not end by choosing a session.
	takeReplaced = query(`
		DELETE FROM replaced_session r WHERE r.user_id = $1 AND r.session_id <> ALL ($3::uuid[]) AND (r.successor_id = $2
			OR NOT EXISTS (SELECT FROM refresh_token t WHERE t.user_id = $1 AND t.family_id = r.successor_id))
		RETURNING r.session_id`)

	// takeOtherReplaced deletes and returns all replaced sessions except $2. It includes sessions whose access tokens
	// have expired, because their sockets may still be open and must be closed.
	takeOtherReplaced = query(`DELETE FROM replaced_session WHERE user_id = $1 AND session_id IS DISTINCT FROM $2 RETURNING session_id`)

	insertRefreshToken = query(`
		INSERT INTO refresh_token (id, user_id, family_id, token_hash, created_at, last_used_at, expires_at,
			device_name, user_agent, ip_address, device_id, request_hash, has_nonce, is_from_login)
		VALUES ($1, $2, $3, $4, $5, $5, $6,
			coalesce(nullif($7, ''), (
				SELECT device_name FROM refresh_token WHERE user_id = $2 AND family_id = $3 ORDER BY last_used_at DESC LIMIT 1)),
			$8, $9, $10, $11, true, $12)`)

	deleteRefreshTokens = query(`DELETE FROM refresh_token WHERE user_id = $1 AND family_id = ANY ($2::uuid[])`)

	// deleteOtherRefreshTokens deletes the refresh tokens of all sessions except $2. It returns the sessions that were
	// still valid, because only these may have valid access tokens, which must be revoked.
	deleteOtherRefreshTokens = query(`
		WITH deleted AS (
			DELETE FROM refresh_token WHERE user_id = $1 AND family_id IS DISTINCT FROM $2
			RETURNING family_id, consumed_at IS NULL AND expires_at > $3 AS alive)
		SELECT family_id FROM deleted GROUP BY family_id HAVING bool_or(alive)`)

	insertRevoked = query(`
		INSERT INTO revoked_token (id, user_id, revoked_at, expires_at)
		SELECT DISTINCT id, $2::uuid, $3::timestamptz, $4::timestamptz FROM unnest($1::uuid[]) AS id ORDER BY id
		ON CONFLICT (id) DO UPDATE SET expires_at = greatest(revoked_token.expires_at, excluded.expires_at)`)

	// selectSessions returns the newest valid refresh token of each session. A session has several if tabs of a browser
	// have refreshed at the same time. The caller sets Session.IsCurrent, which is false here.
	selectSessions = query(`
		SELECT id, coalesce(nullif(device_name, ''), 'Unknown Device'), ip_address, created_at, last_used_at, expires_at, false, family_id FROM (
			SELECT DISTINCT ON (family_id) * FROM refresh_token
			WHERE user_id = $1 AND consumed_at IS NULL AND expires_at > $2
			ORDER BY family_id, last_used_at DESC, id DESC) AS latest
		ORDER BY last_used_at DESC, id DESC`)

	selectSessionOfDevice = query(`
		SELECT family_id FROM refresh_token WHERE user_id = $1 AND device_id = $2 AND consumed_at IS NULL ORDER BY last_used_at DESC LIMIT 1`)

	selectSessionByTokenID = query(`
		SELECT family_id FROM refresh_token
		WHERE id = $1 AND user_id = $2 AND consumed_at IS NULL AND expires_at > $3`)

	selectSessionByToken = query(`SELECT family_id FROM refresh_token WHERE id = $1 AND user_id = $2 AND token_hash = ANY ($3::bytea[])`)

	// Consumed refresh tokens are kept to recognise theft, and replaced sessions because they may have open sockets.
	// Consumed tokens contain IP addresses, so they are kept for 7 days but no longer than the logs (ipCutoff).
	// Without the UPDATE, the tokens of lost answers would make an answered request look unanswered again.
	sweepRefreshTokens = query(`
		WITH swept AS (
			DELETE FROM refresh_token WHERE expires_at < $1 OR consumed_at < ` + ipCutoff(`7 days`) + `
			RETURNING family_id, request_hash)
		UPDATE refresh_token t SET request_hash = NULL FROM swept
		WHERE t.family_id = swept.family_id AND t.request_hash = swept.request_hash AND t.consumed_at IS NULL AND t.expires_at >= $1`)
	sweepReplaced = query(`DELETE FROM replaced_session WHERE replaced_at < $1::timestamptz - interval '30 days'`)
	sweepRevoked  = query(`DELETE FROM revoked_token WHERE expires_at < $1`)
	sweepResets   = query(`DELETE FROM password_reset WHERE expires_at < $1`)
)

// RefreshToken is a new refresh token.
type RefreshToken struct {
	ID         protocol.AnyID
	User       protocol.UserID
	TokenHash  [32]byte // SHA-256 of the token
	At         protocol.Instant
	Expires    protocol.Instant
	DeviceID   protocol.AnyID // zero: the client sends none
	DeviceName string         // name of the session in the list that the user sees; empty: the session keeps its name
	UserAgent  string         // the header User-Agent
	IPAddress  string         // empty: unknown

	RequestHash []byte // only for RotateSession: identifies a request that may be repeated at any time; nil: it may not

	// Only for OpenSession:
	Session         protocol.SessionID // the new session
	ReplacedSession protocol.SessionID // the session that the browser had before; zero: none
	Network         string             // the client's IPv4 address or IPv6 prefix, to remember it (known_network.go)
	IsMultiFactor   bool               // the login has proved a second factor
}

// values returns the arguments of insertRefreshToken.
func (t *RefreshToken) values(isFromLogin bool) []any {
	return []any{
		t.ID, t.User, t.Session, t.TokenHash[:], t.At, t.Expires,
		t.DeviceName, t.UserAgent, nullIfEmpty(t.IPAddress), t.DeviceID, t.RequestHash, isFromLogin,
	}
}

// OpenSession stores a new session after a login whose password was checked against hash. The earlier session of t.DeviceID, or
// else t.ReplacedSession, cannot be refreshed any more.
// ok is false if the account was banned or deleted, or its password changed, since the check.
// If the account has a second factor that the login has not proved, the error is protocol.ErrSecondFactorRequired.
func (db *DB) OpenSession(ctx context.Context, t RefreshToken, hash string) (ok bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		found, err := tx.Exec(ctx, lockForLogin, t.User, hash)
		if err != nil || found.RowsAffected() == 0 {
			return err
		}
		if !t.IsMultiFactor { // under the lock, so that adding the first factor either prevents this session or ends it
			if err := refuseIf(ctx, tx, protocol.ErrSecondFactorRequired, selectHasFactor, t.User); err != nil {
				return err
			}
		}
		ok = true
		if !t.DeviceID.IsZero() {
			err := tx.QueryRow(ctx, selectSessionOfDevice, t.User, t.DeviceID).Scan(&t.ReplacedSession)
			if err = replaceNoRows(err, nil); err != nil {
				return err
			}
		}
		b := &pgx.Batch{}
		b.Queue(replaceSession, t.User, t.ReplacedSession, t.Session, t.At, maxSessions-1) // leaves room for the new session
		b.Queue(inheritSubscriptions, t.User, t.ReplacedSession, t.Session)
		b.Queue(trimReplaced, t.User, maxReplaced)
		b.Queue(insertRefreshToken, t.values(true /* from a login */)...)
		b.Queue(storeNetwork, t.User, t.Network, t.At)
		b.Queue(trimNetworks, t.User, maxNetworks)
		return tx.SendBatch(ctx, b).Close()
	})
	return ok, TranslateError(err, "open session")
}

// LoginSession is a valid login session.
type LoginSession struct {
	protocol.Session                    // what clients see; its ID is that of the newest refresh token
	SessionID        protocol.SessionID // stays the same when the token is refreshed
}

// Sessions lists the valid login sessions of a user. The session that was used last comes first.
func (db *DB) Sessions(ctx context.Context, user protocol.UserID, now protocol.Instant) ([]LoginSession, error) {
	return listRows(ctx, db, "list sessions", scanStruct[LoginSession], selectSessions, user, now)
}

var errNoSession = protocol.NotFound(protocol.ReasonSessionNotFound, "Session not found")

// SessionByTokenID finds the session of a valid refresh token by the token's ID. It returns NotFound if there is none.
func (db *DB) SessionByTokenID(ctx context.Context, user protocol.UserID, token protocol.AnyID, now protocol.Instant) (protocol.SessionID, error) {
	return readRowOrError(ctx, db, "find session", errNoSession, pgx.RowTo[protocol.SessionID], selectSessionByTokenID, token, user, now)
}

// SessionByToken finds the session of a refresh token, even of a consumed one. It returns NotFound if there is none.
func (db *DB) SessionByToken(ctx context.Context, user protocol.UserID, token protocol.AnyID, hash [32]byte) (protocol.SessionID, error) {
	return readRowOrError(ctx, db, "find session", errNoSession, pgx.RowTo[protocol.SessionID], selectSessionByToken,
		token, user, tokenHashes(token, hash))
}

// SweepSessions deletes expired refresh tokens, revocations, replaced sessions, reset links, known networks, link events,
// nonces and tickets for calls. Consumed refresh tokens, known networks and link events have IP addresses, so they are kept at most
// as long as logs.
func (db *DB) SweepSessions(ctx context.Context, now protocol.Instant) error {
	b := &pgx.Batch{}
	for _, sweep := range []string{
		sweepSubscriptions, sweepRefreshTokens, sweepRevoked, sweepReplaced, sweepResets, sweepVoiceTickets, sweepNetworks, sweepLinkEvents,
		sweepChallenges, sweepReauthentications, sweepDeletedNonces, sweepAbandoned, sweepShownPushes,
	} {
		b.Queue(sweep, now)
	}
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "sweep sessions")
}

func nullIfEmpty(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}

// selectEndedSessions returns the users who were banned or had tokens revoked after $1, newest first. A ban has an empty
// list, and revocations have the revoked IDs, which belong to sessions or to single access tokens.
// For equal times the ban comes first, so that the user's sockets are closed with the error for a ban.
var selectEndedSessions = query(`
	SELECT user_id, sessions FROM (
		SELECT id AS user_id, '{}'::uuid[] AS sessions, banned_at AS at FROM app_user WHERE banned AND banned_at > $1
		UNION ALL
		SELECT b.user_id, '{}', o.banned_at FROM bot b JOIN app_user o ON o.id = b.owner_id WHERE o.banned AND o.banned_at > $1
		UNION ALL
		SELECT user_id, array_agg(id ORDER BY id), max(revoked_at) FROM revoked_token WHERE revoked_at > $1 GROUP BY user_id
	) AS ended ORDER BY at DESC, cardinality(sessions) LIMIT $2`)

// EndedSessions lists the sessions of a user that were ended.
type EndedSessions struct {
	User     protocol.UserID
	Sessions []protocol.SessionID // empty: all, because the user is banned
}

// SessionsEndedSince lists users whose sessions were ended after a time, the latest end first. After a crash of a node,
// the caller closes the sockets of these sessions, because the node may not have done it.
func (db *DB) SessionsEndedSince(ctx context.Context, at protocol.Instant) ([]EndedSessions, error) {
	const maxUsers = 1000
	return listRows(ctx, db, "list ended logins", scanStruct[EndedSessions], selectEndedSessions, at, maxUsers)
}

// queueSessionEnd adds statements to a batch that delete the refresh tokens of sessions, end their tickets for calls,
// and revoke their access tokens. The transaction must have run lockAccount.
func queueSessionEnd(b *pgx.Batch, user protocol.UserID, sessions []protocol.SessionID, now protocol.Instant) {
	b.Queue(deleteRefreshTokens, user, sessions)
	b.Queue(endVoiceTickets, user, sessions, now)
	queueRevocation(b, user, anyIDs(sessions), now)
}

// queueRevocation adds a statement to a batch that makes access tokens invalid, until they have expired. ids has IDs of
// single access tokens, or of sessions, whose access tokens all become invalid.
func queueRevocation(b *pgx.Batch, user protocol.UserID, ids []protocol.AnyID, now protocol.Instant) {
	b.Queue(insertRevoked, ids, user, now, protocol.InstantOf(now.Time().Add(protocol.AccessTokenLifetime)))
}

// revokeSessions ends sessions that may belong to a stranger. It also deletes their push subscriptions, so that the
// stranger receives no notifications any more. The transaction must have run lockAccount.
func revokeSessions(
	ctx context.Context, tx pgx.Tx, user protocol.UserID, sessions []protocol.SessionID, now protocol.Instant,
) error {
	b := &pgx.Batch{}
	b.Queue(endSubscriptions, user, sessions)
	queueSessionEnd(b, user, sessions, now)
	return tx.SendBatch(ctx, b).Close()
}

// endSessionsExcept ends all sessions of a user except keep (zero: keep none), including replaced ones, and deletes their
// push subscriptions. The count that it returns excludes replaced sessions. The transaction must have run lockAccount.
func endSessionsExcept(
	ctx context.Context, tx pgx.Tx, user protocol.UserID, keep protocol.SessionID, now protocol.Instant,
) (int, error) {
	var ended, replaced []protocol.SessionID
	b := &pgx.Batch{}
	b.Queue(endOtherVoiceTickets, user, keep, now)
	b.Queue(endOtherSubscriptions, user, keep) // also subscriptions without a session
	queueList(b, &ended, pgx.RowTo[protocol.SessionID], deleteOtherRefreshTokens, user, keep, now)
	queueList(b, &replaced, pgx.RowTo[protocol.SessionID], takeOtherReplaced, user, keep)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return 0, err
	}
	b = &pgx.Batch{}
	queueRevocation(b, user, anyIDs(append(replaced, ended...)), now)
	return len(ended), tx.SendBatch(ctx, b).Close()
}

// EndPushSubscriptions deletes the push subscriptions of a user's sessions.
func (db *DB) EndPushSubscriptions(ctx context.Context, user protocol.UserID, sessions []protocol.SessionID) error {
	return db.exec(ctx, "end push subscriptions", endSubscriptions, user, sessions)
}

// LogOut ends sessions of a user and revokes single access tokens. The push subscriptions of the sessions stay, because
// browsers do not subscribe again after the next login.
func (db *DB) LogOut(
	ctx context.Context, user protocol.UserID, sessions []protocol.SessionID, tokens []protocol.AnyID,
	now protocol.Instant,
) error {
	b := &pgx.Batch{} // Postgres runs a batch as one transaction
	b.Queue(lockAccount, user)
	queueSessionEnd(b, user, sessions, now)
	queueRevocation(b, user, tokens, now)
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "log out")
}

// EndSession ends a session that the user has chosen in the list of sessions, and deletes its push subscriptions. It also
// ends the sessions that this session has replaced, except those in keep. The caller passes as keep the sessions of the
// request's own refresh token and access token. EndSession returns all sessions that it has ended.
func (db *DB) EndSession(
	ctx context.Context, user protocol.UserID, session protocol.SessionID, keep []protocol.SessionID,
	now protocol.Instant,
) (ended []protocol.SessionID, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		b := &pgx.Batch{}
		b.Queue(lockAccount, user)
		queueList(b, &ended, pgx.RowTo[protocol.SessionID], takeReplaced, user, session, keep)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		ended = append(ended, session)
		return revokeSessions(ctx, tx, user, ended, now)
	})
	return ended, TranslateError(err, "end session")
}

// EndOtherSessions ends all sessions of a user except keep, with their push subscriptions. It returns how many sessions
// it has ended, not counting replaced sessions.
func (db *DB) EndOtherSessions(
	ctx context.Context, user protocol.UserID, keep protocol.SessionID, now protocol.Instant,
) (ended int, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) (err error) {
		if _, err := tx.Exec(ctx, lockAccount, user); err != nil {
			return err
		}
		ended, err = endSessionsExcept(ctx, tx, user, keep, now)
		return err
	})
	return ended, TranslateError(err, "end other sessions")
}
