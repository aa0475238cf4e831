package webtest

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/webauthn"
)

// StartOnLocalhost is like Start, but browsers reach the server as localhost, because an IP address can't have passkeys.
func StartOnLocalhost(t testing.TB, args ...string) *Server {
	t.Helper()
	s := Start(t, args...)
	s.URL = strings.Replace(s.URL, "127.0.0.1", "localhost", 1)
	return s
}

// AddAuthenticator gives the tab Chromium's virtual authenticator, which stores passkeys and approves every request.
func (p *Person) AddAuthenticator() {
	p.t.Helper()
	callDevTools(p, webauthn.Enable, webauthn.EnableParams{})
	callDevTools(p, webauthn.AddVirtualAuthenticator, webauthn.AddVirtualAuthenticatorParams{Options: &webauthn.VirtualAuthenticatorOptions{
		Protocol: webauthn.AuthenticatorProtocolCtap2, Transport: webauthn.AuthenticatorTransportInternal,
		HasResidentKey: true, HasUserVerification: true, IsUserVerified: true, AutomaticPresenceSimulation: true,
	}})
}
