package httpapi

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// newServerBeforeSetup returns a server whose setup token is "current". Its setup answers with the request.
func newServerBeforeSetup(access SetupAccess) *Server {
	return New(Config{
		SetupAccess: access, SetupLinkToken: "of-the-link",
		Service: serviceOf(func(_ context.Context, op *protocol.Operation, _ protocol.Caller, in protocol.Input) (any, error) {
			if op == &protocol.OnboardingGet.Operation {
				return &protocol.OnboardingStatus{NeedsSetup: true, SetupToken: "current"}, nil
			}
			return in.Body, nil
		}),
	})
}

func TestWhoGetsTheSetupToken(t *testing.T) {
	const loopback, lan, internet = "127.0.0.1:1", "192.168.1.9:1", "203.0.113.7:1"
	for _, c := range []struct {
		visit
		isLocal bool
	}{
		{visit{loopback, "localhost:3000", nil}, true},
		{visit{loopback, "0.0.0.0:3000", nil}, true},
		{visit{"[::1]:1", "[::1]:3000", nil}, true},
		{visit{lan, "192.168.1.5:3000", nil}, true},
		{visit{lan, "NAS.local.", nil}, true},
		{visit{"[fd00::9]:1", "rookery:3000", nil}, true},
		{visit{loopback, "nas.lan", []string{"X-Forwarded-For: 192.168.1.9"}}, true},

		{visit{internet, "localhost:3000", nil}, false},
		{visit{loopback, "chat.example.com", nil}, false},
		{visit{lan, "203.0.113.5", nil}, false},
		{visit{lan, "127.0.0.1.example.com", nil}, false},
		{visit{lan, "[2001:db8::1]:3000", nil}, false},
		{visit{internet, "localhost", []string{"X-Forwarded-For: 127.0.0.1"}}, false},
		{visit{loopback, "localhost", []string{"X-Forwarded-For: 127.0.0.1, 203.0.113.7"}}, false},
		{visit{loopback, "localhost", []string{"X-Forwarded-For: unknown"}}, false},
		{visit{loopback, "localhost", []string{"X-Real-IP: 203.0.113.7"}}, false},
		{visit{loopback, "localhost", []string{"Forwarded: for=203.0.113.7"}}, false},
		{visit{loopback, "localhost", []string{"X-Forwarded-Host: chat.example.com"}}, false},
	} {
		for access, gets := range map[SetupAccess]bool{SetupLocal: c.isLocal, SetupAnyone: true, SetupLink: false} {
			want := `{"needsSetup":true,"hasUsers":false,"setupTokenRequired":true}`
			if gets {
				want = `{"needsSetup":true,"hasUsers":false,"setupToken":"current","setupTokenRequired":false}`
			}
			if got := c.send(newServerBeforeSetup(access), "GET", "/api/onboarding/status", "").Body.String(); got != want {
				t.Errorf("%s, %+v: %s", access, c.visit, got)
			}
		}
	}
}

func TestByDefaultOnlyDirectVisitorsGetTheSetupToken(t *testing.T) {
	const loopback = "127.0.0.1:1"
	s := newServerBeforeSetup(SetupDirect)
	for _, c := range []struct {
		visit
		gets bool
	}{
		{visit{loopback, "127.0.0.1:3000", nil}, true},
		{visit{"[::1]:1", "localhost:3000", nil}, true},
		{visit{loopback, "nas.lan", nil}, false},
		{visit{"192.168.1.9:1", "localhost:3000", nil}, false},
		{visit{loopback, "localhost", []string{"X-Forwarded-For: 127.0.0.1"}}, false},
		{visit{loopback, "localhost", []string{"X-Forwarded-Proto: https"}}, false},
		{visit{loopback, "localhost", []string{"Via: 1.1 cache"}}, false},
	} {
		if got := c.send(s, "GET", "/api/onboarding/status", "").Body.String(); strings.Contains(got, "current") != c.gets {
			t.Errorf("%+v: %s", c.visit, got)
		}
	}
	r, w := httptest.NewRequest(http.MethodGet, "http://127.0.0.1:3000/api/onboarding/status", nil), httptest.NewRecorder()
	r.RemoteAddr, r.ProtoMinor = loopback, 0
	if s.ServeHTTP(w, r); !strings.Contains(w.Body.String(), `"setupTokenRequired":true`) {
		t.Errorf("through a bare proxy_pass: %s", w.Body)
	}
}

func TestSetupLinkStandsForTheSetupToken(t *testing.T) {
	s := newServerBeforeSetup(SetupLink)
	for given, works := range map[string]bool{`"of-the-link"`: true, `" of-the-link\n"`: true, `"of-the"`: false, `""`: false, `7`: false} {
		got := visit{}.send(s, "POST", "/api/onboarding/setup", `{"instanceName":"Aviary","setupToken":`+given+`}`).Body.String()
		if strings.Contains(got, `"current"`) != works || !strings.Contains(got, "Aviary") {
			t.Errorf("%s: the operation got %s", given, got)
		}
	}
}
