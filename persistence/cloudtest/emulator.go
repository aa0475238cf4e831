package cloudtest

import (
	"bytes"
	"context"
	"encoding/base64"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const bucket = "rookery"

// Run runs a subtest for each emulator, with the URL of an empty bucket.
func Run(t *testing.T, test func(t *testing.T, url string)) {
	t.Helper()
	t.Run("azure", func(t *testing.T) { test(t, startAzure(t)) })
	t.Run("google", func(t *testing.T) { test(t, startGoogle(t)) })
}

func startAzure(t *testing.T) (url string) {
	t.Helper()
	const account = "test"
	key := base64.StdEncoding.EncodeToString([]byte("secret"))
	script := testenv.File(t, "persistence/testdata/azurite/node_modules/.bin/azurite-blob")
	addr, host, port := freeAddr(t)
	t.Setenv("AZURITE_ACCOUNTS", account+":"+key)
	start(t, addr, testenv.Program(t, "node"), script, "--blobHost", host, "--blobPort", port,
		"--disableTelemetry", "--inMemoryPersistence", "--silent", "--skipApiVersionCheck") // the SDK is newer than Azurite
	credential, err := azblob.NewSharedKeyCredential(account, key)
	check(t, err)
	client, err := azblob.NewClientWithSharedKeyCredential("http://"+addr+"/"+account, credential, nil)
	check(t, err)
	_, err = client.CreateContainer(t.Context(), bucket, nil)
	check(t, err)
	t.Setenv("AZURE_STORAGE_ACCOUNT", account)
	t.Setenv("AZURE_STORAGE_KEY", key)
	return "azblob://" + bucket + "?protocol=http&domain=" + addr
}

func startGoogle(t *testing.T) (url string) {
	t.Helper()
	data := t.TempDir()
	check(t, os.Mkdir(filepath.Join(data, bucket), 0o700))
	addr, host, port := freeAddr(t)
	// Without this, Google's libraries could ask the metadata server of the machine that runs the tests.
	metadata := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("a library asked the metadata server for %s", r.URL)
		http.NotFound(w, r)
	}))
	t.Cleanup(metadata.Close)
	t.Setenv("GCE_METADATA_HOST", metadata.Listener.Addr().String())
	t.Setenv("STORAGE_EMULATOR_HOST", addr)
	start(t, addr, testenv.File(t, "bin/fake-gcs-server"), "-scheme", "http", "-host", host, "-port", port,
		"-public-host", addr, "-external-url", "http://"+addr, "-backend", "memory", "-data", data, "-log-level", "error")
	return "gs://" + bucket
}

func freeAddr(t *testing.T) (addr, host, port string) {
	t.Helper()
	addr, err := freeport.Addr()
	check(t, err)
	host, port, err = net.SplitHostPort(addr)
	check(t, err)
	return addr, host, port
}

// start runs a program until the test ends, and waits until it listens on addr.
func start(t *testing.T, addr, program string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(context.WithoutCancel(t.Context()), program, args...)
	var log bytes.Buffer
	cmd.Dir, cmd.Stdout, cmd.Stderr = t.TempDir(), &log, &log
	check(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			t.Log(log.String())
		}
	})
	check(t, freeport.AwaitListener(addr))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
