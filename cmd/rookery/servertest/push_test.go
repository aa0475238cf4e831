package servertest

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/golang-jwt/jwt/v5"

	"github.com/rookery-chat/rookery/actors/service/push"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// pushBrowser is a push service with one browser. It checks and decrypts the pushes of the server.
type pushBrowser struct {
	t        *testing.T
	endpoint string
	key      *ecdh.PrivateKey
	auth     []byte

	mu     sync.Mutex
	pushes []map[string]any
	status int // of its answers
}

// ServeHTTP receives a push, which must be signed by the instance and encrypted for the browser.
func (b *pushBrowser) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil || r.Method != http.MethodPost || r.Header.Get("Content-Encoding") != "aes128gcm" {
		b.t.Errorf("push request: %s %v, %v, want a POST with the encoding aes128gcm", r.Method, r.Header, err)
	}
	if err := b.verifySignature(r); err != nil {
		b.t.Errorf("the VAPID signature is not valid: %v", err)
	}
	text, err := b.decrypt(body)
	var p map[string]any
	if err == nil {
		err = json.Unmarshal(text, &p)
	}
	if err != nil {
		b.t.Errorf("decrypt a push: %v", err)
		return
	}
	if data, _ := p["data"].(map[string]any); !expiresEarly(data) && r.Header.Get("TTL") != "86400" {
		b.t.Errorf("the TTL is %s, want 86400", r.Header.Get("TTL"))
	}
	p["urgency"], p["topic"] = r.Header.Get("Urgency"), r.Header.Get("Topic")
	p["ttl"], p["path"] = r.Header.Get("TTL"), r.URL.Path
	b.mu.Lock()
	defer b.mu.Unlock()
	b.pushes = append(b.pushes, p)
	w.WriteHeader(b.status)
}

// expiresEarly reports whether a push is about an event or a call.
func expiresEarly(data map[string]any) bool {
	return data["eventId"] != nil || strings.Contains(fmt.Sprint(data["type"]), "CALL")
}

// verifySignature checks the Authorization header (RFC 8292).
func (b *pushBrowser) verifySignature(r *http.Request) error {
	var token, key string
	for part := range strings.SplitSeq(strings.TrimPrefix(r.Header.Get("Authorization"), "vapid "), ",") {
		name, value, _ := strings.Cut(strings.TrimSpace(part), "=")
		switch name {
		case "t":
			token = value
		case "k":
			key = value
		}
	}
	point, err := base64.RawURLEncoding.DecodeString(key)
	if err != nil {
		return err
	}
	public, err := ecdsa.ParseUncompressedPublicKey(elliptic.P256(), point)
	if err != nil {
		return err
	}
	_, err = jwt.Parse(token, func(*jwt.Token) (any, error) { return public, nil }, jwt.WithValidMethods([]string{"ES256"}),
		jwt.WithAudience("https://"+r.Host), jwt.WithSubject(push.DefaultSubject), jwt.WithExpirationRequired())
	return err
}

// decrypt decrypts a message of one record (RFC 8188, RFC 8291). The RFCs call its keys IKM (input keying material) and
// CEK (content encryption key).
func (b *pushBrowser) decrypt(body []byte) ([]byte, error) {
	salt, size, n := body[:16], uint32(body[16])<<24|uint32(body[17])<<16|uint32(body[18])<<8|uint32(body[19]), int(body[20])
	server, rest := body[21:21+n], body[21+n:]
	if len(rest) > int(size) {
		return nil, fmt.Errorf("the record has %d bytes, but its header says %d", len(rest), size)
	}
	public, err := ecdh.P256().NewPublicKey(server)
	if err != nil {
		return nil, err
	}
	shared, err := b.key.ECDH(public)
	if err != nil {
		return nil, err
	}
	info := "WebPush: info\x00" + string(b.key.PublicKey().Bytes()) + string(server)
	ikm, err := hkdf.Key(sha256.New, shared, b.auth, info, 32)
	if err != nil {
		return nil, err
	}
	cek, _ := hkdf.Key(sha256.New, ikm, salt, "Content-Encoding: aes128gcm\x00", 16)
	nonce, _ := hkdf.Key(sha256.New, ikm, salt, "Content-Encoding: nonce\x00", 12)
	block, err := aes.NewCipher(cek)
	if err != nil {
		return nil, err
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		return nil, err
	}
	text, err := gcm.Open(nil, nonce, rest, nil)
	if err != nil {
		return nil, err
	}
	text = []byte(strings.TrimRight(string(text), "\x00"))
	if len(text) == 0 || text[len(text)-1] != 2 {
		return nil, fmt.Errorf("the last record has no end mark")
	}
	return text[:len(text)-1], nil
}

// awaitPush waits for a push whose title or body contains a text.
func (b *pushBrowser) awaitPush(text string) (p map[string]any) {
	b.t.Helper()
	await(b.t, "the browser receives a push with "+text, func() bool {
		b.mu.Lock()
		defer b.mu.Unlock()
		for _, q := range b.pushes {
			if strings.Contains(fmt.Sprint(q["body"], q["title"]), text) {
				p = q
				return true
			}
		}
		return false
	})
	return p
}

// TestPush checks that a browser receives the notifications of its user as encrypted pushes: not while the
// user has a connected client or does not want to be disturbed.
func TestPush(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	browser, certificate := startPushBrowser(t)
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2, "--push-private", variablePrefix+"SSL_CERT_FILE="+certificate)
	ctx := within(t)
	setup, err := nodes[0].api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	owner := newSocketClient(t, "owner", setup.UserID, setup.Token, nodes[0])
	id, token, err := nodes[0].api().Register(ctx, "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	bob := &socketClient{t: t, name: "bob", id: id, api: nodes[1].api().WithToken(token)} // without a socket
	checkSamePushKey(t, nodes, token)
	browser.subscribe(bob)
	if sent, failed := sendTestPush(bob); sent != 1 || failed != 0 {
		t.Errorf("the test push was sent %d times and failed %d times, want 1 and 0", sent, failed)
	}
	browser.awaitPush("Test Push Notification")

	mentionBob := func(text string) {
		t.Helper()
		owner.call("POST", "/api/messages", mentionBody(setup.General, text, userMention("bob", id)), nil)
	}
	mentionBob("first ||secret||")
	browser.checkMentionPush(browser.awaitPush("first"), setup)

	db := connectPool(t, database)
	if _, err := db.Exec(ctx, `INSERT INTO role_assignment (id, user_id, role_id) SELECT $1, $1, id FROM role WHERE name = 'User Manager'`, id); err != nil {
		t.Fatal(err)
	}
	bob.call("PUT", "/api/account/language", map[string]string{"language": "de-AT"}, nil)
	sendTestPush(bob)
	browser.awaitPush("Test-Benachrichtigung")
	bob.call("POST", "/api/reports/user/"+owner.id, map[string]string{"category": "spam"}, nil)
	browser.awaitPush("Ein Konto wurde gemeldet")

	// With doNotDisturb the user has the notification, but gets no push.
	bob.call("PUT", "/api/notifications/settings", map[string]any{"doNotDisturb": true}, nil)
	mentionBob("second")
	await(t, "bob has the second notification", func() bool {
		var page struct{ UnreadCount int }
		bob.call("GET", "/api/notifications", nil, &page)
		return page.UnreadCount == 2
	})
	awaitPushJobs := func(state string) {
		t.Helper()
		await(t, "all push jobs are completed or "+state, func() bool {
			var others int
			err := db.QueryRow(ctx, `SELECT count(*) FROM river.river_job WHERE queue = 'push' AND state NOT IN ('completed', $1)`, state).Scan(&others)
			return err == nil && others == 0
		})
	}
	awaitPushJobs("completed")
	bob.call("PUT", "/api/notifications/settings", map[string]any{"doNotDisturb": false}, nil)

	// While the user has a connected client, the push waits: the client may show the notification.
	client := newSocketClient(t, "bob", id, token, nodes[1])
	mentionBob("third")
	client.awaitNotification("third")
	awaitPushJobs("scheduled")
	browser.mustNotHavePushes("second", "third")

	// The server deletes a subscription that the push service does not know any more.
	browser.answerWith(http.StatusGone)
	sent, failed := sendTestPush(bob)
	var status struct{ SubscriptionCount int }
	bob.call("GET", "/api/push/status", nil, &status)
	if sent != 0 || failed != 1 || status.SubscriptionCount != 0 {
		t.Errorf("after 410 Gone: sent %d, failed %d, %d subscriptions, want 0, 1 and 0", sent, failed, status.SubscriptionCount)
	}
	expectCleanLogs(t, nodes...)
}

// startPushBrowser starts a push service with one browser. It returns the file of the certificate that the
// server has to trust.
func startPushBrowser(t *testing.T) (b *pushBrowser, certificate string) {
	t.Helper()
	key, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	b = &pushBrowser{t: t, key: key, auth: make([]byte, 16), status: http.StatusCreated}
	if _, err := rand.Read(b.auth); err != nil {
		t.Fatal(err)
	}
	service := httptest.NewTLSServer(b)
	t.Cleanup(service.Close)
	b.endpoint = service.URL + "/browser"
	certificate = filepath.Join(t.TempDir(), "service.pem")
	if err := os.WriteFile(certificate, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: service.Certificate().Raw}), 0o644); err != nil {
		t.Fatal(err)
	}
	return b, certificate
}

// subscribe registers the browser for the pushes of a user.
func (b *pushBrowser) subscribe(user *socketClient) {
	b.t.Helper()
	user.call("POST", "/api/push/subscribe", map[string]any{"endpoint": b.endpoint, "keys": b.keys()}, nil)
}

func (b *pushBrowser) keys() map[string]string {
	encode := base64.RawURLEncoding.EncodeToString
	return map[string]string{"p256dh": encode(b.key.PublicKey().Bytes()), "auth": encode(b.auth)}
}

// checkMentionPush checks a push about the message "first" that the owner sent to #general.
func (b *pushBrowser) checkMentionPush(p map[string]any, setup *load.Owner) {
	b.t.Helper()
	data, _ := p["data"].(map[string]any)
	if p["title"] != "#general" || p["body"] != "owner: first ••• @bob" || p["urgency"] != "high" || p["tag"] != data["notificationId"] || data["type"] != "USER_MENTION" ||
		data["channelId"] != setup.General || data["communityId"] != setup.Community || data["directMessageGroupId"] != nil || data["messageId"] == nil {
		b.t.Errorf("push = %v, want an urgent USER_MENTION without the spoiler in channel %s of community %s", p, setup.General, setup.Community)
	}
}

// mustNotHavePushes fails the test if the browser received a push with one of the texts.
func (b *pushBrowser) mustNotHavePushes(texts ...string) {
	b.t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range b.pushes {
		if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(fmt.Sprint(p["body"]), text) }) {
			b.t.Errorf("the browser received %v, want no push", p)
		}
	}
}

// answerWith sets the status with which the push service answers from now on.
func (b *pushBrowser) answerWith(status int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.status = status
}

// checkSamePushKey checks that all nodes sign pushes with the same key.
func checkSamePushKey(t *testing.T, nodes []*node, token string) {
	t.Helper()
	keys := map[string]bool{}
	for _, n := range nodes {
		var k struct {
			PublicKey string
			Enabled   bool
		}
		if err := n.api().WithToken(token).Call(within(t), "GET", "/api/push/vapid-public-key", nil, &k); err != nil || !k.Enabled {
			t.Fatal(k, err)
		}
		keys[k.PublicKey] = true
	}
	if len(keys) != 1 {
		t.Errorf("the nodes have the keys %v, want the same", keys)
	}
}

// sendTestPush has the server send a test push to all browsers of a user.
func sendTestPush(user *socketClient) (sent, failed int) {
	user.t.Helper()
	var result struct{ Sent, Failed int }
	user.call("POST", "/api/push/test", nil, &result)
	return result.Sent, result.Failed
}
