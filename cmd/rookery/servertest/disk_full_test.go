package servertest

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
)

// TestFullDisk fills the disk of the embedded Postgres. The health checks must report it, also while nobody sends
// anything, and senders must get an error that suggests a retry. The server must recover when there is space again, even
// if Postgres has crashed in between.
func TestFullDisk(t *testing.T) {
	t.Parallel()
	ctx := within(t)
	disk := mountDisk(t, "200m")
	n := startNode(t, "--data", disk)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	sender := n.api().WithToken(owner.Token)
	send := func(text string) error {
		return sender.Call(ctx, "POST", "/api/messages", load.MessageBody(owner.General, text), nil)
	}
	if err := send("before"); err != nil {
		t.Fatal(err)
	}

	filler := filepath.Join(disk, "filler")
	fillDisk(t, filler)
	for _, path := range []string{"/readyz", "/api/health"} {
		await(t, path+" reports the full disk", func() bool { return statusOf(t, n, path) == http.StatusServiceUnavailable })
	}
	const attempts = 50
	stored := 0
	for range attempts { // a few more messages may fit into the files of the tables
		random := make([]byte, 5_000) // Postgres would compress repeated letters so much that all messages could fit
		_, _ = rand.Read(random)
		if !expectRetryable(t, send(hex.EncodeToString(random))) {
			stored++
		}
	}
	if stored == attempts {
		t.Error("the server accepted 500 kB of messages with a full disk")
	}

	crashPostgres(t, disk) // it cannot start again without space
	for range 3 {
		if !expectRetryable(t, send("after the crash")) {
			t.Error("the server acknowledged a message without a database")
		}
	}

	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	await(t, "the server accepts messages again", func() bool { return send("back") == nil })
	for _, path := range []string{"/readyz", "/api/health"} {
		await(t, path+" reports that the server can store", func() bool { return statusOf(t, n, path) == http.StatusOK })
	}
	history, err := sender.History(ctx, owner.General)
	// Nobody knows whether Postgres stored the message whose connection broke in the crash. The server stores it again.
	history = slices.DeleteFunc(history, func(m load.Message) bool { return m.Text() == "after the crash" })
	if err != nil || len(history) != stored+3 { // with "before", "back" and the welcome of the setup
		t.Errorf("history of %d messages, want %d: %v", len(history), stored+3, err)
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

// mountDisk mounts a small file system in memory, and skips the test where the user may not mount.
func mountDisk(t *testing.T, size string) string {
	t.Helper()
	dir := t.TempDir()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "mode=0711,size="+size); err != nil {
		t.Skipf("this test needs the right to mount a file system, as root has it: %v", err)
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

// statusOf returns the status of a GET request without a login.
func statusOf(t *testing.T, n *node, path string) int {
	t.Helper()
	req, err := http.NewRequestWithContext(context.Background(), "GET", n.url()+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	return res.StatusCode
}
