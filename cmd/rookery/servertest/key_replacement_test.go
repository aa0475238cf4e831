package servertest

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/cmd/load/large"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// keyTest is a server with a second owner, who downloads a backup.
type keyTest struct {
	*testing.T
	owner                 *load.Owner
	secondID, secondToken string
}

type tokenPair struct{ AccessToken, RefreshToken string }

func newKeyTest(t *testing.T, n *node) keyTest {
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := n.api().Register(within(t), "second", owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	runCommand(t, "user", "make-owner", "--data", n.data, "second")
	return keyTest{t, owner, id, token}
}

func (k keyTest) downloadAndRestore(n *node) (restored *node) {
	callExpecting(k.T, n.api().WithToken(k.secondToken), "", "POST /api/auth/reauthenticate", "password", load.Password)
	download := fetch(k.T, "GET", n.url()+"/api/instance/backups/download", k.secondToken)
	archive, database := filepath.Join(k.TempDir(), "archive"), pgtest.URL(k.T)
	if err := os.WriteFile(archive, []byte(download.body), 0o600); err != nil || download.StatusCode != http.StatusOK {
		k.Fatal(download.StatusCode, err)
	}
	runCommand(k.T, "restore", "--data", k.TempDir(), "--database-url", database, archive)
	return startNode(k.T, "--database-url", database)
}

func (k keyTest) requestTokens(n *node, route, body string) (tokens tokenPair) {
	got := sendJSON(k.T, "POST", n.url()+"/api/auth/"+route, body, "User-Agent: Electron")
	if err := json.Unmarshal([]byte(got.body), &tokens); err != nil {
		k.Fatal(got)
	}
	return tokens
}

func (k keyTest) logIn(n *node) tokenPair {
	tokens := k.requestTokens(n, "login", `{"username":"owner","password":"`+load.Password+`"}`)
	k.expectAccess("a new login", true, tokens, n)
	return tokens
}

func (k keyTest) refresh(n *node, old tokenPair) tokenPair {
	return k.requestTokens(n, "refresh", `{"refreshToken":"`+old.RefreshToken+`"}`)
}

func (k keyTest) isAccepted(n *node, tokens tokenPair) bool {
	return fetch(k.T, "GET", n.url()+"/api/instance/backups", tokens.AccessToken).StatusCode == http.StatusOK
}

func (k keyTest) expectAccess(what string, want bool, tokens tokenPair, nodes ...*node) {
	k.Helper()
	for i, n := range nodes {
		if k.isAccepted(n, tokens) != want {
			k.Errorf("%s on node %d: want accepted: %t", what, i, want)
		}
	}
}

func TestLoginOnRestoredDownload(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t), "--backup-to=")
	k := newKeyTest(t, n)
	session := k.logIn(n)
	restored := k.downloadAndRestore(n)
	runCommand(t, "user", "make-owner", "--undo", "--data", n.data, "second")
	foreign := k.logIn(restored)
	k.expectAccess("the copy's access token", false, foreign, n)
	k.expectAccess("the copy's refresh token", false, k.refresh(n, foreign), n)
	k.expectAccess("a session on the real server", true, session, n)
	k.expectAccess("that session after a disaster", true, k.refresh(restored, session), restored)
}

func TestReplaceKeysInCluster(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	a := joinCluster(t, database, nil)
	stored, err := large.ReadSigner(a.data)
	if err != nil {
		t.Fatal(err)
	}
	b := joinCluster(t, database, []*node{a}, "--jwt-secret", stored.Secret) // a setting that backups have too
	awaitMembers(t, a, 2)
	k := newKeyTest(t, a)
	session, owner := k.logIn(b), a.api().WithToken(k.owner.Token)
	avatar := map[string]any{"resourceType": "USER_AVATAR", "resourceId": k.owner.UserID}
	file := uploader{t, a, k.owner.Token}.mustUpload("a.png", "image/png", pixel, avatar)
	botID, botToken := createBot(t, owner, "bridge")
	addBot(t, owner, k.owner.Community, botID, "MANAGE_WEBHOOKS")
	bot, webhooks := a.api().WithToken(botToken), "/api/channels/"+k.owner.General+"/webhooks"
	callExpecting(t, bot, "", "POST "+webhooks, "name", "bridge")
	links := func() []string {
		var list []protocol.Webhook
		if err := bot.Call(within(t), "GET", webhooks, nil, &list); err != nil {
			t.Fatal(err)
		}
		signed := callExpecting(t, a.api().WithToken(session.AccessToken), "", "GET /api/file/"+file.ID.String()+"/signed-url")
		return []string{signed["url"].(string), "/api/webhooks/" + list[0].ID.String() + "/" + list[0].Token}
	}
	oldLinks := links()
	socket := dialNative(t, b, session.AccessToken)
	socket.awaitEvent("ready")

	const downloadWithKeys = `INSERT INTO key_holder VALUES ($1, $1, now())`
	if _, err := connectDatabase(t, database).Exec(within(t), downloadWithKeys, k.secondID); err != nil {
		t.Fatal(err)
	}
	runCommand(t, "user", "make-owner", "--undo", "--data", b.data, "second")
	k.expectAccess("an old token", false, session, a, b)
	_ = socket.conn.SetReadDeadline(time.Now().Add(testTimeout))
	if _, err := io.Copy(io.Discard, socket.conn); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error("the socket of an old token stays open")
	}
	session = k.refresh(a, session)
	for want, paths := range map[bool][]string{false: oldLinks, true: links()} {
		for _, path := range paths {
			if got := fetch(t, "GET", b.url()+path, ""); (got.StatusCode == http.StatusOK) != want {
				t.Errorf("%s: got %d, want accepted: %t", path, got.StatusCode, want)
			}
		}
	}
	stopNodes(t, b)
	b.start()
	awaitMembers(t, a, 2)
	k.expectAccess("a renewed token", true, session, a, b)
	expectCleanLogs(t, a, b)
}

func TestOwnerReplacesKeys(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const replace = "POST /api/instance/backups/replace-keys"
	n := startNode(t, "--database-url", pgtest.URL(t), "--jwt-secret", strings.Repeat("k", 40))
	k := newKeyTest(t, n)
	session := k.logIn(n)
	owner := n.api().WithToken(session.AccessToken)
	id := callExpecting(t, owner, "", "GET /api/instance/backups")["keyId"].(string)
	callExpecting(t, owner, "REAUTHENTICATION_REQUIRED", replace, "keyId", id)
	callExpecting(t, owner, "", "POST /api/auth/reauthenticate", "password", load.Password)
	callExpecting(t, owner, "", replace, "keyId", id)
	k.expectAccess("an old token", false, session, n)
	owner = n.api().WithToken(k.refresh(n, session).AccessToken)
	callExpecting(t, owner, "CONFLICT", replace, "keyId", id)
	if log := callExpecting(t, owner, "", "GET /api/audit-log/server?kinds=backup.replaceKeys"); len(log["entries"].([]any)) != 1 {
		t.Errorf("the audit log has %v", log)
	}
}
