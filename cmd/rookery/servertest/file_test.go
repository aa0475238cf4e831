package servertest

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// TestFileUploads uploads valid and invalid files to a node that stores them on disk.
func TestFileUploads(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	testUploads(t, newStage(t, url, n), n, n.storedFiles)
}

// uploadTest uploads files as a member of a community. files returns the paths of all stored files.
type uploadTest struct {
	stage              *stage
	scene              *scene
	node               *node
	uploader           uploader
	files              func() []string
	avatar, attachment map[string]any // form fields
}

// testUploads runs all upload tests against a node, whatever storage it uses.
func testUploads(t *testing.T, stage *stage, n *node, files func() []string) {
	t.Helper()
	scene := stage.newScene(t, personaOf('m'))
	u := &uploadTest{
		stage: stage, scene: scene, node: n, uploader: uploader{t, n, scene.token}, files: files,
		avatar:     map[string]any{"resourceType": "USER_AVATAR", "resourceId": scene.vars["me"]},
		attachment: map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": scene.vars["own"]},
	}
	u.testInvalidFiles(t)
	u.testInvalidForms(t)
	u.testLimits(t)
	u.testStoredFields(t)
	u.testMemos(t)
	u.testDeletion(t)
	u.testSounds(t)
	expectCleanLogs(t, n)
}

func (u *uploadTest) testInvalidFiles(t *testing.T) {
	t.Helper()
	const notAnImage = "Invalid file type. Images only (JPEG, PNG, GIF, WebP), max 10MB"
	for _, tt := range []struct {
		name, file, mime string
		content          io.Reader
		fields           map[string]any
		status           int
		text             string
	}{
		{"HTML as a picture", "a.html", "image/png", strings.NewReader("<html><script>alert(1)</script>"), u.avatar, 422, notAnImage},
		{"truncated picture", "a.png", "image/png", bytes.NewReader(pixel[:16]), u.avatar, 422, notAnImage},
		{"picture with too many pixels", "a.png", "image/png", bytes.NewReader(pngHeader(60_000, 60_000)), u.avatar, 422,
			"Image too large (60000 x 60000 pixels). Maximum allowed is 96 megapixels"},
		{"too large for its MIME type", "a.png", "image/png", paddedTo(pixel, 26*mib), u.attachment, 422,
			"File too large (26.00MB). Maximum allowed size for image/png is 25.00MB"},
		{"unsupported MIME type", "a.woff", "font/woff", strings.NewReader("wOFF"), u.avatar, 422,
			"Validation failed (current file type is font/woff, expected type is /^(image|video|audio|application|text)/)"},
		{"no resource type", "a.png", "image/png", bytes.NewReader(pixel), nil, 400,
			"resourceType must be one of the following values: USER_AVATAR, USER_BANNER, COMMUNITY_BANNER, COMMUNITY_AVATAR, MESSAGE_ATTACHMENT, CUSTOM_EMOJI, REPLAY_CLIP, GROUP_AVATAR"},
		{"unknown resource type", "a.png", "image/png", bytes.NewReader(pixel), map[string]any{"resourceType": "X"}, 400, "resourceType must be one of"},
		{"malformed id", "a.png", "image/png", bytes.NewReader(pixel), map[string]any{"resourceType": "USER_AVATAR", "resourceId": "x"}, 400, "resourceId must be a UUID"},
		{"id with NUL", "a.png", "image/png", bytes.NewReader(pixel), map[string]any{"resourceType": "USER_AVATAR", "resourceId": "\x00"}, 400, "NUL"},
		{"too large for the resource type", "a.png", "image/png", paddedTo(pixel, 11*mib), u.avatar, 422,
			"File too large (11.00MB). Maximum allowed size is 10.00MB for USER_AVATAR"},
		{"PDF as an avatar", "a.pdf", "application/pdf", strings.NewReader("%PDF-1.7"), u.avatar, 422, notAnImage},
		{"clip", "a.mp4", "video/mp4", bytes.NewReader(mp4), map[string]any{"resourceType": "REPLAY_CLIP"}, 422, "Invalid resource type: REPLAY_CLIP"},
		{"unknown message", "a.png", "image/png", bytes.NewReader(pixel),
			map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": newID().String()}, 403, "Forbidden resource"},
	} {
		u.expectRefusal(t, tt.name, tt.status, tt.text, func() answer { return u.uploader.try(tt.file, tt.mime, tt.content, tt.fields) })
	}
}

func (u *uploadTest) testInvalidForms(t *testing.T) {
	t.Helper()
	const contentType = "multipart/form-data; boundary=b"
	form := func(parts ...string) string {
		return "--b\r\n" + strings.Join(parts, "\r\n--b\r\n") + "\r\n--b--\r\n"
	}
	field := func(name, value string) string {
		return "Content-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value
	}
	file := func(name string) string {
		return "Content-Disposition: form-data; name=\"" + name + "\"; filename=\"a.png\"\r\nContent-Type: image/png\r\n\r\n" + string(pixel)
	}
	for _, tt := range []struct {
		name, body, contentType string
		status                  int
		text                    string
	}{
		{"JSON", `{"resourceType":"USER_AVATAR"}`, "application/json", 422, "File is required"},
		{"no file", form(field("resourceType", "USER_AVATAR")), contentType, 422, "File is required"},
		{"file in another field", form(file("other")), contentType, 400, "Unexpected field"},
		{"two files", form(file("file"), file("file")), contentType, 400, "Unexpected field"},
		{"long field", form(file("file"), field("resourceId", strings.Repeat("x", 5000))), contentType, 400, "Field value too long"},
		{"many parts", form(slices.Repeat([]string{field("a", "b")}, 20)...), contentType, 400, "Too many parts"},
		{"truncated form", "--b\r\n" + file("file"), contentType, 400, "request aborted"},
		{"long headers", form("X: " + strings.Repeat("x", 1<<20) + "\r\n\r\n"), contentType, 400, "not well-formed"},
		{"no boundary", "x", "multipart/form-data", 400, "not well-formed"},
	} {
		u.expectRefusal(t, tt.name, tt.status, tt.text, func() answer { return u.uploader.send(strings.NewReader(tt.body), tt.contentType) })
	}
}

// testLimits uploads files above the size limit of the instance and above the user's quota.
func (u *uploadTest) testLimits(t *testing.T) {
	t.Helper()
	u.stage.exec(t, `UPDATE instance_settings SET max_file_size_bytes = 1048576`)
	u.expectRefusal(t, "size limit of the instance", 413, "File exceeds maximum size of 1.0 MB", func() answer {
		return u.uploader.try("a.png", "image/png", paddedTo(pixel, 2*mib), u.avatar)
	})
	u.stage.exec(t, `UPDATE instance_settings SET max_file_size_bytes = 524288000`)
	u.stage.exec(t, `UPDATE app_user SET storage_quota_bytes = storage_used_bytes + 10 WHERE id = $1::uuid`, u.scene.vars["me"])
	u.expectRefusal(t, "quota", 413, "Upload would exceed storage quota. 10.0 B remaining", func() answer {
		return u.uploader.try("a.png", "image/png", bytes.NewReader(pixel), u.avatar)
	})
	u.stage.exec(t, `UPDATE app_user SET storage_quota_bytes = DEFAULT WHERE id = $1::uuid`, u.scene.vars["me"])
}

// testStoredFields uploads pictures and checks the filename, type, size and checksum that the server
// stores.
func (u *uploadTest) testStoredFields(t *testing.T) {
	t.Helper()
	checksum := sha256.Sum256(pixel)
	for _, tt := range []struct{ sentName, storedName, sentType string }{
		{"Übersicht – 日本.png", "Übersicht – 日本.png", "image/png"},
		{`..\\..\\evil.png`, "evil.png", "IMAGE/PNG; x=y"},
		{"../../etc/passwd", "passwd", "image/jpg"},
		{"ab\u202egnp.png", "abgnp.png", "image/png"},
		{strings.Repeat("ä", 300) + ".png", strings.Repeat("ä", 251) + ".png", "image/png"},
		{"unknown", "unknown", ""},
	} {
		before, _ := u.stage.storageUsed(t, u.scene.vars["me"])
		f := u.uploader.mustUpload(tt.sentName, tt.sentType, pixel, u.avatar)
		if f.Filename != tt.storedName || f.MimeType != "image/png" || f.FileType != "IMAGE" || f.Size != int64(len(pixel)) || f.Checksum != hex.EncodeToString(checksum[:]) {
			t.Errorf("upload %q: got %+v, want a PNG with the name %q", tt.sentName, f, tt.storedName)
		}
		if after, _ := u.stage.storageUsed(t, u.scene.vars["me"]); after != before+int64(len(pixel)) {
			t.Errorf("upload %q added %d bytes to the used storage, want %d", tt.sentName, after-before, len(pixel))
		}
	}
	if a := u.uploader.try("empty.txt", "text/plain", strings.NewReader(""), u.attachment); a.status != 201 {
		t.Errorf("upload of an empty file: got %s, want 201", a)
	}
}

func (u *uploadTest) testDeletion(t *testing.T) {
	t.Helper()
	f := u.uploader.mustUpload("a.png", "image/png", pixel, u.avatar)
	before, _ := u.stage.storageUsed(t, u.scene.vars["me"])
	res := fetch(t, "DELETE", u.node.url()+"/api/file-upload/"+f.ID.String(), u.scene.token)
	if after, _ := u.stage.storageUsed(t, u.scene.vars["me"]); res.StatusCode != http.StatusOK || after != before-int64(len(pixel)) {
		t.Errorf("deletion: got %d and %d bytes less, want 200 and %d", res.StatusCode, before-after, len(pixel))
	}
	for method, path := range map[string]string{"DELETE": "/api/file-upload/", "GET": "/api/file/"} {
		if res := fetch(t, method, u.node.url()+path+f.ID.String(), u.scene.token); res.StatusCode != http.StatusNotFound || !strings.Contains(res.body, "File not found") {
			t.Errorf("%s of a deleted file: got %d %s, want 404", method, res.StatusCode, res.body)
		}
	}
}

// expectRefusal checks the error of an upload, and that the upload leaves no file and uses no storage.
func (u *uploadTest) expectRefusal(t *testing.T, name string, status int, text string, upload func() answer) {
	t.Helper()
	pathsBefore := u.files()
	bytesBefore, filesBefore := u.stage.storageUsed(t, u.scene.vars["me"])
	a := upload()
	var body struct {
		Message    any
		Error      string
		StatusCode int
	}
	if err := json.Unmarshal([]byte(a.body), &body); err != nil || a.status != status || body.StatusCode != status || !strings.Contains(fmt.Sprint(body.Message), text) {
		t.Errorf("upload with %s: got %s, want %d %s", name, a, status, text)
	}
	wantError := http.StatusText(status)
	if status == http.StatusRequestEntityTooLarge {
		wantError = "Payload Too Large"
	}
	if body.Error != wantError {
		t.Errorf("upload with %s: got error %q, want %q", name, body.Error, wantError)
	}
	// Not a count: meanwhile the sweep may remove a file that was deleted earlier.
	if added := slices.DeleteFunc(u.files(), func(path string) bool { return slices.Contains(pathsBefore, path) }); len(added) > 0 {
		t.Errorf("refused upload with %s left files: %q", name, added)
	}
	if bytes, files := u.stage.storageUsed(t, u.scene.vars["me"]); bytes != bytesBefore || files != filesBefore {
		t.Errorf("refused upload with %s changed the storage from %d bytes in %d files to %d in %d", name, bytesBefore, filesBefore, bytes, files)
	}
}

// TestFilesInBucket runs the upload and download tests on a node that stores files in an S3 bucket.
func TestFilesInBucket(t *testing.T) {
	testenv.Part(t, "server")
	bucket, dir := s3test.Start(t)
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url, "--blob-url", bucket)
	stage := newStage(t, url, n)
	t.Run("uploads", func(t *testing.T) {
		testUploads(t, stage, n, func() []string {
			if left := n.storedFiles(); len(left) > 0 {
				t.Errorf("%q are on disk, want all files in the bucket", left)
			}
			return filesUnder(dir)
		})
	})
	t.Run("serving", func(t *testing.T) {
		testServing(t, stage, n, func(path string) { removeFile(t, filepath.Join(dir, path)) })
	})
}

// TestFileQuotaAtOnce uploads a hundred files at the same time while the quota has room for ten.
func TestFileQuotaAtOnce(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	nodes := stage.nodes
	scene := stage.newScene(t, personaOf('m'))
	stage.exec(t, `UPDATE app_user SET storage_quota_bytes = $2 WHERE id = $1::uuid`, scene.vars["me"], 10*len(pixel))
	var mu sync.Mutex
	statuses := map[int]int{}
	var uploads sync.WaitGroup
	for i := range 100 {
		uploads.Go(func() {
			a := uploader{t, nodes[i%2], scene.token}.try("a.png", "image/png", bytes.NewReader(pixel), map[string]any{"resourceType": "USER_AVATAR", "resourceId": scene.vars["me"]})
			mu.Lock()
			defer mu.Unlock()
			statuses[a.status]++
		})
	}
	uploads.Wait()
	used, files := stage.storageUsed(t, scene.vars["me"])
	if statuses[201] != 10 || statuses[413] != 90 || used != int64(10*len(pixel)) || files != 15 { // the scene has 5 empty files
		t.Errorf("uploads got statuses %v and use %d bytes in %d files, want 10 successes", statuses, used, files)
	}
}

// TestFileAborted breaks connections in the middle of an upload. The server must delete the
// incomplete file.
func TestFileAborted(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	stage := newStage(t, url, n)
	scene := stage.newScene(t, personaOf('m'))
	for range 3 {
		c, err := net.Dial("tcp", n.addr)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(c, "POST /api/file-upload HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: multipart/form-data; boundary=b\r\nContent-Length: 10000000\r\n\r\n"+
			"--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.bin\"\r\nContent-Type: application/octet-stream\r\n\r\n", scene.token)
		_, _ = c.Write(make([]byte, 1<<20))
		await(t, "the server stores a part of the file", func() bool { return len(n.storedFiles()) > 0 })
		_ = c.Close()
		await(t, "the server deletes the incomplete file", func() bool { return len(n.storedFiles()) == 0 })
	}
	if used, _ := stage.storageUsed(t, scene.vars["me"]); used != 0 {
		t.Errorf("aborted uploads use %d bytes of the quota, want none", used)
	}
}

// TestFileMemory uploads and downloads a large file. The server must not keep it in memory.
func TestFileMemory(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	size := int64(150 * mib)
	if testenv.IsSoak() {
		size = 500 * mib
	}
	url := pgtest.URL(t)
	n := startNode(t, defaultGOGC, "--database-url", url)
	stage := newStage(t, url, n)
	scene := stage.newScene(t, personaOf('m'))
	u := uploader{t, n, scene.token}
	message := map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": scene.vars["own"]}
	u.mustUpload("a.png", "image/png", pixel, message) // a first upload, so that one-time allocations do not count
	memoryIncrease := watchMemory(t, n)
	start := time.Now()
	upload := u.try("a.mp4", "video/mp4", paddedTo(mp4, size), message)
	var f protocol.File
	if err := json.Unmarshal([]byte(upload.body), &f); err != nil || upload.status != 201 || f.Size != size {
		t.Fatalf("upload: got %s, want 201 and %d bytes", upload, size)
	}
	uploadMemory, uploadTime := memoryIncrease(), time.Since(start)
	memoryIncrease = watchMemory(t, n)
	start = time.Now()
	req, err := http.NewRequestWithContext(within(t), "GET", n.url()+"/api/file/"+f.ID.String(), nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+scene.token)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	received, err := io.Copy(io.Discard, res.Body)
	if err != nil || received != size {
		t.Fatalf("download: got %d bytes, %v, want %d bytes", received, err, size)
	}
	downloadMemory := memoryIncrease()
	t.Logf("upload of %d MiB took %v and %d KiB of memory, download took %v and %d KiB", size/mib, uploadTime.Round(time.Millisecond), uploadMemory, time.Since(start).Round(time.Millisecond), downloadMemory)
	if limit := int64(48 << 10); uploadMemory > limit || downloadMemory > limit {
		t.Errorf("memory grew by %d KiB during the upload and %d KiB during the download, want at most %d", uploadMemory, downloadMemory, limit)
	}
}

// watchMemory measures the memory of a server until the returned function is called, which returns
// the largest increase in KiB.
func watchMemory(t *testing.T, n *node) func() int64 {
	t.Helper()
	before := residentKiB(t, n)
	highest, stop, stopped := before, make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for {
			select {
			case <-stop:
				return
			case <-time.After(20 * time.Millisecond):
				highest = max(highest, residentKiB(t, n))
			}
		}
	}()
	return func() int64 {
		close(stop)
		<-stopped
		return highest - before
	}
}

func removeFile(t *testing.T, path string) {
	t.Helper()
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
}
