package httpapi

import (
	"encoding/json"
	"image/jpeg"
	"os"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// TestHEIC uploads a photo as Samsung writes it: the index follows the data, and the maker's own box follows the index.
func TestHEIC(t *testing.T) {
	t.Parallel()
	testenv.Program(t, "ffmpeg")
	const position = "52.5N 13.4E"
	photo, err := os.ReadFile("../persistence/filecheck/picture/testdata/index-last.heic")
	if err != nil || !strings.Contains(string(photo), position) {
		t.Fatalf("the photo has no position: %v", err)
	}
	photo = append(photo, "\x00\x00\x00\x13sefd"+position...)
	server := newFileServer(t)
	var f protocol.File
	for _, brand := range []string{"avif", "mif1", "heic"} {
		copy(photo[8:], brand)
		a := server.upload(uploadForm("photo", "image/heic", photo, protocol.FileAttachment))
		if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 || f.FileType != "IMAGE" {
			t.Fatalf("%s: %d %s", brand, a.status, a.body)
		}
		if _, err := server.db.Pool().Exec(t.Context(), `UPDATE file SET resource_type = 'USER_AVATAR'`); err != nil { // visible to all
			t.Fatal(err)
		}
		a = call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken)
		if len(a.body) != len(photo) || strings.Contains(a.body, position) {
			t.Errorf("%s is served as %q", brand, a.body)
		}
	}
	if err := server.http.pictures.store(t.Context(), f.StorageType, blob.PreviewPath(f.ID, 96), nil); err != nil { // as d4d70ccd did
		t.Fatal(err)
	}
	for requested, want := range map[string]int{"96": 96, "960": 500, "2000": 500} {
		a := call(t, server.addr, "GET", "/api/file/"+f.ID.String()+"?w="+requested, "", withToken)
		c, err := jpeg.DecodeConfig(strings.NewReader(a.body))
		if err != nil || c.Width != want || !strings.HasPrefix(a.header.Get("Content-Disposition"), "inline") {
			t.Errorf("w=%s: %d pixels, %v, %v", requested, c.Width, a.header, err)
		}
	}
}
