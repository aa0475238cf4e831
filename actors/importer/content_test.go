package importer_test

import (
	"bytes"
	"errors"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	pngImage  = encodeImage(png.Encode)
	jpegImage = encodeImage(func(w io.Writer, m image.Image) error { return jpeg.Encode(w, m, nil) })
)

func encodeImage(encode func(io.Writer, image.Image) error) string {
	var b bytes.Buffer
	if err := encode(&b, image.NewGray(image.Rect(0, 0, 3, 2))); err != nil {
		panic(err)
	}
	return b.String()
}

type panickingReader struct{}

func (panickingReader) Read([]byte) (int, error) { panic("defect") }

// TestStoreContent: imported files pass the checks of uploads.
func TestStoreContent(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	blobs, err := blob.Open(t.Context(), blob.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer blobs.Close()
	s := &importer.Store{DB: pgtest.New(t), Blobs: blobs, RefusedTypes: []string{"application/pdf"}}
	withComment := jpegImage[:2] + "\xff\xfe\x00\x08secret" + jpegImage[2:]
	withoutHeight := strings.Replace(jpegImage, "\x08\x00\x02\x00\x03", "\x08\x00\x00\x00\x03", 1)
	const movie = "\x00\x00\x00\x10ftypmp42\x00\x00\x00\x00\x00\x00\x00\x13moov\x00\x00\x00\x0b"
	const attachment, avatar = protocol.FileAttachment, protocol.FileUserAvatar
	for name, c := range map[string]struct {
		from                 io.Reader
		resource             string
		wantType, wantStored string // both empty: the content is refused
	}{
		"photo with metadata":      {strings.NewReader(withComment), attachment, "image/jpeg", jpegImage},
		"avatar with metadata":     {strings.NewReader(withComment), avatar, "image/jpeg", jpegImage},
		"video with a position":    {strings.NewReader(movie + "udta+10"), attachment, "video/mp4", movie + "udta\x00\x00\x00"},
		"motion photo":             {strings.NewReader(jpegImage + movie + "udta+10"), attachment, "image/jpeg", jpegImage},
		"image without a height":   {strings.NewReader(withoutHeight), attachment, protocol.TypeUnknown, withoutHeight},
		"avatar without a height":  {strings.NewReader(withoutHeight), avatar, "", ""},
		"webhook avatar of text":   {strings.NewReader("hello"), protocol.FileMessageAvatar, "", ""},
		"error page as an image":   {strings.NewReader("<html>Not found"), attachment, "text/html", "<html>Not found"},
		"image with unknown parts": {strings.NewReader(jpegImage[:2] + "\xff\xe1\x00\x01secret"), attachment, "", ""},
		"refused type":             {strings.NewReader("%PDF-1.7\n"), attachment, "", ""},
		"panic":                    {io.MultiReader(strings.NewReader(strings.Repeat("a", 5000)), panickingReader{}), attachment, "", ""},
	} {
		path := blob.NewPath()
		content, err := s.StoreContent(t.Context(), c.from, "image/jpeg", c.resource, path)
		if _, isRefused := errors.AsType[*importer.NoContentError](err); isRefused != (c.wantType == "") || content.MediaType != c.wantType {
			t.Errorf("%s: %+v, %v, want the type %q", name, content, err, c.wantType)
		}
		var stored []byte
		r, err := blobs.Open(t.Context(), s.StorageType(), path, 0, content.Size)
		if (err == nil) != (c.wantType != "") {
			t.Errorf("%s: opening the stored file gives %v", name, err)
		}
		if err == nil {
			stored, _ = io.ReadAll(r)
			r.Close()
		}
		if string(stored) != c.wantStored || content.Size != int64(len(stored)) {
			t.Errorf("%s: %d bytes are stored, the size is %d, want %d", name, len(stored), content.Size, len(c.wantStored))
		}
	}
}

func TestHEICIsImportedAsImage(t *testing.T) {
	testenv.Part(t, "packages")
	photo, err := os.Open("../../persistence/filecheck/picture/testdata/index-last.heic")
	if err != nil {
		t.Fatal(err)
	}
	defer photo.Close()
	blobs, err := blob.Open(t.Context(), blob.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer blobs.Close()
	s := &importer.Store{DB: pgtest.New(t), Blobs: blobs}
	c, err := s.StoreContent(t.Context(), photo, "", protocol.FileAttachment, "photo")
	if err != nil || c.FileType != "IMAGE" || c.Height != 1000 || c.Checksum == c.OriginalChecksum {
		t.Errorf("%+v, %v", c, err)
	}
}
