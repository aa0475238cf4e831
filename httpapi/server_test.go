package httpapi

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	adaID     = protocol.NewID[protocol.UserID]()
	adaCaller = protocol.Caller{UserID: adaID, Session: protocol.NewID[protocol.SessionID]()}
)

// testAuthenticator accepts the token "good" as that of ada. The real Authenticator is used in
// session_test.go.
type testAuthenticator struct{ login.Authenticator }

func (testAuthenticator) Authenticate(_ context.Context, token string) (protocol.Caller, error) {
	switch token {
	case "good":
		return adaCaller, nil
	case "revoked":
		return protocol.Caller{}, protocol.Unauthorized(protocol.ReasonTokenRevoked, "Token has been revoked")
	case "broken":
		return protocol.Caller{}, errors.New("database is unreachable")
	case "canceled":
		return protocol.Caller{}, fmt.Errorf("read account: %w", context.Canceled)
	}
	return protocol.Caller{}, protocol.ErrUnauthorized
}

func (testAuthenticator) ReadAccess(token string) (protocol.Caller, time.Time, error) {
	if token == "good" {
		return adaCaller, time.Time{}, nil
	}
	return protocol.Caller{}, time.Time{}, errors.New("not valid")
}

// ReadRefresh expects the id of a user as the token.
func (testAuthenticator) ReadRefresh(token string) (protocol.UserID, protocol.AnyID, error) {
	id, err := protocol.ParseID[protocol.UserID](token)
	return id, protocol.AnyID{}, err
}

// doCall has the arguments of a call of Config.Do.
type doCall struct {
	op     *protocol.Operation
	caller protocol.Caller
	in     protocol.Input
	ctx    context.Context
}

// serviceOf returns a Service without rate limits, whose operations do carries out.
func serviceOf(do func(context.Context, *protocol.Operation, protocol.Caller, protocol.Input) (any, error)) *operation.Service {
	return operation.New(operation.Config{Do: do, Logins: login.New(login.Config{Do: do, Auth: testAuthenticator{}})})
}

// limitedService returns a Service with rate limits, whose operations have no reply.
func limitedService(now func() time.Time) *operation.Service {
	limiter := ratelimit.NewInMemory(now)
	do := func(context.Context, *protocol.Operation, protocol.Caller, protocol.Input) (any, error) {
		return nil, nil
	}
	return operation.New(operation.Config{
		Do: do, Limiter: limiter, Logins: login.New(login.Config{Do: do, Auth: testAuthenticator{}, Limiter: limiter}),
		Start: func(_ *protocol.Operation, _ protocol.Caller, _ protocol.Input, onDone func(any, error)) func() {
			onDone(nil, nil)
			return nil
		},
	})
}

// startServer serves HTTP on a loopback address until the test ends, and returns the address. Unless cfg has a Service,
// the function reply answers all operations; nil: they have no reply.
func startServer(t testing.TB, cfg Config, reply func(doCall) (any, error)) string {
	t.Helper()
	if cfg.Service == nil {
		cfg.Service = serviceOf(func(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error) {
			if reply == nil {
				return nil, nil
			}
			return reply(doCall{op, caller, in, ctx})
		})
	}
	if cfg.Auth == nil {
		cfg.Auth = testAuthenticator{}
	}
	s := New(cfg)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- s.Serve(l) }()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := s.Shutdown(ctx); err != nil {
			t.Errorf("shutdown: %v", err)
		}
		if err := <-done; !errors.Is(err, http.ErrServerClosed) {
			t.Errorf("serve: %v", err)
		}
	})
	return l.Addr().String()
}

// answer is a complete response.
type answer struct {
	status int
	header http.Header
	body   string
}

// call sends one request. The lines of header have the form "Name: value".
func call(t testing.TB, addr, method, target, body string, header ...string) answer {
	t.Helper()
	req, err := http.NewRequest(method, "http://"+addr+target, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	if body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	for _, line := range header {
		name, value, _ := strings.Cut(line, ": ")
		req.Header.Set(name, value)
	}
	res, err := transport.RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	b, err := io.ReadAll(res.Body)
	_ = res.Body.Close()
	if err != nil {
		t.Fatal(err)
	}
	return answer{res.StatusCode, res.Header, string(b)}
}

var transport = &http.Transport{DisableCompression: true, MaxIdleConnsPerHost: 32}

const (
	withToken        = "Authorization: Bearer good" // of ada
	someID           = "0b9e6c1a-3f4d-4b7e-9a55-0c6f2f1f9a10"
	unauthorizedBody = `{"message":"Unauthorized","statusCode":401,"errorCode":"UNAUTHENTICATED","retryable":false}`
	createdBody      = `{"id":"x"}`
)

// TestConventions checks which status and body the API has for all kinds of requests and errors.
func TestConventions(t *testing.T) {
	addr := startServer(t, Config{CORSOrigins: []string{"https://a.test", "null"}}, func(do doCall) (any, error) {
		switch do.op.Name {
		case "community.create":
			return json.RawMessage(createdBody), nil
		case "community.get":
			return nil, protocol.NotFound(protocol.ReasonCommunityNotFound, "Community not found")
		case "reaction.add":
			return nil, protocol.Invalid([]protocol.FieldError{{Field: "a", Rule: "isString", Message: "a must be a string"}, {Field: "b", Rule: "isIn", Message: "b"}})
		case "member.add":
			return nil, protocol.Conflict(protocol.ReasonAlreadyMember, "User is already a member of this community")
		case "message.get":
			return nil, protocol.ErrForbidden
		case "message.edit":
			return nil, errors.New("secret")
		case "channel.list":
			return nil, protocol.ErrBadPathUUID
		case "member.list":
			panic("a test")
		case "message.list":
			return json.RawMessage(`{"messages":[]}`), nil
		case "community.mine":
			return &[]protocol.Community{{Name: "<&>"}}, nil
		case "channel.get":
			return nil, &protocol.Error{Code: protocol.CodeUnavailable, Message: "later", RetryAfter: 1500 * time.Millisecond}
		case "presence.get":
			return &protocol.PresenceOf{UserID: do.in.Path["userId"] + "|" + do.in.Query["a"]}, nil
		}
		return nil, nil
	})
	big := `{"x":"` + strings.Repeat("x", 102400) + `"}`
	tests := []struct {
		name   string
		method string
		target string
		body   string
		header []string
		status int
		want   string // body
	}{
		{"created", "POST", "/api/community", `{}`, []string{withToken}, 201, createdBody},
		{"any case, one slash", "POST", "/API/Community/", `{}`, []string{withToken}, 201, createdBody},
		{"two slashes", "POST", "/api/community//", `{}`, []string{withToken}, 404, `{"message":"Cannot POST /api/community//","error":"Not Found","statusCode":404,"errorCode":"NOT_FOUND","retryable":false}`},
		{"no content", "DELETE", "/api/messages/" + someID, ``, []string{withToken}, 204, ``},
		{"empty answer", "GET", "/api/invite/public/x", ``, nil, 200, ``},
		{"a literal segment takes precedence over a parameter", "DELETE", "/api/messages/reactions", `{"messageId":"x"}`, []string{withToken}, 200, ``},
		{"path parameter is decoded", "GET", "/api/presence/user/a%2Fb%20c?a=1&a=2", ``, []string{withToken}, 200,
			`{"userId":"a/b c|2","isOnline":false,"status":""}`},
		{"HEAD is GET", "HEAD", "/api/community/mine", ``, []string{withToken}, 200, ``},
		{"no HTML escapes", "GET", "/api/community/mine", ``, []string{withToken}, 200,
			`[{"id":"00000000-0000-0000-0000-000000000000","name":"<&>","createdAt":"1970-01-01T00:00:00.000Z","avatar":null,"banner":null,"description":null,"messageRetentionDays":null,"fileRetentionDays":null,"logRetentionDays":null}]`},
		{"unknown route", "GET", "/api/nope?x=1&y=%20", ``, []string{withToken}, 404, `{"message":"Cannot GET /api/nope?x=1\u0026y=%20","error":"Not Found","statusCode":404,"errorCode":"NOT_FOUND","retryable":false}`},
		{"unknown route without a token", "GET", "/nope", ``, nil, 404, `{"message":"Cannot GET /nope","error":"Not Found","statusCode":404,"errorCode":"NOT_FOUND","retryable":false}`},
		{"unknown method", "PUT", "/api/auth/login", `{}`, nil, 404, `{"message":"Cannot PUT /api/auth/login","error":"Not Found","statusCode":404,"errorCode":"NOT_FOUND","retryable":false}`},
		{"body before route", "POST", "/api/nope", `{bad`, nil, 400, `{"message":"invalid character 'b' looking for beginning of object key string in JSON at position 2","error":"Bad Request","statusCode":400,"errorCode":"MALFORMED_BODY","retryable":false}`},
		{"body before token", "POST", "/api/community", `{"a":`, nil, 400, `{"message":"Unexpected end of JSON input","error":"Bad Request","statusCode":400,"errorCode":"MALFORMED_BODY","retryable":false}`},
		{"body is a text", "POST", "/api/community", `"x"`, []string{withToken}, 400, `{"message":"Unexpected token \"\\\"\", the body must be a JSON object or array","error":"Bad Request","statusCode":400,"errorCode":"MALFORMED_BODY","retryable":false}`},
		{"body is a list", "POST", "/api/community", `[]`, []string{withToken}, 201, createdBody},
		{"body of another type", "POST", "/api/community", `<x/>`, []string{withToken, "Content-Type: text/xml"}, 201, createdBody},
		{"body is spaces", "POST", "/api/community", `  `, []string{withToken}, 201, createdBody},
		{"body too large", "POST", "/api/community", big, nil, 413, `{"message":"request entity too large","statusCode":413,"limit":102400,"errorCode":"PAYLOAD_TOO_LARGE","retryable":false}`},
		{"body too deep", "POST", "/api/community", strings.Repeat("[", 50000) + strings.Repeat("]", 50000), nil, 400, `{"message":"JSON is nested too deep","error":"Bad Request","statusCode":400,"errorCode":"MALFORMED_BODY","retryable":false}`},
		{"foreign charset", "POST", "/api/community", `{}`, []string{withToken, "Content-Type: application/json; charset=utf-16"}, 400, `{"message":"unsupported charset \"utf-16\"","error":"Bad Request","statusCode":400,"errorCode":"MALFORMED_BODY","retryable":false}`},
		{"body on GET", "GET", "/api/community/" + someID, `{"a":1}`, []string{withToken}, 404, `{"message":"Community not found","error":"Not Found","statusCode":404,"errorCode":"COMMUNITY_NOT_FOUND","retryable":false}`},
		{"no token", "POST", "/api/community", `{}`, nil, 401, unauthorizedBody},
		{"bad token", "POST", "/api/community", `{}`, []string{"Authorization: Bearer x"}, 401, unauthorizedBody},
		{"scheme in any case", "POST", "/api/community", `{}`, []string{"Authorization: bEARER good"}, 201, createdBody},
		{"cookie", "POST", "/api/community", `{}`, []string{"Cookie: a=b; access_token=good"}, 201, createdBody},
		{"header before cookie", "POST", "/api/community", `{}`, []string{"Authorization: Bearer x", "Cookie: access_token=good"}, 401, unauthorizedBody},
		{"cookie with another scheme in the header", "POST", "/api/community", `{}`, []string{"Authorization: good", "Cookie: access_token=good"}, 201, createdBody},
		{"401 with a text", "POST", "/api/community", `{}`, []string{"Authorization: Bearer revoked"}, 401, `{"message":"Token has been revoked","error":"Unauthorized","statusCode":401,"errorCode":"TOKEN_REVOKED","retryable":false}`},
		{"token cannot be checked", "POST", "/api/community", `{}`, []string{"Authorization: Bearer broken"}, 503,
			`{"message":"Service temporarily unavailable, please retry","error":"Service Unavailable","statusCode":503,"errorCode":"UNAVAILABLE","retryable":true}`},
		{"validation", "POST", "/api/messages/reactions", `{}`, []string{withToken}, 400, `{"message":["a must be a string","b"],"error":"Bad Request","statusCode":400,"errorCode":"VALIDATION_FAILED","retryable":false,` +
			`"details":{"brokenRules":[{"field":"a","rule":"isString"},{"field":"b","rule":"isIn"}]}}`},
		{"conflict", "POST", "/api/membership", `{}`, []string{withToken}, 409, `{"message":"User is already a member of this community","error":"Conflict","statusCode":409,"errorCode":"ALREADY_MEMBER","retryable":false}`},
		{"forbidden", "GET", "/api/messages/" + someID, ``, []string{withToken}, 403, `{"message":"Forbidden resource","error":"Forbidden","statusCode":403,"errorCode":"FORBIDDEN","retryable":false}`},
		{"bad path uuid", "GET", "/api/channels/community/x", ``, []string{withToken}, 400, `{"message":"Validation failed (uuid is expected)","error":"Bad Request","statusCode":400,"errorCode":"VALIDATION_FAILED","retryable":false}`},
		{"internal", "PATCH", "/api/messages/" + someID, `{}`, []string{withToken}, 500, `{"message":"Internal server error","statusCode":500,"errorCode":"INTERNAL","retryable":true}`},
		{"panic", "GET", "/api/membership/community/" + someID, ``, []string{withToken}, 500, `{"message":"Internal server error","statusCode":500,"errorCode":"INTERNAL","retryable":true}`},
		{"hello", "GET", "/api", ``, nil, 200, `Hello World!`},
		{"alive", "GET", "/healthz", ``, nil, 200, "ok\n"},
		{"ready", "GET", "/readyz", ``, nil, 200, "ok\n"},
		{"health", "GET", "/api/health", ``, nil, 200, `{"status":"ok","info":{},"error":{},"details":{}}`},
		{"polling", "GET", "/socket.io/?EIO=4&transport=polling", ``, nil, 404, `{"message":"Cannot GET /socket.io/?EIO=4\u0026transport=polling","error":"Not Found","statusCode":404,"errorCode":"NOT_FOUND","retryable":false}`},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			got := call(t, addr, tt.method, tt.target, tt.body, tt.header...)
			if got.status != tt.status || got.body != tt.want {
				t.Errorf("%s %s = %d %s\nwant %d %s", tt.method, tt.target, got.status, got.body, tt.status, tt.want)
			}
			for name := range securityHeaders {
				if got.header.Get(name) == "" {
					t.Errorf("header %s is missing", name)
				}
			}
			if got.header.Get("X-Powered-By")+got.header.Get("Access-Control-Allow-Origin") != "" {
				t.Errorf("unexpected header in %v", got.header)
			}
			if len(got.header.Get("X-Request-Id")) != 36 {
				t.Errorf("the request id is %q, want a UUID", got.header.Get("X-Request-Id"))
			}
			switch kind := got.header.Get("Content-Type"); {
			case tt.want == "" && tt.method != "HEAD" && kind != "":
				t.Errorf("an empty answer has the content type %q, want none", kind)
			case strings.HasPrefix(tt.want, "{") && kind != "application/json; charset=utf-8":
				t.Errorf("the content type is %q, want application/json; charset=utf-8", kind)
			}
		})
	}
	if got := call(t, addr, "GET", "/api/channels/"+someID, "", withToken); got.status != 503 || got.header.Get("Retry-After") != "2" {
		t.Errorf("a retryable error: got %d with Retry-After %q, want 503 with 2", got.status, got.header.Get("Retry-After"))
	}
	if got := call(t, addr, "GET", "/api/invite/public/x", ""); got.header.Get("Content-Length") != "0" {
		t.Errorf("an empty answer has the length %q, want 0", got.header.Get("Content-Length"))
	}
}

// TestForms checks that the fields of an HTML form arrive as JSON.
func TestForms(t *testing.T) {
	var got protocol.Input
	addr := startServer(t, Config{}, func(do doCall) (any, error) { got = do.in; return nil, nil })
	call(t, addr, "POST", "/api/users", "username=a%20b&code=&list=1&list=2&one[]=x", "Content-Type: application/x-www-form-urlencoded")
	if want := `{"code":"","list":["1","2"],"one":["x"],"username":"a b"}`; string(got.Body) != want {
		t.Errorf("body = %s, want %s", got.Body, want)
	}
}

// TestCallerAndRequestID checks what operations learn about the client, and that a proxy can choose the id
// of a request.
func TestCallerAndRequestID(t *testing.T) {
	var got doCall
	trust, err := ParseTrustProxy("loopback")
	if err != nil {
		t.Fatal(err)
	}
	addr := startServer(t, Config{TrustProxy: trust}, func(do doCall) (any, error) { got = do; return nil, nil })
	a := call(t, addr, "GET", "/api/community/mine", "", withToken, "X-Forwarded-For: 9.9.9.9, 203.0.113.7", "User-Agent: tester", "X-Request-Id: proxy-1")
	if got.caller.UserID != adaID || got.caller.Address != "203.0.113.7" || got.caller.Agent != "tester" {
		t.Errorf("caller = %+v, want ada at 203.0.113.7 with the agent tester", got.caller)
	}
	if protocol.RequestID(got.ctx) != "proxy-1" || a.header.Get("X-Request-Id") != "proxy-1" {
		t.Errorf("the operation got the request id %q, the response has %q, want proxy-1", protocol.RequestID(got.ctx), a.header.Get("X-Request-Id"))
	}
	if a := call(t, addr, "GET", "/api", "", "X-Request-Id: a\"b"); a.header.Get("X-Request-Id") == `a"b` {
		t.Error("an invalid request id was accepted")
	}
}

// TestCORS checks the headers for allowed and other origins.
func TestCORS(t *testing.T) {
	addr := startServer(t, Config{CORSOrigins: ParseOrigins(" https://a.test , null,")}, nil)
	for origin, want := range map[string]string{"https://a.test": "https://a.test", "null": "null", "https://evil.test": "", "https://a.test.evil.test": ""} {
		for _, target := range []string{"/api", "/api/nope", "/api/community"} {
			a := call(t, addr, "GET", target, "", "Origin: "+origin)
			if got := a.header.Get("Access-Control-Allow-Origin"); got != want || a.header.Get("Access-Control-Allow-Credentials") != "true" || a.header.Get("Vary") != "Origin" {
				t.Errorf("%s %s: allow-origin = %q, want %q; %v", origin, target, got, want, a.header)
			}
		}
	}
	a := call(t, addr, "OPTIONS", "/anything", "", "Origin: https://a.test", "Access-Control-Request-Method: PATCH", "Access-Control-Request-Headers: authorization,content-type")
	if a.status != 204 || a.header.Get("Access-Control-Allow-Methods") != "GET,HEAD,PUT,PATCH,POST,DELETE" ||
		a.header.Get("Access-Control-Allow-Headers") != "authorization,content-type" || a.header.Get("Access-Control-Allow-Origin") != "https://a.test" ||
		a.header.Get("Access-Control-Max-Age") != "" {
		t.Errorf("preflight: got %d %v, want 204 with the requested methods and headers", a.status, a.header)
	}
	if got := ParseOrigins(""); len(got) != 0 {
		t.Errorf("origins of an empty list = %q, want none", got)
	}
}

// TestEntityTags checks that a client which has the content gets 304.
func TestEntityTags(t *testing.T) {
	addr := startServer(t, Config{}, func(doCall) (any, error) { return json.RawMessage(`{"messages":[]}`), nil })
	target := "/api/messages/channel/" + someID
	first := call(t, addr, "GET", target, "", withToken)
	tag := first.header.Get("Etag")
	if !strings.HasPrefix(tag, `W/"`) || first.body == "" {
		t.Fatalf("tag = %q, want a weak one", tag)
	}
	for _, tt := range []struct {
		header []string
		status int
	}{
		{[]string{"If-None-Match: " + tag}, 304},
		{[]string{"If-None-Match: " + strings.TrimPrefix(tag, "W/")}, 304},
		{[]string{`If-None-Match: "x", ` + tag}, 304},
		{[]string{"If-None-Match: *"}, 304},
		{[]string{`If-None-Match: "x"`}, 200},
		{[]string{"If-None-Match: " + tag, "Cache-Control: no-cache"}, 200},
	} {
		a := call(t, addr, "GET", target, "", append(tt.header, withToken)...)
		if a.status != tt.status || a.header.Get("Etag") != tag || tt.status == 304 && a.body != "" {
			t.Errorf("%v: got %d %q, want %d", tt.header, a.status, a.body, tt.status)
		}
	}
}

func TestSharedCachesKeepNoReply(t *testing.T) {
	addr := startServer(t, Config{}, func(doCall) (any, error) { return json.RawMessage(`{}`), nil })
	for _, target := range []string{"/api/messages/channel/" + someID, "/api/unknown"} {
		if got := call(t, addr, "GET", target, "", withToken).header.Get("Cache-Control"); got != "private, no-cache" {
			t.Errorf("%s has the Cache-Control %q", target, got)
		}
	}
}

// TestLongRequestLine sends a path of almost 128 KiB.
func TestLongRequestLine(t *testing.T) {
	var got protocol.Input
	addr := startServer(t, Config{}, func(do doCall) (any, error) { got = do.in; return nil, nil })
	long := strings.Repeat("x", 128<<10-100)
	if a := call(t, addr, "GET", "/api/presence/user/"+long, "", withToken); a.status != 200 || got.Path["userId"] != long {
		t.Errorf("got %d with %d bytes, want 200 with %d", a.status, len(got.Path["userId"]), len(long))
	}
}

// TestHealth checks the answers of a server whose Redis is down, and that is not ready.
func TestHealth(t *testing.T) {
	down := errors.New("unreachable")
	var ready error
	addr := startServer(t, Config{
		Health: []HealthPart{
			{"database", func(context.Context) error { return nil }},
			{"redis", func(context.Context) error { return down }},
		},
		Ready:    func(context.Context) error { return ready },
		Instance: func(context.Context) InstanceInfo { return InstanceInfo{Name: "Home"} },
	}, nil)
	a := call(t, addr, "GET", "/api/health", "")
	want := `{"status":"error","instanceName":"Home","info":{"database":{"status":"up"}},"error":{"redis":{"status":"down"}},"details":{"database":{"status":"up"},"redis":{"status":"down"}}}`
	if a.status != 503 || a.body != want || a.header.Get("Cache-Control") != "no-cache, no-store, must-revalidate" {
		t.Errorf("health: got %d %s %v, want 503 %s", a.status, a.body, a.header, want)
	}
	ready = errors.New("joining")
	if a := call(t, addr, "GET", "/readyz", ""); a.status != 503 || a.body != "not ready\n" {
		t.Errorf("readyz: got %d %q, want 503", a.status, a.body)
	}
}

// TestFrontPage checks the page of a server without a web client.
func TestFrontPage(t *testing.T) {
	info := InstanceInfo{Name: `<script>alert(1)</script>`, NeedsSetup: true}
	now := time.Now()
	addr := startServer(t, Config{Version: "1.2.3", Now: func() time.Time { return now }, Instance: func(context.Context) InstanceInfo { return info }}, nil)
	a := call(t, addr, "GET", "/", "")
	if a.status != 200 || a.header.Get("Content-Type") != "text/html; charset=utf-8" || !strings.Contains(a.header.Get("Content-Security-Policy"), "default-src 'none'") {
		t.Errorf("front page: got %d %v, want 200 with a strict policy", a.status, a.header)
	}
	for text, want := range map[string]bool{"<script>": false, "not set up yet": true, "1.2.3": true, "http://" + addr + "/api": true, "/socket.io/": true, "src=": false} {
		if strings.Contains(a.body, text) != want {
			t.Errorf("page has %q: %v, want %v", text, !want, want)
		}
	}
	info.NeedsSetup = false
	now = now.Add(healthCacheTime)
	if a := call(t, addr, "GET", "/", ""); strings.Contains(a.body, "not set up yet") {
		t.Error("the page asks for the setup of an instance that is set up")
	}
	trust, _ := ParseTrustProxy("loopback")
	addr = startServer(t, Config{TrustProxy: trust}, nil)
	if a := call(t, addr, "GET", "/", "", "X-Forwarded-Proto: https", "X-Forwarded-Host: chat.test"); !strings.Contains(a.body, "https://chat.test/api") {
		t.Errorf("behind a proxy the page has %s, want the address https://chat.test/api", a.body)
	}
}

// TestRequestLog checks that refused requests are logged with the address of the client, and
// successful probes not at all.
func TestRequestLog(t *testing.T) {
	t.Parallel()
	var log bytes.Buffer
	s := New(Config{Auth: testAuthenticator{}, Log: slog.New(slog.NewTextHandler(&log, nil))})
	for path, want := range map[string]string{
		"/wp-login.php":                 "address=192.0.2.1",
		"/socket.io/?transport=polling": "address=192.0.2.1",
		"/api/users/profile":            "address=192.0.2.1",
		"/healthz":                      "",
		"/readyz":                       "",
	} {
		log.Reset()
		s.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest("GET", path, http.NoBody))
		if got := log.String(); !strings.Contains(got, want) || (want == "") != (got == "") {
			t.Errorf("%s: logged %q, want %q", path, got, want)
		}
	}
}

// TestCanceledRequest checks that no warning is logged when a client disconnects during a request.
func TestCanceledRequest(t *testing.T) {
	t.Parallel()
	var log bytes.Buffer
	s := New(Config{Auth: testAuthenticator{}, Log: slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn})),
		Service: serviceOf(func(ctx context.Context, _ *protocol.Operation, _ protocol.Caller, _ protocol.Input) (any, error) {
			return nil, fmt.Errorf("read profile: %w", ctx.Err())
		})})
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for _, token := range []string{"good", "canceled"} {
		r := httptest.NewRequestWithContext(ctx, "GET", "/api/users/profile", http.NoBody)
		r.Header.Set("Authorization", "Bearer "+token)
		w := httptest.NewRecorder()
		if s.ServeHTTP(w, r); w.Code != 503 || log.Len() > 0 {
			t.Errorf("%s: got %d and logged %q, want 503 and no warning", token, w.Code, log.String())
		}
	}
}

// TestRoutes checks that a route with RawBody gets a large body, and the request id.
func TestRoutes(t *testing.T) {
	addr := startServer(t, Config{Routes: []Route{
		{Method: "POST", Path: "/api/report", RawBody: true, Handler: func(w http.ResponseWriter, r *http.Request) {
			b, err := io.ReadAll(r.Body)
			_, _ = fmt.Fprintf(w, "%d %v %s", len(b), err, protocol.RequestID(r.Context()))
		}},
	}}, nil)
	if a := call(t, addr, "POST", "/api/report", strings.Repeat("x", 200000), "X-Request-Id: r1"); a.body != "200000 <nil> r1" {
		t.Errorf("route: got %d %q, want all 200000 bytes and the request id", a.status, a.body)
	}
}

// TestAbortedBody sends half a body and closes the connection for writing. The server must answer
// at once and not wait for the rest.
func TestAbortedBody(t *testing.T) {
	addr := startServer(t, Config{}, nil)
	c, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = fmt.Fprintf(c, "POST /api/users HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n{\"a\"")
	_ = c.(*net.TCPConn).CloseWrite()
	res, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil {
		t.Fatal(err)
	}
	if res.StatusCode != http.StatusBadRequest {
		t.Errorf("got %d, want 400", res.StatusCode)
	}
	_ = res.Body.Close()
	_ = c.Close()
}

// FuzzRouter checks that no path makes the router panic or return a route without all its parameters.
func FuzzRouter(f *testing.F) {
	for _, path := range []string{"/", "", "/api", "/api/messages/" + someID, "//", "/api//", "/%2f/%zz", "/API/Users/%00", strings.Repeat("/a", 50), "*", "/{id}"} {
		f.Add("GET", path)
	}
	s := New(Config{})
	f.Fuzz(func(t *testing.T, method, path string) {
		r, params := s.router.find(method, path)
		if r != nil && len(params) != len(r.params) {
			t.Errorf("%s %q: parameters = %v, want %v", method, path, params, r.params)
		}
	})
}
