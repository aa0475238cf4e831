package browsertest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// socketIO is the path of the stock Socket.IO client.
const socketIO = "cmd/rookery/servertest/testdata/client/node_modules/socket.io-client/dist/socket.io.min.js"

// TestOtherClient serves another client than the built-in one. A user logs in there, sends a message and
// plays a sound, and is still logged in after opening a path within that client.
func TestOtherClient(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	script, err := os.ReadFile(testenv.File(t, socketIO))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/otherclient")); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, "assets"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "assets", "socket.io.min.js"), script, 0o600); err != nil {
		t.Fatal(err)
	}
	server := webtest.Start(t, "--web", dir)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUpInstance("bea", "Heron & Hull")
	bea.LogOut()
	bea.Open("/")
	bea.Fill("Username", "bea")
	bea.Fill("Password", webtest.Password)
	bea.Click("Log in")
	bea.Fill("Write", "Ahoy from elsewhere")
	bea.Press("Enter")
	bea.See("Ahoy from elsewhere")
	if got := webtest.Eval[string](bea, `playsFile()`); got != "1 0.5" {
		t.Errorf("the length and position of the sound are %s, want 1 0.5", got)
	}
	if got := webtest.Eval[string](bea, `worked`); got != "works" {
		t.Errorf("the worker returned %q, want works", got)
	}

	bea.Open("/some/place#/channel")
	bea.See("Ahoy from elsewhere")
	webtest.Eval[bool](bea, `ask("POST", "/messages", { channelId: channel, spans: [{ type: "PLAINTEXT", text: "An answer" }], attachments: [] }).then(() => true)`)
	bea.See("An answer") // the message arrives over the socket
}
