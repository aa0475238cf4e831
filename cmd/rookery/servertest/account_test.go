package servertest

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestAccount changes and resets the password of an account, exports its data and deletes it.
func TestAccount(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--rate-limits", "off", "--database-url", pgtest.New(t).Pool().Config().ConnString())
	ctx := within(t)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := n.api().Register(ctx, "mia", owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	if err := n.api().WithToken(token).Call(ctx, "POST", "/api/messages", load.MessageBody(owner.General, "it was me"), nil); err != nil {
		t.Fatal(err)
	}
	token = testPasswordChange(t, n, token)
	token = testPasswordReset(t, n, owner, id, token)
	testExport(t, n, owner, token)
	testAccountDeletion(t, n, owner, id, token)
}

// testPasswordChange changes mia's password from a second login. The change ends the first login and
// returns the token of a new one.
func testPasswordChange(t *testing.T, n *node, firstToken string) (token string) {
	t.Helper()
	ctx := within(t)
	firstSocket := dialNative(t, n, firstToken)
	secondToken, err := secondLogin(n, "mia")
	if err != nil {
		t.Fatal(err)
	}
	var tokens struct{ AccessToken string }
	change := func(from, to string) error {
		return n.api().WithToken(secondToken).Call(ctx, "PATCH", "/api/account/password", map[string]any{"currentPassword": from, "newPassword": to}, &tokens)
	}
	expectError(t, "change with a wrong password", "Current password is incorrect", change("wrong", "a new password"))
	expectError(t, "change to a short password", "newPassword must be longer than or equal to 8 characters", change(load.Password, "short"))
	if err := change(load.Password, "a new password"); err != nil {
		t.Fatal(err)
	}
	firstSocket.closeCode()
	expectError(t, "profile with the first login", "401", n.api().WithToken(firstToken).Call(ctx, "GET", "/api/users/profile", nil, nil))
	if err := n.api().WithToken(tokens.AccessToken).Call(ctx, "GET", "/api/users/profile", nil, nil); err != nil {
		t.Errorf("profile with the new token: %v", err)
	}
	_, err = n.api().Login(ctx, "mia")
	expectError(t, "login with the old password", "401", err)
	return tokens.AccessToken
}

// testPasswordReset resets mia's password on the page that the link of an administrator opens. The
// reset ends all logins. It returns the token of a new login.
func testPasswordReset(t *testing.T, n *node, owner *load.Owner, id, oldToken string) (token string) {
	t.Helper()
	ctx := within(t)
	var link struct{ Token, URL string }
	if err := n.api().WithToken(owner.Token).Call(ctx, "POST", "/api/users/admin/"+id+"/password-reset", nil, &link); err != nil {
		t.Fatal(err)
	}
	page, err := http.Get(link.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer page.Body.Close()
	if html, err := io.ReadAll(page.Body); err != nil || page.StatusCode != http.StatusOK || !strings.Contains(string(html), link.Token) {
		t.Errorf("reset page: got %d %s, %v, want 200 and the token", page.StatusCode, html, err)
	}
	for _, form := range []struct {
		password string
		status   int
	}{{"short", 400}, {load.Password, 200}, {"used already", 400}} {
		res, err := http.PostForm(n.url()+"/reset", url.Values{"token": {link.Token}, "newPassword": {form.password}})
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		if res.StatusCode != form.status {
			t.Errorf("reset form with password %q: got %d, want %d", form.password, res.StatusCode, form.status)
		}
	}
	expectError(t, "reset with a used link", "Invalid or expired reset link", n.api().Call(ctx, "POST", "/api/account/password-reset",
		map[string]any{"token": link.Token, "newPassword": "longenough"}, nil))
	expectError(t, "profile with a login from before the reset", "401", n.api().WithToken(oldToken).Call(ctx, "GET", "/api/users/profile", nil, nil))
	for _, event := range []string{"created", "used"} {
		line := `link was ` + event + `","user":"` + id + `","creator":"` + owner.UserID
		await(t, "the log has "+line, func() bool { return strings.Contains(n.tail(), line) })
	}
	token, err = n.api().Login(ctx, "mia")
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// testExport checks the files of mia's export.
func testExport(t *testing.T, n *node, owner *load.Owner, token string) {
	t.Helper()
	upload := func(name, content string) protocol.File {
		return uploader{t, n, token}.mustUpload(name, "text/plain", []byte(content), map[string]any{"resourceType": "MESSAGE_ATTACHMENT"})
	}
	lost := upload("lost.txt", "gone")
	if err := os.Remove(n.storedFiles()[0]); err != nil {
		t.Fatal(err)
	}
	content := strings.Repeat("high tide at noon\n", 20_000)
	tides := upload("tides.txt", content)
	body := load.MessageBody(owner.General, "the table")
	body["attachments"] = []any{tides.ID}
	var message struct{ ID string }
	if err := n.api().WithToken(token).Call(within(t), "POST", "/api/messages", body, &message); err != nil {
		t.Fatal(err)
	}
	files := downloadExport(t, n, token)
	if path := "files/" + tides.ID.String() + "/tides.txt"; files[path] != content || !strings.Contains(files["files.jsonl"], path) {
		t.Errorf("the export has %d bytes of %s, want %d and the path in %s", len(files[path]), path, len(content), files["files.jsonl"])
	}
	for file, want := range map[string]string{
		"profile.jsonl": `"username" : "mia"`, "messages.jsonl": "it was me", "memberships.jsonl": owner.Community, "sessions.jsonl": "127.0.0.1",
		"files.jsonl": message.ID, "missingFiles.jsonl": lost.ID.String(), "linkEvents.jsonl": "RESET_USED",
	} {
		if !strings.Contains(files[file], want) {
			t.Errorf("%s of the export is %q, want it to contain %q", file, files[file], want)
		}
	}
	if len(files) != 53 || strings.Contains(files["profile.jsonl"], "argon2") {
		t.Errorf("export has %d files, want 53 without a password hash: %s", len(files), files["profile.jsonl"])
	}
}

// testAccountDeletion deletes mia's account, which needs the password. The messages stay without their
// author. The last owner of the instance can't be deleted.
func testAccountDeletion(t *testing.T, n *node, owner *load.Owner, id, token string) {
	t.Helper()
	ctx := within(t)
	mention := map[string]any{"channelId": owner.General, "attachments": []any{}, "spans": []any{map[string]any{"type": "USER_MENTION", "text": "@mia", "userId": id}}}
	ownerSocket := newSocketClient(t, "owner", owner.UserID, owner.Token, n)
	ownerSocket.call("POST", "/api/messages", mention, nil)
	deleteAccount := func(token, password string) error {
		return n.api().WithToken(token).Call(ctx, "DELETE", "/api/account", map[string]any{"currentPassword": password}, nil)
	}
	expectError(t, "deletion with a wrong password", "Current password is incorrect", deleteAccount(token, "wrong"))
	socket := dialNative(t, n, token)
	if err := deleteAccount(token, load.Password); err != nil {
		t.Fatal(err)
	}
	socket.closeCode()
	expectError(t, "profile of a deleted account", "401", n.api().WithToken(token).Call(ctx, "GET", "/api/users/profile", nil, nil))
	ownerSocket.awaitEvent("updateMessage", protocol.DeletedUserMention)
	var messages struct{ Messages []map[string]any }
	if err := n.api().WithToken(owner.Token).Call(ctx, "GET", "/api/messages/channel/"+owner.General, nil, &messages); err != nil {
		t.Fatal(err)
	}
	if newest := fmt.Sprint(messages.Messages[0]); strings.Contains(newest, "mia") || !strings.Contains(newest, protocol.DeletedUserMention) {
		t.Errorf("the message that mentions the deleted account is %s", newest)
	}
	var found []any
	if ownerSocket.call("GET", "/api/messages/search/channel/"+owner.General+"?q=mia", nil, &found); len(found) > 0 {
		t.Errorf("a search for the deleted name finds %v", found)
	}
	_, _, err := n.api().Register(ctx, "Mia", owner.Invite)
	expectError(t, "registration of the deleted username", "409", err)
	if author := messages.Messages[1]["authorId"]; author != nil {
		t.Errorf("message of the deleted account has author %v, want none", author)
	}
	expectError(t, "deletion of the last owner", "Cannot delete the last owner", deleteAccount(owner.Token, load.Password))
}

// secondLogin logs a user in as from another device and returns the access token.
func secondLogin(n *node, name string) (string, error) {
	req, err := http.NewRequest("POST", n.url()+"/api/auth/login", strings.NewReader(`{"username":"`+name+`","password":"`+load.Password+`"}`))
	if err != nil {
		return "", err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "Firefox on Linux")
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", err
	}
	defer res.Body.Close()
	for _, c := range res.Cookies() {
		if c.Name == "access_token" {
			return c.Value, nil
		}
	}
	return "", http.ErrNoCookie
}

// downloadExport returns the files in the export of an account.
func downloadExport(t *testing.T, n *node, token string) map[string]string {
	t.Helper()
	req, err := http.NewRequest("GET", n.url()+"/api/account/export", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	raw, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK || res.Header.Get("Content-Type") != "application/zip" {
		t.Fatalf("export: got %d %v, %v, want 200 and a ZIP file", res.StatusCode, res.Header, err)
	}
	archive, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for _, f := range archive.File {
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		files[f.Name] = string(text)
	}
	return files
}
