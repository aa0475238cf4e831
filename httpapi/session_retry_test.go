package httpapi_test

import (
	"maps"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestRefreshRetry loses the answer to a refresh, and sends the same token again.
func TestRefreshRetry(t *testing.T) {
	testenv.Part(t, "packages")
	const (
		path     = "/api/auth/refresh"
		key      = `{"retryKey":"6f1c1c5e-8a0e-4c53-9d0b-0d6a3f6f8a11"}`
		otherKey = `{"retryKey":"0b7d6c0a-52f4-4f0e-8c57-3f1e2b9d4c22"}`
		day      = 24 * time.Hour
	)
	server := newTestServer(t)
	for _, c := range []struct {
		name, first, second string
		hasMovedOn          bool // a retry was answered, and the client has used the new token
		after               time.Duration
		status              int
		endsSession         bool
	}{
		{name: "same key", first: key, second: key, after: 15 * time.Second, status: 200},
		{name: "same key, after the old token was swept", first: key, second: key, after: 29 * day, status: 200},
		{name: "expired", first: key, second: key, after: 31 * day, status: 401, endsSession: true},
		{name: "other key", first: key, second: otherKey, after: time.Minute, status: 401, endsSession: true},
		{name: "no key", first: key, after: time.Minute, status: 401, endsSession: true},
		{name: "no key at first", second: key, after: time.Minute, status: 401, endsSession: true},
		{name: "weak key", first: key, second: `{"retryKey":"1"}`, after: time.Minute, status: 400},
		{name: "delayed by the network", first: key, second: key, hasMovedOn: true, after: time.Minute, status: 200},
		{name: "replayed", first: key, second: key, hasMovedOn: true, after: time.Hour, status: 401, endsSession: true},
		{name: "replayed after the sweep", first: key, second: key, hasMovedOn: true, after: 8 * day, status: 401},
	} {
		current, behind := server.client(chrome), server.client(chrome)
		current.login()
		behind.cookies = maps.Clone(current.cookies)
		current.call("POST", path, c.first).check(c.name, 200, "")
		if c.hasMovedOn {
			current.cookies = maps.Clone(behind.cookies)
			current.call("POST", path, c.first).check(c.name, 200, "")
			current.call("POST", path, otherKey).check(c.name, 200, "")
		}
		server.advanceClock(c.after)
		if err := server.db.SweepSessions(t.Context(), protocol.InstantOf(server.now())); err != nil {
			t.Fatal(err)
		}
		behind.call("POST", path, c.second).check(c.name, c.status, "")
		if c.status == 200 {
			current = behind
		}
		if hasEnded := current.call("POST", path, "").status == 401; hasEnded != c.endsSession {
			t.Errorf("%s: the session has ended: %v, want %v", c.name, hasEnded, c.endsSession)
		}
	}

	web, thief := server.client(chrome), server.client(chrome)
	web.login()
	thief.cookies = maps.Clone(web.cookies)
	thief.call("POST", path, key).check("with a copy of the token and the key", 200, "")
	server.advanceClock(time.Hour)
	web.call("POST", path, key).check("after the thief", 200, "")
	thief.call("POST", path, "").check("with the token that counts as lost", 401, "")

	web.login()
	before := maps.Clone(web.cookies)
	web.call("POST", path, key).check("before the logout", 200, "")
	web.call("POST", "/api/auth/logout", "").check("logout", 201, "")
	web.cookies = before
	web.call("POST", path, key).check("retry after the logout", 401, "")
}
