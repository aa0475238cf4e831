package s3test

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	_ "gocloud.dev/blob/s3blob" // lets package blob open the bucket

	"github.com/rookery-chat/rookery/persistence/freeport"
)

// Start starts a server with one bucket. It returns the URL of the bucket and the directory in which the server stores
// its objects as files. It sets the environment variables with the access key. If the program is not installed, it
// skips the test.
func Start(t *testing.T) (url, dir string) {
	t.Helper()
	program := os.Getenv("ROOKERY_TEST_VERSITYGW")
	if program == "" {
		program = filepath.Join(moduleRoot(t), "bin", "versitygw")
	}
	if _, err := os.Stat(program); err != nil {
		t.Skip("no S3 server: `make test-tools` builds one")
	}
	data := t.TempDir()
	dir = filepath.Join(data, "rookery") // each directory in data is a bucket
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	addr, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(context.WithoutCancel(t.Context()), program, "--port", addr, "--access", "key",
		"--secret", "secret", "--region", "us-east-1", "posix", data) // posix: store objects as files in data
	var log bytes.Buffer
	cmd.Stdout, cmd.Stderr = &log, &log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			t.Log(log.String())
		}
	})
	if err := freeport.AwaitListener(addr); err != nil {
		t.Fatalf("the S3 server does not listen: %v", err)
	}
	t.Setenv("AWS_ACCESS_KEY_ID", "key")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	return "s3://rookery?region=us-east-1&use_path_style=true&endpoint=http://" + addr, dir
}

// moduleRoot returns the directory of the Go module that the test belongs to.
func moduleRoot(t *testing.T) string {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			t.Fatal("the test does not run inside a module")
		}
		dir = parent
	}
}
