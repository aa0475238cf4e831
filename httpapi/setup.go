package httpapi

import (
	"crypto/subtle"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// SetupAccess says who can create the first owner without the setup link.
type SetupAccess string

// The values of SetupAccess.
const (
	SetupDirect SetupAccess = ""       // visitors on this machine who use no proxy
	SetupLocal  SetupAccess = "local"  // visitors on this machine or in a private network
	SetupAnyone SetupAccess = "anyone" // every visitor
	SetupLink   SetupAccess = "link"   // nobody
)

// SetupLinkToken returns Config.SetupLinkToken.
func (s *Server) SetupLinkToken() string { return s.cfg.SetupLinkToken }

func (s *Server) givesSetupToken(r *http.Request) bool {
	switch s.cfg.SetupAccess {
	case SetupDirect:
		return reachOf(r) == reachLoopback && !isProxied(r)
	case SetupLocal:
		return reachOf(r) != reachPublic
	default:
		return s.cfg.SetupAccess == SetupAnyone
	}
}

// serveSetupStatus withholds the setup token from visitors who need the setup link. Sockets need no such check: they
// begin with a login, and there is no account before the setup.
func (s *Server) serveSetupStatus(x *exchange) error {
	op := &protocol.OnboardingGet.Operation
	reply, err := s.performHTTP(x, op)
	if err != nil {
		return err
	}
	if status, ok := reply.(*protocol.OnboardingStatus); ok && status.NeedsSetup {
		x.w.Header()["Cache-Control"] = []string{"no-store"} // the answer depends on who asks
		if !s.givesSetupToken(x.r) {
			status.SetupToken, status.SetupTokenRequired = "", true
		}
	}
	return writeReply(x.w, x.r, op.SuccessStatus(), reply)
}

// setUp accepts the token of the setup link in place of the instance's setup token. That one expires after minutes, and
// the link must still work when the operator finds it in the log.
func (s *Server) setUp(x *exchange) error {
	if fields := x.Input.BodyFields(); s.isSetupLinkToken(fields["setupToken"]) {
		status, err := performAs[protocol.OnboardingStatus](x, &protocol.OnboardingGet.Operation)
		if err != nil {
			return err
		}
		if status.NeedsSetup {
			fields["setupToken"] = status.SetupToken
			if x.Input.Body, err = json.Marshal(fields); err != nil {
				return err
			}
		}
	}
	return s.operationHandler(&protocol.OnboardingSetup.Operation)(x)
}

func (s *Server) isSetupLinkToken(field any) bool {
	given, _ := field.(string)
	token := s.cfg.SetupLinkToken
	return token != "" && subtle.ConstantTimeCompare([]byte(strings.TrimSpace(given)), []byte(token)) == 1
}
