package servertest

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

func newBackupKey(t *testing.T) (key *age.X25519Identity, file string) {
	key, _ = age.GenerateX25519Identity()
	file = filepath.Join(t.TempDir(), "backup-key.txt")
	if err := os.WriteFile(file, []byte("# a comment\n"+key.String()+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return key, file
}

func TestEncryptedBackups(t *testing.T) {
	testenv.Part(t, "server")
	bucket, _ := s3test.Start(t)
	key, keyFile := newBackupKey(t)
	_, wrongFile := newBackupKey(t)
	mistake := exec.CommandContext(within(t), testenv.Server(t), "config", "--data", t.TempDir(), "--backup-encrypt-to", key.String())
	out, err := mistake.CombinedOutput()
	if err == nil || !strings.Contains(string(out), "private key") || strings.Contains(string(out), key.String()[16:]) {
		t.Errorf("with the private key as the setting: %v %s", err, out)
	}

	n := startNode(t, "--database-url", pgtest.URL(t), "--backup-to", bucket, "--backup-encrypt-to", key.Recipient().String())
	owner := newAvatarTest(t, n).owner
	avatar := map[string]any{"resourceType": "USER_AVATAR", "resourceId": owner.UserID}
	uploader{t, n, owner.Token}.mustUpload("a.png", "image/png", pixel, avatar)
	callExpecting(t, n.api().WithToken(owner.Token), "", "POST /api/instance/backups")
	awaitBackups(t, n.api().WithToken(owner.Token), protocol.BackupOK)
	if list := runCommand(t, "backup", "--data", n.data, "list", bucket); !strings.HasSuffix(list, "  encrypted\n") {
		t.Errorf("the list is %s", list)
	}
	archive := filepath.Join(t.TempDir(), "archive")
	for range 2 { // the second replaces an archive that it can't read
		runCommand(t, "backup", "--data", n.data, archive)
	}

	data := filepath.Join(t.TempDir(), "data")
	for _, source := range []string{bucket, archive} {
		expectCommandError(t, "the backup is encrypted", "restore", "--data", data, source)
		expectCommandError(t, "doesn't open this backup", "restore", "--data", data, "--identity", wrongFile, source)
	}
	if _, err := os.Stat(data); err == nil {
		t.Error("a restore without the key has created the data directory")
	}
	summary := runCommand(t, "restore", "--data", data, "--database-url", pgtest.URL(t), "--identity", keyFile, bucket)
	if !strings.Contains(summary, "files 1,") {
		t.Errorf("the restore prints %s", summary)
	}
	runCommand(t, "backup", "--data", n.data, "--backup-encrypt-to", "", archive)
	runCommand(t, "restore", "--data", t.TempDir(), "--database-url", pgtest.URL(t), archive)
}

// TestArchivesStayEncrypted runs rookery backup where only the database knows that the server encrypts its backups.
func TestArchivesStayEncrypted(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	key, keyFile := newBackupKey(t)
	database, archive := pgtest.URL(t), filepath.Join(t.TempDir(), "archive")
	n := startNode(t, "--database-url", database, "--backup-encrypt-to", key.Recipient().String())
	if _, err := n.api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	expect := func(situation string, wantsEncrypted bool, args ...string) {
		t.Helper()
		args = append([]string{"backup"}, args...)
		runCommand(t, append(args, archive)...)
		file, fileErr := os.ReadFile(archive)
		output, outputErr := exec.CommandContext(within(t), testenv.Server(t), append(args, "-")...).Output()
		if err := errors.Join(fileErr, outputErr); err != nil {
			t.Fatalf("%s: %v", situation, err)
		}
		for name, content := range map[string][]byte{"the file": file, "standard output": output} {
			if _, err := age.Decrypt(bytes.NewReader(content), key); (err == nil) != wantsEncrypted {
				t.Errorf("%s, %s is encrypted: %v, want %v", situation, name, err == nil, wantsEncrypted)
			}
		}
	}
	expect("without the data directory", true, "--data", t.TempDir(), "--database-url", database)

	data := t.TempDir()
	restored := []string{"--data", data, "--database-url", pgtest.URL(t)}
	runCommand(t, slices.Concat([]string{"restore", "--identity", keyFile}, restored, []string{archive})...)
	expect("after a restore", true, restored...)
	expect("with an empty value", false, append(restored, "--backup-encrypt-to", "")...)
	expect("with off", false, append(restored, "--backup-encrypt-to", "off")...)
	n = startNode(t, restored...)
	expect("after a start without the setting", true, "--data", data)
	n.crash()
	n = startNode(t, append(restored, "--backup-encrypt-to", "")...)
	if !n.hasLogged("no longer encrypted") {
		t.Error("the log doesn't warn that encryption has ended")
	}
	expect("after a start with an empty value", false, "--data", data)
}
