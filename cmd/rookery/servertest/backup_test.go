package servertest

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestBackupUnderLoad backs up a server while clients send messages, upload files and delete them, and restores the
// archive elsewhere. Everything that was acknowledged before the backup is there, all files are there, and the logins
// are valid. The same works when the server is stopped.
func TestBackupUnderLoad(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t)
	w := newWorkload(t, n, 3)
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	browser := n.api()
	browser.HTTP = &http.Client{Jar: jar}
	if _, err := browser.Login(within(t), "owner"); err != nil { // the jar has the refresh token now
		t.Fatal(err)
	}
	u := uploader{t, n, w.owner.Token}
	fields := map[string]any{"resourceType": "USER_AVATAR", "resourceId": w.owner.UserID}
	kept := u.mustUpload("kept.png", "image/png", pixel, fields)
	w.run(4, n)
	stopUploads := uploadAndDelete(t, u, fields)
	w.awaitProgress(200)

	w.mu.Lock()
	acked := maps.Clone(w.acked)
	w.mu.Unlock()
	archive := filepath.Join(t.TempDir(), "archive.tar.zst")
	runCommand(t, "backup", "--data", n.data, archive)
	w.awaitProgress(50) // the server still works
	w.stopClients()
	stopUploads()
	if info, err := os.Stat(archive); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the archive has %v, %v, want mode 0600", info, err)
	}

	data := filepath.Join(t.TempDir(), "data")
	runCommand(t, "restore", "--data", data, archive)
	restored := startNode(t, "--data", data)
	restored.data = data
	browser.Base = restored.url()
	var login struct{ AccessToken string }
	if err := browser.Call(within(t), "POST", "/api/auth/refresh", map[string]any{}, &login); err != nil || login.AccessToken == "" {
		t.Errorf("log in with the refresh token of the old server: %v", err)
	}
	expectMessages(t, restored, w, acked)
	w.verifySequence(within(t), databaseURL(t, restored))
	expectFiles(t, restored)
	if res := fetch(t, "GET", restored.url()+"/api/file/"+kept.ID.String(), w.owner.Token); res.StatusCode != http.StatusOK || res.body != string(pixel) {
		t.Errorf("a file from before the backup: %d %.100s", res.StatusCode, res.body)
	}
	if err := restored.stop(); err != nil {
		t.Error(err)
	}
	expectCleanLogs(t, n, restored)
	runCommand(t, "backup", "--data", data, archive)
	runCommand(t, "backup", "--data", data, "verify", archive)
}

// expectCommandError runs a command of the program, which must fail and print want.
func expectCommandError(t *testing.T, want string, args ...string) {
	t.Helper()
	out, err := exec.CommandContext(within(t), testenv.Server(t), args...).CombinedOutput()
	if err == nil || !strings.Contains(string(out), want) {
		t.Errorf("rookery %s: got %v %s, want an error with %q", strings.Join(args, " "), err, out, want)
	}
}

// releasedArchive was written by release 1fa4d355. It has 15 files, and its owner has the password load.Password.
const releasedArchive = "../../../persistence/backup/testdata/1fa4d355.tar.zst"

// TestBackupOnNewMachine restores a released archive into the database of a server that has started without a setup. Then
// it backs that database up with the wrong storage. All commands go through a PgBouncer that knows no other database.
func TestBackupOnNewMachine(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	empty := pgtest.Empty(t)
	direct := empty.Pool().Config()
	database := bouncertest.NewForDatabase(t, direct.ConnString(), direct.ConnConfig.Database).URL()
	n := startNode(t, "--database-url", database)
	with := func(args ...string) []string {
		return append([]string{args[0], "--yes", "--data", n.data, "--database-url", database}, args[1:]...)
	}
	folder := t.TempDir()
	archive := filepath.Join(folder, "nightly.tar.zst")
	good, err := os.ReadFile(releasedArchive)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(archive, good, 0o600); err != nil {
		t.Fatal(err)
	}
	expectCommandError(t, "another server's archive", with("backup", archive)...)
	await(t, "the server leads the job queue", func() (leads bool) {
		return empty.Pool().QueryRow(within(t), `SELECT count(*) > 0 FROM river.river_leader`).Scan(&leads) == nil && leads
	})
	expectCommandError(t, "stop it first", with("restore", archive)...)
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	runCommand(t, with("restore", archive)...)

	n.start()
	await(t, "the restored server is ready", func() bool { return getStatus(within(t), t, n.url()+"/readyz") == http.StatusOK })
	token, err := n.api().Login(within(t), "owner")
	if err != nil {
		t.Fatal(err)
	}
	expectOwnership(t, n, token, protocol.OwnershipOwn)
	const channel, video = "01a2b1a1-c929-7000-80ca-f619770191e0", "1df510ae-ef50-42be-a7cc-7bb0b8ef7c58"
	api := n.api().WithToken(token)
	if err := api.Call(within(t), "POST", "/api/messages", load.MessageBody(channel, "after the restore"), nil); err != nil {
		t.Error(err)
	}
	if history, err := api.History(within(t), channel); err != nil || len(history) != 3 {
		t.Errorf("the channel has %v, %v, want two old messages and the new one", history, err)
	}
	if res := fetch(t, "GET", n.url()+"/api/file/"+video, token); res.StatusCode != http.StatusOK || len(res.body) != 2685 {
		t.Errorf("the video: status %d, %d bytes", res.StatusCode, len(res.body))
	}
	expectCommandError(t, "does not overwrite", with("restore", archive)...)
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	expectCleanLogs(t, n)

	if err := os.RemoveAll(filepath.Join(n.data, uploadsDir)); err != nil {
		t.Fatal(err)
	}
	expectCommandError(t, "if the files are lost, add --allow-missing ", with("backup", archive)...)
	if kept, err := os.ReadFile(archive); err != nil || !bytes.Equal(kept, good) || len(filesUnder(folder)) != 1 {
		t.Errorf("failed backups have changed the good archive, or left files: %v, %v", err, filesUnder(folder))
	}
	runCommand(t, with("backup", "--allow-missing", "15", archive)...)
	expectCommandError(t, "is not a full backup", with("backup", "verify", archive)...)
	if out := runCommand(t, with("backup", "verify", "--allow-missing", "15", archive)...); !strings.Contains(out, "but lacks files") {
		t.Errorf("verify of an archive without files: %s", out)
	}
}

func TestBackupKeepsArchiveOfAnotherServer(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n, archive := startNode(t, "--database-url", pgtest.URL(t)), filepath.Join(t.TempDir(), "archive")
	runCommand(t, "backup", "--data", n.data, archive)
	newAvatarTest(t, n)
	runCommand(t, "backup", "--data", n.data, archive) // the first one has no users
	if out, err := exec.Command("cp", releasedArchive, archive).CombinedOutput(); err != nil {
		t.Fatalf("%v %s", err, out)
	}
	for range 2 {
		expectCommandError(t, "is another server's archive", "backup", "--data", n.data, archive)
	}
	runCommand(t, "backup", "--data", n.data, "--replace", archive)
	runCommand(t, "backup", "--data", n.data, archive)
}

// uploadAndDelete uploads and deletes files until stop is called.
func uploadAndDelete(t *testing.T, u uploader, fields map[string]any) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	var done sync.WaitGroup
	done.Go(func() {
		for ctx.Err() == nil {
			var f struct{ ID string }
			a := u.try("a.png", "image/png", strings.NewReader(string(pixel)), fields)
			if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != http.StatusCreated {
				t.Errorf("upload: %s", a)
				return
			}
			if err := u.node.api().WithToken(u.token).Call(context.WithoutCancel(ctx), "DELETE", "/api/file-upload/"+f.ID, nil, nil); err != nil {
				t.Error(err)
				return
			}
		}
	})
	return func() {
		cancel()
		done.Wait()
	}
}

// expectMessages checks that a server has all given messages. Their values are channels.
func expectMessages(t *testing.T, n *node, w *workload, messages map[string]string) {
	t.Helper()
	missing := maps.Clone(messages)
	for _, channel := range w.channels {
		history, err := n.api().WithToken(w.owner.Token).History(within(t), channel)
		if err != nil {
			t.Fatalf("read messages with the access token of the old server: %v", err)
		}
		maps.DeleteFunc(missing, func(id, _ string) bool { return containsMessage(history, id) })
	}
	if len(missing) > 0 {
		t.Errorf("%d of %d messages are missing", len(missing), len(messages))
	}
}

func containsMessage(history []load.Message, id string) bool {
	for _, m := range history {
		if m.ID == id {
			return true
		}
	}
	return false
}

// expectFiles checks that the storage of a server has the bytes of all files in its database.
func expectFiles(t *testing.T, n *node) {
	t.Helper()
	db := connectDatabase(t, databaseURL(t, n))
	rows, err := db.Query(within(t), `SELECT storage_path, size FROM file WHERE deleted_at IS NULL`)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	for rows.Next() {
		var path string
		var size int64
		if err := rows.Scan(&path, &size); err != nil {
			t.Fatal(err)
		}
		if info, err := os.Stat(filepath.Join(n.data, uploadsDir, path)); err != nil || info.Size() != size {
			t.Errorf("file %s of %d bytes: %v", path, size, err)
		}
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
}

// TestWrongOwner: a server that cannot use restored data says which command repairs them.
func TestWrongOwner(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	testenv.Root(t) // to give files to another user
	const nobody = 65534
	data := filepath.Join(t.TempDir(), "data")
	for _, parent := range []string{filepath.Dir(data), filepath.Dir(filepath.Dir(data))} { // the server runs as another user
		if err := os.Chmod(parent, 0o711); err != nil {
			t.Fatal(err)
		}
	}
	for _, dir := range []string{data, filepath.Join(data, "postgres")} {
		if err := os.Mkdir(dir, 0o711); err != nil {
			t.Fatal(err)
		}
	}
	program := filepath.Join(filepath.Dir(data), "rookery") // nobody may not be able to reach the original
	if out, err := exec.Command("cp", testenv.Server(t), program).CombinedOutput(); err != nil {
		t.Fatalf("%v %s", err, out)
	}
	for _, dir := range []string{data, filepath.Join(data, "postgres")} {
		cmd := exec.CommandContext(within(t), program, "serve", "--listen", "127.0.0.1:0", "--data", data)
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
		out, err := cmd.CombinedOutput()
		want := dir + " belongs to user root, but this server runs as nobody: run chown -R nobody " + data
		if err == nil || !strings.Contains(string(out), want) {
			t.Errorf("got %v %s, want %q", err, out, want)
		}
		if err := os.Chown(dir, nobody, nobody); err != nil {
			t.Fatal(err)
		}
	}
	// Root must not take the database from the stopped server.
	archive := filepath.Join(t.TempDir(), "archive")
	out, err := exec.CommandContext(within(t), testenv.Server(t), "backup", "--data", data, archive).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "run this command as that user (sudo -u nobody)") {
		t.Errorf("a backup by root: %v %s", err, out)
	}
}

func TestBackupHelpMakesNoArchive(t *testing.T) {
	t.Parallel()
	help := exec.CommandContext(within(t), testenv.Server(t), "backup", "help")
	help.Dir = t.TempDir()
	out, err := help.CombinedOutput()
	if left, _ := os.ReadDir(help.Dir); err != nil || !strings.Contains(string(out), "--allow-missing") || len(left) > 0 {
		t.Errorf("got %v, and the files %v:\n%s", err, left, out)
	}
}
