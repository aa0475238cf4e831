package servertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestSDK(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	project := newSDKProject(t)
	for name, test := range map[string]func(*testing.T, sdkProject){
		"example": testSDKExample, "tour": testSDKTour, "terminal": testSDKTerminal, "bot": testSDKBot,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, project)
		})
	}
}

// testSDKExample runs the example of the package's README while its connection, its token and its node fail. Its runtime
// can't decompress.
func testSDKExample(t *testing.T, project sdkProject) {
	database := pgtest.URL(t)
	survivor := joinCluster(t, database, nil)
	owner, err := survivor.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	survivorID := onlyNodeID(t, database)
	doomed := joinCluster(t, database, []*node{survivor})
	awaitMembers(t, survivor, 2)
	bob := newSocketClient(t, "bob", owner.UserID, owner.Token, survivor)
	channelID, channelName := channelOnOtherNode(t, database, survivorID, bob, owner.Community)

	var expiry atomic.Pointer[time.Time]
	var refreshes atomic.Int64
	key := accessTokenKeyOf(t, survivor)
	balancer := startCuttingBalancer(t, doomed, func(r *http.Response) error {
		switch r.Request.URL.Path {
		case "/api/auth/refresh":
			refreshes.Add(1)
		case "/api/auth/login":
			expiry.Store(new(time.Now().Add(3 * time.Second)))
			return shortenAccessToken(r, key, *expiry.Load())
		}
		return nil
	})
	blocks := typeScriptIn(readText(t, string(project), "node_modules/rookery-client/README.md"))
	if lines := strings.Count(blocks[0], "\n"); lines > 15 {
		t.Errorf("the example has %d lines", lines)
	}
	project.write(t, "example.ts", strings.NewReplacer("https://chat.example.com", balancer.url, `"ada"`, `"owner"`,
		"correct horse battery", load.Password, "general", channelName).Replace(blocks[0]))
	project.write(t, "readme.ts", strings.Join(blocks, ""))
	project.compile(t, "example.ts", "readme.ts")
	example := project.start(t, "--import", "data:text/javascript,delete globalThis.DecompressionStream", "example.js")

	sent := 0
	send := func(count int) {
		for range count {
			sent++
			bob.sendText(channelID, strconv.Itoa(sent))
		}
	}
	await(t, "the example prints a message", func() bool { send(1); return len(example.lines) > 0 })
	first := example.nextLine()
	printed, err := strconv.Atoi(first)
	if err != nil {
		t.Fatalf("the example has printed %q", first)
	}
	expectAll := func(after string) {
		t.Helper()
		for ; printed < sent; printed++ {
			if line := example.nextLine(); line != strconv.Itoa(printed+1) {
				t.Fatalf("after %s, the example has printed %q, want %d", after, line, printed+1)
			}
		}
	}
	for range 3 {
		send(5)
		balancer.cut()
		send(5)
		expectAll("a cut")
	}

	await(t, "the token has expired", func() bool { return time.Since(*expiry.Load()) > time.Second })
	balancer.cut()
	send(5)
	expectAll("its token has expired")
	if refreshes.Load() != 1 {
		t.Errorf("the token was renewed %d times, want once", refreshes.Load())
	}

	balancer.target.Store(nil)
	send(5)
	doomed.crash() // with the session and the channel
	send(250)      // more than a resume can replay
	balancer.target.Store(survivor)
	send(5)
	expectAll("the loss of a node")

	bob.sendText(channelID, "ping")
	if ping, pong := example.nextLine(), example.nextLine(); ping != "ping" || pong != "pong" {
		t.Errorf("the example has printed %q and %q", ping, pong)
	}
}

// shortenAccessToken makes the token in the answer to a login expire early.
func shortenAccessToken(r *http.Response, key []byte, expiry time.Time) error {
	var tokens map[string]any
	if err := json.NewDecoder(r.Body).Decode(&tokens); err != nil {
		return err
	}
	claims := jwt.MapClaims{}
	token, _, err := jwt.NewParser().ParseUnverified(fmt.Sprint(tokens["accessToken"]), claims)
	if err != nil {
		return err
	}
	claims["exp"] = expiry.Unix()
	if tokens["accessToken"], err = token.SignedString(key); err != nil {
		return err
	}
	body, err := json.Marshal(tokens)
	r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), -1
	r.Header.Del("Content-Length")
	return err
}

// testSDKTour runs testdata/sdk/tour.ts, which checks the rest of the package.
func testSDKTour(t *testing.T, project sdkProject) {
	testenv.File(t, "deploy/examples/tickets/node_modules")
	n := startNode(t, "--database-url", pgtest.URL(t))
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	project.write(t, "tour.ts", readText(t, "testdata/sdk/tour.ts"))
	project.compile(t, append(nodeTypes(t), "tour.ts")...)
	tour := project.start(t, "tour.js", n.url(), load.Password, owner.Invite)
	if line := tour.nextLine(); line != "passed" || tour.nextLine() != "" { // it must also exit by itself
		t.Errorf("the tour has printed %q", line)
	}
	expectCleanLogs(t, n)
}

// nodeTypes makes the compiler use the types of Node.js instead of those of browsers.
func nodeTypes(t *testing.T) []string {
	return []string{"--lib", "es2023", "--types", "node", "--typeRoots", inRepository(t, "deploy/examples/tickets/node_modules/@types")}
}

func testSDKTerminal(t *testing.T, project sdkProject) {
	testenv.File(t, "deploy/examples/tickets/node_modules")
	n := startNode(t, "--database-url", pgtest.URL(t))
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	source := readText(t, examples, "terminal/chat.js")
	project.write(t, "chat.js", source)
	project.compile(t, append(nodeTypes(t), "--noEmit", "--checkJs", "chat.js")...)
	for _, excerpt := range strings.Split(readText(t, repositoryRoot, "deploy/docs/write-a-client.md"), "```js\n")[1:] {
		excerpt, _, _ = strings.Cut(excerpt, "```")
		for line := range strings.Lines(excerpt) {
			if !strings.Contains(source, strings.TrimSpace(line)) {
				t.Errorf("the example lacks a line of the guide: %s", line)
			}
		}
	}
	bob := newSocketClient(t, "bob", owner.UserID, owner.Token, n)
	for range 20 {
		bob.sendText(owner.General, "earlier \x1b[2J")
	}

	chat := project.start(t, "chat.js", n.url())
	_, query, _ := strings.Cut(chat.nextLine(), "/#/app-login?")
	request, err := url.ParseQuery(query)
	if err != nil {
		t.Fatal(err)
	}
	var approval struct{ Code string }
	bob.call("POST", "/api/auth/desktop/authorize", map[string]any{
		"codeChallenge": request.Get("code_challenge"), "codeChallengeMethod": "S256", "password": load.Password,
	}, &approval)
	answer := url.Values{"code": {approval.Code}, "state": {request.Get("state")}, "iss": {n.url()}}
	fetch(t, "GET", request.Get("redirect_uri")+"?"+answer.Encode(), "")

	converse := func(typed string, want ...string) {
		t.Helper()
		if _, err := fmt.Fprintln(chat.input, typed); err != nil {
			t.Fatal(err)
		}
		for _, end := range want {
			if line := chat.nextLine(); !strings.HasSuffix(line, end) || end == "" && line != "" {
				t.Fatalf("after %q, the client has printed %q, want %q", typed, line, end)
			}
		}
	}
	converse("/join 1", "/logout, /quit.", "#general.")
	converse("", slices.Repeat([]string{"> earlier  [2J"}, 20)...)
	converse("Hello, **world**", "> Hello, **world**")
	converse("/quit", "[closed]", "")

	chat = project.start(t, "chat.js", n.url())
	converse("/logout", "/logout, /quit.", "[closed]", "")
	if line := project.start(t, "chat.js", n.url()).nextLine(); !strings.HasPrefix(line, "To log in") {
		t.Errorf("after a logout, the client has printed %q", line)
	}
	expectCleanLogs(t, n)
}
