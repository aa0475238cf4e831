package servertest

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestCommandsFollowTheServer gives commands only --data, as the nightly backup does, while the server has its database
// and its files elsewhere. The setup uses the link that doctor prints.
func TestCommandsFollowTheServer(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--files", t.TempDir(), "--setup-access", "link")
	if _, err := n.api().Setup(within(t)); err == nil {
		t.Fatal("a visitor without the link has become the owner")
	}
	report, _ := exec.CommandContext(within(t), testenv.Server(t), "doctor", "--data", n.data).CombinedOutput()
	link := regexp.MustCompile(`/#setup-token=(\w+)`).FindSubmatch(report)
	if link == nil {
		t.Fatalf("doctor prints no setup link:\n%s", report)
	}
	var created struct{ AdminUserID string }
	setup := map[string]any{"adminUsername": "owner", "adminPassword": load.Password, "instanceName": "Test", "setupToken": string(link[1])}
	if err := n.api().Call(within(t), http.MethodPost, "/api/onboarding/setup", setup, &created); err != nil {
		t.Fatal(err)
	}
	setup["adminUsername"] = "second"
	if err := n.api().Call(within(t), http.MethodPost, "/api/onboarding/setup", setup, nil); err == nil {
		t.Error("the link works twice")
	}
	token, err := n.api().Login(within(t), "owner")
	if err != nil {
		t.Fatal(err)
	}
	uploader{t, n, token}.mustUpload("a.png", "image/png", pixel, map[string]any{"resourceType": "USER_AVATAR", "resourceId": created.AdminUserID})

	const whole = "users 1, messages 1, files 1,"
	archive := filepath.Join(t.TempDir(), "nightly.tar.zst")
	if out := runCommand(t, "backup", "--data", n.data, archive); !strings.Contains(out, whole) {
		t.Errorf("beside the running server: %s", out)
	}
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	expectCommandError(t, "last ran with --database-url", "backup", "--data", n.data, archive)
	if out := runCommand(t, "backup", "--data", n.data, "--database-url", database, archive); !strings.Contains(out, whole) {
		t.Errorf("with the server stopped: %s", out)
	}

	if _, err := os.Stat("/etc/rookery/rookery.toml"); err == nil {
		testenv.Missing(t, "a machine without Rookery's package, whose server the commands without --data would change")
	}
	for _, args := range [][]string{
		{"backup", "--database-url", database, archive}, {"backup", archive}, {"user", "list"}, {"invite"},
		{"import", "discord", mustAbs(t, "testdata/discord")},
	} {
		forgetful := exec.CommandContext(within(t), testenv.Server(t), args...)
		forgetful.Dir = t.TempDir()
		out, err := forgetful.CombinedOutput()
		if left, _ := os.ReadDir(forgetful.Dir); err == nil || len(left) > 0 {
			t.Errorf("rookery %v without --data: %v, leaves %v\n%s", args, err, left, out)
		}
	}
}

func mustAbs(t *testing.T, path string) string {
	t.Helper()
	abs, err := filepath.Abs(path)
	if err != nil {
		t.Fatal(err)
	}
	return abs
}
