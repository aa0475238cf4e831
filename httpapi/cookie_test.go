package httpapi_test

import (
	"net/http/httptest"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi"
)

// TestInstancesOnOneHost logs in to two instances on different ports of one host with the same
// browser, which sends all its cookies to both. The logins must not affect each other.
func TestInstancesOnOneHost(t *testing.T) {
	one := newTestServerWith(t, httpapi.Config{CookieSuffix: "one"}, nil)
	two := newTestServerWith(t, httpapi.Config{CookieSuffix: "two"}, nil)
	first, second := one.client(chrome), two.client(chrome)
	second.cookies = first.cookies
	first.login()
	second.login()
	for range 2 {
		for name, c := range map[string]*client{"first": first, "second": second} {
			if !c.isLoggedIn() {
				t.Errorf("the %s instance does not accept its token", name)
			}
			if r := c.call("POST", "/api/auth/refresh", ""); r.status != 200 {
				t.Errorf("refresh at the %s instance: got %d %s, want 200", name, r.status, r.body)
			}
		}
	}
	if r := second.call("POST", "/api/auth/logout", ""); r.status != 201 || second.isLoggedIn() {
		t.Errorf("logout: got %d %s, want 201, and the client must be logged out", r.status, r.body)
	}
	if !first.isLoggedIn() || first.call("POST", "/api/auth/refresh", "").status != 200 {
		t.Error("a logout at one instance ended the login at the other")
	}
}

// TestPlainCookies uses a browser with a node that has a CookieSuffix and one that has none.
// Programs send cookies with plain names too.
func TestPlainCookies(t *testing.T) {
	server := newTestServerWith(t, httpapi.Config{CookieSuffix: "one"}, nil)
	server.stopClock()
	old := &testServer{t: t, auth: server.auth, ada: server.ada} // the node without a CookieSuffix
	srv := httptest.NewServer(httpapi.New(httpapi.Config{
		DB: server.db, Auth: server.auth, Now: server.now,
		Service: server.service,
	}))
	t.Cleanup(srv.Close)
	old.url = srv.URL
	before, after := old.client(chrome), server.client(chrome)
	after.cookies = before.cookies
	before.login()
	for i, c := range []*client{after, after, before, after, before, before, after} {
		server.advanceClock(time.Minute) // after the grace period, a token that is used again counts as stolen
		if !c.isLoggedIn() {
			t.Fatalf("step %d: the token is not accepted", i)
		}
		if r := c.call("POST", "/api/auth/refresh", ""); r.status != 200 {
			t.Fatalf("refresh of step %d: got %d %s, want 200", i, r.status, r.body)
		}
	}
	program := server.client("a program")
	program.cookies = map[string]string{"access_token": before.cookies["access_token"]}
	if !program.isLoggedIn() {
		t.Error("a cookie with the plain name is not accepted")
	}
	if r := after.call("POST", "/api/auth/logout", ""); r.status != 201 || len(after.cookies) != 0 {
		t.Errorf("logout: got %d %s with the cookies %v, want 201 and none", r.status, r.body, after.cookies)
	}
}
