package servertest

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// conventionsTest has the owner of an instance and a member of its community, named mia. Rate limits
// are on.
type conventionsTest struct {
	node          *node
	owner         *load.Owner
	member        string // access token
	unknownObject string // an id
}

// TestConventions checks the rules of the contract that hold for all requests.
func TestConventions(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--rate-limits", "on", "--database-url", pgtest.New(t).Pool().Config().ConnString())
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	_, member, err := n.api().Register(within(t), "mia", owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	c := &conventionsTest{node: n, owner: owner, member: member, unknownObject: "0b9e6c1a-3f4d-4b7e-9a55-0c6f2f1f9a10"}
	c.testOrderOfProcessing(t)
	c.testRateLimitOrder(t)
	c.testBodies(t)
}

// send sends a request, with header lines of the form "Name: value". It also checks the headers that
// every response must have, and that requests without a valid token are not rate limited.
func (c *conventionsTest) send(t *testing.T, method, path, token, body string, header ...string) answer {
	t.Helper()
	req, err := http.NewRequestWithContext(within(t), method, c.node.url()+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Accept-Encoding", "identity")
	for _, h := range header {
		name, value, _ := strings.Cut(h, ": ")
		req.Header.Set(name, value)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	if res.Header.Get("X-Content-Type-Options") != "nosniff" || res.Header.Get("Access-Control-Allow-Credentials") != "true" {
		t.Errorf("%s %s: response %d lacks the headers of every response", method, path, res.StatusCode)
	}
	if limited := res.Header.Get("X-RateLimit-Limit-short") != ""; limited && res.StatusCode == http.StatusUnauthorized {
		t.Errorf("%s %s: the rate limit counts a request without a valid token", method, path)
	}
	return answer{status: res.StatusCode, body: string(text)}
}

// testOrderOfProcessing starts with a request that is wrong in every way and corrects one fault after
// the other. The errors must come in the order of the contract: body, route, token, rate limit,
// permission, validation, handler.
func (c *conventionsTest) testOrderOfProcessing(t *testing.T) {
	t.Helper()
	for _, step := range []struct {
		name, method, path, token, body string
		status                          int
		want                            string
	}{
		{"preflight", "OPTIONS", "/api/nope", "", "{bad", 204, ``},
		{"1 malformed body", "PATCH", "/api/nope", "", "{bad", 400, `in JSON at position`},
		{"1 body above the size limit", "PATCH", "/api/nope", "", `{"x":"` + strings.Repeat("x", 102_400) + `"}`, 413, `request entity too large`},
		{"2 unknown route", "PATCH", "/api/nope?a=b", "", "{}", 404, `"Cannot PATCH /api/nope?a=b"`},
		{"3 no token", "PATCH", "/api/channels/x", "", `{"name":5}`, 401, `{"message":"Unauthorized","statusCode":401,"errorCode":"UNAUTHENTICATED","retryable":false}`},
		{"3 invalid token", "PATCH", "/api/channels/x", "abc", `{"name":5}`, 401, `{"message":"Unauthorized","statusCode":401,"errorCode":"UNAUTHENTICATED","retryable":false}`},
		{"5 no permission, malformed id", "PATCH", "/api/channels/x", c.member, `{"name":5}`, 403, `"Forbidden resource"`},
		{"5 no permission, unknown id", "PATCH", "/api/channels/" + c.unknownObject, c.member, `{"name":5}`, 403, `"Forbidden resource"`},
		{"5 no permission, invalid body", "PATCH", "/api/channels/" + c.owner.General, c.member, `{"name":5}`, 403, `"Forbidden resource"`},
		{"6 malformed id", "PATCH", "/api/channels/x", c.owner.Token, `{"name":5}`, 400, `"Validation failed (uuid is expected)"`},
		{"6 invalid body", "PATCH", "/api/channels/" + c.owner.General, c.owner.Token, `{"name":5}`, 400, `name must be a string`},
		{"7 unknown channel", "PATCH", "/api/channels/" + c.unknownObject, c.owner.Token, `{"name":"x"}`, 404, `"Channel not found"`},
		{"valid request", "PATCH", "/API/Channels/" + strings.ToUpper(c.owner.General) + "/", c.owner.Token, `{"name":"lobby","unknown":[{}]}`, 200, `"name":"lobby"`},
	} {
		if got := c.send(t, step.method, step.path, step.token, step.body); got.status != step.status || !strings.Contains(got.body, step.want) {
			t.Errorf("%s: %s %s: got %v, want %d %s", step.name, step.method, step.path, got, step.status, step.want)
		}
	}
}

// testRateLimitOrder sends requests without permission until the rate limit refuses one: the limit is
// step 4, before permission and validation. Each user has a limit of their own.
func (c *conventionsTest) testRateLimitOrder(t *testing.T) {
	t.Helper()
	limited := false
	for range 600 { // more than the limit of one window, even on a slow machine
		got := c.send(t, "PATCH", "/api/channels/x", c.member, `{"name":5}`)
		if limited = got.status == http.StatusTooManyRequests; limited {
			break
		}
		if got.status != http.StatusForbidden {
			t.Fatalf("request under the rate limit: got %v, want 403", got)
		}
	}
	if !limited {
		t.Error("the rate limit does not count refused requests")
	}
	if got := c.send(t, "PATCH", "/api/channels/x", c.owner.Token, `{}`); got.status != 400 {
		t.Errorf("request of another user at the first user's limit: got %v, want 400", got)
	}
}

// testBodies sends bodies that are a form, have exactly the maximum size, belong to DELETE, or are
// missing.
func (c *conventionsTest) testBodies(t *testing.T) {
	t.Helper()
	form := "username=mia&password=" + strings.ReplaceAll(load.Password, " ", "+")
	if got := c.send(t, "POST", "/api/auth/login", "", form, "Content-Type: application/x-www-form-urlencoded"); got.status != 200 && got.status != 201 {
		t.Errorf("login by a form: got %v, want success", got)
	}
	maxBody := `{"name":"full","x":"`
	maxBody += strings.Repeat("x", 102_400-len(maxBody)-2) + `"}`
	if got := c.send(t, "POST", "/api/community", c.owner.Token, maxBody); got.status != 201 {
		t.Errorf("body of exactly 100 KiB: got %v, want 201", got)
	}
	path := "/api/moderation/message/" + c.unknownObject
	if got := c.send(t, "DELETE", path, c.owner.Token, `{"reason":5}`); got.status != 400 || !strings.Contains(got.body, "reason must be a string") {
		t.Errorf("DELETE with an invalid body: got %v, want 400", got)
	}
	if got := c.send(t, "DELETE", path, c.owner.Token, ``); got.status != 404 {
		t.Errorf("DELETE without a body: got %v, want 404", got)
	}
}
