package httpapi_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/protocol"
)

func refreshBody(r reply) string {
	return fmt.Sprintf(`{"refreshToken":%q,"retryKey":"6f1c1c5e-8a0e-4c53-9d0b-0d6a3f6f8a11"}`, r.fields["refreshToken"])
}

// TestAppSession logs in, refreshes, repeats the refresh and logs out, all without cookies.
func TestAppSession(t *testing.T) {
	testenv.Part(t, "packages")
	const page = "https://app.test"
	server := newTestServerWith(t, httpapi.Config{CORSOrigins: []string{page}}, nil)
	for kind, header := range map[string]map[string]string{
		"native":           {},
		"with a device ID": {"X-Device-Id": "0b7d6c0a-52f4-4f0e-8c57-3f1e2b9d4c22"},
		"web page":         {"Origin": page, "Sec-Fetch-Site": "cross-site"},
	} {
		app := server.client("Perch/1.0")
		app.header = map[string]string{"X-Client-Type": "app", "X-Device-Name": "Ada%E2%80%99s%0A%E2%80%AEphone"}
		maps.Copy(app.header, header)
		check := func(step string, r reply) {
			t.Helper()
			app.bearer, _ = r.fields["accessToken"].(string)
			caller, _, err := server.auth.ReadAccess(app.bearer)
			if err != nil || caller.UsesFlags || r.fields["refreshToken"] == nil || len(r.setCookies) > 0 {
				t.Fatalf("%s, %s: got %s with the cookies %q and the caller %+v", kind, step, r.body, r.setCookies, caller)
			}
			if list := app.call("GET", "/api/auth/sessions", "").body; !strings.Contains(list, `"Ada’s phone"`) {
				t.Errorf("%s, %s: the sessions are %s", kind, step, list)
			}
		}
		first := app.login()
		check("login", first)
		delete(app.header, "X-Device-Name")
		check("refresh", app.call("POST", "/api/auth/refresh", refreshBody(first)))
		server.advanceClock(time.Minute)
		last := app.call("POST", "/api/auth/refresh", refreshBody(first))
		check("retry", last)
		caller, _, _ := server.auth.ReadAccess(app.bearer)
		push := protocol.Subscribe{Endpoint: "https://push.test"}
		now := protocol.InstantOf(time.Now())
		if err := server.db.SubscribeToPushes(t.Context(), caller.UserID, caller.Session, push, now); err != nil {
			t.Fatal(err)
		}
		if r := app.call("POST", "/api/auth/logout", ""); r.status != 201 || len(r.setCookies) > 0 {
			t.Errorf("%s, logout: got %d with the cookies %q", kind, r.status, r.setCookies)
		}
		app.call("POST", "/api/auth/refresh", refreshBody(last)).check(kind+", after the logout", 401, "")
		if left, err := server.db.PushSubscriptions(t.Context(), caller.UserID); len(left) > 0 || err != nil {
			t.Errorf("%s: the logout has left the subscriptions %v: %v", kind, left, err)
		}
	}
}

// TestPageCannotReadRefreshToken tries the headers with which other clients get their refresh token in the body.
func TestPageCannotReadRefreshToken(t *testing.T) {
	testenv.Part(t, "packages")
	server := newTestServer(t)
	web := server.client(chrome)
	web.login()
	for _, c := range []struct {
		header, value, path string
		status              int
	}{
		{"X-Client-Type", "app", "/api/auth/refresh", 401},
		{"X-Client-Type", "app", "/api/auth/logout", 401},
		{"X-Client-Type", "app", "/api/community", 401},
		{"X-Client-Type", "electron", "/api/auth/refresh", 200},
		{"X-Client-Type", "mobile-native", "/api/auth/refresh", 200},
		{"User-Agent", electron, "/api/auth/refresh", 200},
	} {
		web.header = map[string]string{"Sec-Fetch-Site": "same-origin", c.header: c.value}
		if r := web.call("POST", c.path, "{}"); r.status != c.status || r.fields["refreshToken"] != nil {
			t.Errorf("%+v: got %d %s", c, r.status, r.body)
		}
	}
}
