package picture

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func encodeAs(t testing.TB, format string, m image.Image) []byte {
	t.Helper()
	var b bytes.Buffer
	var err error
	if format == "png" {
		err = png.Encode(&b, m)
	} else {
		err = jpeg.Encode(&b, m, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// makeProfile returns bytes that have the header of an ICC profile.
func makeProfile(space string, size int) []byte {
	profile := make([]byte, size)
	for i := range profile {
		profile[i] = byte(i % 251)
	}
	copy(profile[16:], space)
	return profile
}

// TestScaleKeepsColors converts a picture with ffmpeg to each format, and compares the colors of its preview.
func TestScaleKeepsColors(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	testenv.Program(t, "ffmpeg")
	stripes := []color.NRGBA{{0, 0, 0, 255}, {255, 255, 255, 255}, {200, 50, 50, 255}, {20, 90, 220, 255}, {128, 128, 128, 255}}
	for name, c := range map[string]struct {
		options       []string
		isTransparent bool
	}{
		"lossy.webp":       {},
		"transparent.webp": {isTransparent: true},
		"lossless.webp":    {options: []string{"-lossless", "1"}},
		"photo.jpg":        {options: []string{"-pix_fmt", "yuvj420p"}},
		"deep.png":         {options: []string{"-pix_fmt", "rgb48be"}},
		"plain.bmp":        {},
	} {
		m := image.NewNRGBA(image.Rect(0, 0, 64*len(stripes), 64))
		for i, stripe := range stripes {
			draw.Draw(m, image.Rect(64*i, 0, 64*i+64, 64), image.NewUniform(stripe), image.Point{}, draw.Src)
		}
		if c.isTransparent {
			m.Set(0, 0, color.Transparent)
		}
		path := filepath.Join(t.TempDir(), name)
		convert := exec.Command("ffmpeg", slices.Concat([]string{"-v", "error", "-i", "pipe:"}, c.options, []string{path})...)
		convert.Stdin = bytes.NewReader(encodeAs(t, "png", m))
		if out, err := convert.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", name, err, out)
		}
		file, _ := os.ReadFile(path)
		preview, err := Scale(bytes.NewReader(file), 32*len(stripes))
		small, _, decodeErr := image.Decode(bytes.NewReader(preview))
		if err != nil || decodeErr != nil {
			t.Fatalf("%s: %v, %v", name, err, decodeErr)
		}
		for i, want := range stripes {
			got := color.NRGBAModel.Convert(small.At(32*i+16, 16)).(color.NRGBA)
			isNear := func(a, b byte) bool { return max(a, b)-min(a, b) <= 4 }
			if !isNear(got.R, want.R) || !isNear(got.G, want.G) || !isNear(got.B, want.B) {
				t.Errorf("%s: got %v, want %v", name, got, want)
			}
		}
	}
}

func TestScaleKeepsProfile(t *testing.T) {
	t.Parallel()
	rgb, long, gray := makeProfile("RGB ", 536), makeProfile("RGB ", 70_000), makeProfile("GRAY", 400)
	withJPEGProfile := func(m image.Image, profile []byte) []byte {
		return insert(encodeAs(t, "jpeg", m), 2, jpegProfileSegments(profile))
	}
	withChunks := func(m image.Image, chunks ...[]byte) []byte { return insert(encodeAs(t, "png", m), 33, chunks...) }
	bounds := image.Rect(0, 0, 40, 40)
	colored, grays, transparent := makeRedAndBlue(40, 40), image.NewGray(bounds), image.NewNRGBA(bounds)
	displayP3, linear := chunk("cICP", "\x0c\x0d\x00\x01"), chunk("gAMA", string(bigEndian(100_000)))
	for name, c := range map[string]struct {
		file    []byte
		format  string // of the preview; empty: there is none
		profile []byte
		chunks  []byte
	}{
		"JPEG":                     {file: withJPEGProfile(colored, rgb), format: "jpeg", profile: rgb},
		"JPEG, several segments":   {file: withJPEGProfile(colored, long), format: "jpeg", profile: long},
		"JPEG, gray":               {file: withJPEGProfile(grays, gray), format: "jpeg", profile: gray},
		"JPEG, unsuitable profile": {file: withJPEGProfile(colored, gray), format: "jpeg"},
		"JPEG, huge profile":       {file: withJPEGProfile(colored, makeProfile("RGB ", maxProfile+1))},
		"PNG":                      {file: withChunks(colored, pngProfileChunk(rgb)), format: "jpeg", profile: rgb},
		"PNG, transparent":         {file: withChunks(transparent, pngProfileChunk(rgb)), format: "png", profile: rgb},
		"PNG, transparent gray":    {file: withChunks(transparent, pngProfileChunk(gray))},
		"PNG, damaged profile":     {file: withChunks(colored, chunk("iCCP", "a\x00\x00no")), format: "jpeg"},
		"PNG, cICP":                {file: withChunks(colored, displayP3), format: "png", chunks: displayP3},
		"PNG, gamma":               {file: withChunks(colored, linear), format: "png", chunks: linear},
		"PNG, gamma of sRGB":       {file: withChunks(colored, chunk("gAMA", string(bigEndian(45455)))), format: "jpeg"},
		"WebP":                     {file: makeLossyWebP(rgb), format: "jpeg", profile: rgb},
	} {
		preview, err := Scale(bytes.NewReader(c.file), 10)
		if err != nil || (preview == nil) != (c.format == "") {
			t.Errorf("%s: %d bytes, %v", name, len(preview), err)
		}
		if preview == nil {
			continue
		}
		m, format, err := image.Decode(bytes.NewReader(preview))
		if err != nil || format != c.format {
			t.Fatalf("%s: the format is %q, %v", name, format, err)
		}
		if _, isGray := m.(*image.Gray); isGray != bytes.Equal(c.profile, gray) {
			t.Errorf("%s: the pixels are %T", name, m)
		}
		got, _ := inspect(preview, header{format: format})
		if !bytes.Equal(got.profile, c.profile) || !bytes.Equal(got.colorChunks, c.chunks) {
			t.Errorf("%s: a profile of %d bytes, and the chunks %q", name, len(got.profile), got.colorChunks)
		}
	}
}

// makeLossyWebP returns a black picture of 16 x 16 pixels with a profile.
func makeLossyWebP(profile []byte) []byte {
	const frame = "\x30\x01\x00\x9d\x01\x2a\x10\x00\x10\x00\x02\x00\x34\x25\xa4\x00\x03\x70\x00\xfe\xfb\xfd\x50\x00"
	chunks := slices.Concat([]byte("WEBP"), webpChunkOf("VP8X", "\x20\x00\x00\x00\x0f\x00\x00\x0f\x00\x00"),
		webpChunkOf("ICCP", string(profile)), webpChunkOf("VP8 ", frame))
	return webpChunkOf("RIFF", string(chunks))
}
