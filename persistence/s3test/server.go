package s3test

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	_ "gocloud.dev/blob/s3blob" // lets package blob open the bucket

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// Start starts a server with one bucket. It returns the URL of the bucket and the directory in which the server stores
// its objects as files. It sets the environment variables with the access key.
func Start(t *testing.T) (url, dir string) {
	t.Helper()
	program := testenv.File(t, "bin/versitygw")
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
