package auth

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	accessSecret  = []byte("an access secret of thirty-two b")
	refreshSecret = []byte("a refresh secret of thirty-two b")
)

// isError reports whether err contains exactly the error want. errors.Is compares only
// the codes, and all errors of this package have the same code.
func isError(err error, want *protocol.Error) bool {
	got, _ := errors.AsType[*protocol.Error](err)
	return got == want
}

// newAuthenticator returns an Authenticator on a single node, its database, and
// a user in it.
func newAuthenticator(t testing.TB, cfg Config) (*Authenticator, *persistence.DB, protocol.UserID) {
	t.Helper()
	db := pgtest.New(t)
	node, err := cluster.Start(t.Context(), cluster.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := node.Stop(ctx); err != nil {
			t.Errorf("stop node: %v", err)
		}
	})
	cfg.AccessSecret, cfg.RefreshSecret, cfg.DB, cfg.Node = accessSecret, refreshSecret, db, node
	a, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	user := newUserID()
	exec(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, user)
	return a, db, user
}

func newSessionID() protocol.SessionID { return protocol.NewRandomID[protocol.SessionID]() }

func exec(t testing.TB, db *persistence.DB, sql string, args ...any) {
	t.Helper()
	if _, err := db.Pool().Exec(context.Background(), sql, args...); err != nil {
		t.Fatal(err)
	}
}

// issue returns a new access token.
func issue(t testing.TB, a *Authenticator, user protocol.UserID, session protocol.SessionID) string {
	t.Helper()
	token, err := a.IssueAccess(user, "ada", protocol.RoleUser, session, false /* usesFlags */)
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// Changes of an account take effect for existing tokens as soon as InvalidateAccount returns.
func TestAuthenticate(t *testing.T) {
	a, db, user := newAuthenticator(t, Config{})
	session := newSessionID()
	token := issue(t, a, user, session)
	caller, err := a.Authenticate(t.Context(), token)
	if err != nil || caller.UserID != user || caller.Session != session || caller.Token.IsZero() || caller.Owner {
		t.Fatalf("caller = %+v, %v", caller, err)
	}
	// authenticateAfter changes the account, then authenticates with the old token.
	authenticateAfter := func(sql string, args ...any) (protocol.Caller, error) {
		t.Helper()
		exec(t, db, sql, args...)
		invalidate(t, a, user)
		return a.Authenticate(context.Background(), token)
	}
	if c, err := authenticateAfter(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, user); err != nil || !c.Owner {
		t.Errorf("owner: %+v, %v", c, err)
	}
	if _, err := authenticateAfter(`UPDATE app_user SET banned = true WHERE id = $1`, user); !isError(err, ErrBanned) {
		t.Errorf("banned: %v", err)
	}
	if _, err := authenticateAfter(`UPDATE app_user SET banned = false WHERE id = $1`, user); err != nil {
		t.Errorf("unbanned: %v", err)
	}
	const revoke = `INSERT INTO revoked_token (id, user_id, expires_at) VALUES ($1, $2, now() + interval '1 hour')`
	if _, err := authenticateAfter(revoke, session, user); !isError(err, ErrRevoked) {
		t.Errorf("session revoked: %v", err)
	}
	token = issue(t, a, user, newSessionID())
	c, err := a.Authenticate(t.Context(), token)
	if err != nil {
		t.Errorf("token of another session: %v", err)
	}
	if _, err := authenticateAfter(revoke, c.Token, user); !isError(err, ErrRevoked) {
		t.Errorf("token revoked: %v", err)
	}
	if _, err := authenticateAfter(`DELETE FROM app_user WHERE id = $1`, user); !isError(err, protocol.ErrUnauthorized) {
		t.Errorf("account deleted: %v", err)
	}
}

func TestAccountsAreCachedForTenSeconds(t *testing.T) {
	now := time.Now()
	a, db, user := newAuthenticator(t, Config{Now: func() time.Time { return now }})
	token := issue(t, a, user, newSessionID())
	authenticate := func() error { _, err := a.Authenticate(t.Context(), token); return err }
	if err := authenticate(); err != nil {
		t.Fatal(err)
	}
	exec(t, db, `UPDATE app_user SET banned = true WHERE id = $1`, user)
	if err := authenticate(); err != nil {
		t.Errorf("the account was loaded twice within 10 s: %v", err)
	}
	now = now.Add(10 * time.Second)
	if err := authenticate(); !isError(err, ErrBanned) {
		t.Errorf("after 10 s: %v", err)
	}
}

// Only a token of IssueOperator marks its caller as an operator. The token expires after operatorLifetime.
func TestOperatorToken(t *testing.T) {
	now := time.Now()
	a, db, user := newAuthenticator(t, Config{Now: func() time.Time { return now }})
	exec(t, db, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, user)
	token, err := a.IssueOperator(user, "ada")
	if err != nil {
		t.Fatal(err)
	}
	if c, err := a.Authenticate(t.Context(), token); err != nil || !c.Operator || !c.Owner || c.UserID != user {
		t.Errorf("caller = %+v, %v", c, err)
	}
	if c, err := a.Authenticate(t.Context(), issue(t, a, user, newSessionID())); err != nil || c.Operator {
		t.Errorf("caller of an ordinary token = %+v, %v", c, err)
	}
	now = now.Add(operatorLifetime)
	if _, err := a.Authenticate(t.Context(), token); !isError(err, protocol.ErrUnauthorized) {
		t.Errorf("after its lifetime: %v", err)
	}
}

func TestInvalidTokens(t *testing.T) {
	now := time.Now()
	a, _, user := newAuthenticator(t, Config{Now: func() time.Time { return now }})
	session := newSessionID()
	valid := issue(t, a, user, session)
	sign := func(method jwt.SigningMethod, key any, c jwt.MapClaims) string {
		s, err := jwt.NewWithClaims(method, c).SignedString(key)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	claims := func(change func(jwt.MapClaims)) jwt.MapClaims {
		c := jwt.MapClaims{"sub": user.String(), "jti": protocol.NewID[protocol.AnyID]().String(), "sid": session.String(), "exp": now.Add(time.Hour).Unix()}
		if change != nil {
			change(c)
		}
		return c
	}
	refresh, _, err := a.IssueRefresh(user)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := a.Authenticate(t.Context(), sign(jwt.SigningMethodHS256, accessSecret, claims(nil))); err != nil {
		t.Fatalf("the unchanged claims of this test are refused: %v", err)
	}
	for name, token := range map[string]string{
		"empty":         "",
		"garbage":       "garbage",
		"no algorithm":  sign(jwt.SigningMethodNone, jwt.UnsafeAllowNoneSignatureType, claims(nil)),
		"HS512":         sign(jwt.SigningMethodHS512, accessSecret, claims(nil)),
		"other key":     sign(jwt.SigningMethodHS256, []byte("another"), claims(nil)),
		"expired":       sign(jwt.SigningMethodHS256, accessSecret, claims(func(c jwt.MapClaims) { c["exp"] = now.Unix() })),
		"no expiry":     sign(jwt.SigningMethodHS256, accessSecret, claims(func(c jwt.MapClaims) { delete(c, "exp") })),
		"no session":    sign(jwt.SigningMethodHS256, accessSecret, claims(func(c jwt.MapClaims) { delete(c, "sid") })),
		"no id":         sign(jwt.SigningMethodHS256, accessSecret, claims(func(c jwt.MapClaims) { delete(c, "jti") })),
		"bad subject":   sign(jwt.SigningMethodHS256, accessSecret, claims(func(c jwt.MapClaims) { c["sub"] = "x" })),
		"refresh token": refresh,
		"truncated":     valid[:len(valid)-2],
		"unknown user":  sign(jwt.SigningMethodHS256, accessSecret, claims(func(c jwt.MapClaims) { c["sub"] = protocol.NewID[protocol.AnyID]().String() })),
	} {
		if _, err := a.Authenticate(t.Context(), token); !isError(err, protocol.ErrUnauthorized) {
			t.Errorf("%s: %v, want ErrUnauthorized", name, err)
		}
	}
	if _, _, err := a.ReadRefresh(valid); err == nil {
		t.Error("an access token was accepted as a refresh token")
	}
	if u, id, err := a.ReadRefresh(refresh); err != nil || u != user || id.IsZero() {
		t.Errorf("refresh token = %v %v %v", u, id, err)
	}
	if _, err := a.Authenticate(t.Context(), valid); err != nil { // now the token is in the cache
		t.Fatal(err)
	}
	now = now.Add(2 * time.Hour)
	if _, err := a.Authenticate(t.Context(), valid); !isError(err, protocol.ErrUnauthorized) {
		t.Errorf("token that expired in the cache: %v", err)
	}
	if c, _, err := a.ReadAccess(valid); err != nil || c.Session != session {
		t.Errorf("log out with an expired token: %+v, %v", c, err)
	}
}

// Existing clients decode these claims.
func TestClaims(t *testing.T) {
	a, _, user := newAuthenticator(t, Config{})
	token := issue(t, a, user, newSessionID())
	var c jwt.MapClaims
	parsed, _, err := jwt.NewParser().ParseUnverified(token, &c)
	if err != nil {
		t.Fatal(err)
	}
	if parsed.Header["alg"] != "HS256" || parsed.Header["typ"] != "JWT" || c["username"] != "ada" || c["role"] != "USER" || c["sub"] != user.String() {
		t.Errorf("token = %v %v", parsed.Header, c)
	}
	if lifetime := c["exp"].(float64) - c["iat"].(float64); lifetime != 3600 {
		t.Errorf("lifetime = %v s", lifetime)
	}
}

func BenchmarkAuthenticate(b *testing.B) {
	a, _, user := newAuthenticator(b, Config{})
	token := issue(b, a, user, newSessionID())
	b.ReportAllocs()
	for b.Loop() {
		if _, err := a.Authenticate(b.Context(), token); err != nil {
			b.Fatal(err)
		}
	}
}

// Recheck loads an account only after an invalidation, and then applies what
// changed since the caller logged in.
func TestRecheck(t *testing.T) {
	a, db, user := newAuthenticator(t, Config{})
	session := newSessionID()
	first := a.Generation(user)
	caller, err := a.Authenticate(t.Context(), issue(t, a, user, session))
	if err != nil {
		t.Fatal(err)
	}
	caller.Address = "192.0.2.1" // Recheck must keep it
	exec(t, db, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, user)
	if same, generation, err := a.Recheck(t.Context(), caller, first); err != nil || same != caller || generation != first {
		t.Errorf("without an invalidation: %+v, %d, %v", same, generation, err)
	}
	invalidate(t, a, user)
	owner, second, err := a.Recheck(t.Context(), caller, first)
	if err != nil || !owner.Owner || owner.Address != caller.Address || second == first {
		t.Fatalf("after an invalidation: %+v, %d, %v", owner, second, err)
	}
	if again, generation, err := a.Recheck(t.Context(), owner, second); err != nil || again != owner || generation != second {
		t.Errorf("second check: %+v, %d, %v", again, generation, err)
	}
	exec(t, db, `INSERT INTO revoked_token (id, user_id, expires_at) VALUES ($1, $2, now() + interval '1 hour')`, session, user)
	invalidate(t, a, user)
	if _, _, err := a.Recheck(t.Context(), owner, second); !isError(err, ErrRevoked) {
		t.Errorf("session revoked: %v", err)
	}
	exec(t, db, `DELETE FROM app_user WHERE id = $1`, user)
	invalidate(t, a, user)
	if _, _, err := a.Recheck(t.Context(), owner, second); !isError(err, protocol.ErrUnauthorized) {
		t.Errorf("account deleted: %v", err)
	}
}

// With another generation than the current one, Recheck loads the account although
// nothing has invalidated it.
func TestRecheckWithAnotherGeneration(t *testing.T) {
	now := time.Now()
	a, db, user := newAuthenticator(t, Config{Now: func() time.Time { return now }})
	caller, err := a.Authenticate(t.Context(), issue(t, a, user, newSessionID()))
	if err != nil {
		t.Fatal(err)
	}
	exec(t, db, `UPDATE app_user SET banned = true WHERE id = $1`, user)
	now = now.Add(time.Minute) // the cached account has expired
	if _, _, err := a.Recheck(t.Context(), caller, a.Generation(user)); err != nil {
		t.Errorf("current generation: %v", err)
	}
	if _, _, err := a.Recheck(t.Context(), caller, a.Generation(user)-1); !isError(err, ErrBanned) {
		t.Errorf("another generation: %v", err)
	}
}
