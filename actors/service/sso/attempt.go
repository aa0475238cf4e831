package sso

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	attemptLifetime = 15 * time.Minute
	maxClockSkew    = time.Minute // between this server and a provider
	maxSubjectBytes = 255         // OpenID Connect Core, section 2

	// freshLoginAge is in seconds, and below maxClockSkew. Authentik ignores 0, and honors prompt=login only once in a session.
	// It checks the age again after the login, so a smaller value could send a user with a slow connection in circles.
	freshLoginAge = "20"
)

// Errors for users. All other errors of a Client are for the operator.
var (
	ErrAttemptInvalid = protocol.BadRequest(protocol.ReasonSSOAttemptInvalid, "This single sign-on attempt is invalid or has expired. Start again")

	errDenied   = protocol.Forbidden(protocol.ReasonSSODenied, "The login was canceled, or the identity provider refused it")
	errNotFresh = protocol.Forbidden(protocol.ReasonSSOLoginNotFresh, "The identity provider did not ask you to log in again")
)

// Attempt is the secret state of one visit to a provider.
type Attempt struct {
	Issuer, RedirectURI    string
	State, Nonce, Verifier string
	Started                time.Time
	MustBeFresh            bool // an existing session at the provider is not enough
}

// Start returns a new attempt, and the URL of the provider's login page.
func (c *Client) Start(ctx context.Context, p Provider, redirectURI string, mustBeFresh bool) (Attempt, string, error) {
	cfg, err := c.oauth(ctx, p, redirectURI)
	if err != nil {
		return Attempt{}, "", err
	}
	a := Attempt{
		Issuer: p.Issuer, RedirectURI: redirectURI, Started: time.Now(), MustBeFresh: mustBeFresh,
		State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(),
	}
	options := []oauth2.AuthCodeOption{oidc.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)}
	if p.IsDiscord() { // it knows no nonce, and asks for consent each time, but never for a new login
		options = options[1:]
	} else if mustBeFresh {
		options = append(options, oauth2.SetAuthURLParam("prompt", "login"), oauth2.SetAuthURLParam("max_age", freshLoginAge))
	}
	return a, cfg.AuthCodeURL(a.State, options...), nil
}

// Finish returns the verified claims of the user whom the provider has sent to callbackURL.
func (c *Client) Finish(ctx context.Context, p Provider, a Attempt, callbackURL string) (Claims, error) {
	token, err := c.redeem(ctx, p, a, callbackURL)
	if err != nil {
		return nil, err
	}
	d, err := c.discover(ctx, p.Issuer)
	if err != nil {
		return nil, err
	}
	claims, err := d.verify(ctx, p, a, token)
	if err != nil || d.UserInfoEndpoint() == "" {
		return claims, err
	}
	return d.addUserInfo(oidc.ClientContext(ctx, c.http), claims, token)
}

func (c *Client) redeem(ctx context.Context, p Provider, a Attempt, callbackURL string) (*oauth2.Token, error) {
	if a.Issuer != p.Issuer || time.Since(a.Started) > attemptLifetime {
		return nil, ErrAttemptInvalid
	}
	code, err := a.codeIn(callbackURL, p.Slug)
	if err != nil {
		return nil, err
	}
	cfg, err := c.oauth(ctx, p, a.RedirectURI)
	if err != nil {
		return nil, err
	}
	token, err := c.exchange(ctx, cfg, code, a.Verifier)
	if refusal, ok := errors.AsType[*oauth2.RetrieveError](err); ok && refusal.ErrorCode == "invalid_grant" {
		return nil, ErrAttemptInvalid // the code is used or expired
	} else if err != nil {
		return nil, fmt.Errorf("redeem code: %w", err)
	}
	return token, nil
}

func (a *Attempt) codeIn(callbackURL, slug string) (string, error) {
	callback, err := url.Parse(callbackURL)
	if err != nil || !strings.HasSuffix(callback.Path, protocol.SSOCallbackPath+slug) {
		return "", ErrAttemptInvalid
	}
	switch q := callback.Query(); {
	case q.Get("state") != a.State, q.Has("iss") && q.Get("iss") != a.Issuer && a.Issuer != protocol.DiscordOrigin: // RFC 9207
		return "", ErrAttemptInvalid
	case q.Get("error") == "access_denied":
		return "", errDenied
	case q.Has("error"):
		return "", fmt.Errorf("the callback reports %s: %s", q.Get("error"), q.Get("error_description"))
	case q.Get("code") == "":
		return "", ErrAttemptInvalid
	default:
		return q.Get("code"), nil
	}
}

// verify returns the claims of the ID token. The library checks its signature, issuer, audience and lifetime.
func (d *discovery) verify(ctx context.Context, p Provider, a Attempt, token *oauth2.Token) (Claims, error) {
	raw, _ := token.Extra("id_token").(string)
	idToken, err := d.Verifier(&oidc.Config{ClientID: p.ClientID}).Verify(ctx, raw)
	if err != nil {
		return nil, fmt.Errorf("verify ID token: %w", err)
	}
	var claims Claims
	var login struct {
		At float64 `json:"auth_time"`
	}
	if err := errors.Join(idToken.Claims(&claims), idToken.Claims(&login)); err != nil {
		return nil, fmt.Errorf("read ID token: %w", err)
	}
	// The browser could have removed max_age from the URL, so a provider that can report the time of the login must do so.
	reportsLoginTime := login.At != 0 || slices.Contains(d.metadata.Claims, "auth_time")
	switch subject := claims.text("sub"); {
	case idToken.Nonce != a.Nonce:
		return nil, errors.New("the ID token has the nonce of another attempt")
	case claims["azp"] != nil && claims.text("azp") != p.ClientID:
		return nil, errors.New("the ID token was issued to another client")
	case subject == "" || len(subject) > maxSubjectBytes:
		return nil, errors.New("the ID token has no valid subject")
	case a.MustBeFresh && reportsLoginTime && int64(login.At) < a.Started.Add(-maxClockSkew).Unix():
		return nil, errNotFresh
	}
	return claims, nil
}

// addUserInfo adds the claims that only the userinfo endpoint has. It fails if the endpoint does, because missing claims
// would take roles away.
func (d *discovery) addUserInfo(ctx context.Context, signed Claims, token *oauth2.Token) (Claims, error) {
	var claims Claims
	info, err := d.UserInfo(ctx, oauth2.StaticTokenSource(token))
	if err == nil {
		err = info.Claims(&claims)
	}
	switch {
	case err != nil:
		return nil, fmt.Errorf("read userinfo: %w", err)
	case claims.text("sub") != signed.text("sub"):
		return nil, errors.New("userinfo and the ID token are about different users")
	case signed.text("email") == "": // email_verified says something only about the address next to it
		delete(signed, "email_verified")
	case signed.text("email") != claims.text("email"):
		delete(claims, "email_verified")
	}
	maps.Copy(claims, signed)
	return claims, nil
}
