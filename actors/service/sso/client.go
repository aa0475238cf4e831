package sso

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/expiring"
)

const (
	requestTimeout    = 10 * time.Second
	maxResponseBytes  = 1 << 20
	discoveryLifetime = 10 * time.Minute // also limits how long a withdrawn signing key is accepted
	maxDiagnosis      = 300              // characters
)

// Provider is an identity provider with its client secret.
type Provider struct {
	protocol.SSOProvider
	ClientSecret string
}

// Client talks to identity providers.
type Client struct {
	http        *http.Client
	discoveries expiring.Cache[string, *discovery] // by issuer

	Discord discord.Site
}

// discovery is what a provider publishes about itself.
type discovery struct {
	*oidc.Provider
	metadata struct {
		KeysURL     string   `json:"jwks_uri"`
		Claims      []string `json:"claims_supported"`
		AuthMethods []string `json:"token_endpoint_auth_methods_supported"`
	}
}

// NewClient returns a Client.
func NewClient() *Client {
	c := &Client{discoveries: expiring.New[string, *discovery](protocol.MaxSSOProviders, discoveryLifetime)}
	c.http = &http.Client{Transport: transport{&c.Discord}, Timeout: requestTimeout}
	return c
}

type statusError int

func (s statusError) Error() string { return fmt.Sprintf("the response has status %d", int(s)) }

// transport limits the size of responses. It turns redirects and error pages into errors without their bodies.
type transport struct{ site *discord.Site }

func (t transport) RoundTrip(req *http.Request) (*http.Response, error) {
	send := http.DefaultTransport.RoundTrip
	if strings.HasPrefix(req.URL.String(), t.site.API("/")) {
		send = roundTripDiscord
	}
	resp, err := send(req)
	if err != nil {
		return nil, err
	}
	isTokenError := req.Method == http.MethodPost && (resp.StatusCode == http.StatusBadRequest || resp.StatusCode == http.StatusUnauthorized)
	if resp.StatusCode != http.StatusOK && !isTokenError {
		_ = resp.Body.Close()
		return nil, statusError(resp.StatusCode)
	}
	resp.Body = http.MaxBytesReader(nil, resp.Body, maxResponseBytes)
	return resp, nil
}

func (c *Client) discover(ctx context.Context, issuer string) (*discovery, error) {
	if d, ok := c.discoveries.Get(issuer); ok {
		return d, nil
	}
	provider, err := oidc.NewProvider(oidc.ClientContext(ctx, c.http), issuer)
	if err != nil {
		return nil, err
	}
	d := &discovery{Provider: provider}
	if err := provider.Claims(&d.metadata); err != nil {
		return nil, err
	}
	endpoints := []string{d.Endpoint().AuthURL, d.Endpoint().TokenURL, d.metadata.KeysURL}
	if d.UserInfoEndpoint() != "" {
		endpoints = append(endpoints, d.UserInfoEndpoint())
	}
	for _, endpoint := range endpoints {
		if !isHTTPS(endpoint) && (!isLocalHTTP(issuer) || !isLocalHTTP(endpoint)) {
			return nil, fmt.Errorf("the provider's endpoint %q is not an HTTPS URL", endpoint)
		}
	}
	c.discoveries.Add(issuer, d)
	return d, nil
}

func isHTTPS(address string) bool {
	u, err := url.Parse(address)
	return err == nil && u.Scheme == "https" && u.Hostname() != "" && u.User == nil
}

func isLocalHTTP(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" || u.User != nil {
		return false
	}
	ip, _ := netip.ParseAddr(u.Hostname()) // zero for a name
	return ip.IsLoopback() || u.Hostname() == "localhost"
}

func (c *Client) oauth(ctx context.Context, p Provider, redirectURI string) (*oauth2.Config, error) {
	if p.IsDiscord() {
		return c.discordOAuth(p, redirectURI), nil
	}
	d, err := c.discover(ctx, p.Issuer)
	if err != nil {
		return nil, err
	}
	return d.oauth(p, redirectURI), nil
}

// oauth names the way to send the secret, because otherwise the library sends each refused code twice, and reports only
// the second error.
func (d *discovery) oauth(p Provider, redirectURI string) *oauth2.Config {
	endpoint, methods := d.Endpoint(), d.metadata.AuthMethods
	endpoint.AuthStyle = oauth2.AuthStyleInHeader
	if p.ClientSecret == "" || (len(methods) > 0 && !slices.Contains(methods, "client_secret_basic")) {
		endpoint.AuthStyle = oauth2.AuthStyleInParams
	}
	return &oauth2.Config{
		ClientID: p.ClientID, ClientSecret: p.ClientSecret, Endpoint: endpoint, RedirectURL: redirectURI, Scopes: strings.Fields(p.Scopes),
	}
}

// exchange redeems a code. If the provider refuses the secret in the header, it tries the body, because some providers
// support both but allow each client only one.
func (c *Client) exchange(ctx context.Context, cfg *oauth2.Config, code, verifier string) (*oauth2.Token, error) {
	ctx = oidc.ClientContext(ctx, c.http)
	token, err := cfg.Exchange(ctx, code, oauth2.VerifierOption(verifier))
	if isClientRejected(err) && cfg.Endpoint.AuthStyle == oauth2.AuthStyleInHeader {
		cfg.Endpoint.AuthStyle = oauth2.AuthStyleInParams
		return cfg.Exchange(ctx, code, oauth2.VerifierOption(verifier))
	}
	return token, err
}

func isClientRejected(err error) bool {
	refusal, ok := errors.AsType[*oauth2.RetrieveError](err)
	return ok && (refusal.ErrorCode == "invalid_client" || refusal.Response.StatusCode == http.StatusUnauthorized)
}

// Check tests the settings of a provider. To test the client's ID and secret, it redeems a code that doesn't exist:
// providers authenticate the client before they refuse the code.
func (c *Client) Check(ctx context.Context, p Provider, redirectURI string) protocol.SSOCheck {
	c.discoveries.Remove(p.Issuer)
	cfg, err := c.oauth(ctx, p, redirectURI)
	if mismatch, ok := errors.AsType[*oidc.IssuerMismatchError](err); ok && mismatch.Discovered != "" {
		return protocol.SSOCheck{Result: protocol.SSOCheckOtherIssuer, Detail: cleanText(mismatch.Discovered, maxDiagnosis)}
	}
	if err == nil {
		_, err = c.exchange(ctx, cfg, rand.Text(), oauth2.GenerateVerifier())
	}
	switch _, isRefusal := errors.AsType[*oauth2.RetrieveError](err); {
	case isClientRejected(err):
		return protocol.SSOCheck{Result: protocol.SSOCheckClientDenied}
	case err != nil && !isRefusal:
		return protocol.SSOCheck{Result: protocol.SSOCheckUnreachable, Detail: Diagnosis(err)}
	}
	return protocol.SSOCheck{Result: protocol.SSOCheckPassed}
}

// Diagnosis returns the text of an error as one short line. It may quote the provider or the browser.
func Diagnosis(err error) string { return cleanText(err.Error(), maxDiagnosis) }
