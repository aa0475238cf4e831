package servertest

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gobwas/ws"
	"github.com/golang-jwt/jwt/v5"
	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestBadInput sends changed requests, forged tokens and broken frames. The server must never answer
// with a 5xx, never panic, change nothing when it refuses, and release all memory and goroutines.
func TestBadInput(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, defaultGOGC, "--database-url", database)
	w := newWorkload(t, n, 3)
	ctx := within(t)
	api := n.api().WithToken(w.owner.Token)
	var message struct{ ID string }
	if err := api.Call(ctx, "POST", "/api/messages", load.MessageBody(w.owner.General, "must stay"), &message); err != nil {
		t.Fatal(err)
	}
	_, outsider, err := n.api().Register(ctx, "outsider", outsiderInvite(t, api))
	if err != nil {
		t.Fatal(err)
	}
	db, err := pgx.Connect(ctx, database)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close(context.WithoutCancel(ctx))
	warmUp(t, n, w)
	goroutinesBefore, memoryBefore := stableGoroutineCount(t, n), residentKiB(t, n)

	t.Run("mutations", func(t *testing.T) {
		for _, request := range validRequests(w, message.ID) {
			for name, token := range map[string]string{"owner": w.owner.Token, "outsider": outsider} {
				sendMutations(t, n, db, request, name, token)
			}
		}
	})
	t.Run("tokens", func(t *testing.T) { testForgedTokens(t, n, w.owner.Token) })
	t.Run("frames", func(t *testing.T) { testBadFrames(t, n, w.owner.Token) })
	t.Run("events", func(t *testing.T) { testBadEvents(t, n, db, w, outsider) })

	if err := api.Call(within(t), "GET", "/api/messages/"+message.ID, nil, nil); err != nil {
		t.Errorf("read the message that must stay: %v", err)
	}
	// Scheduled work of the server starts about a dozen goroutines. A leak per request would leave thousands.
	await(t, "the server ends its goroutines", func() bool { return goroutineCount(t, n) <= goroutinesBefore+30 })
	if memory := residentKiB(t, n); memory > memoryBefore+200<<10 {
		t.Errorf("memory grew from %d to %d KiB", memoryBefore, memory)
	}
	expectCleanLogs(t, n)
}

// testForgedTokens expects that REST and sockets refuse tokens made from a valid one.
func testForgedTokens(t *testing.T, n *node, valid string) {
	t.Helper()
	// This shows that signToken uses the right key, so that the expired token fails only for its age.
	if err := n.api().WithToken(signToken(t, n, tokenClaims(t, valid))).Call(within(t), "GET", "/api/users/profile", nil, nil); err != nil {
		t.Fatalf("request with a token signed by the test: %v", err)
	}
	for name, token := range forgedTokens(t, n, valid) {
		if err := n.api().WithToken(token).Call(within(t), "GET", "/api/users/profile", nil, nil); status(err) != 401 {
			t.Errorf("request with token %q: got %v, want 401", name, err)
		}
		if _, err := load.Dial(within(t), n.addr, load.Options{Token: token}); err == nil || !strings.Contains(err.Error(), "AUTH_FAILED") {
			t.Errorf("socket with token %q: got %v, want AUTH_FAILED", name, err)
		}
	}
}

// mutationWorkers is the number of requests at the same time. mutationClient keeps a connection for
// each.
const mutationWorkers = 8

var mutationClient = http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: mutationWorkers}}

// sendMutations sends a tenth of the mutations of a request, or all in soak tests, and checks that only successful
// ones have added rows.
func sendMutations(t *testing.T, n *node, db *pgx.Conn, request validRequest, user, token string) {
	t.Helper()
	rowsBefore := map[string]int{}
	tables := []string{"app_user", "community", "channel", "membership", "instance_invite", "message"}
	for _, table := range tables {
		rowsBefore[table] = countRows(t, db, table)
	}
	var successes atomic.Int64
	work := make(chan mutation)
	var workers sync.WaitGroup
	for range mutationWorkers {
		workers.Go(func() {
			for m := range work {
				done := limitPasswordHashing(string(m.body))
				code, text := m.send(n, request.method, token)
				done()
				if code >= 500 || code == 0 {
					t.Errorf("%s %.200s as %s with body %.300s: got %d %s, want a status below 500", request.method, m.path, user, m.body, code, text)
				}
				if code >= 200 && code < 300 {
					successes.Add(1)
				}
			}
		})
	}
	sample := rand.New(rand.NewPCG(uint64(len(user)), uint64(len(request.path))))
	for _, m := range append(request.singleMutations(), request.combinedMutations()...) {
		if testenv.IsSoak() || sample.IntN(10) == 0 {
			work <- m
		}
	}
	close(work)
	workers.Wait()
	for _, table := range tables {
		wantRows := rowsBefore[table]
		gotRows := countRows(t, db, table)
		switch {
		case table == request.createdTable:
			wantRows += int(successes.Load())
		case request.createdTable == "community" && (table == "channel" || table == "membership"):
			wantRows += int(successes.Load())
		}
		if gotRows != wantRows {
			t.Errorf("%s %s as %s: table %s has %d rows, want %d after %d successes", request.method, request.path, user, table, gotRows, wantRows, successes.Load())
		}
	}
}

func countRows(t *testing.T, db *pgx.Conn, table string) int {
	t.Helper()
	var n int
	if err := db.QueryRow(within(t), "SELECT count(*) FROM "+pgx.Identifier{table}.Sanitize()).Scan(&n); err != nil {
		t.Fatal(err)
	}
	return n
}

// mutation is a changed request.
type mutation struct {
	path        string
	body        []byte // nil for no body
	contentType string
}

const jsonContentType = "application/json"

func (m mutation) send(n *node, method, token string) (int, string) {
	var body io.Reader
	if m.body != nil {
		body = bytes.NewReader(m.body)
	}
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, n.url()+m.path, body)
	if err != nil {
		return 400, "the client can't send this request"
	}
	req.Header.Set("Authorization", "Bearer "+token)
	req.Header.Set("Content-Type", m.contentType)
	res, err := mutationClient.Do(req)
	if err != nil {
		return 0, err.Error()
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		return 0, err.Error()
	}
	if res.StatusCode >= 400 {
		var e struct {
			StatusCode int
			Message    any
		}
		if json.Unmarshal(text, &e) != nil || e.StatusCode != res.StatusCode || e.Message == nil {
			return 0, "the body has not the form of an error: " + string(text)
		}
	}
	return res.StatusCode, string(text)
}

var (
	// These values replace parts of a path and queries.
	badPathParts = []string{"", "x", "%00", "%zz", "..", "0", "00000000-0000-4000-8000-000000000000", url.PathEscape("'; drop table message; --"),
		strings.Repeat("a", 3000), "%F0%9F%8E%89", "null", "{id}"}
	badQueries = []string{"?limit=abc", "?limit=-1", "?limit=99999999999999999999", "?limit=1.5", "?limit=", "?continuationToken=x", "?continuationToken=%00",
		"?continuationToken=00000000-0000-8000-8000-000000000000", "?limit=5&limit=6", "?direction=sideways"}
	// These values replace fields of a body.
	badValues = []any{nil, true, 0, -1, 1.5, 1e300, "", "x", "\x00", strings.Repeat("y", 50_000), []any{}, []any{nil}, map[string]any{}, map[string]any{"a": map[string]any{"b": 1}},
		"00000000-0000-4000-8000-000000000000", "not-a-uuid", "\u202e\ufeff", "9999-99-99", []any{[]any{[]any{}}}, 9007199254740993, "💥"}
	// These replace the whole body: they are not JSON objects.
	badBodies       = [][]byte{[]byte("null"), []byte("[]"), []byte(`"text"`), []byte("17"), []byte(strings.Repeat("[", 5000)), bytes.Repeat([]byte("a"), 200_000)}
	badContentTypes = []string{"text/plain", "application/x-www-form-urlencoded", ""}
	spanFields      = []string{"type", "text", "userId", "aliasId", "specialKind", "communityId", "id"}
)

// singleMutations returns the mutations that change one path part, query, field, body or content
// type.
func (t validRequest) singleMutations() (list []mutation) {
	body := t.encode(t.body)
	add := func(path string, body []byte) { list = append(list, mutation{path, body, jsonContentType}) }
	parts := strings.Split(t.path, "/")
	for i := 2; i < len(parts); i++ {
		for _, part := range append([]string{parts[i] + "/", strings.ToUpper(parts[i])}, badPathParts...) {
			changed := slices.Clone(parts)
			changed[i] = part
			add(strings.Join(changed, "/"), body)
		}
	}
	path, _, _ := strings.Cut(t.path, "?")
	for _, query := range badQueries {
		add(path+query, body)
	}
	if t.body == nil {
		return list
	}
	for _, key := range slices.Sorted(maps.Keys(t.body)) {
		without := maps.Clone(t.body)
		delete(without, key)
		add(t.path, t.encode(without))
		for _, value := range badValues {
			add(t.path, t.encode(withField(t.body, key, value)))
		}
		if _, ok := t.body[key].([]map[string]string); ok {
			for _, field := range spanFields {
				for _, value := range badValues {
					add(t.path, t.encode(withField(t.body, key, []any{withField(map[string]any{"type": "PLAINTEXT", "text": "x"}, field, value)})))
				}
			}
		}
	}
	add(t.path, t.encode(withField(t.body, "extra", badValues)))
	for _, body := range badBodies {
		add(t.path, body)
	}
	for _, kind := range badContentTypes {
		list = append(list, mutation{t.path, body, kind})
	}
	return list
}

// withField returns a copy of fields with one of them changed.
func withField(fields map[string]any, key string, value any) map[string]any {
	changed := maps.Clone(fields)
	changed[key] = value
	return changed
}

// encode returns body as JSON, or nil if the request has no body.
func (t validRequest) encode(body map[string]any) []byte {
	if t.body == nil {
		return nil
	}
	raw, err := json.Marshal(body)
	if err != nil {
		return []byte("{")
	}
	return raw
}

// combinedMutations returns random combinations of mutations, with damaged bodies.
func (t validRequest) combinedMutations() (list []mutation) {
	tries := testenv.Size(40, 1000)
	for seed := range uint64(tries) {
		random := rand.New(rand.NewPCG(seed, 7))
		m := mutation{path: t.path, contentType: append(badContentTypes, jsonContentType, jsonContentType, jsonContentType)[random.IntN(6)]}
		if random.IntN(3) == 0 || t.body == nil {
			parts := strings.Split(t.path, "/")
			parts[2+random.IntN(len(parts)-2)] = badPathParts[random.IntN(len(badPathParts))]
			path, _, _ := strings.Cut(strings.Join(parts, "/"), "?")
			m.path = path + badQueries[random.IntN(len(badQueries))]
		}
		if t.body != nil {
			m.body = t.damagedBody(random)
		}
		list = append(list, m)
	}
	return list
}

// damagedBody returns the body with bad values. Two of three bodies are also truncated or have a
// changed byte.
func (t validRequest) damagedBody(random *rand.Rand) []byte {
	body := maps.Clone(t.body)
	keys := slices.Sorted(maps.Keys(body))
	for range min(2, len(keys)) {
		body[keys[random.IntN(len(keys))]] = badValues[random.IntN(len(badValues))]
	}
	raw := t.encode(body)
	switch random.IntN(3) {
	case 0:
		return raw[:random.IntN(len(raw))]
	case 1:
		raw[random.IntN(len(raw))] ^= byte(1 + random.IntN(255))
	}
	return raw
}

// forgedTokens returns invalid tokens made from a valid one, by name. The expired token has the
// server's own signature.
func forgedTokens(t *testing.T, n *node, valid string) map[string]string {
	t.Helper()
	parts := strings.Split(valid, ".")
	claims := tokenClaims(t, valid)
	encode := func(s string) string { return base64.RawURLEncoding.EncodeToString([]byte(s)) }
	claims["role"] = "OWNER"
	claims["exp"] = time.Now().Add(24 * time.Hour).Unix()
	changedClaims, err := json.Marshal(claims)
	if err != nil {
		t.Fatal(err)
	}
	claims["role"] = "USER"
	claims["exp"] = time.Now().Add(-time.Second).Unix()
	return map[string]string{
		"expired":             signToken(t, n, claims),
		"alg none":            encode(`{"alg":"none","typ":"JWT"}`) + "." + parts[1] + ".",
		"alg None":            encode(`{"alg":"None","typ":"JWT"}`) + "." + parts[1] + "." + parts[2],
		"alg HS512":           encode(`{"alg":"HS512","typ":"JWT"}`) + "." + parts[1] + "." + parts[2],
		"alg RS256":           encode(`{"alg":"RS256","typ":"JWT"}`) + "." + parts[1] + "." + parts[2],
		"no signature":        parts[0] + "." + parts[1] + ".",
		"changed claims":      parts[0] + "." + encode(string(changedClaims)) + "." + parts[2],
		"two parts":           parts[0] + "." + parts[1],
		"garbage":             "garbage",
		"very long":           strings.Repeat("a", 7000),
		"signature of others": parts[0] + "." + parts[1] + "." + encode(strings.Repeat("x", 32)),
	}
}

// tokenClaims returns the claims of a token without checking its signature.
func tokenClaims(t *testing.T, token string) map[string]any {
	t.Helper()
	raw, err := base64.RawURLEncoding.DecodeString(strings.Split(token, ".")[1])
	if err != nil {
		t.Fatal(err)
	}
	var claims map[string]any
	if err := json.Unmarshal(raw, &claims); err != nil {
		t.Fatal(err)
	}
	return claims
}

// signToken signs claims with the server's key for access tokens.
func signToken(t *testing.T, n *node, claims map[string]any) string {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(n.data, secretsFile))
	if err != nil {
		t.Fatal(err)
	}
	var s struct {
		Access string `json:"jwtSecret"`
	}
	if err := json.Unmarshal(raw, &s); err != nil {
		t.Fatal(err)
	}
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.MapClaims(claims)).SignedString([]byte(s.Access))
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// testBadFrames breaks the rules of the websocket, Socket.IO and native protocols. The server must
// close each socket.
func testBadFrames(t *testing.T, n *node, token string) {
	t.Helper()
	auth := `40{"token":"Bearer ` + token + `"}`
	text := func(s string) []byte { return ws.MustCompileFrame(ws.MaskFrame(ws.NewTextFrame([]byte(s)))) }
	for name, frames := range map[string][][]byte{
		"unmasked":             {ws.MustCompileFrame(ws.NewTextFrame([]byte(auth)))},
		"binary":               {text(auth), ws.MustCompileFrame(ws.MaskFrame(ws.NewBinaryFrame([]byte("x"))))},
		"not UTF-8":            {text("42\xff\xfe")},
		"event before connect": {text(`42["subscribeAll"]`)},
		"unknown packet":       {text(auth), text("9")},
		"undecodable event":    {text(auth), text(`42["x"`)},
		"event not an array":   {text(auth), text(`42{"x":1}`)},
		"huge frame":           {{0x81, 0xff, 0x7f, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1, 2, 3, 4}},
		"reserved bits":        {{0xf1, 0x80, 1, 2, 3, 4}},
		"reserved opcode":      {{0x83, 0x80, 1, 2, 3, 4}},
		"lone continuation":    {{0x80, 0x80, 1, 2, 3, 4}},
		"two megabytes":        {text(auth), text(`42["sendMessage",{"x":"` + strings.Repeat("x", 2_000_000) + `"}]`)},
	} {
		for _, path := range []string{"/socket.io/?EIO=4&transport=websocket", "/ws"} {
			conn, _, _, err := ws.Dial(within(t), "ws://"+n.addr+path)
			if err != nil {
				t.Fatalf("%s %s: %v", name, path, err)
			}
			for _, f := range frames {
				if _, err := conn.Write(f); err != nil {
					break // the server has closed the socket
				}
			}
			if err := conn.SetReadDeadline(time.Now().Add(testTimeout)); err != nil {
				t.Fatal(err)
			}
			if _, err := io.Copy(io.Discard, conn); err != nil && strings.Contains(err.Error(), "timeout") {
				t.Errorf("%s on %s: the server did not close the socket", name, path)
			}
			conn.Close()
		}
	}
}

// testBadEvents sends bad payloads for all events. The socket must stay open, and the server must store
// nothing.
func testBadEvents(t *testing.T, n *node, db *pgx.Conn, w *workload, outsider string) {
	t.Helper()
	messagesBefore := countRows(t, db, "message")
	random := rand.New(rand.NewPCG(1, 2))
	for _, token := range []string{w.owner.Token, outsider} {
		var exceptions sync.Map
		socket, err := load.Dial(within(t), n.addr, load.Options{Token: token, OnEvent: func(name string, payload json.RawMessage) {
			if name == "exception" {
				exceptions.Store(string(payload), true)
			}
		}})
		if err != nil {
			t.Fatal(err)
		}
		for range 500 {
			name := []string{"sendMessage", "addReaction", "removeReaction", "typingStart", "typingStop", "presenceOnline", "subscribeAll", "nope", ""}[random.IntN(9)]
			payload := badValues[random.IntN(len(badValues))]
			if random.IntN(3) == 0 {
				payload = map[string]any{"channelId": badValues[random.IntN(len(badValues))], "messageId": badValues[random.IntN(len(badValues))], "spans": badValues[random.IntN(len(badValues))], "emoji": badValues[random.IntN(len(badValues))]}
			}
			if err := socket.Emit(name, payload); err != nil {
				t.Fatalf("emit after bad events: %v", err)
			}
		}
		if ack, err := socket.Ask(within(t), "presenceOnline", nil); err != nil || string(ack) != `"ACK"` {
			t.Errorf("presenceOnline after bad events: got ack %s, %v, want \"ACK\"", ack, err)
		}
		exceptions.Range(func(payload, _ any) bool {
			var e struct {
				Message string
				Cause   struct{ Data json.RawMessage }
			}
			_ = json.Unmarshal([]byte(payload.(string)), &e)                 // a validation error is a list
			if e.Message == "Internal server error" && e.Cause.Data != nil { // clients expect this text for an event without a payload
				t.Errorf("a bad event caused an internal error: %s", payload)
			}
			return true
		})
		socket.Close()
	}
	if messagesAfter := countRows(t, db, "message"); messagesAfter != messagesBefore {
		t.Errorf("bad events changed the number of messages from %d to %d", messagesBefore, messagesAfter)
	}
}

// warmUp opens sockets, so that the first measurement includes what the server allocates only once.
func warmUp(t *testing.T, n *node, w *workload) {
	t.Helper()
	for range 20 {
		s, err := load.Dial(within(t), n.addr, load.Options{Token: w.owner.Token})
		if err != nil {
			t.Fatal(err)
		}
		s.Close()
	}
}

// stableGoroutineCount waits until the number of goroutines does not change between two reads.
func stableGoroutineCount(t *testing.T, n *node) int {
	t.Helper()
	last := 0
	await(t, "the number of goroutines is stable", func() bool {
		count := goroutineCount(t, n)
		same := count == last
		last = count
		return same
	})
	return last
}

func goroutineCount(t *testing.T, n *node) int {
	t.Helper()
	f, err := n.stats()
	if err != nil {
		t.Fatal(err)
	}
	return f.Goroutines
}
