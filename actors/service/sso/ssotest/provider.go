package ssotest

import (
	"bufio"
	"context"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// The clients that the provider knows.
const (
	ClientID       = "rookery"
	ClientSecret   = "test secret+/="
	PublicClientID = "public" // has no secret
)

// Provider is a running identity provider on 127.0.0.1.
type Provider struct{ Issuer string }

// Start starts a provider, which ends with the test.
func Start(t testing.TB) *Provider {
	t.Helper()
	modules := testenv.File(t, "actors/service/sso/ssotest/testdata/provider/node_modules")
	cmd := exec.CommandContext(t.Context(), testenv.Program(t, "node"), filepath.Join(modules, "..", "provider.js"))
	cmd.Stderr = os.Stderr
	output, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the context has killed it
	for lines := bufio.NewScanner(output); lines.Scan(); {
		if issuer, ok := strings.CutPrefix(lines.Text(), "Issuer URL:"); ok {
			return &Provider{Issuer: strings.TrimSpace(issuer)}
		}
	}
	t.Fatal("the identity provider didn't start")
	return nil
}

// Settings returns a body for the operation sso.saveProvider.
func (p *Provider) Settings(name string) map[string]any {
	return map[string]any{
		"name": name, "issuer": p.Issuer, "clientId": ClientID, "clientSecret": ClientSecret, "enabled": true, "allowsRegistration": true,
	}
}

// LogIn opens a login URL like a new browser, submits the form, and returns the URL to which the provider redirects.
// claims is a JSON object; if it is empty, the subject keeps its claims.
func (p *Provider) LogIn(t testing.TB, loginURL, subject, claims string) (callbackURL string) {
	t.Helper()
	jar, _ := cookiejar.New(nil) // never fails
	browser := &http.Client{Jar: jar, CheckRedirect: func(next *http.Request, earlier []*http.Request) error {
		if "http://"+next.URL.Host != p.Issuer || len(earlier) > 5 {
			callbackURL = next.URL.String()
			return http.ErrUseLastResponse
		}
		return nil
	}}
	send := func(method, address string, form url.Values) (endsAt string) {
		req, err := http.NewRequestWithContext(context.Background(), method, address, strings.NewReader(form.Encode()))
		if err != nil {
			t.Fatal(err)
		}
		resp, err := browser.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if resp.StatusCode >= http.StatusBadRequest {
			t.Fatalf("%s: %s", resp.Request.URL, resp.Status)
		}
		return resp.Request.URL.String()
	}
	if page := send(http.MethodGet, loginURL, nil); callbackURL == "" {
		send(http.MethodPost, page, url.Values{"subject": {subject}, "claims": {claims}})
	}
	return callbackURL
}
