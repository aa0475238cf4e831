package sso

import (
	"crypto/rand"
	"crypto/rsa"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"
)

// TestFaultyProvider has the answers that no correct provider gives. Package servertest has the tests with a real one.
func TestFaultyProvider(t *testing.T) {
	key, _ := rsa.GenerateKey(rand.Reader, 2048)
	otherKey, _ := rsa.GenerateKey(rand.Reader, 2048)
	type object = map[string]any
	longAgo := time.Now().Add(-time.Hour).Unix()
	for name, row := range map[string]struct {
		discovery, token, userinfo object
		isForged, isExpired        bool
		wantError, wantEmail       string
	}{
		"correct":             {userinfo: object{"email": "a@example.org", "email_verified": true}, wantEmail: "a@example.org"},
		"no userinfo":         {discovery: object{"userinfo_endpoint": ""}, token: object{"email": "a@example.org", "email_verified": true}, wantEmail: "a@example.org"},
		"two addresses":       {token: object{"email": "b@example.org"}, userinfo: object{"email": "a@example.org", "email_verified": true}},
		"verified elsewhere":  {token: object{"email_verified": true}, userinfo: object{"email": "a@example.org"}},
		"forged":              {isForged: true, wantError: "signature"},
		"expired attempt":     {isExpired: true, wantError: "attempt is invalid"},
		"expired token":       {token: object{"exp": longAgo}, wantError: "expired"},
		"other issuer":        {token: object{"iss": "other"}, wantError: "different provider"},
		"other audience":      {token: object{"aud": "other"}, wantError: "audience"},
		"other client":        {token: object{"azp": "other"}, wantError: "another client"},
		"other nonce":         {token: object{"nonce": "other"}, wantError: "nonce"},
		"no subject":          {token: object{"sub": ""}, wantError: "subject"},
		"other user":          {userinfo: object{"sub": "other"}, wantError: "different users"},
		"old login":           {token: object{"auth_time": longAgo}, wantError: "log in again"},
		"withheld login time": {discovery: object{"claims_supported": []string{"auth_time"}}, wantError: "log in again"},
		"huge userinfo":       {userinfo: object{"x": strings.Repeat("x", maxResponseBytes)}, wantError: "too large"},
		"script as a page":    {discovery: object{"authorization_endpoint": "javascript:0"}, wantError: "not an HTTPS URL"},
	} {
		t.Run(name, func(t *testing.T) {
			mux := http.NewServeMux()
			server := httptest.NewServer(mux)
			defer server.Close()
			encode := func(usual, changes object) string {
				maps.Copy(usual, changes)
				text, _ := json.Marshal(usual)
				return string(text)
			}
			serve := func(path string, usual, changes object) {
				mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) {
					w.Header().Set("Content-Type", "application/json")
					fmt.Fprint(w, encode(usual, changes))
				})
			}
			issuer, signer := server.URL, key
			if row.isForged {
				signer = otherKey
			}
			idToken := encode(object{"iss": issuer, "aud": "chat", "sub": "1", "nonce": "n", "exp": time.Now().Add(time.Hour).Unix()}, row.token)
			mux.Handle("/keys", &oidctest.Server{PublicKeys: []oidctest.PublicKey{{PublicKey: key.Public(), KeyID: "k", Algorithm: oidc.RS256}}})
			serve(discoveryPath, object{
				"issuer": issuer, "authorization_endpoint": issuer, "token_endpoint": issuer + "/token", "jwks_uri": issuer + "/keys", "userinfo_endpoint": issuer + "/me",
			}, row.discovery)
			serve("/token", object{"access_token": "a", "id_token": oidctest.SignIDToken(signer, "k", oidc.RS256, idToken)}, nil)
			serve("/me", object{"sub": "1"}, row.userinfo)

			attempt := Attempt{Issuer: issuer, State: "s", Nonce: "n", Started: time.Now(), MustBeFresh: true}
			if row.isExpired {
				attempt.Started = time.Unix(longAgo, 0)
			}
			provider := Provider{Slug: "test", Issuer: issuer, ClientID: "chat"}
			claims, err := NewClient().Finish(t.Context(), provider, attempt, "/sso/test?state=s&code=c")
			if (err == nil) != (row.wantError == "") || !strings.Contains(fmt.Sprint(err), row.wantError) {
				t.Fatalf("got error %v, want %q", err, row.wantError)
			}
			if got := claims.Profile(issuer).Email; got != row.wantEmail {
				t.Errorf("verified address %q, want %q", got, row.wantEmail)
			}
		})
	}
}

// Authentik's issuer ends with a slash, and it takes max_age=0 for no limit.
func TestIssuerOfDiscoveryURL(t *testing.T) {
	for _, end := range []string{"", "/"} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			fmt.Fprintf(w, `{"issuer": %[1]q, "authorization_endpoint": %[1]q, "token_endpoint": %[1]q, "jwks_uri": %[1]q}`, "http://"+r.Host+"/o/chat"+end)
		}))
		t.Cleanup(server.Close)
		issuer := NewClient().IssuerOf(t.Context(), server.URL+"/o/chat"+discoveryPath)
		_, page, err := NewClient().Start(t.Context(), Provider{Issuer: issuer}, "", true)
		if issuer != server.URL+"/o/chat"+end || err != nil || !strings.Contains(page, "max_age=20") {
			t.Errorf("issuer %s, login page %s, error %v", issuer, page, err)
		}
	}
}
