package servertest

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// avatarTest uploads and downloads avatars as the owner of a new server.
type avatarTest struct {
	t     *testing.T
	owner *load.Owner
}

func newAvatarTest(t *testing.T, n *node) avatarTest {
	t.Helper()
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	return avatarTest{t, owner}
}

func (a avatarTest) fields() map[string]any {
	return map[string]any{"resourceType": "USER_AVATAR", "resourceId": a.owner.UserID}
}

func (a avatarTest) upload(n *node) protocol.File {
	a.t.Helper()
	return uploader{a.t, n, a.owner.Token}.mustUpload("a.png", "image/png", pixel, a.fields())
}

func (a avatarTest) download(n *node, f protocol.File) error {
	return n.api().WithToken(a.owner.Token).Call(within(a.t), "GET", "/api/file/"+f.ID.String(), nil, nil)
}

// expectRefusing checks that a node without the shared storage is not ready, and neither stores nor denies a file.
func (a avatarTest) expectRefusing(n *node, f protocol.File) {
	a.t.Helper()
	if status := statusOf(a.t, n, "/readyz"); status != http.StatusServiceUnavailable {
		a.t.Errorf("/readyz without the shared storage: %d", status)
	}
	expectError(a.t, "download without the shared storage", "503", a.download(n, f))
	got := uploader{a.t, n, a.owner.Token}.try("a.png", "image/png", strings.NewReader(string(pixel)), a.fields())
	if got.status != http.StatusServiceUnavailable {
		a.t.Errorf("upload without the shared storage: %s", got)
	}
}

func (a avatarTest) expectServing(f protocol.File, nodes ...*node) {
	a.t.Helper()
	for _, n := range nodes {
		if status, err := statusOf(a.t, n, "/readyz"), a.download(n, f); status != http.StatusOK || err != nil {
			a.t.Errorf("%s: /readyz answers %d, the download %v", n.addr, status, err)
		}
	}
}

func stopNodes(t *testing.T, nodes ...*node) {
	t.Helper()
	for _, n := range nodes {
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
	}
}

// TestNodeWithoutSharedFiles forgets --files on a second node. Then the operator moves the files, and later loses them.
func TestNodeWithoutSharedFiles(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database, files := pgtest.URL(t), filepath.Join(t.TempDir(), "files")
	first := joinCluster(t, database, nil, "--files", files, "--node-name", "Holm")
	a := newAvatarTest(t, first)
	f := a.upload(first)
	second := joinCluster(t, database, []*node{first}, "--files", "", "--node-name", "Skerry")
	awaitMembers(t, second, 2)
	second.awaitReadiness(t, http.StatusServiceUnavailable)
	a.expectRefusing(second, f)
	a.expectServing(f, first)
	first.expectDoctorProblem(t, "doesn't share the directory or bucket for files with node Holm")
	first.refuse(1, "No other node can serve all files", "cluster", "drain", "--yes")

	stopNodes(t, second, first)
	moved := filepath.Join(t.TempDir(), "moved")
	if err := os.Rename(files, moved); err != nil {
		t.Fatal(err)
	}
	removeFile(t, filepath.Join(moved, "storage-id")) // as in a storage of an earlier release, or from a backup
	for _, n := range []*node{first, second} {
		n.args = append(n.args, "--files", moved)
		n.start()
	}
	awaitMembers(t, second, 2)
	a.expectServing(f, first, second)
	second.succeed("doctor")

	stopNodes(t, second, first)
	first.args = append(first.args, "--files", t.TempDir())
	first.start()
	first.awaitReadiness(t, http.StatusOK) // users can still chat
	first.expectDoctorProblem(t, "none of the newest files")
	expectCleanLogs(t, first, second)
}

// TestNodeWithAnotherBucket starts three nodes before there is any file. The third has another place in the bucket.
func TestNodeWithAnotherBucket(t *testing.T) {
	testenv.Part(t, "server")
	bucket, _ := s3test.Start(t)
	database := pgtest.URL(t)
	first := joinCluster(t, database, nil, "--blob-url", bucket)
	second := joinCluster(t, database, []*node{first}, "--blob-url", bucket, "--files", t.TempDir())
	third := joinCluster(t, database, []*node{first}, "--blob-url", bucket+"&prefix=other/")
	awaitMembers(t, third, 3)
	third.awaitReadiness(t, http.StatusServiceUnavailable)
	a := newAvatarTest(t, first)
	f := a.upload(second)
	a.expectRefusing(third, f)
	a.expectServing(f, first, second)
}

// TestDrainNodeWithDatabase follows the manual's example for one machine, and drains the node that runs Postgres.
func TestDrainNodeWithDatabase(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	gossip := freeAddr(t)
	first := startNode(t, "--cluster-listen", gossip, "--node-name", "Holm")
	first.gossip = gossip
	newAvatarTest(t, first)
	second := joinCluster(t, databaseURL(t, first), []*node{first}, "--node-name", "Skerry")
	awaitMembers(t, first, 2)
	awaitMembers(t, second, 2)
	if list := second.succeed("cluster"); !strings.Contains(list, "Skerry") || !strings.Contains(list, "Holm runs the database") {
		t.Errorf("rookery cluster prints:\n%s", list)
	}
	second.refuse(1, "no node has the name Islet", "cluster", "drain", "--yes", "--node-name", "Islet")
	out := second.succeed("cluster", "drain", "--yes", "--node-name", "Holm")
	if !strings.Contains(out, "Keep it running") || strings.Contains(out, "can stop it") {
		t.Errorf("drain prints: %s", out)
	}
	first.awaitReadiness(t, http.StatusServiceUnavailable)
	second.awaitReadiness(t, http.StatusOK)
}
