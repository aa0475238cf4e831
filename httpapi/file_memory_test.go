package httpapi

import (
	"bytes"
	"io"
	"net/http"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// zeros is an endless reader of zero bytes.
type zeros struct{}

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

// TestFileMemory checks that an upload and a download of a large file need little memory. It does
// not run in parallel, because the memory of other tests would count too.
func TestFileMemory(t *testing.T) {
	testenv.Part(t, "packages")
	size := int64(testenv.Size(80, 500)) << 20
	server := newFileServer(t)
	head := "\x00\x00\x00\x18ftypmp42\x00\x00\x00\x00" // of an MP4 file
	upload := func(n int64) answer {
		before, after, _ := strings.Cut(uploadForm("a.mp4", "video/mp4", []byte("@"), protocol.FileClip), "@")
		body := io.MultiReader(strings.NewReader(before+head), io.LimitReader(zeros{}, n-int64(len(head))), strings.NewReader(after))
		req, err := http.NewRequest(http.MethodPost, "http://"+server.addr+"/api/file-upload", body)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer good")
		req.Header.Set("Content-Type", "multipart/form-data; boundary=b")
		res, err := http.DefaultTransport.RoundTrip(req)
		if err != nil {
			t.Fatal(err)
		}
		defer res.Body.Close()
		text, err := io.ReadAll(res.Body)
		if err != nil {
			t.Fatal(err)
		}
		return answer{status: res.StatusCode, body: string(text)}
	}
	upload(1 << 20) // allocates what is reused later
	peak := watchHeap()
	// Clips cannot be uploaded, but the server says so only after it has received the file.
	if a := upload(size); a.status != 422 || server.files() != 0 {
		t.Fatalf("upload: got %d %s with %d files, want 422 and none", a.status, a.body, server.files())
	}
	uploadGrowth := peak()

	id, path := protocol.NewRandomID[protocol.FileID](), blob.NewPath()
	w, err := server.http.cfg.Blobs.Create(t.Context(), server.http.cfg.Blobs.NewFileStorageType(), path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.CopyN(w, zeros{}, size); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	by := adaCaller.UserID
	if err := server.db.StoreFile(t.Context(), protocol.File{ID: id, Filename: "a", MimeType: "image/png", FileType: "IMAGE", Size: size, Checksum: "x",
		UploadedByID: &by, UploadedAt: protocol.InstantOf(time.Now()), ResourceType: protocol.FileUserAvatar, StorageType: server.http.cfg.Blobs.NewFileStorageType()}, path); err != nil {
		t.Fatal(err)
	}
	peak = watchHeap()
	req, err := http.NewRequest(http.MethodGet, "http://"+server.addr+"/api/file/"+id.String(), bytes.NewReader(nil))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer good")
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if n, err := io.Copy(io.Discard, res.Body); err != nil || n != size {
		t.Fatalf("download: got %d bytes, %v, want %d", n, err, size)
	}
	downloadGrowth := peak()
	t.Logf("%d MiB: the heap grew by %d KiB for the upload and by %d KiB for the download", size>>20, uploadGrowth>>10, downloadGrowth>>10)
	if limit := uint64(32 << 20); uploadGrowth > limit || downloadGrowth > limit {
		t.Errorf("the heap grew by %d KiB and %d KiB, want at most %d KiB", uploadGrowth>>10, downloadGrowth>>10, limit>>10)
	}
}

// watchHeap measures the heap until the returned function is called. This function returns by how many
// bytes the heap had grown when it was largest.
func watchHeap() func() uint64 {
	heap := func() uint64 {
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.HeapInuse
	}
	runtime.GC()
	before := heap()
	stop, result := make(chan struct{}), make(chan uint64)
	go func() {
		peak := before
		for {
			select {
			case <-stop:
				result <- peak
				return
			case <-time.After(20 * time.Millisecond):
				peak = max(peak, heap())
			}
		}
	}()
	return func() uint64 {
		close(stop)
		return <-result - before
	}
}
