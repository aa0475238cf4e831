package httpapi

import (
	"bytes"
	"encoding/json"
	"image"
	"image/gif"
	"image/jpeg"
	"image/png"
	"io"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestThumbnailsOfPictures also expects that the answers from Go and from SQL agree.
func TestThumbnailsOfPictures(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := newFileServer(t)
	asJPEG := func(w io.Writer, m image.Image) error { return jpeg.Encode(w, m, nil) }
	asGIF := func(w io.Writer, m image.Image) error { return gif.Encode(w, m, nil) }
	asSVG := func(w io.Writer, _ image.Image) error {
		_, err := io.WriteString(w, `<svg xmlns="http://www.w3.org/2000/svg"/>`)
		return err
	}
	for _, c := range []struct {
		name, mimeType   string
		encode           func(io.Writer, image.Image) error
		width, wantWidth int // 0: there is no thumbnail
	}{
		{"photo.jpg", "image/jpeg", asJPEG, 3000, protocol.ThumbnailWidth},
		{"small.jpg", "image/jpeg", asJPEG, 100, 100},
		{"transparent.png", "image/png", png.Encode, 3000, protocol.ThumbnailWidth},
		{"animation.gif", "image/gif", asGIF, 3000, 0},
		{"drawing.svg", "image/svg+xml", asSVG, 1, 0},
	} {
		var content bytes.Buffer
		if err := c.encode(&content, image.NewRGBA(image.Rect(0, 0, c.width, 200))); err != nil {
			t.Fatal(err)
		}
		var f protocol.File
		a := server.upload(uploadForm(c.name, c.mimeType, content.Bytes(), protocol.FileAttachment))
		if err := json.Unmarshal([]byte(a.body), &f); err != nil || a.status != 201 {
			t.Fatalf("%s: %d %s", c.name, a.status, a.body)
		}
		attachments, err := server.db.StoredFiles(t.Context(), []protocol.FileID{f.ID}, *f.UploadedByID)
		if err != nil {
			t.Fatal(err)
		}
		_, err = server.db.Pool().Exec(t.Context(), `UPDATE file SET resource_type = 'USER_AVATAR' WHERE id = $1`, f.ID) // needs no message
		if err != nil {
			t.Fatal(err)
		}
		url := "/api/file/" + f.ID.String()
		inMetadata := strings.Contains(call(t, server.addr, "GET", url+"/metadata", "", withToken).body, `"hasThumbnail":true`)
		if want := c.wantWidth > 0; f.HasThumbnail != want || attachments[0].HasThumbnail != want || inMetadata != want {
			t.Errorf("%s: hasThumbnail is %t in the upload, %t in an attachment and %t in the metadata, want %t",
				c.name, f.HasThumbnail, attachments[0].HasThumbnail, inMetadata, want)
		}
		a = call(t, server.addr, "GET", url+"/thumbnail", "", withToken)
		if c.wantWidth == 0 {
			if a.status != 404 {
				t.Errorf("%s: got %d, want 404", c.name, a.status)
			}
			continue
		}
		got, _, err := image.DecodeConfig(strings.NewReader(a.body))
		if err != nil || got.Width != c.wantWidth || a.header.Get("Content-Type") != c.mimeType {
			t.Errorf("%s: got %d %v with a width of %d, %v", c.name, a.status, a.header, got.Width, err)
		}
	}
}
