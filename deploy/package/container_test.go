package package_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// nextTable is what the migration of buildNext creates.
const nextTable = "next_release"

const (
	dataDir      = "/var/lib/rookery"
	settingsFile = "/etc/rookery/rookery.toml"
)

// TestInContainer goes through the life of the package as its administrator does. TestPackage starts it in a container.
func TestInContainer(t *testing.T) {
	if os.Getenv(containerVariable) == "" {
		t.Skip("TestPackage runs it")
	}
	install(t, "1.0.0")
	checkFiles(t)
	api := load.API{Base: "http://127.0.0.1:3000"}
	owner, err := api.Setup(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	api.Token = owner.Token
	if err := api.Call(t.Context(), "POST", "/api/messages", load.MessageBody(owner.General, "kept"), nil); err != nil {
		t.Fatal(err)
	}

	before := mainPID(t)
	install(t, "1.1.0")
	if mainPID(t) == before {
		t.Error("the upgrade did not restart the server")
	}
	messages, err := api.History(t.Context(), owner.General)
	if err != nil || len(messages) == 0 || messages[0].Text() != "kept" {
		t.Errorf("messages after the upgrade: %v, %v", messages, err)
	}
	checkVoice(t, api)
	if testenv.IsSoak() {
		checkMigrated(t)
	}
	if problems := run(t, "sh", "-c", `journalctl --unit=rookery --output=cat | grep '"level":"ERROR"' || true`); problems != "" {
		t.Errorf("errors in the log, perhaps because the unit forbids something:\n%s", problems)
	}

	file, settings := backUpByManual(t, api, owner)

	backUpToDataFolder(t, api)

	run(t, "apt-get", "remove", "-y", "rookery")
	if state := run(t, "sh", "-c", "systemctl is-active rookery || true"); state != "inactive" {
		t.Errorf("after the removal the service is %s", state)
	}
	expectFiles(t, true, dataDir, settingsFile)
	purge(t)

	install(t, "1.1.0") // as on a new machine
	if out := runAsRoot(t, "rookery backup verify "+dataDir+"/backups"); !strings.Contains(out, "is complete") {
		t.Errorf("the backup that the purge has kept: %s", out)
	}
	restoreByManual(t, api, owner, file, settings)

	run(t, "rm", "-r", dataDir+"/backups", dataDir+"/nightly", dataDir+"/move.tar.zst")
	if out := run(t, "apt-get", "purge", "-y", "rookery"); strings.Contains(out, "were kept") {
		t.Errorf("a purge without backups: %s", out)
	}
	expectFiles(t, false, dataDir)
}

// purge expects only the backups to stay, and then gives the ID of the server's user to another one.
func purge(t *testing.T) {
	t.Helper()
	const series = dataDir + "/nightly/rookery-0123456789ab"
	run(t, "sh", "-c", "mkdir -p "+series+" && touch "+series+"/check.json "+dataDir+"/move.tar.zst "+dataDir+"/nightly/other")
	out := run(t, "apt-get", "purge", "-y", "rookery")
	for _, kept := range []string{dataDir + "/backups", series, dataDir + "/move.tar.zst"} {
		if !strings.Contains(out, kept) {
			t.Errorf("the purge doesn't name %s: %s", kept, out)
		}
	}
	if left := run(t, "ls", "-Am", dataDir); left != "backups, move.tar.zst, nightly" {
		t.Errorf("the purge has left %s", left)
	}
	expectFiles(t, false, dataDir+"/nightly/other", filepath.Dir(settingsFile))
	id := run(t, "id", "--user", "rookery")
	run(t, "userdel", "rookery")
	run(t, "useradd", "--system", "--uid", id, "successor")
	run(t, "runuser", "-u", "successor", "--", "test", "!", "-e", dataDir+"/backups")
}

// install installs a version of the package and waits until its server is ready.
func install(t *testing.T, version string) {
	t.Helper()
	run(t, "sh", "-c", "apt-get install -y --no-install-recommends "+shared+"/rookery_"+version+"_*.deb")
	awaitReady(t)
}

func awaitReady(t *testing.T) {
	t.Helper()
	pgtest.Eventually(t, "the server is ready", func() bool {
		return load.API{Base: "http://127.0.0.1:3000"}.Call(t.Context(), "GET", "/readyz", nil, nil) == nil
	})
}

func mainPID(t *testing.T) string {
	t.Helper()
	return run(t, "systemctl", "show", "--property=MainPID", "rookery")
}

// checkFiles checks the unit, the owners of the files, and that all examples in the configuration file are valid settings.
func checkFiles(t *testing.T) {
	t.Helper()
	run(t, "systemd-analyze", "verify", "rookery.service")
	run(t, "systemd-analyze", "security", "--threshold=20", "rookery.service") // 0 is the safest, 100 the worst
	if depends := run(t, "dpkg-query", "--show", "--showformat=${Depends}", "rookery"); !strings.Contains(depends, "ca-certificates") {
		t.Errorf("the server cannot verify push services and buckets with only %s", depends)
	}
	if got := run(t, "stat", "--format=%U:%G %a", settingsFile, dataDir); got != "root:rookery 640\nrookery:rookery 750" {
		t.Errorf("owners and modes: %s", got)
	}
	text, err := os.ReadFile(settingsFile)
	if err != nil {
		t.Fatal(err)
	}
	examples := regexp.MustCompile(`(?m)^#([a-z])`).ReplaceAllString(string(text), "$1")
	name := filepath.Join(t.TempDir(), "examples.toml")
	if err := os.WriteFile(name, []byte(examples), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := run(t, "rookery", "config", "--config", name); strings.Count(got, "the configuration file") != strings.Count(examples, " = ") {
		t.Errorf("settings by the examples:\n%s", got)
	}
}

// checkMigrated checks that the migration of buildNext ran.
func checkMigrated(t *testing.T) {
	t.Helper()
	db, err := pgx.Connect(t.Context(), run(t, "rookery", "postgres-url", "--data", dataDir))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close(t.Context()) }()
	if _, err := db.Exec(t.Context(), "SELECT FROM "+nextTable); err != nil {
		t.Error(err)
	}
}

func expectFiles(t *testing.T, want bool, names ...string) {
	t.Helper()
	for _, name := range names {
		if _, err := os.Stat(name); (err == nil) != want {
			t.Errorf("%s exists: %v, want %v", name, err == nil, want)
		}
	}
}
