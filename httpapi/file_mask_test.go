package httpapi

import (
	"archive/zip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	videoStart        = "\x00\x00\x00\x10ftypqt  \x00\x00\x00\x00\x00\x00\x00\x16moov\x00\x00\x00\x0e"
	videoWithPosition = videoStart + "loci+10+20"
	cleanVideo        = videoStart + "free\x00\x00\x00\x00\x00\x00"
)

var complexVideo = "\x00\x00\x00\x00moov" + strings.Repeat("\x00\x00\x00\x08trak", 2000)

func TestVideoLosesPosition(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := newFileServer(t)
	a := server.upload(uploadForm("notes.txt", "text/plain", []byte(videoWithPosition), protocol.FileAttachment))
	var f protocol.File
	if err := json.Unmarshal([]byte(a.body), &f); err != nil || f.Checksum != fmt.Sprintf("%x", sha256.Sum256([]byte(cleanVideo))) {
		t.Fatalf("upload: %d %s", a.status, a.body)
	}
	var path string
	const showToAll = `UPDATE file SET resource_type = 'USER_AVATAR', may_have_metadata = true RETURNING storage_path`
	if err := server.db.Pool().QueryRow(t.Context(), showToAll).Scan(&path); err != nil {
		t.Fatal(err)
	}
	path = filepath.Join(server.dir, path)
	stored, _ := os.ReadFile(path)
	if string(stored) != cleanVideo || server.files() != 1 {
		t.Fatalf("stored %q and %d files", stored, server.files())
	}

	if err := os.WriteFile(path, []byte(videoWithPosition), 0o600); err != nil { // as an earlier release stored it
		t.Fatal(err)
	}
	for _, from := range []int{30, 0, 35} {
		a = call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken, fmt.Sprintf("Range: bytes=%d-", from))
		if a.status != 206 || a.body != cleanVideo[from:] {
			t.Errorf("from byte %d: %d %q", from, a.status, a.body)
		}
	}
	a = call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken, "Range: bytes=30-", `If-Range: "`+f.Checksum+`"`)
	if a.body != cleanVideo {
		t.Errorf("resuming a download of the stored bytes: %d %q", a.status, a.body)
	}
	a = call(t, server.addr, "GET", protocol.AccountExport.Path, "", withToken)
	archive, err := zip.NewReader(strings.NewReader(a.body), int64(len(a.body)))
	if err != nil {
		t.Fatal(a.status, err)
	}
	if got, err := fs.ReadFile(archive, "files/"+f.ID.String()+"/notes.txt"); string(got) != videoWithPosition {
		t.Errorf("the uploader's export has %q instead of the original: %v", got, err)
	}
}

func TestRefusedVideos(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := newFileServer(t)
	if _, err := server.db.Pool().Exec(t.Context(), `UPDATE app_user SET storage_quota_bytes = 20000`); err != nil {
		t.Fatal(err)
	}
	for want, content := range map[string]string{
		"quota":          videoWithPosition + strings.Repeat("x", 20000),
		"too many parts": complexVideo,
	} {
		a := server.upload(uploadForm("a.mov", "video/quicktime", []byte(content), protocol.FileAttachment))
		if !strings.Contains(a.body, want) || server.files() != 0 {
			t.Errorf("%s: %d %s, %d files", want, a.status, a.body, server.files())
		}
	}
}

func TestComplexVideoIsNotServed(t *testing.T) {
	t.Parallel()
	f := &storedFile{size: int64(len(complexVideo)), mayHaveMetadata: true}
	for _, isVisitor := range []bool{false, true} {
		masks := newFileMasks()
		for _, content := range []string{complexVideo, videoStart + "not scanned again"} {
			if _, err := masks.clean(t.Context(), f, strings.NewReader(content), isVisitor); !isUncleanable(err) {
				t.Errorf("got %v", err)
			}
		}
	}
}

// slowVideo takes a second for each read.
type slowVideo struct{ io.ReadSeeker }

func (v slowVideo) Read(p []byte) (int, error) {
	time.Sleep(time.Second)
	return v.ReadSeeker.Read(p)
}

// For 1,000 simulated seconds, 20 visitors request videos that aren't cached.
func TestVideoScansGetTheirShare(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		masks, end := newFileMasks(), time.Now().Add(1000*time.Second)
		var files, scans atomic.Int64
		find := func(content string) error {
			f := &storedFile{path: fmt.Sprintf("file-%d", files.Add(1)), size: int64(len(content)), mayHaveMetadata: true}
			_, err := masks.clean(t.Context(), f, slowVideo{strings.NewReader(content)}, true /* for a visitor */)
			return err
		}
		var visitors sync.WaitGroup
		for range 20 {
			visitors.Go(func() {
				for time.Now().Before(end) {
					if find(videoWithPosition) == nil {
						scans.Add(1)
					}
					if err := find("This is not a video."); err != nil {
						t.Errorf("another file: %v", err)
					}
				}
			})
		}
		visitors.Wait()
		if got := scans.Load(); got < 100 || got > 105 {
			t.Errorf("got %d scans, want 100 plus the burst", got)
		}
	})
}
