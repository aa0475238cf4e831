package httpapi

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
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
	testenv.Part(t, "media")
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

func TestHEICAsPicture(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	testenv.Program(t, "ffmpeg")
	photo, err := os.ReadFile("../persistence/filecheck/picture/testdata/index-last.heic")
	if err != nil {
		t.Fatal(err)
	}
	server := newFileServer(t)
	for resourceType, want := range map[string]int{
		protocol.FileUserAvatar: 500, protocol.FileUserBanner: 500, protocol.FileCommunityAvatar: 500, protocol.FileCommunityBanner: 500,
		protocol.FileGroupAvatar: 500, protocol.FileEventCover: 500,
	} {
		a := server.upload(uploadForm("IMG_1.HEIC", "image/heic", photo, resourceType))
		var f protocol.File
		if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 ||
			f.MimeType != "image/jpeg" || f.Filename != "IMG_1.jpg" {
			t.Fatalf("%s: %d %s", resourceType, a.status, a.body)
		}
		if _, err := server.db.Pool().Exec(t.Context(), `UPDATE file SET resource_type = 'USER_AVATAR'`); err != nil { // visible to all
			t.Fatal(err)
		}
		body := call(t, server.addr, "GET", "/api/file/"+f.ID.String(), "", withToken).body
		c, err := jpeg.DecodeConfig(strings.NewReader(body))
		if err != nil || c.Width != want || strings.Contains(body, "52.5N") ||
			fmt.Sprintf("%x", sha256.Sum256([]byte(body))) != f.Checksum {
			t.Errorf("%s: %d pixels, %v: %q", resourceType, c.Width, err, body)
		}
	}
	for _, bad := range []string{"\x00\x00\x00\x18ftypheic\x00\x00\x00\x00", "\x00\x01\x02", string(photo[:len(photo)/2])} {
		if a := server.upload(uploadForm("a.heic", "image/heic", []byte(bad), protocol.FileUserAvatar)); a.status != 422 {
			t.Errorf("%.20q: %d %s", bad, a.status, a.body)
		}
	}
}
