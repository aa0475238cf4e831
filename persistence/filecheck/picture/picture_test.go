package picture

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"image"
	"image/color"
	"image/gif"
	"image/jpeg"
	"image/png"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	_ "golang.org/x/image/webp" // for image.Decode
)

// secret is a text in all metadata of the tests.
const secret = "52.5N 13.4E, Ada's phone"

// makePicture returns a picture with a pattern of four colors.
func makePicture(w, h int) *image.Paletted {
	m := image.NewPaletted(image.Rect(0, 0, w, h), color.Palette{color.Black, color.White, color.RGBA{200, 30, 60, 255}, color.RGBA{3, 200, 90, 255}})
	for i := range m.Pix {
		m.Pix[i] = byte(i * 7 / 5 % 4)
	}
	return m
}

// makeEXIF returns EXIF with an orientation between other entries.
func makeEXIF(order binary.AppendByteOrder, orientation uint16) []byte {
	b := []byte("II")
	if order.AppendUint16(nil, 1)[0] == 0 {
		b = []byte("MM")
	}
	b = order.AppendUint32(order.AppendUint16(b, 42), 8)
	b = order.AppendUint16(b, 3)
	entry := func(tag, kind uint16, count, value uint32) {
		b = order.AppendUint32(order.AppendUint16(order.AppendUint16(b, tag), kind), count)
		if kind == 3 {
			b = append(order.AppendUint16(b, uint16(value)), 0, 0)
		} else {
			b = order.AppendUint32(b, value)
		}
	}
	entry(0x010f, 2, uint32(len(secret)), 50) // maker of the camera: a text at offset 50
	entry(orientationTag, 3, 1, uint32(orientation))
	entry(0x8825, 4, 1, 80) // place: at offset 80
	b = order.AppendUint32(b, 0)
	return append(append(b, secret...), bytes.Repeat([]byte{0x12}, 300)...)
}

// segment returns a segment of a JPEG.
func segment(marker byte, parts ...string) []byte {
	body := strings.Join(parts, "")
	return append([]byte{0xff, marker, byte((len(body) + 2) >> 8), byte(len(body) + 2)}, body...)
}

// insert inserts parts after the first n bytes.
func insert(b []byte, n int, parts ...[]byte) []byte {
	return slices.Concat(b[:n], bytes.Join(parts, nil), b[n:])
}

// makeJPEG, makePNG and makeGIF return a picture with extra parts after its header.
func makeJPEG(t testing.TB, extra ...[]byte) []byte {
	var b bytes.Buffer
	if err := jpeg.Encode(&b, makePicture(97, 61), nil); err != nil {
		t.Fatal(err)
	}
	return insert(b.Bytes(), 2, extra...) // after the marker that starts the image
}

func makePNG(t testing.TB, extra ...[]byte) []byte {
	var b bytes.Buffer
	if err := png.Encode(&b, makePicture(97, 61)); err != nil {
		t.Fatal(err)
	}
	return insert(b.Bytes(), 33, extra...) // after the signature and the chunk IHDR
}

func makeGIF(t testing.TB, extra ...[]byte) []byte {
	var b bytes.Buffer
	m := makePicture(97, 61)
	all := &gif.GIF{Image: []*image.Paletted{m, m}, Delay: []int{3, 3}, Config: image.Config{ColorModel: m.Palette, Width: 97, Height: 61}}
	if err := gif.EncodeAll(&b, all); err != nil {
		t.Fatal(err)
	}
	return insert(b.Bytes(), gifHeaderSize+3*len(m.Palette), extra...)
}

// chunk returns a chunk of a PNG.
func chunk(kind, body string) []byte { return makePNGChunk(kind, []byte(body)) }

// webpChunkOf returns a chunk of a WebP picture.
func webpChunkOf(kind, body string) []byte {
	b := binary.LittleEndian.AppendUint32([]byte(kind), uint32(len(body)))
	return append(append(b, body...), make([]byte, len(body)%2)...)
}

// makeWebP returns a picture of one pixel with other chunks before and after it.
func makeWebP(t testing.TB, before, after [][]byte) []byte {
	b, err := base64.StdEncoding.DecodeString("UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==")
	if err != nil {
		t.Fatal(err)
	}
	body := slices.Concat(webpChunkOf("VP8X", "\x2c\x00\x00\x00\x00\x00\x00\x00\x00\x00"), bytes.Join(before, nil), b[12:], bytes.Join(after, nil))
	return slices.Concat([]byte("RIFF"), binary.LittleEndian.AppendUint32(nil, uint32(len(body)+4)), []byte("WEBP"), body)
}

// gifExtensionOf returns a GIF extension with a text, which is split into sub-blocks.
func gifExtensionOf(head, text string) []byte {
	b := []byte(head)
	for piece := range slices.Chunk([]byte(text), 255) {
		b = append(append(b, byte(len(piece))), piece...)
	}
	return append(b, 0)
}

var (
	little = binary.LittleEndian
	big    = binary.BigEndian
	xmp    = "http://ns.adobe.com/xap/1.0/\x00<x:xmpmeta>" + secret + "</x:xmpmeta>"
)

// TestStrip checks that metadata are removed, and that the visible picture and its orientation stay
// the same.
func TestStrip(t *testing.T) {
	profile := "ICC_PROFILE\x00\x01\x01" + strings.Repeat("colour", 100)
	for _, tt := range []struct {
		name, mime  string
		content     []byte
		keeps       string // must be in the result
		orientation byte   // in the result; 0: none
	}{
		{"plain", "image/jpeg", makeJPEG(t), "", 0},
		{"EXIF", "image/jpeg", makeJPEG(t, segment(0xe1, "Exif\x00\x00", string(makeEXIF(little, 6)))), "", 6},
		{"EXIF with the other byte order", "image/jpg", makeJPEG(t, segment(0xe1, "Exif\x00\x00", string(makeEXIF(big, 3)))), "", 3},
		{"EXIF upright", "image/jpeg", makeJPEG(t, segment(0xe1, "Exif\x00\x00", string(makeEXIF(big, 1)))), "", 0},
		{"EXIF with an invalid orientation", "image/jpeg", makeJPEG(t, segment(0xe1, "Exif\x00\x00", string(makeEXIF(big, 77)))), "", 0},
		{"truncated EXIF", "image/jpeg", makeJPEG(t, segment(0xe1, "Exif\x00\x00", string(makeEXIF(big, 6)[:15]))), "", 0},
		{"EXIF twice", "image/jpeg", makeJPEG(t, segment(0xe1, "Exif\x00\x00", string(makeEXIF(little, 8))), segment(0xe1, "Exif\x00\x00", string(makeEXIF(little, 3)))), "", 8},
		{"EXIF upright, then another", "image/jpeg", makeJPEG(t, segment(0xe1, "Exif\x00\x00", string(makeEXIF(little, 1))),
			segment(0xe1, "Exif\x00\x00", string(makeEXIF(little, 6)))), "", 0},
		{"the largest segment", "image/jpeg", makeJPEG(t, segment(0xe1, "Exif\x00\x00", string(makeEXIF(little, 6)), strings.Repeat("x", 65533-6-len(makeEXIF(little, 6))))), "", 6},
		{"XMP, comment, IPTC, MPF, maker", "image/jpeg", makeJPEG(t, segment(0xe1, xmp), segment(0xfe, secret), segment(0xed, "Photoshop 3.0\x00", secret),
			segment(0xe2, "MPF\x00", secret), segment(0xef, secret)), "", 0},
		{"JFIF with a thumbnail", "image/jpeg", makeJPEG(t, segment(0xe0, "JFIF\x00\x01\x02\x00\x00\x48\x00\x48\x03\x03", secret+"xxx"), segment(0xe0, "JFXX\x00", secret)),
			"JFIF\x00\x01\x02\x00\x00\x48\x00\x48\x00\x00", 0},
		{"colours", "image/jpeg", makeJPEG(t, segment(0xe2, profile), segment(0xee, "Adobe\x00\x64\x00\x00\x00\x00\x01", secret)), profile, 0},
		{"fill bytes and other data between segments", "image/jpeg", makeJPEG(t, []byte(secret+"\xff\xff\xff\xff"), segment(0xfe, secret)[1:]), "", 0},
		{"data after the end", "image/jpeg", append(makeJPEG(t), makeJPEG(t, segment(0xfe, secret))...), "", 0},

		{"plain", "image/png", makePNG(t), "", 0},
		{"text and time", "image/png", makePNG(t, chunk("tEXt", "Author\x00"+secret), chunk("iTXt", "XML:com.adobe.xmp\x00"+secret), chunk("zTXt", secret), chunk("tIME", "1234567"), chunk("prVt", secret)), "", 0},
		{"EXIF", "image/png", makePNG(t, chunk("eXIf", string(makeEXIF(big, 5)))), "", 5},
		{"colours", "image/png", makePNG(t, chunk("gAMA", "\x00\x00\xb1\x8f"), chunk("pHYs", "123456789")), "gAMA", 0},
		{"Apple's variant", "image/png", insert(makePNG(t), len(pngSignature), chunk("CgBI", "\x50\x00\x20\x02")), "CgBI", 0},
		{"data after the end", "image/png", append(makePNG(t), secret...), "", 0},

		{"plain", "image/webp", makeWebP(t, nil, nil), "", 0},
		{"EXIF and XMP", "image/webp", makeWebP(t, [][]byte{webpChunkOf("ICCP", "abc")}, [][]byte{webpChunkOf("EXIF", string(makeEXIF(little, 7))), webpChunkOf("XMP ", secret+"!")}), "ICCP", 7},
		{"EXIF with the header of JPEG", "image/webp", makeWebP(t, nil, [][]byte{webpChunkOf("EXIF", "Exif\x00\x00"+string(makeEXIF(big, 2))), webpChunkOf("EXIF", secret)}), "", 2},
		{"unknown chunks", "image/webp", append(makeWebP(t, [][]byte{webpChunkOf("note", secret)}, [][]byte{webpChunkOf("EXIF", "short")}), secret...), "", 0},

		{"plain", "image/gif", makeGIF(t), "NETSCAPE2.0", 0},
		{"comment, XMP, text", "image/gif", makeGIF(t, gifExtensionOf("\x21\xfe", strings.Repeat(secret, 30)), gifExtensionOf("\x21\xff\x0bXMP DataXMP", secret), gifExtensionOf("\x21\x01\x0c123456789abc", secret)), "NETSCAPE2.0", 0},
		{"data after the end", "image/gif", append(makeGIF(t), secret...), "", 0},
	} {
		t.Run(tt.mime+" "+tt.name, func(t *testing.T) {
			for _, in := range []io.Reader{bytes.NewReader(tt.content), iotest.OneByteReader(bytes.NewReader(tt.content))} {
				got, err := io.ReadAll(Strip(tt.mime, in))
				if err != nil {
					t.Fatal(err)
				}
				if bytes.Contains(got, []byte(secret[:8])) || !bytes.Contains(got, []byte(tt.keeps)) {
					t.Errorf("the result is %q", got)
				}
				if bytes.Contains(got, []byte("\x12\x12\x12\x12")) {
					t.Error("the result has more of EXIF than the orientation")
				}
				orientation := byte(0)
				if _, value, found := bytes.Cut(got, []byte("MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00")); found && value[0] > 1 {
					orientation = value[0]
				}
				if orientation != tt.orientation {
					t.Errorf("orientation %d, want %d", orientation, tt.orientation)
				}
				checkSamePicture(t, tt.content, got)
				again, err := io.ReadAll(Strip(tt.mime, bytes.NewReader(got)))
				if err != nil || !bytes.Equal(again, got) {
					t.Errorf("a second pass changes the result again: %v", err)
				}
				if tt.name == "plain" && tt.mime != "image/webp" && !bytes.Equal(got, tt.content) {
					t.Error("a picture without metadata was changed")
				}
			}
		})
	}
}

// checkSamePicture checks that a picture looks the same before and after Strip.
func checkSamePicture(t *testing.T, before, after []byte) {
	t.Helper()
	m, _, err := image.Decode(bytes.NewReader(before))
	if err != nil {
		t.Fatalf("decode the original: %v", err)
	}
	n, _, err := image.Decode(bytes.NewReader(after))
	if err != nil {
		t.Fatalf("decode the result: %v", err)
	}
	if m.Bounds() != n.Bounds() {
		t.Fatalf("size %v became %v", m.Bounds(), n.Bounds())
	}
	for y := range m.Bounds().Dy() {
		for x := range m.Bounds().Dx() {
			if m.At(x, y) != n.At(x, y) {
				t.Fatalf("the pixel at %d, %d has changed", x, y)
			}
		}
	}
	if g, err := gif.DecodeAll(bytes.NewReader(before)); err == nil {
		if h, err := gif.DecodeAll(bytes.NewReader(after)); err != nil || len(g.Image) != len(h.Image) || g.LoopCount != h.LoopCount || !slices.Equal(g.Delay, h.Delay) {
			t.Errorf("the animation has changed: %v", err)
		}
	}
}

// TestStripErrors checks that content of another format is ErrFormat, and that read errors are
// returned.
func TestStripErrors(t *testing.T) {
	for mime, contents := range map[string][]string{
		"image/jpeg": {"", "\xff", "GIF89a", "\xff\xd8\xff\xe1\x00\x01"},
		"image/png":  {"", "\x89PNG", "\xff\xd8\xff\xe0", "\x89PNG\r\n\x1a\n\xff\xff\xff\xffIHDR", "\x89PNG\r\n\x1a\n\x00\x00\x00\x01<htm"},
		"image/webp": {"", "RIFF", "RIFF\x0e\x00\x00\x00WAVEVP8L\x02\x00\x00\x00ab", "RIFF\x04\x00\x00\x00WEBPVP8L\x02\x00\x00\x00ab",
			"RIFF\x0e\x00\x00\x00WEBPVP80\x02\x00\x00\x00ab"},
		"image/gif": {"", "GIF89", "GIF90a\x00\x00\x00\x00\x00\x00\x00"},
	} {
		for _, content := range contents {
			if got, err := io.ReadAll(Strip(mime, strings.NewReader(content))); !errors.Is(err, ErrFormat) {
				t.Errorf("%s %q became %q, %v", mime, content, got, err)
			}
		}
	}
	errRead := errors.New("connection lost")
	for mime, content := range map[string][]byte{"image/jpeg": makeJPEG(t), "image/png": makePNG(t), "image/webp": makeWebP(t, nil, nil), "image/gif": makeGIF(t)} {
		for n := range content {
			in := io.MultiReader(bytes.NewReader(content[:n]), iotest.ErrReader(errRead))
			if _, err := io.ReadAll(Strip(mime, in)); !errors.Is(err, errRead) {
				t.Fatalf("%s cut off after %d: %v", mime, n, err)
			}
		}
	}
	if Strip("image/svg+xml", strings.NewReader("")) != nil || Strip("video/mp4", strings.NewReader("")) != nil {
		t.Error("Strip supports a type that it cannot handle")
	}
}

// FuzzStrip checks that a second pass changes nothing, and that valid pictures look the same as before.
func FuzzStrip(f *testing.F) {
	mimes := []string{"image/jpeg", "image/png", "image/webp", "image/gif"}
	f.Add(byte(0), makeJPEG(f, segment(0xe1, "Exif\x00\x00", string(makeEXIF(little, 6))), segment(0xfe, secret)))
	f.Add(byte(1), makePNG(f, chunk("eXIf", string(makeEXIF(big, 5))), chunk("tEXt", secret)))
	f.Add(byte(2), makeWebP(f, nil, [][]byte{webpChunkOf("EXIF", string(makeEXIF(big, 2))), webpChunkOf("XMP ", secret)}))
	f.Add(byte(3), makeGIF(f, gifExtensionOf("\x21\xfe", secret)))
	f.Fuzz(func(t *testing.T, kind byte, content []byte) {
		mime := mimes[int(kind)%len(mimes)]
		got, err := io.ReadAll(Strip(mime, bytes.NewReader(content)))
		if err != nil && !errors.Is(err, ErrFormat) {
			t.Fatal(err)
		}
		if len(got) > len(content)+64 {
			t.Fatalf("%d bytes became %d", len(content), len(got))
		}
		if err != nil {
			return
		}
		again, err := io.ReadAll(Strip(mime, bytes.NewReader(got)))
		if err != nil || !bytes.Equal(again, got) {
			t.Fatalf("%x became %x and then %x, %v", content, got, again, err)
		}
		c, name, err := image.DecodeConfig(bytes.NewReader(content))
		if err != nil || c.Width*c.Height > 1<<14 || "image/"+name != mime {
			return
		}
		if _, _, err := image.Decode(bytes.NewReader(content)); err == nil {
			checkSamePicture(t, content, got)
		}
	})
}
