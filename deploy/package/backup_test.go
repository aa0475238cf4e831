package package_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const fileContent = "an uploaded file"

// backUpByManual moves the uploads with the configuration file, uploads a file, and runs the manual's line for /etc/crontab.
// It returns the ID of the file and the settings.
func backUpByManual(t *testing.T, api load.API, owner *load.Owner) (file string, settings []byte) {
	t.Helper()
	settings = []byte(`files = "` + dataDir + `/elsewhere"` + "\n")
	if err := os.WriteFile(settingsFile, settings, 0o640); err != nil {
		t.Fatal(err)
	}
	run(t, "systemctl", "restart", "rookery")
	awaitReady(t)
	file = attachFile(t, api, owner)

	run(t, "mkdir", "--mode=700", "/backup")
	nightly := strings.ReplaceAll(manualCommands(t, `0 4 \* \* \* root `)[0], `\%`, "%")
	if out := runAsRoot(t, nightly); !strings.Contains(out, "files 1,") || strings.Contains(out, "lacks") {
		t.Errorf("the nightly backup: %s", out)
	}
	if out := runAsRoot(t, "rookery backup verify /backup/*"); !strings.Contains(out, "is complete") {
		t.Errorf("verify: %s", out)
	}
	return file, settings
}

// backUpToDataFolder chooses "Back up now", and waits for the backup.
func backUpToDataFolder(t *testing.T, api load.API) {
	t.Helper()
	if err := api.Call(t.Context(), "POST", "/api/instance/backups", nil, nil); err != nil {
		t.Fatal(err)
	}
	pgtest.Eventually(t, "the backup is stored", func() bool {
		var status protocol.BackupStatus
		err := api.Call(t.Context(), "GET", "/api/instance/backups", nil, &status)
		return err == nil && status.LastAttempt != nil && status.LastAttempt.IsStored && !status.LastAttempt.IsRunning
	})
}

// restoreByManual runs the manual's commands on a machine whose package has just been installed.
func restoreByManual(t *testing.T, api load.API, owner *load.Owner, file string, settings []byte) {
	t.Helper()
	if err := os.WriteFile(settingsFile, settings, 0o640); err != nil {
		t.Fatal(err)
	}
	if out := runAsRoot(t, "! rookery restore /backup/*"); !strings.Contains(out, "stop it first") {
		t.Errorf("a restore beside the running server: %s", out)
	}
	restore := func() {
		for _, command := range manualCommands(t, "sudo ") {
			runAsRoot(t, strings.ReplaceAll(command, "rookery-1.tar.zst", "rookery-?.tar.zst")) // the number is the weekday
		}
		awaitReady(t)
		if messages, err := api.History(t.Context(), owner.General); err != nil || len(messages) != 3 { // with the welcome
			t.Errorf("messages after the restore, with the old access token: %v, %v", messages, err)
		}
		if got := curl(t, api, "/api/file/"+file); got != fileContent {
			t.Errorf("the file after the restore: %q", got)
		}
		attachFile(t, api, owner) // the server can write where the restore has
	}
	restore()
	if foreign := run(t, "find", dataDir, "!", "-user", "rookery"); foreign != "" {
		t.Errorf("the server does not own:\n%s", foreign)
	}

	if !testenv.IsSoak() { // creating another Postgres takes long
		return
	}
	run(t, "systemctl", "stop", "rookery") // a rollback, which removes the message that attachFile has sent
	run(t, "mv", dataDir+"/postgres", dataDir+"/postgres.old")
	restore()
}

// manualCommands returns the code lines of backup.md that begin with prefix, a regular expression, without the prefix.
func manualCommands(t *testing.T, prefix string) (commands []string) {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(shared, "backup.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, match := range regexp.MustCompile(`(?m)^    `+prefix+`(.+)$`).FindAllStringSubmatch(string(page), -1) {
		commands = append(commands, match[1])
	}
	if len(commands) == 0 {
		t.Fatalf("the manual has no command that begins with %q", prefix)
	}
	return commands
}

// runAsRoot runs a command line as cron and sudo do: in root's home, without the server's environment.
func runAsRoot(t *testing.T, line string) string {
	t.Helper()
	return run(t, "env", "--ignore-environment", "--chdir=/root", "PATH=/usr/bin:/bin", "HOME=/root", "sh", "-c", line)
}

// attachFile sends a message with a file, and returns the ID of the file.
func attachFile(t *testing.T, api load.API, owner *load.Owner) string {
	t.Helper()
	var message, file struct{ ID string }
	if err := api.Call(t.Context(), "POST", "/api/messages", load.MessageBody(owner.General, "a file"), &message); err != nil {
		t.Fatal(err)
	}
	answer := curl(t, api, "/api/file-upload", "--form", "resourceType=MESSAGE_ATTACHMENT", "--form", "resourceId="+message.ID,
		"--form", "file="+fileContent+";filename=a.txt;type=text/plain")
	if err := json.Unmarshal([]byte(answer), &file); err != nil {
		t.Fatalf("%v: %s", err, answer)
	}
	if err := api.Call(t.Context(), "POST", "/api/messages/"+message.ID+"/attachments", map[string]any{"fileId": file.ID}, nil); err != nil {
		t.Fatal(err)
	}
	return file.ID
}

func curl(t *testing.T, api load.API, path string, args ...string) string {
	t.Helper()
	return run(t, "curl", append(args, "--silent", "--show-error", "--fail-with-body", "--oauth2-bearer", api.Token, api.Base+path)...)
}
