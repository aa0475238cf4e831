package httpapi_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/crypto/bcrypt"

	"github.com/rookery-chat/rookery/actors/auth"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	chrome   = "Mozilla/5.0 (Windows NT 10.0) Chrome/120"
	firefox  = "Mozilla/5.0 (Macintosh; Intel Mac OS X) Firefox/120"
	electron = "Mozilla/5.0 (X11; Linux) Electron/30 Chrome/120"
	password = "Passw0rd!ada"
)

// testServer is a Server with a real database, cluster node and Authenticator. It has one user, ada.
type testServer struct {
	t       testing.TB
	db      *persistence.DB
	auth    *auth.Authenticator
	service *operation.Service
	url     string
	ada     protocol.UserID

	mu           sync.Mutex
	clockOffset  time.Duration          // of now, against the real time
	stoppedAt    time.Time              // by stopClock; zero: the clock runs
	endedSockets []protocol.EndSessions // calls of Config.EndSockets for ada
}

func newTestServer(t testing.TB) *testServer {
	return newTestServerWith(t, httpapi.Config{}, nil)
}

func newTestServerWith(t testing.TB, cfg httpapi.Config, newLimiter func(now func() time.Time) *ratelimit.Limiter) *testServer {
	t.Helper()
	server := &testServer{t: t, db: pgtest.New(t), ada: protocol.NewID[protocol.UserID]()}
	node, err := cluster.Start(t.Context(), cluster.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := node.Stop(ctx); err != nil {
			t.Errorf("stop node: %v", err)
		}
	})
	server.auth, err = auth.New(auth.Config{AccessSecret: []byte("access"), RefreshSecret: []byte("refresh"), DB: server.db, Node: node, Now: server.now})
	if err != nil {
		t.Fatal(err)
	}
	hash, err := server.auth.Hash(t.Context(), password)
	if err != nil {
		t.Fatal(err)
	}
	server.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', $2)`, server.ada, hash)
	cfg.DB, cfg.Auth, cfg.Now = server.db, server.auth, server.now
	logins := login.Config{DB: server.db, Auth: server.auth, Now: server.now}
	if newLimiter != nil {
		logins.Limiter = newLimiter(server.now)
	}
	logins.Do = func(_ context.Context, _ *protocol.Operation, caller protocol.Caller, _ protocol.Input) (any, error) {
		return &protocol.Text{Message: caller.UserID.String()}, nil
	}
	logins.EndSockets = func(_ context.Context, user protocol.UserID, end protocol.EndSessions) error {
		server.mu.Lock()
		defer server.mu.Unlock()
		if user == server.ada {
			server.endedSockets = append(server.endedSockets, end)
		}
		return nil
	}
	server.service = operation.New(operation.Config{Do: logins.Do, Limiter: logins.Limiter, Logins: login.New(logins)})
	cfg.Service = server.service
	srv := httptest.NewServer(httpapi.New(cfg))
	t.Cleanup(srv.Close)
	server.url = srv.URL
	return server
}

func (server *testServer) now() time.Time {
	server.mu.Lock()
	defer server.mu.Unlock()
	if !server.stoppedAt.IsZero() {
		return server.stoppedAt.Add(server.clockOffset)
	}
	return time.Now().Add(server.clockOffset)
}

// stopClock makes the clock stand still until advanceClock.
func (server *testServer) stopClock() {
	server.mu.Lock()
	defer server.mu.Unlock()
	server.stoppedAt = time.Now()
}

func (server *testServer) advanceClock(d time.Duration) {
	server.mu.Lock()
	defer server.mu.Unlock()
	server.clockOffset += d
}

// takeEnded returns the calls of Config.EndSockets since the last takeEnded.
func (server *testServer) takeEnded() []protocol.EndSessions {
	server.mu.Lock()
	defer server.mu.Unlock()
	list := server.endedSockets
	server.endedSockets = nil
	return list
}

func (server *testServer) exec(sql string, args ...any) {
	server.t.Helper()
	if _, err := server.db.Pool().Exec(context.Background(), sql, args...); err != nil {
		server.t.Fatal(err)
	}
}

func (server *testServer) count(sql string, args ...any) (n int) {
	server.t.Helper()
	if err := server.db.Pool().QueryRow(context.Background(), sql, args...).Scan(&n); err != nil {
		server.t.Fatal(err)
	}
	return n
}

// client is a browser or a desktop client.
type client struct {
	server  *testServer
	agent   string
	cookies map[string]string
	bearer  string
	header  map[string]string
}

func (server *testServer) client(agent string) *client {
	return &client{server: server, agent: agent, cookies: map[string]string{}}
}

// reply is a response to a client.
type reply struct {
	t          testing.TB
	status     int
	body       string
	fields     map[string]any
	setCookies []string
}

// check fails the test if the reply has another status, or another body. An empty body accepts all.
func (r reply) check(request string, status int, body string) {
	r.t.Helper()
	if r.status != status || body != "" && r.body != body {
		r.t.Errorf("%s: got %d %s, want %d %s", request, r.status, r.body, status, body)
	}
}

// call sends a request and saves the cookies of the response, as browsers do.
func (c *client) call(method, path, body string) reply {
	c.server.t.Helper()
	r, err := c.send(method, path, body)
	if err != nil {
		c.server.t.Fatal(err)
	}
	for _, line := range r.setCookies {
		name, value, _ := strings.Cut(strings.SplitN(line, ";", 2)[0], "=")
		if c.cookies[name] = value; value == "" {
			delete(c.cookies, name)
		}
	}
	return r
}

// send sends a request without saving the cookies of the response. It may be called from any goroutine.
func (c *client) send(method, path, body string) (reply, error) {
	req, err := http.NewRequest(method, c.server.url+path, strings.NewReader(body))
	if err != nil {
		return reply{}, err
	}
	req.Header.Set("User-Agent", c.agent)
	for name, value := range c.header {
		req.Header.Set(name, value)
	}
	if body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	if c.bearer != "" {
		req.Header.Set("Authorization", "Bearer "+c.bearer)
	}
	for name, value := range c.cookies {
		req.AddCookie(&http.Cookie{Name: name, Value: value})
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return reply{}, err
	}
	defer func() { _ = res.Body.Close() }()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		return reply{}, err
	}
	r := reply{t: c.server.t, status: res.StatusCode, body: string(b), setCookies: res.Header.Values("Set-Cookie")}
	_ = json.Unmarshal(b, &r.fields) // lists have no fields
	return r, nil
}

func (c *client) login() reply {
	c.server.t.Helper()
	r := c.call("POST", "/api/auth/login", fmt.Sprintf(`{"username":"ADA","password":%q}`, password))
	if r.status != 200 {
		c.server.t.Fatalf("login: got %d %s, want 200", r.status, r.body)
	}
	return r
}

// session returns the session of the client's access token.
func (c *client) session() protocol.SessionID {
	c.server.t.Helper()
	caller, _, err := c.server.auth.ReadAccess(c.cookies["access_token"])
	if err != nil {
		c.server.t.Fatal(err)
	}
	return caller.Session
}

// isLoggedIn reports whether the server accepts the client's access token.
func (c *client) isLoggedIn() bool {
	c.server.t.Helper()
	return c.call("GET", "/api/users/profile", "").status == 200
}

// unauthorizedText is the body of a 401 with a specific reason and text.
func unauthorizedText(reason, text string) string {
	return fmt.Sprintf(`{"message":%q,"error":"Unauthorized","statusCode":401,"errorCode":%q,"retryable":false}`, text, reason)
}

const unauthorizedBody = `{"message":"Unauthorized","statusCode":401,"errorCode":"UNAUTHENTICATED","retryable":false}`

// TestLogin checks the tokens and cookies of a login, and that all failures get the same answer.
func TestLogin(t *testing.T) {
	server := newTestServer(t)
	web := server.client(chrome)
	r := web.login()
	if r.fields["refreshToken"] != nil || r.fields["accessToken"] == nil {
		t.Errorf("the reply to a browser is %s, want an access token and no refresh token", r.body)
	}
	wants := []string{
		`^access_token=[\w-]+\.[\w-]+\.[\w-]+; Max-Age=3600; Path=/; Expires=\w{3}, \d\d \w{3} \d{4} [\d:]{8} GMT; HttpOnly; SameSite=Lax$`,
		`^refresh_token=[\w-]+\.[\w-]+\.[\w-]+; Max-Age=2592000; Path=/; Expires=\w{3}, \d\d \w{3} \d{4} [\d:]{8} GMT; HttpOnly; SameSite=Strict$`,
	}
	if len(r.setCookies) != len(wants) {
		t.Fatalf("got the cookies %q, want %d", r.setCookies, len(wants))
	}
	for i, want := range wants {
		if !regexp.MustCompile(want).MatchString(r.setCookies[i]) {
			t.Errorf("cookie = %s, want %s", r.setCookies[i], want)
		}
	}
	if !web.isLoggedIn() {
		t.Error("the cookie is not accepted")
	}
	if r := server.client(electron).login(); r.fields["refreshToken"] == nil {
		t.Errorf("the reply to a desktop client is %s, want a refresh token", r.body)
	}
	for _, body := range []string{
		``, `{}`, `[]`, `{"username":"ada"}`, `{"username":"ada","password":""}`, `{"username":1,"password":2}`, `{"username":null,"password":null}`,
		`{"username":"ada","password":"wrong"}`, `{"username":"nobody","password":"wrong"}`, `{"username":"a\u0000da","password":"x"}`,
		fmt.Sprintf(`{"username":"ada","password":%q}`, strings.Repeat("x", 5000)),
	} {
		if r := web.call("POST", "/api/auth/login", body); r.status != 401 || r.body != unauthorizedBody {
			t.Errorf("login with %.60s: got %d %s, want 401", body, r.status, r.body)
		}
	}
	web.call("POST", "/api/auth/login?username=ada&password="+password, `{}`).check("credentials in the query string", 401, "")
	web.call("POST", "/api/auth/login", `{"username":`).check("malformed body", 400, "")
	server.exec(`UPDATE app_user SET banned = true WHERE id = $1`, server.ada)
	r = web.call("POST", "/api/auth/login", fmt.Sprintf(`{"username":"ada","password":%q}`, password))
	if r.status != 401 || r.body != unauthorizedText("ACCOUNT_BANNED", "Account has been banned") {
		t.Errorf("login of a banned user: got %d %s, want 401", r.status, r.body)
	}
}

// TestLoginOverSocket runs the login operations for a socket client, which gets its tokens in
// replies and not as cookies.
func TestLoginOverSocket(t *testing.T) {
	server := newTestServer(t)
	var tokens protocol.Tokens
	call := func(op *protocol.Operation, caller protocol.Caller, body string, reply any) error {
		t.Helper()
		caller.Address, caller.Agent = "127.0.0.1", chrome
		done := make(chan error)
		server.service.Start(op, caller, protocol.Input{Body: json.RawMessage(body)}, func(result any, err error) {
			if err == nil {
				encoded, _ := json.Marshal(result)
				err = json.Unmarshal(encoded, reply)
			}
			done <- err
		})
		return <-done
	}
	if err := call(&protocol.SessionLogin.Operation, protocol.Caller{}, fmt.Sprintf(`{"username":"ada","password":%q}`, password), &tokens); err != nil {
		t.Fatal(err)
	}
	first := tokens.RefreshToken
	refresh := fmt.Sprintf(`{"refreshToken":%q}`, first)
	if err := call(&protocol.SessionRefresh.Operation, protocol.Caller{}, refresh, &tokens); err != nil || tokens.RefreshToken == "" || tokens.RefreshToken == first {
		t.Fatalf("refresh returned %+v, %v, want new tokens", tokens, err)
	}
	caller, err := server.auth.Authenticate(t.Context(), tokens.AccessToken)
	if err != nil {
		t.Fatal(err)
	}
	var sessions []protocol.Session
	if err := call(&protocol.SessionList.Operation, caller, `{}`, &sessions); err != nil || len(sessions) != 1 || !sessions[0].IsCurrent {
		t.Errorf("the sessions are %+v, %v, want the current one", sessions, err)
	}
	revoke := fmt.Sprintf(`{"sessionId":%q}`, sessions[0].ID.String())
	var text protocol.Text
	if err := call(&protocol.SessionRevoke.Operation, caller, revoke, &text); err != nil || text.Message != "Session revoked successfully" {
		t.Errorf("revoke returned %q, %v, want success", text.Message, err)
	}
	if _, err := server.auth.Authenticate(t.Context(), tokens.AccessToken); err == nil {
		t.Error("the access token of a revoked session is accepted")
	}
	if err := call(&protocol.SessionRefresh.Operation, protocol.Caller{}, fmt.Sprintf(`{"refreshToken":%q}`, tokens.RefreshToken), &tokens); err == nil {
		t.Error("the refresh token of a revoked session is accepted")
	}
}

// TestSpacesInLogin checks that spaces around a user name are ignored, because phone keyboards
// append one. A password may end with a space.
func TestSpacesInLogin(t *testing.T) {
	server := newTestServer(t)
	for body, want := range map[string]int{
		fmt.Sprintf(`{"username":" Ada ","password":%q}`, password):   200,
		fmt.Sprintf(`{"username":"ada","password":%q}`, password+" "): 401,
		fmt.Sprintf(`{"username":" ","password":%q}`, password):       401,
	} {
		if r := server.client(chrome).call("POST", "/api/auth/login", body); r.status != want {
			t.Errorf("login with %s: got %d, want %d", body, r.status, want)
		}
	}
}

// TestBcryptIsUpgradedAtLogin checks that a login replaces a bcrypt hash by one of argon2id.
func TestBcryptIsUpgradedAtLogin(t *testing.T) {
	server := newTestServer(t)
	old, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	if err != nil {
		t.Fatal(err)
	}
	server.exec(`UPDATE app_user SET password_hash = $1`, string(old))
	server.client(chrome).login()
	if n := server.count(`SELECT count(*) FROM app_user WHERE password_hash LIKE '$argon2id$%'`); n != 1 {
		t.Error("the hash was not upgraded")
	}
	server.client(firefox).login()
}

// TestRefresh exchanges refresh tokens from cookies and bodies, and sends invalid ones.
func TestRefresh(t *testing.T) {
	server := newTestServer(t)
	web, desktop := server.client(chrome), server.client(electron)
	web.call("POST", "/api/auth/refresh", `{}`).check("without a token", 401, unauthorizedText("REFRESH_TOKEN_INVALID", "No refresh token provided"))
	web.login()
	first := web.cookies["refresh_token"]
	r := web.call("POST", "/api/auth/refresh", `{}`)
	if r.status != 200 || r.fields["refreshToken"] != nil || len(r.setCookies) != 2 || web.cookies["refresh_token"] == first || !web.isLoggedIn() {
		t.Errorf("refresh of a browser: got %d %s, want 200 with new tokens in cookies only", r.status, r.body)
	}
	token := desktop.login().fields["refreshToken"].(string)
	desktop.cookies = map[string]string{}
	r = desktop.call("POST", "/api/auth/refresh", fmt.Sprintf(`{"refreshToken":%q}`, token))
	if r.status != 200 || r.fields["refreshToken"] == nil || r.fields["refreshToken"] == token {
		t.Errorf("refresh of a desktop client: got %d %s, want 200 with a new refresh token", r.status, r.body)
	}
	// Browsers may not send the token in the body.
	other := server.client(firefox)
	other.call("POST", "/api/auth/refresh", fmt.Sprintf(`{"refreshToken":%q}`, token)).check("body of a browser", 401, unauthorizedText("REFRESH_TOKEN_INVALID", "No refresh token provided"))
	for name, bad := range map[string]string{"malformed token": "garbage", "access token": web.cookies["access_token"], "empty claims": "e30.e30.x"} {
		c := server.client(chrome)
		c.cookies["refresh_token"] = bad
		if r := c.call("POST", "/api/auth/refresh", ``); r.status != 401 || r.body != unauthorizedText("REFRESH_TOKEN_INVALID", "Invalid refresh token") {
			t.Errorf("%s: got %d %s, want 401 Invalid refresh token", name, r.status, r.body)
		}
	}
	unknown, _, err := server.auth.IssueRefresh(server.ada) // valid signature, but not in the database
	if err != nil {
		t.Fatal(err)
	}
	other.cookies["refresh_token"] = unknown
	other.call("POST", "/api/auth/refresh", ``).check("without a row", 401, unauthorizedText("REFRESH_TOKEN_INVALID", "Invalid refresh token"))
	server.exec(`UPDATE app_user SET banned = true WHERE id = $1`, server.ada)
	web.call("POST", "/api/auth/refresh", ``).check("banned", 401, unauthorizedText("ACCOUNT_BANNED", "Account has been banned"))
	server.exec(`DELETE FROM app_user WHERE id = $1`, server.ada)
	web.call("POST", "/api/auth/refresh", ``).check("deleted", 401, unauthorizedText("USER_NOT_FOUND", "Could not find user"))
}

// TestReuseAfterGraceEndsTheSession uses a refresh token twice. Within the grace period this may be
// a second tab of the browser. Later it means that the token was stolen.
func TestReuseAfterGraceEndsTheSession(t *testing.T) {
	server := newTestServer(t)
	server.stopClock()
	web, thief := server.client(chrome), server.client(chrome)
	web.login()
	thief.cookies["refresh_token"] = web.cookies["refresh_token"]
	if r := web.call("POST", "/api/auth/refresh", ``); r.status != 200 {
		t.Fatalf("refresh: got %d, want 200", r.status)
	}
	server.advanceClock(9 * time.Second)
	thief.callWithoutSaving("POST", "/api/auth/refresh").check("reuse within the grace period", 200, "")
	server.advanceClock(2 * time.Second)
	server.takeEnded()
	thief.callWithoutSaving("POST", "/api/auth/refresh").check("reuse after the grace period", 401, unauthorizedText("REFRESH_TOKEN_INVALID", "Invalid refresh token"))
	if n := server.count(`SELECT count(*) FROM refresh_token`); n != 0 {
		t.Errorf("%d refresh tokens of the session are left, want none", n)
	}
	web.call("GET", "/api/users/profile", "").check("access token of the session", 401, unauthorizedText("TOKEN_REVOKED", "Token has been revoked"))
	web.call("POST", "/api/auth/refresh", ``).check("refresh token of the session", 401, "")
	if ends := server.takeEnded(); len(ends) != 1 || len(ends[0].Only) != 1 || ends[0].Only[0].IsZero() {
		t.Errorf("the sockets of %+v were closed, want those of one session", ends)
	}
}

// callWithoutSaving is call, but the client keeps its old cookies.
func (c *client) callWithoutSaving(method, path string) reply {
	c.server.t.Helper()
	r, err := c.send(method, path, "")
	if err != nil {
		c.server.t.Fatal(err)
	}
	return r
}

// TestParallelRefreshes sends the same refresh token 20 times at once, like the tabs of a browser.
// One request consumes the token. All get new tokens of the same session, which is a family in the
// database.
func TestParallelRefreshes(t *testing.T) {
	server := newTestServer(t)
	web := server.client(chrome)
	web.login()
	replies := make([]reply, 20)
	var all sync.WaitGroup
	for i := range replies {
		all.Go(func() {
			var err error
			if replies[i], err = web.send("POST", "/api/auth/refresh", ""); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	for _, r := range replies {
		if r.status != 200 {
			t.Errorf("refresh: got %d %s, want 200", r.status, r.body)
		}
	}
	if n := server.count(`SELECT count(DISTINCT family_id) FROM refresh_token`); n != 1 {
		t.Errorf("the tokens belong to %d sessions, want 1", n)
	}
	if n := server.count(`SELECT count(*) FROM refresh_token WHERE replaced_by IS NOT NULL`); n != 1 {
		t.Errorf("%d tokens were consumed, want 1", n)
	}
	web.bearer = replies[7].fields["accessToken"].(string)
	var list []protocol.Session
	if err := json.Unmarshal([]byte(web.call("GET", "/api/auth/sessions", "").body), &list); err != nil || len(list) != 1 || !list[0].IsCurrent {
		t.Errorf("the sessions are %+v, %v, want the current one", list, err)
	}
	// All 20 tokens belong to this session.
	web.call("DELETE", "/api/auth/sessions/"+list[0].ID.String(), "").check("revoke", 200, "")
	if n := server.count(`SELECT count(*) FROM refresh_token`); n != 0 {
		t.Errorf("%d refresh tokens are left, want none", n)
	}
}

// TestLogoutAgainstRefreshes checks that a refresh during a logout does not restore the session.
func TestLogoutAgainstRefreshes(t *testing.T) {
	server := newTestServer(t)
	for range 5 {
		web := server.client(chrome)
		web.login()
		var all sync.WaitGroup
		for range 6 {
			all.Go(func() {
				if _, err := web.send("POST", "/api/auth/refresh", ""); err != nil {
					t.Error(err)
				}
			})
		}
		all.Go(func() {
			if r, err := web.send("POST", "/api/auth/logout", ""); err != nil || r.status != 201 {
				t.Errorf("logout: got %d %s, %v, want 201", r.status, r.body, err)
			}
		})
		all.Wait()
		if n := server.count(`SELECT count(*) FROM refresh_token`); n != 0 {
			t.Fatalf("%d refresh tokens are left after a logout, want none", n)
		}
	}
}

// TestLoginDuringBan checks that no login or refresh succeeds if the account is banned, or its
// password changed, after the password was checked.
func TestLoginDuringBan(t *testing.T) {
	server := newTestServer(t)
	newToken := func() persistence.RefreshToken {
		now := protocol.InstantOf(server.now())
		return persistence.RefreshToken{
			ID: protocol.NewRandomID[protocol.AnyID](), User: server.ada, TokenHash: sha256.Sum256([]byte(rand.Text())), At: now,
			Expires: now + protocol.Instant(time.Hour.Milliseconds()), DeviceName: "x", Session: protocol.NewRandomID[protocol.SessionID](),
		}
	}
	row, err := server.db.LoginByUsername(t.Context(), "ada")
	if err != nil {
		t.Fatal(err)
	}
	first := newToken()
	if ok, err := server.db.OpenSession(t.Context(), first, row.Hash); !ok || err != nil {
		t.Fatal(ok, err)
	}
	if ok, err := server.db.OpenSession(t.Context(), newToken(), "another hash"); ok || err != nil {
		t.Errorf("a login with the old password: %v, %v, want it refused", ok, err)
	}
	// The requests must wait for this ban, which has not been committed yet.
	tx, err := server.db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tx.Exec(t.Context(), `UPDATE app_user SET banned = true WHERE id = $1`, server.ada); err != nil {
		t.Fatal(err)
	}
	type result struct {
		ok  bool
		err error
	}
	results := make(chan result, 2)
	go func() {
		ok, err := server.db.OpenSession(context.Background(), newToken(), row.Hash)
		results <- result{ok, err}
	}()
	go func() {
		r, err := server.db.RotateSession(context.Background(), first.ID, first.TokenHash, newToken())
		results <- result{r.Valid, err}
	}()
	for server.count(`SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`) < 2 {
		runtime.Gosched()
	}
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if r := <-results; r.ok || r.err != nil {
			t.Errorf("login or refresh of a banned user: %+v, want it refused", r)
		}
	}
}

// TestPushSubscriptionsOfSessions checks that a logout keeps the push subscription of the browser,
// and that "revoke other sessions" deletes it.
func TestPushSubscriptionsOfSessions(t *testing.T) {
	server := newTestServer(t)
	web, other := server.client(chrome), server.client(firefox)
	web.login()
	other.login()
	caller, _, err := server.auth.ReadAccess(web.cookies["access_token"])
	if err != nil {
		t.Fatal(err)
	}
	if err := server.db.SubscribeToPushes(t.Context(), server.ada, caller.Session, protocol.Subscribe{Endpoint: "x"}, protocol.InstantOf(server.now())); err != nil {
		t.Fatal(err)
	}
	if r := web.call("POST", "/api/auth/logout", ""); r.status != 201 || server.count(`SELECT count(*) FROM push_subscription`) != 1 {
		t.Errorf("logout: got %d %s, want 201, and the subscription must remain", r.status, r.body)
	}
	if r := other.call("DELETE", "/api/auth/sessions", ""); r.status != 200 || server.count(`SELECT count(*) FROM push_subscription`) != 0 {
		t.Errorf("revoking the other sessions: got %d %s, want 200, and the subscription must be deleted", r.status, r.body)
	}
}

// TestLogout checks which cookies a logout deletes, and that it ends the session even if the access token has expired.
func TestLogout(t *testing.T) {
	server := newTestServer(t)
	server.client(chrome).call("POST", "/api/auth/logout", "").check("without a token", 401, unauthorizedBody)
	web := server.client(chrome)
	web.login()
	cookies := map[string]string{"access_token": web.cookies["access_token"], "refresh_token": web.cookies["refresh_token"]}
	r := web.call("POST", "/api/auth/logout", "")
	const cleared = "=; Path=/; Expires=Thu, 01 Jan 1970 00:00:00 GMT"
	if r.status != 201 || r.body != `{"message":"Logged out successfully"}` || len(r.setCookies) != 2 || r.setCookies[0] != "refresh_token"+cleared || r.setCookies[1] != "access_token"+cleared {
		t.Errorf("logout: got %d %s with the cookies %q, want 201 with two cleared cookies", r.status, r.body, r.setCookies)
	}
	if ends := server.takeEnded(); len(ends) != 1 {
		t.Errorf("the sockets of %+v were closed, want those of one session", ends)
	}
	web.cookies = cookies
	web.call("GET", "/api/users/profile", "").check("access token afterwards", 401, unauthorizedText("TOKEN_REVOKED", "Token has been revoked"))
	web.call("POST", "/api/auth/refresh", "").check("refresh token afterwards", 401, unauthorizedText("REFRESH_TOKEN_INVALID", "Invalid refresh token"))

	bearer := server.client(firefox)
	bearer.bearer = bearer.login().fields["accessToken"].(string)
	bearer.cookies = map[string]string{}
	if r := bearer.call("POST", "/api/auth/logout", ""); r.status != 201 || len(r.setCookies) != 1 {
		t.Errorf("logout without cookies: got %d with the cookies %q, want 201 with one", r.status, r.setCookies)
	}
	if n := server.count(`SELECT count(*) FROM refresh_token`); n != 0 {
		t.Errorf("%d refresh tokens of the session are left, want none", n)
	}

	for _, body := range []string{`{"refreshToken":"garbage"}`, `{"refreshToken":5}`} {
		c := server.client(firefox)
		c.bearer = c.login().fields["accessToken"].(string)
		c.cookies = map[string]string{}
		if r := c.call("POST", "/api/auth/logout", body); r.status != 201 || len(r.setCookies) != 2 {
			t.Errorf("logout with %s: got %d with the cookies %q, want 201 with two", body, r.status, r.setCookies)
		}
	}

	late := server.client(chrome)
	late.login()
	server.advanceClock(2 * time.Hour)
	if late.isLoggedIn() {
		t.Fatal("the access token has not expired")
	}
	late.call("POST", "/api/auth/logout", "").check("with an expired access token", 201, "")
	if n := server.count(`SELECT count(*) FROM refresh_token`); n != 0 {
		t.Errorf("%d refresh tokens are left, want none", n)
	}
}

// TestSessions lists the sessions of three clients, replaces one of them by a new login, and revokes them.
func TestSessions(t *testing.T) {
	server := newTestServer(t)
	web, other, desktop := server.client(chrome), server.client(firefox), server.client(electron)
	for _, c := range []*client{web, other, desktop} {
		c.login()
		server.advanceClock(time.Second)
	}
	desktop.bearer = desktop.cookies["access_token"]
	desktop.cookies = map[string]string{} // it uses the bearer token
	names := func(c *client) string {
		var list []protocol.Session
		r := c.call("GET", "/api/auth/sessions", "")
		if err := json.Unmarshal([]byte(r.body), &list); err != nil {
			t.Fatalf("the list of sessions: got %d %s, want JSON", r.status, r.body)
		}
		var b bytes.Buffer
		for _, s := range list {
			mark := ""
			if s.IsCurrent {
				mark = "*"
			}
			if s.IPAddress == nil || *s.IPAddress != "127.0.0.1" || s.ExpiresAt <= s.CreatedAt || s.LastUsedAt < s.CreatedAt {
				t.Errorf("a session has %+v, want the address 127.0.0.1 and times in order", s)
			}
			b.WriteString(s.DeviceName + mark + "|")
		}
		return b.String()
	}
	if got, want := names(web), "Semaphore Chat Desktop (Linux)|Firefox on macOS|Chrome on Windows*|"; got != want {
		t.Errorf("sessions = %s, want %s", got, want)
	}
	if got, want := names(desktop), "Semaphore Chat Desktop (Linux)*|Firefox on macOS|Chrome on Windows|"; got != want {
		t.Errorf("sessions of a client without cookies = %s, want %s", got, want)
	}
	// A login replaces the session that the same browser has. Its access token and its sockets
	// remain valid.
	again := server.client(firefox)
	again.cookies = maps.Clone(other.cookies)
	server.takeEnded()
	again.login()
	other.call("GET", "/api/users/profile", "").check("access token of a replaced session", 200, "")
	if ends := server.takeEnded(); len(ends) != 0 {
		t.Errorf("a new login of the browser closed the sockets of %+v, want none", ends)
	}
	if got, want := names(web), "Firefox on macOS|Semaphore Chat Desktop (Linux)|Chrome on Windows*|"; got != want {
		t.Errorf("sessions = %s, want %s", got, want)
	}
	other.call("POST", "/api/auth/refresh", "").check("replaced session", 401, "")

	if r := web.call("DELETE", "/api/auth/sessions/not-a-uuid", ""); r.status != 400 || !strings.Contains(r.body, "Validation failed (uuid is expected)") {
		t.Errorf("revoking a malformed id: got %d %s, want 400", r.status, r.body)
	}
	foreign := protocol.NewID[protocol.UserID]()
	server.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'bob', 'x')`, foreign)
	bob := server.client(chrome)
	token, err := server.auth.IssueAccess(foreign, "bob", "USER", protocol.NewID[protocol.SessionID](), false /* usesFlags */)
	if err != nil {
		t.Fatal(err)
	}
	bob.bearer = token
	var list []protocol.Session
	if err := json.Unmarshal([]byte(again.call("GET", "/api/auth/sessions", "").body), &list); err != nil {
		t.Fatal(err)
	}
	firefoxID := list[0].ID.String()
	for _, c := range []*client{bob, web} {
		id := firefoxID
		if c == web {
			id = "00000000-0000-4000-8000-000000000000"
		}
		c.call("DELETE", "/api/auth/sessions/"+id, "").check("foreign or unknown session", 404, `{"message":"Session not found","error":"Not Found","statusCode":404,"errorCode":"SESSION_NOT_FOUND","retryable":false}`)
	}
	server.takeEnded()
	web.call("DELETE", "/api/auth/sessions/"+firefoxID, "").check("revoke", 200, `{"message":"Session revoked successfully"}`)
	if again.isLoggedIn() || again.call("POST", "/api/auth/refresh", "").status != 401 || len(server.takeEnded()) != 1 {
		t.Error("the revoked session is still valid")
	}
	web.call("DELETE", "/api/auth/sessions", "").check("revoke others", 200, `{"message":"Revoked 1 session","revokedCount":1}`)
	if desktop.isLoggedIn() || !web.isLoggedIn() || len(server.takeEnded()) != 1 {
		t.Error("the other session is still valid, or the current one is not")
	}
	if r := web.call("DELETE", "/api/auth/sessions", ""); r.body != `{"message":"Revoked 0 sessions","revokedCount":0}` {
		t.Errorf("revoking the other sessions again: got %d %s, want none revoked", r.status, r.body)
	}
}

// TestSameDeviceName checks that two computers with the same browser and address have two sessions.
func TestSameDeviceName(t *testing.T) {
	server := newTestServer(t)
	one, other := server.client(chrome), server.client(chrome)
	one.login()
	other.login()
	for _, c := range []*client{one, other, one} {
		c.call("POST", "/api/auth/refresh", "").check("refresh", 200, "")
	}
	var list []protocol.Session
	if err := json.Unmarshal([]byte(one.call("GET", "/api/auth/sessions", "").body), &list); err != nil || len(list) != 2 {
		t.Errorf("the sessions are %+v, %v, want 2", list, err)
	}
	// A program without cookies sends its refresh token in the body.
	script := server.client(electron)
	token := script.login().fields["refreshToken"]
	script.cookies = map[string]string{}
	script.call("POST", "/api/auth/login", fmt.Sprintf(`{"username":"ada","password":%q,"refreshToken":%q}`, password, token)).check("login", 200, "")
	if n := server.count(`SELECT count(DISTINCT family_id) FROM refresh_token`); n != 3 {
		t.Errorf("there are %d sessions, want 3", n)
	}
}

// loginAgain logs in with the cookies of an earlier login in the same browser.
func (c *client) loginAgain(before *client) {
	c.server.t.Helper()
	c.cookies = maps.Clone(before.cookies)
	c.login()
}

// TestReplacedSessions ends a session that has replaced two others. These are no longer listed, so
// they must end with it.
func TestReplacedSessions(t *testing.T) {
	testenv.Part(t, "packages")
	server := newTestServer(t)
	web, first, second, third := server.client(chrome), server.client(firefox), server.client(firefox), server.client(firefox)
	all := []*client{web, first, second, third}
	loggedIn := func() (list []bool) {
		for _, c := range all {
			list = append(list, c.isLoggedIn())
		}
		return list
	}
	listed := func() string { // the id of third, which has replaced first and second
		t.Helper()
		var list []protocol.Session
		if err := json.Unmarshal([]byte(web.call("GET", "/api/auth/sessions", "").body), &list); err != nil {
			t.Fatal(err)
		}
		for _, s := range list {
			if !s.IsCurrent {
				return s.ID.String()
			}
		}
		t.Fatal("no other session")
		return ""
	}
	for _, test := range []struct {
		name     string
		end      func() reply
		loggedIn []bool  // which of all are logged in afterwards
		kept     *client // the client that keeps its session; nil: only the sockets of named sessions are closed
	}{
		{"revoke", func() reply { return web.call("DELETE", "/api/auth/sessions/"+listed(), "") }, []bool{true, false, false, false}, nil},
		{"revoked by a replaced session", func() reply { return second.call("DELETE", "/api/auth/sessions/"+listed(), "") }, []bool{true, false, true, false}, nil},
		{"revoke others", func() reply { return web.call("DELETE", "/api/auth/sessions", "") }, []bool{true, false, false, false}, web},
		{"revoke others from the same device", func() reply { return third.call("DELETE", "/api/auth/sessions", "") }, []bool{false, false, false, true}, third},
		{"logout", func() reply { return third.call("POST", "/api/auth/logout", "") }, []bool{true, true, true, false}, nil},
	} {
		t.Run(test.name, func(t *testing.T) {
			server.exec(`DELETE FROM refresh_token`)
			server.exec(`DELETE FROM replaced_session`)
			for _, c := range []*client{web, first} {
				c.cookies = map[string]string{}
				c.login()
			}
			second.loginAgain(first)
			third.loginAgain(second)
			sessions := make([]protocol.SessionID, len(all))
			for i, c := range all {
				sessions[i] = c.session()
			}
			server.takeEnded()
			r := test.end()
			if r.status >= 300 || test.kept != nil && r.fields["revokedCount"] != 1.0 {
				t.Errorf("got %d %s, want success", r.status, r.body)
			}
			if got := loggedIn(); !slices.Equal(got, test.loggedIn) {
				t.Errorf("the clients are logged in: %v, want %v", got, test.loggedIn)
			}
			ends := server.takeEnded()
			if len(ends) != 1 {
				t.Fatalf("the sockets of %+v were closed, want one call", ends)
			}
			for i, s := range sessions {
				if ends[0].Has(s) == test.loggedIn[i] {
					t.Errorf("the sockets of client %d were closed: %v, want %v", i, ends[0].Has(s), !test.loggedIn[i])
				}
			}
		})
	}
}

// TestRevokeAfterLogout replaces a session and then logs out of the newer one. The replaced session
// is still valid, but not listed. It must end when the user revokes another session.
func TestRevokeAfterLogout(t *testing.T) {
	server := newTestServer(t)
	web, first, second, third := server.client(chrome), server.client(firefox), server.client(firefox), server.client(firefox)
	web.login()
	first.login()
	second.loginAgain(first)
	if r := second.call("POST", "/api/auth/logout", ""); r.status != 201 || !first.isLoggedIn() {
		t.Fatalf("logout: got %d %s, want 201, and the replaced session must remain valid", r.status, r.body)
	}
	third.login()
	var list []protocol.Session
	if err := json.Unmarshal([]byte(web.call("GET", "/api/auth/sessions", "").body), &list); err != nil {
		t.Fatal(err)
	}
	for _, s := range list {
		if !s.IsCurrent {
			web.call("DELETE", "/api/auth/sessions/"+s.ID.String(), "")
		}
	}
	if len(list) != 2 || !web.isLoggedIn() || first.isLoggedIn() || third.isLoggedIn() {
		t.Errorf("there are %d sessions, and the clients are logged in: %v, %v, %v, want 2 sessions and only the first client", len(list), web.isLoggedIn(), first.isLoggedIn(), third.isLoggedIn())
	}
}

// TestSweepSessions checks when the periodic job deletes the rows of tokens.
func TestSweepSessions(t *testing.T) {
	server := newTestServer(t)
	web := server.client(chrome)
	web.login()
	web.call("POST", "/api/auth/refresh", "") // now there are two tokens, and the first one was exchanged
	server.exec(`INSERT INTO revoked_token (id, user_id, expires_at) VALUES ($1, $2, now() - interval '1 minute')`, protocol.NewID[protocol.AnyID](), server.ada)
	for _, step := range []struct{ days, wantTokens int }{{0, 2}, {8, 1}, {31, 0}} {
		if err := server.db.SweepSessions(t.Context(), protocol.InstantOf(time.Now().AddDate(0, 0, step.days))); err != nil {
			t.Fatal(err)
		}
		if n := server.count(`SELECT count(*) FROM refresh_token`); n != step.wantTokens {
			t.Errorf("after %d days: %d refresh tokens are left, want %d", step.days, n, step.wantTokens)
		}
		if n := server.count(`SELECT count(*) FROM revoked_token`); n != 0 {
			t.Errorf("after %d days: %d expired revocations are left, want none", step.days, n)
		}
	}
}
