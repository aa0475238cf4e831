package servertest

import (
	"encoding/json"
	"net/http"
	"net/http/cookiejar"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// behindProxy returns a client whose requests the node's trusted proxy reports from an address.
func behindProxy(n *node, address string) load.API {
	api := n.api()
	api.HTTP = &http.Client{Transport: roundTripFunc(func(r *http.Request) (*http.Response, error) {
		r.Header.Set("X-Forwarded-For", address)
		return http.DefaultTransport.RoundTrip(r)
	})}
	return api
}

func TestEvasionHints(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--trust-proxy", "loopback")
	stage := newStage(t, database, n)
	it := stage.newScene(t, personaOf('O')).asUsers(t, "founder", "friend")
	it.must("me", "instance.update", `{"registrationMode":"OPEN"}`)
	post := func(api load.API, path string, body map[string]any) gjson.Result {
		t.Helper()
		var reply json.RawMessage
		if err := api.Call(within(t), "POST", path, body, &reply); err != nil {
			t.Fatal(err)
		}
		return gjson.ParseBytes(reply)
	}
	register := func(name, address string) {
		it.vars[name] = post(behindProxy(n, address), "/api/users",
			map[string]any{"username": name, "password": load.Password}).Get("id").Str
	}
	const aboutEve, inCommunity = `{"userIds":["$eve"]}`, `{"userIds":["$eve"],"communityId":"$community"}`
	expect := func(caller, request string, pairs ...string) {
		t.Helper()
		it.expect(it.must(caller, "user.evasionHints", request), pairs...)
	}

	// Mal's session moves to the network in which Eve registers.
	register("mal", "192.0.2.1")
	register("eve", "2001:db8::1")
	register("pupil", "2001:db8::2")
	it.must("founder", "moderation.ban", `{"communityId":"$community","userId":"$mal"}`)
	expect("me", inCommunity, "#", "0")
	atHome, away := behindProxy(n, "192.0.2.1"), behindProxy(n, "2001:db8::3")
	atHome.HTTP.Jar, _ = cookiejar.New(nil)
	away.HTTP.Jar = atHome.HTTP.Jar
	post(atHome, "/api/auth/login", map[string]any{"username": "mal", "password": load.Password})
	post(away, "/api/auth/refresh", map[string]any{})
	expect("me", inCommunity, "0.userId", "$eve", "0.bannedId", "$mal", "0.fromServer", "false", "0.otherAccounts", "1")
	expect("me", aboutEve, "#", "0")
	stage.exec(t, `INSERT INTO role_assignment (id, user_id, role_id) VALUES ($1, $2, $3)`,
		newID(), it.id("friend"), stage.instanceRoles["User Manager"])
	expect("friend", inCommunity, "#", "0") // may not see the community's bans
	stage.exec(t, `UPDATE community_ban SET expires_at = now() WHERE user_id = $1`, it.id("mal"))
	expect("me", inCommunity, "#", "0")

	it.must("me", "user.ban", `{"id":"$mal","banned":true}`)
	expect("friend", aboutEve, "0.bannedId", "$mal", "0.fromServer", "true")
	expect("me", `{"userIds":["$mal"]}`, "#", "0")
	hints := post(behindProxy(n, "2001:db8::4").WithToken(it.token), "/api/evasion-hints", it.fill(t, aboutEve))
	it.expect(hints, "#", "0") // an address that the caller shares may be a proxy's

	for _, c := range []struct{ name, change, undo string }{
		{"an old account", `UPDATE app_user SET created_at = now() - interval '31 days' WHERE username = 'eve'`,
			`UPDATE app_user SET created_at = now() WHERE username = 'eve'`},
		{"a private address", `UPDATE login_place SET network = '172.17.0.1' WHERE network = '2001:db8::'`,
			`UPDATE login_place SET network = '2001:db8::' WHERE network = '172.17.0.1'`},
		{"no address", `UPDATE login_place SET network = '' WHERE network = '2001:db8::'`,
			`UPDATE login_place SET network = '2001:db8::' WHERE network = ''`},
		{"the caller's earlier network",
			`UPDATE login_place SET user_id = '` + it.vars["me"] + `' WHERE user_id = '` + it.vars["pupil"] + `'`,
			`DELETE FROM login_place WHERE user_id = '` + it.vars["me"] + `'`},
	} {
		stage.exec(t, c.change)
		if got := it.must("me", "user.evasionHints", aboutEve); got.Get("0").Exists() {
			t.Errorf("%s has the hint %s", c.name, got)
		}
		stage.exec(t, c.undo)
		expect("me", aboutEve, "#", "1")
	}
	it.must("me", "user.ban", `{"id":"$mal","banned":false}`)
	expect("me", aboutEve, "#", "0")
	expectCleanLogs(t, n)
}
