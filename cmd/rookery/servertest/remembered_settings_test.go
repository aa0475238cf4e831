package servertest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// defaultBackups undoes the harness's setting.
const defaultBackups = variablePrefix + "ROOKERY_BACKUP_TO="

// forgetSettings leaves the database as release 1.2.0 would.
const forgetSettings = `DELETE FROM instance_secret WHERE name = 'backup-settings'`

// backUpNow returns the status after a manual backup.
func backUpNow(t *testing.T, owner load.API) (status protocol.BackupStatus) {
	t.Helper()
	callExpecting(t, owner, "", "POST /api/instance/backups")
	await(t, "the backup has ended", func() bool {
		return owner.Call(within(t), "GET", "/api/instance/backups", nil, &status) == nil && !status.LastAttempt.IsRunning
	})
	return status
}

// restartWithout drops a flag and its value.
func (n *node) restartWithout(t *testing.T, flag string) {
	t.Helper()
	stopNodes(t, n)
	at := slices.Index(n.args, flag)
	n.args = slices.Delete(n.args, at, at+2)
	n.start()
}

func TestForgottenBackupDestination(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for name, forget := range map[string]string{
		"remembered": `SELECT`, "before the database remembered it": forgetSettings,
	} {
		t.Run(name, func(t *testing.T) {
			database, to := pgtest.URL(t), t.TempDir()
			n := startNode(t, defaultBackups, "--database-url", database, "--backup-to", to)
			owner := n.api().WithToken(newAvatarTest(t, n).owner.Token)
			backUpNow(t, owner)
			if _, err := connectDatabase(t, database).Exec(within(t), forget); err != nil {
				t.Fatal(err)
			}
			stopNodes(t, n)
			n.args[len(n.args)-1] = "off"
			n.start()
			n.restartWithout(t, "--backup-to")
			status := backUpNow(t, owner)
			if !strings.Contains(status.LastAttempt.Error, "--backup-to on") || len(status.Stored) != 1 || len(status.Former) > 0 {
				t.Errorf("got %+v after %+v", status, status.LastAttempt)
			}
			if _, err := os.Stat(filepath.Join(n.data, "backups")); err == nil {
				t.Error("the data directory has backups")
			}
			expectCommandError(t, "set it again", "doctor", "--data", n.data)
			expectCommandError(t, "Nothing was deleted", "backup", "--data", n.data, "delete", to)

			stopNodes(t, n)
			n.args = append(n.args, "--backup-to", "on")
			n.start()
			n.restartWithout(t, "--backup-to")
			if status := backUpNow(t, owner); status.Health != protocol.BackupOK || !status.IsDataFolder || len(status.Former) != 1 {
				t.Errorf("after a change on purpose: %+v", status)
			}
		})
	}
}

func TestForgottenFileStorage(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for flag, value := range map[string]string{"--files": t.TempDir(), "--blob-url": "file://" + t.TempDir()} {
		t.Run(flag, func(t *testing.T) {
			database, archive := pgtest.URL(t), filepath.Join(t.TempDir(), "archive")
			n := startNode(t, "--database-url", database, flag, value, "--backup-to", t.TempDir())
			a := newAvatarTest(t, n)
			file := a.upload(n)
			runCommand(t, "backup", "--data", n.data, archive)
			stopNodes(t, n)
			serve := func(data string) []string {
				return []string{"serve", "--listen", freeAddr(t), "--data", data, "--database-url", database}
			}
			expectCommandError(t, "last ran with "+flag, serve(t.TempDir())...) // a container without a volume
			if _, err := connectDatabase(t, database).Exec(within(t), forgetSettings); err != nil {
				t.Fatal(err)
			}
			expectCommandError(t, "last ran with "+flag, serve(n.data)...) // only the data directory knows, as in 1.2.0

			n.args = append(n.args[:slices.Index(n.args, flag)], flag, "")
			n.start()
			n.restartWithout(t, flag)

			restored := []string{"--data", t.TempDir(), "--database-url", pgtest.URL(t)}
			runCommand(t, slices.Concat([]string{"restore"}, restored, []string{archive})...)
			n = startNode(t, append(restored, defaultBackups)...)
			a.expectServing(file, n)
			if status := backUpNow(t, n.api().WithToken(a.owner.Token)); status.Health != protocol.BackupOK || !status.IsDataFolder {
				t.Errorf("after a restore: %+v", status)
			}
		})
	}
}

func TestEmptyVariablesKeepTheSettingsFile(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	key, _ := newBackupKey(t)
	files, settings := t.TempDir(), filepath.Join(t.TempDir(), "rookery.toml")
	content := fmt.Appendf(nil, "backup-encrypt-to = '%s'\nfiles = '%s'", key.Recipient(), files)
	if err := os.WriteFile(settings, content, 0o600); err != nil {
		t.Fatal(err)
	}
	n := startNode(t, "--database-url", pgtest.URL(t), "--config", settings, defaultBackups,
		variablePrefix+"ROOKERY_BACKUP_ENCRYPT_TO=", variablePrefix+"FILE_UPLOAD_DEST=")
	status := backUpNow(t, n.api().WithToken(newAvatarTest(t, n).owner.Token))
	if len(status.Stored) != 1 || !status.Stored[0].IsEncrypted || filepath.Dir(status.Destination) != files {
		t.Errorf("got %+v", status)
	}
}

func TestDefaultBackupsOfCluster(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	files := t.TempDir()
	nodes := startCluster(t, pgtest.URL(t), 2, defaultBackups, "--files", files)
	a := newAvatarTest(t, nodes[0])
	a.upload(nodes[0])
	for i, n := range nodes {
		status := backUpNow(t, n.api().WithToken(a.owner.Token))
		isWhole := len(status.Stored) == i+1 && status.Stored[0].Files == 1 && !status.LacksUploads
		if !isWhole || status.NextAt == nil || len(status.Former) > 0 {
			t.Errorf("node %d: %+v", i, status)
		}
	}
	runCommand(t, "restore", "--data", t.TempDir(), "--database-url", pgtest.URL(t), filepath.Join(files, "scheduled-backups"))
	expectCleanLogs(t, nodes...)
}

func TestDefaultBackupsInBucket(t *testing.T) {
	testenv.Part(t, "server")
	bucket, _ := s3test.Start(t)
	n := startNode(t, defaultBackups, "--database-url", pgtest.URL(t), "--blob-url", bucket)
	a := newAvatarTest(t, n)
	file := a.upload(n)
	status := backUpNow(t, n.api().WithToken(a.owner.Token))
	if status.Health != protocol.BackupOK || status.NextAt == nil || !status.LacksUploads || status.Stored[0].Files != 0 {
		t.Errorf("got %+v", status)
	}
	stopNodes(t, n)

	source := strings.Replace(bucket, "?", "/scheduled-backups?", 1)
	restored := []string{"--data", t.TempDir(), "--database-url", pgtest.URL(t)}
	expectCommandError(t, "lacks the uploads", slices.Concat([]string{"restore"}, restored, []string{source})...)
	restored = append(restored, "--blob-url", bucket)
	out := runCommand(t, slices.Concat([]string{"restore"}, restored, []string{source})...)
	if !strings.Contains(out, "lacks the 1 files") {
		t.Errorf("restore says:\n%s", out)
	}
	n = startNode(t, append(restored, defaultBackups)...)
	token, err := n.api().Login(within(t), "owner")
	if err != nil {
		t.Fatal(err)
	}
	a.owner.Token = token
	a.expectServing(file, n)

	owner := n.api().WithToken(token)
	callExpecting(t, owner, "", "POST /api/auth/reauthenticate", "password", load.Password)
	callExpecting(t, owner, "", "DELETE /api/instance/backups")
	if status := backUpNow(t, owner); status.OtherSeries != 1 {
		t.Errorf("a server that doesn't own the bucket has deleted the backups of the one that does: %+v", status)
	}
	runCommand(t, append([]string{"storage", "claim"}, restored...)...)
	callExpecting(t, owner, "", "DELETE /api/instance/backups")
	if status := backUpNow(t, owner); status.OtherSeries != 0 || len(status.Stored) != 1 {
		t.Errorf("after the claim: %+v", status)
	}
}
