package servertest

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestFullDisk fills the disk of the embedded Postgres. The health checks must report it, also while nobody sends
// anything, and senders must get an error that suggests a retry. The server must recover when there is space again, even
// if Postgres has crashed in between.
func TestFullDisk(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	ctx := within(t)
	disk := mountDisk(t, "200m")
	n := startNode(t, "--data", disk)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	sender := n.api().WithToken(owner.Token)
	stored := 0
	isUnknown := map[string]bool{} // by text: nobody knows whether Postgres has stored a message whose request timed out
	send := func(text string) error {
		err := sender.Call(ctx, "POST", "/api/messages", load.MessageBody(owner.General, text), nil)
		if err == nil {
			stored++
		}
		isUnknown[text] = failedWith(err, http.StatusServiceUnavailable, "DEADLINE_EXCEEDED")
		return err
	}
	sendRandom := func() error {
		random := make([]byte, 5_000) // Postgres would compress repeated letters so much that all messages could fit
		_, _ = rand.Read(random)
		return send(hex.EncodeToString(random))
	}
	if err := send("before"); err != nil {
		t.Fatal(err)
	}

	filler := filepath.Join(disk, "filler")
	fillDisk(t, filler)
	for _, path := range []string{"/readyz", "/api/health"} {
		await(t, path+" reports the full disk", func() bool { return statusOf(t, n, path) == http.StatusServiceUnavailable })
	}
	for !expectRetryable(t, sendRandom()) { // a few more messages may fit into the files of the tables
		if stored > 50 {
			t.Fatal("the server accepted 500 kB of messages with a full disk")
		}
	}

	crashPostgres(t, disk) // it cannot start again without space
	for range 2 {
		if !expectRetryable(t, send("after the crash")) {
			t.Error("the server acknowledged a message without a database")
		}
	}

	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	await(t, "the server accepts messages again", func() bool { return sendRandom() == nil })
	for _, path := range []string{"/readyz", "/api/health"} {
		await(t, path+" reports that the server can store", func() bool { return statusOf(t, n, path) == http.StatusOK })
	}
	history, err := sender.History(ctx, owner.General)
	// Nobody knows whether Postgres stored the message whose connection broke in the crash. The server stores it again.
	history = slices.DeleteFunc(history, func(m load.Message) bool { return m.Text() == "after the crash" || isUnknown[m.Text()] })
	if err != nil || len(history) != stored+1 { // with the welcome of the setup
		t.Errorf("history of %d messages, want %d: %v", len(history), stored+1, err)
	}
}

// TestUploadsLeaveReserve uploads until the server refuses. Chat and deleting must go on, and everyone must learn why.
func TestUploadsLeaveReserve(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const total, reserve = 240 << 20, 60 << 20
	data := mountDisk(t, strconv.Itoa(total))
	n := startNode(t, "--data", data)
	n.data = data
	owner := newAvatarTest(t, n).owner
	api, u := n.api().WithToken(owner.Token), uploader{t, n, owner.Token}
	fields := map[string]any{"resourceType": "MESSAGE_ATTACHMENT"}
	large := u.mustUpload("a.bin", "application/octet-stream", make([]byte, 60<<20), fields)
	for _, size := range []int64{30 << 20, 1 << 20} {
		got := u.try("a.bin", "application/octet-stream", bytes.NewReader(make([]byte, size)), fields)
		for got.status == http.StatusCreated {
			got = u.try("a.bin", "application/octet-stream", bytes.NewReader(make([]byte, size)), fields)
		}
		if got.status != http.StatusServiceUnavailable || !strings.Contains(got.body, "DISK_FULL") || strings.Contains(got.body, data) {
			t.Fatalf("an upload without space: %s", got)
		}
	}
	var storage protocol.InstanceStorage
	err := api.Call(within(t), "GET", "/api/storage/instance", nil, &storage)
	if shown := storage.Server; err != nil || shown.DiskTotalBytes != total || shown.DiskFreeBytes < reserve/2 {
		t.Errorf("the owner sees %+v, %v", shown, err)
	}
	if low := storageHealth(t, n, owner.Token).LowDisks; len(low) != 1 || low[0].ReserveBytes != reserve {
		t.Errorf("the owner's warnings are %+v", low)
	}
	await(t, "the log warns", func() bool { return strings.Contains(n.tail(), "disk space is low") })
	n.expectDoctorProblem(t, "uploads stop at 60 MB")
	expectCommandError(t, "not enough disk space in "+data, "backup", "--data", data, "verify", releasedArchive)
	for range 100 {
		if err := api.Call(within(t), "POST", "/api/messages", load.MessageBody(owner.General, "hello"), nil); err != nil {
			t.Fatal(err)
		}
	}
	if err := api.Call(within(t), "DELETE", "/api/file-upload/"+large.ID.String(), nil, nil); err != nil {
		t.Fatal(err)
	}
	await(t, "the space is freed", func() bool { return strings.Contains(n.tail(), "removed deleted files") })
	u.mustUpload("a.bin", "application/octet-stream", make([]byte, 1<<20), fields)
	expectCleanLogs(t, n)

	small := mountDisk(t, "100k")
	expectCommandError(t, "not enough disk space in "+small, "backup", "--data", data, filepath.Join(small, "archive"))
	stopNodes(t, n)
	fillDisk(t, filepath.Join(data, "filler"))
	expectCommandError(t, "MB are free in "+data, "serve", "--data", data, "--listen", freeAddr(t))
}

func TestOwnerGetsEmailAboutLowDisk(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	files := mountDisk(t, "40m")
	s := newEmailStage(t, "--files", filepath.Join(files, "files"))
	owner, member := s.newUser(t, "keeper"), s.newUser(t, "member")
	for _, u := range []*emailUser{owner, member} {
		u.confirm("", u.confirmationToken(u.address))
	}
	owner.expectRows(1, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`)
	fillDisk(t, filepath.Join(files, "filler"))
	if text := owner.receive(owner.address, "Disk space is low").Text; !strings.Contains(text, " MB of disk space left") {
		t.Errorf("the email doesn't name the free space: %s", text)
	}
	member.expectRows(0, `SELECT FROM outgoing_email WHERE user_id = $1 AND kind = 'LOW_DISK'`)
}

func TestFullBackupDisk(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	to, database := mountDisk(t, "8m"), pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--backup-to", to)
	owner, db := n.api().WithToken(newAvatarTest(t, n).owner.Token), connectDatabase(t, database)
	for i, want := range []int{1, 2, 3, 4, 3, 2, 2} {
		health := protocol.BackupOK
		if i >= 4 {
			health = protocol.BackupFailed
			fillDisk(t, filepath.Join(to, "filler"))
		}
		callExpecting(t, owner, "", "POST /api/instance/backups")
		const awaitAsScheduled = `SELECT pg_advisory_xact_lock(x'6261636b'::integer, 1); UPDATE backup_run SET kind = 'SCHEDULED'`
		if _, err := db.Exec(within(t), awaitAsScheduled); err != nil {
			t.Fatal(err)
		}
		if status := awaitBackups(t, owner, health); len(status.Stored) != want {
			t.Fatalf("attempt %d has left %d backups, want %d: %+v", i, len(status.Stored), want, status.LastAttempt)
		}
	}
}

// expectRetryable reports whether a request failed. It fails the test if the error does not say that the client may retry.
func expectRetryable(t *testing.T, err error) (failed bool) {
	t.Helper()
	if err == nil {
		return false
	}
	var status *load.StatusError
	if !errors.As(err, &status) || status.Status != http.StatusServiceUnavailable {
		t.Errorf("got %v, want status 503", err)
	}
	return true
}

// mountDisk mounts a small file system in memory.
func mountDisk(t *testing.T, size string) string {
	t.Helper()
	dir := t.TempDir()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "mode=0711,size="+size); err != nil {
		testenv.Missing(t, "the right to mount a file system, which root has: "+err.Error())
	}
	t.Cleanup(func() {
		if err := syscall.Unmount(dir, syscall.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	return dir
}

// fillDisk writes to a file until there is no space.
func fillDisk(t *testing.T, name string) {
	t.Helper()
	f, err := os.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	for block := make([]byte, 4096); err == nil; {
		_, err = f.Write(block)
	}
	if !errors.Is(err, syscall.ENOSPC) {
		t.Fatal(err)
	}
}

// crashPostgres kills the embedded Postgres and waits for its end.
func crashPostgres(t *testing.T, data string) {
	t.Helper()
	file, err := os.ReadFile(filepath.Join(data, "postgres/pgdata/postmaster.pid"))
	if err != nil {
		t.Fatal(err)
	}
	first, _, _ := bytes.Cut(file, []byte("\n"))
	pid, err := strconv.Atoi(string(first))
	if err != nil {
		t.Fatal(err)
	}
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	await(t, "Postgres ends", func() bool { return exec.Command("kill", "-0", string(first)).Run() != nil })
}
