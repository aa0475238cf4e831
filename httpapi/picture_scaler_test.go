package httpapi

import (
	"bytes"
	"encoding/json"
	"image"
	"image/jpeg"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// uploadPhoto uploads a JPEG of 2000 x 100 pixels, and returns its row, its content and its path in the storage.
func (server *fileServer) uploadPhoto() (f protocol.File, content []byte, path string) {
	t := server.t
	t.Helper()
	var b bytes.Buffer
	if err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 2000, 100)), nil); err != nil {
		t.Fatal(err)
	}
	a := server.upload(uploadForm("a.jpg", "image/jpeg", b.Bytes(), protocol.FileUserAvatar))
	if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 {
		t.Fatalf("upload: %d %s", a.status, a.body)
	}
	if err := server.db.Pool().QueryRow(t.Context(), `SELECT storage_path FROM file WHERE id = $1`, f.ID).Scan(&path); err != nil {
		t.Fatal(err)
	}
	return f, b.Bytes(), path
}

// Imports of earlier releases stored images unchecked.
func TestPreviewOfStoredImageWithoutHeight(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := newFileServer(t)
	f, content, path := server.uploadPhoto()
	frame := bytes.Index(content, []byte{0xff, 0xc0})
	clear(content[frame+5 : frame+7])
	if err := server.http.pictures.store(t.Context(), f.StorageType, path, content); err != nil {
		t.Fatal(err)
	}
	if a := call(t, server.addr, "GET", "/api/file/"+f.ID.String()+"?w=96", "", withToken); a.status != 200 || a.body != string(content) {
		t.Errorf("got %d with %d bytes, want the original", a.status, len(a.body))
	}
}

func TestPreviewOfEarlierReleaseIsReplaced(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := newFileServer(t)
	f, _, _ := server.uploadPhoto()
	if err := server.http.pictures.store(t.Context(), f.StorageType, blob.ScaledPath(f.ID, 96), []byte("pale")); err != nil {
		t.Fatal(err)
	}
	a := call(t, server.addr, "GET", "/api/file/"+f.ID.String()+"?w=96&v=2", "", withToken, `If-None-Match: "`+f.Checksum+`-96"`)
	if c, err := jpeg.DecodeConfig(strings.NewReader(a.body)); a.status != 200 || c.Width != 96 {
		t.Fatalf("got %d with a width of %d, %v", a.status, c.Width, err)
	}

	if a := call(t, server.addr, "DELETE", "/api/file-upload/"+f.ID.String(), "", withToken); a.status != 200 {
		t.Fatalf("delete: %d %s", a.status, a.body)
	}
	sweeper := blob.Sweeper{DB: server.db, Blobs: server.http.cfg.Blobs}
	if _, err := sweeper.SweepDeleted(t.Context(), 0); err != nil || server.files() != 0 {
		t.Errorf("%d files remain of the deleted image, %v", server.files(), err)
	}
}
