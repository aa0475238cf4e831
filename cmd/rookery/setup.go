package main

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"net"

	"github.com/rookery-chat/rookery/httpapi"
)

// effectiveSetupAccess requires the setup link if any setting shows that other machines can reach the server. A request
// can't prove that it is local: a proxy or a published container port may hide where it comes from.
func (c *config) effectiveSetupAccess() httpapi.SetupAccess {
	host, _, _ := net.SplitHostPort(c.listen)
	isLoopback := host == "localhost" || net.ParseIP(host).IsLoopback()
	proxy, _ := httpapi.ParseTrustProxy(c.trustProxy) // checked with the other settings
	switch {
	case c.setupAccess != "":
		return httpapi.SetupAccess(c.setupAccess)
	case isLoopback && proxy.TrustsNone() && c.publicURL == "" && !c.https.enabled():
		return httpapi.SetupDirect
	}
	return httpapi.SetupLink
}

// setupLinkToken returns the token of the setup link. It is derived, so that it is the same on all nodes and after a restart.
func (s *secrets) setupLinkToken() string {
	mac := hmac.New(sha256.New, []byte(s.Access))
	mac.Write([]byte("rookery setup link"))
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// setupLink returns the link with which the operator creates the first owner from anywhere. The token is in the fragment,
// which browsers do not send, so that it stays out of the logs of proxies.
func (s *server) setupLink(addr net.Addr) string {
	return cmp.Or(s.cfg.publicURL, clientURL(addr)) + "/#setup-token=" + s.http.SetupLinkToken()
}
