package main

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"net"
)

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
