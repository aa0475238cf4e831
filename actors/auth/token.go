package auth

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var errInvalidToken = errors.New("token is not valid")

// accessClaims is the JSON payload of an access token.
type accessClaims struct {
	Username string `json:"username"`
	Role     string `json:"role"`
	Session  string `json:"sid"`
	Operator bool   `json:"operator,omitempty"` // true for tokens of IssueOperator
	Flags    bool   `json:"flags,omitempty"`    // protocol.Caller.UsesFlags
	jwt.RegisteredClaims
}

// refreshClaims is the JSON payload of a refresh token.
type refreshClaims struct {
	Nonce string `json:"nonce"` // never stored, so that no one can compute the token from a backup
	jwt.RegisteredClaims
}

// accessToken is an access token whose signature was verified.
type accessToken struct {
	caller  protocol.Caller // without rights, which authorize adds
	expires time.Time
	secret  *[]byte // that has signed it
}

// tokenHash is the SHA-256 of a whole token, including its signature.
type tokenHash [sha256.Size]byte

// ReplaceAccessSecret replaces Config.AccessSecret, which ends all access tokens. It doesn't affect Recheck.
func (a *Authenticator) ReplaceAccessSecret(secret []byte) { a.accessSecret.Store(&secret) }

// IssueAccess returns a new access token for a session.
func (a *Authenticator) IssueAccess(
	user protocol.UserID, username, role string, session protocol.SessionID, usesFlags bool,
) (string, error) {
	return sign(*a.accessSecret.Load(), accessClaims{
		Username: username, Role: role, Session: session.String(), Flags: usesFlags,
		RegisteredClaims: a.newClaims(user, protocol.NewRandomID[protocol.AnyID](), protocol.AccessTokenLifetime),
	})
}

// operatorLifetime is the lifetime of the tokens of IssueOperator, longer than any command takes.
const operatorLifetime = 15 * time.Minute

// IssueOperator returns an access token with which a command-line tool on this machine acts as an instance owner. Unlike
// a normal token, it may reset that owner's password. It belongs to no login, so its session id is made up.
func (a *Authenticator) IssueOperator(owner protocol.UserID, username string) (string, error) {
	return sign(*a.accessSecret.Load(), accessClaims{
		Username: username, Role: protocol.RoleOwner, Session: protocol.NewRandomID[protocol.AnyID]().String(), Operator: true,
		RegisteredClaims: a.newClaims(owner, protocol.NewRandomID[protocol.AnyID](), operatorLifetime),
	})
}

// IssueRefresh returns a new refresh token and its random id.
func (a *Authenticator) IssueRefresh(user protocol.UserID) (token string, id protocol.AnyID, err error) {
	id = protocol.NewRandomID[protocol.AnyID]()
	claims := refreshClaims{Nonce: rand.Text(), RegisteredClaims: a.newClaims(user, id, protocol.RefreshLifetime)}
	token, err = sign(a.cfg.RefreshSecret, claims)
	return token, id, err
}

// newClaims returns the claims that access and refresh tokens have in common. id identifies the token.
func (a *Authenticator) newClaims(user protocol.UserID, id protocol.AnyID, lifetime time.Duration) jwt.RegisteredClaims {
	now := a.cfg.Now()
	return jwt.RegisteredClaims{
		Subject: user.String(), ID: id.String(),
		IssuedAt: jwt.NewNumericDate(now), ExpiresAt: jwt.NewNumericDate(now.Add(lifetime)),
	}
}

func sign(secret []byte, claims jwt.Claims) (string, error) {
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString(secret)
	if err != nil {
		return "", fmt.Errorf("sign token: %w", err)
	}
	return token, nil
}

// ReadRefresh checks that a refresh token has not expired, and that it was signed by this server or by a server whose
// logins were imported. The caller must also check the token's row in Postgres.
func (a *Authenticator) ReadRefresh(token string) (user protocol.UserID, id protocol.AnyID, err error) {
	var c jwt.RegisteredClaims
	err = a.parse(token, &c, a.cfg.RefreshSecret, jwt.WithExpirationRequired())
	if importedKeys := a.importedKeys.Load(); err != nil && importedKeys != nil {
		for _, key := range *importedKeys {
			if err = a.parse(token, &c, []byte(key), jwt.WithExpirationRequired()); err == nil {
				break
			}
		}
	}
	if err != nil {
		return user, id, err
	}
	return parseIDs(c)
}

// LoadImportedKeys reads the keys of the refresh tokens of imported logins. Call it at the start and after an import.
func (a *Authenticator) LoadImportedKeys(ctx context.Context) error {
	keys, err := a.cfg.DB.ImportedRefreshKeys(ctx)
	if err == nil {
		a.importedKeys.Store(&keys)
	}
	return err
}

// ReadAccess reads an access token that may be expired or revoked. Never use it to authorize a request.
func (a *Authenticator) ReadAccess(token string) (caller protocol.Caller, expires time.Time, err error) {
	t, err := a.parseAccess(token, jwt.WithoutClaimsValidation())
	return t.caller, t.expires, err
}

// verifyAccess verifies the signature and expiry of an access token. It caches valid tokens, because a client sends the
// same token for an hour, and verifying the signature would be most of a request's cost.
func (a *Authenticator) verifyAccess(token string) (accessToken, error) {
	hash := tokenHash(sha256.Sum256([]byte(token)))
	if t, ok := a.verified.Get(hash); ok && t.secret == a.accessSecret.Load() && a.cfg.Now().Before(t.expires) {
		return t, nil
	}
	t, err := a.parseAccess(token, jwt.WithExpirationRequired())
	if err == nil {
		a.verified.Add(hash, t)
	}
	return t, err
}

// parseAccess verifies and decodes an access token. The option expiry decides whether it accepts an expired one.
func (a *Authenticator) parseAccess(token string, expiry jwt.ParserOption) (t accessToken, err error) {
	var claims accessClaims
	t.secret = a.accessSecret.Load()
	if err := a.parse(token, &claims, *t.secret, expiry); err != nil {
		return t, err
	}
	t.expires, t.caller.Operator, t.caller.UsesFlags = claims.ExpiresAt.Time, claims.Operator, claims.Flags
	if t.caller.UserID, t.caller.Token, err = parseIDs(claims.RegisteredClaims); err != nil {
		return t, err
	}
	if err := t.caller.Session.UnmarshalText([]byte(claims.Session)); err != nil {
		return t, errInvalidToken
	}
	return t, nil
}

// parse verifies the signature of a token, HS256 only, and decodes its claims. expiry is jwt.WithExpirationRequired, or
// jwt.WithoutClaimsValidation to accept expired tokens.
func (a *Authenticator) parse(token string, into jwt.Claims, secret []byte, expiry jwt.ParserOption) error {
	key := func(*jwt.Token) (any, error) { return secret, nil }
	onlyHS256 := jwt.WithValidMethods([]string{"HS256"})
	if _, err := jwt.ParseWithClaims(token, into, key, onlyHS256, jwt.WithTimeFunc(a.cfg.Now), expiry); err != nil {
		return errInvalidToken
	}
	// jwt.WithoutClaimsValidation would accept a token without an expiry, which parseAccess then dereferences.
	if expires, err := into.GetExpirationTime(); err != nil || expires == nil {
		return errInvalidToken
	}
	return nil
}

func parseIDs(c jwt.RegisteredClaims) (user protocol.UserID, tokenID protocol.AnyID, err error) {
	if user.UnmarshalText([]byte(c.Subject)) != nil || tokenID.UnmarshalText([]byte(c.ID)) != nil {
		return user, tokenID, errInvalidToken
	}
	return user, tokenID, nil
}
