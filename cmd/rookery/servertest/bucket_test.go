package servertest

import (
	"crypto/rand"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/cloudtest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

func TestAdviceForBucket(t *testing.T) {
	testenv.Part(t, "server")
	bucket, _ := s3test.Start(t)
	_, store, _ := strings.Cut(bucket, "endpoint=")
	const options = "?region=us-east-1&endpoint=http://store.test"
	for url, advice := range map[string]string{
		"s3://rookery" + options:                          "add use_path_style=true",
		"s3://missing" + options + "&use_path_style=true": "directory or bucket exists",
	} {
		// As a proxy, the store gets the requests for any host, and no name is looked up.
		n := startNode(t, "--database-url", pgtest.URL(t), "--blob-url", url, variablePrefix+"HTTP_PROXY="+store)
		await(t, "the log says: "+advice, func() bool { return n.hasLogged(advice) })
		if _, err := n.api().Setup(within(t)); err != nil { // doctor asks the nodes as an owner
			t.Fatal(err)
		}
		n.args = slices.DeleteFunc(n.args, func(arg string) bool { return strings.HasPrefix(arg, variablePrefix) }) // doctor gets them too
		n.expectDoctorProblem(t, advice)
		if n.hasLogged(blob.PathStyleHint) == strings.Contains(url, "use_path_style") {
			t.Errorf("the log for %s has the wrong hint:\n%s", url, n.tail())
		}
	}
}

// TestCloudBuckets keeps files and backups in a bucket, and restores a scheduled backup and an archive into empty folders of it.
func TestCloudBuckets(t *testing.T) {
	testenv.Part(t, "long")
	cloudtest.Run(t, func(t *testing.T, url string) {
		bucket, options, _ := strings.Cut(url, "?")
		backups := bucket + "/backups?" + options
		folder := func(name string) string { return bucket + "?prefix=" + name + "/&" + options }
		n := startNode(t, "--blob-url", folder("original"), "--backup-to", backups)
		avatars := newAvatarTest(t, n)
		token := avatars.owner.Token
		content := make([]byte, 12<<20) // several parts
		_, _ = rand.Read(content[1024:])
		attachment := map[string]any{"resourceType": "MESSAGE_ATTACHMENT"}
		kept := uploader{t, n, token}.mustUpload("a.bin", "application/octet-stream", content, attachment)
		spans := []map[string]string{{"type": "PLAINTEXT", "text": "A file"}}
		message := map[string]any{"channelId": avatars.owner.General, "spans": spans, "attachments": []any{kept.ID}}
		if err := n.api().WithToken(token).Call(within(t), "POST", "/api/messages", message, nil); err != nil {
			t.Fatal(err)
		}
		deleted := avatars.upload(n)
		callExpecting(t, n.api().WithToken(token), "", "DELETE /api/file-upload/"+deleted.ID.String())
		expectContent := func() {
			t.Helper()
			file := n.url() + "/api/file/" + kept.ID.String()
			if res := fetch(t, "GET", file, token); res.body != string(content) {
				t.Errorf("download: status %d with %d bytes", res.StatusCode, len(res.body))
			}
			res := fetch(t, "GET", file, token, "Range: bytes=5242000-5243999")
			if res.StatusCode != http.StatusPartialContent || res.body != string(content[5242000:5244000]) {
				t.Errorf("range: status %d with %d bytes", res.StatusCode, len(res.body))
			}
			expectError(t, "download of a deleted file", "404", avatars.download(n, deleted))
			if left := n.storedFiles(); len(left) > 0 {
				t.Errorf("%q are on disk, want all files in the bucket", left)
			}
			expectCleanLogs(t, n)
		}
		expectContent()

		callExpecting(t, n.api().WithToken(token), "", "POST /api/instance/backups")
		awaitBackups(t, n.api().WithToken(token), protocol.BackupOK)
		archive := filepath.Join(t.TempDir(), "rookery.tar.zst")
		runCommand(t, "backup", "--data", n.data, archive)
		for name, source := range map[string]string{"scheduled": backups, "archive": archive} {
			stopNodes(t, n)
			if err := os.RemoveAll(n.data); err != nil {
				t.Fatal(err)
			}
			runCommand(t, "restore", "--data", n.data, "--blob-url", folder(name), source)
			n.args = append(n.args, "--blob-url", folder(name))
			n.start()
			token = keyTest{T: t}.logIn(n).AccessToken
			expectContent()
		}
	})
}
