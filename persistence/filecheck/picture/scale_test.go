package picture

import (
	"bytes"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"testing"
)

// makeRedAndBlue returns a picture whose left half is red and whose right half is blue.
func makeRedAndBlue(w, h int) image.Image {
	p := image.NewRGBA(image.Rect(0, 0, w, h))
	for y := range h {
		for x := range w {
			p.Set(x, y, color.RGBA{R: 255, A: 255})
			if x >= w/2 {
				p.Set(x, y, color.RGBA{B: 255, A: 255})
			}
		}
	}
	return p
}

// TestScale scales a rotated photo and a transparent picture, and pictures that cannot be scaled.
func TestScale(t *testing.T) {
	t.Parallel()
	var content bytes.Buffer
	if err := jpeg.Encode(&content, makeRedAndBlue(1001, 499), nil); err != nil {
		t.Fatal(err)
	}
	// A photo that was taken with a rotated camera: the stored left side is shown on top.
	rotated := append([]byte{0xff, 0xd8, 0xff, 0xe1, 0, 34}, append(bytes.Clone(exifHeader), orientationEXIF(6)...)...)
	rotated = append(rotated, content.Bytes()[2:]...)
	if w, h, err := Size(bytes.NewReader(rotated)); w != 499 || h != 1001 || err != nil {
		t.Errorf("size %d x %d, %v", w, h, err)
	}
	raw, err := Scale(bytes.NewReader(rotated), 96)
	if err != nil {
		t.Fatal(err)
	}
	small, err := jpeg.Decode(bytes.NewReader(raw))
	if err != nil || small.Bounds().Dx() != 96 || small.Bounds().Dy() < 190 || small.Bounds().Dy() > 194 {
		t.Fatalf("%v, %v", small.Bounds(), err)
	}
	if r, _, b, _ := small.At(40, 20).RGBA(); r < 0xe000 || b > 0x2000 {
		t.Errorf("the top is %x red, %x blue", r, b)
	}
	if r, _, b, _ := small.At(40, 170).RGBA(); b < 0xe000 || r > 0x2000 {
		t.Errorf("the bottom is %x red, %x blue", r, b)
	}

	content.Reset()
	transparent := image.NewNRGBA(image.Rect(0, 0, 400, 2))
	if err := png.Encode(&content, transparent); err != nil {
		t.Fatal(err)
	}
	raw, err = Scale(bytes.NewReader(content.Bytes()), 320)
	if c, format, decodeErr := image.DecodeConfig(bytes.NewReader(raw)); err != nil || decodeErr != nil || format != "png" || c.Width != 320 || c.Height != 1 {
		t.Errorf("%s %d x %d, %v", format, c.Width, c.Height, decodeErr)
	}
	for name, original := range map[string][]byte{"narrow": content.Bytes(), "no picture": []byte("GIF89"), "empty": nil} {
		if raw, err := Scale(bytes.NewReader(original), 400); raw != nil || err != nil {
			t.Errorf("%s: %d bytes, %v", name, len(raw), err)
		}
	}
}

// TestSizeWithEXIF measures pictures whose EXIF turns them by 90 degrees. The wanted sizes are those that browsers show.
func TestSizeWithEXIF(t *testing.T) {
	t.Parallel()
	exif := makeEXIF(big, 6)
	plain := makePNG(t)
	webp := makeWebP(t, [][]byte{webpChunkOf("EXIF", string(exif))}, nil)
	webp[24] = 1 // makes the picture two pixels wide
	for name, c := range map[string]struct {
		content       []byte
		width, height int
	}{
		"JPEG":                            {makeJPEG(t, segment(0xe1, string(exifHeader), string(exif))), 61, 97},
		"PNG":                             {makePNG(t, chunk("eXIf", string(exif))), 61, 97},
		"PNG with a long profile":         {makePNG(t, chunk("iCCP", secret+string(make([]byte, 9000))), chunk("eXIf", string(exif))), 61, 97},
		"PNG with EXIF behind the pixels": {insert(plain, len(plain)-pngChunkOverhead, chunk("eXIf", string(exif))), 97, 61},
		"WebP":                            {webp, 2, 1},
	} {
		if w, h, err := Size(bytes.NewReader(c.content)); w != c.width || h != c.height || err != nil {
			t.Errorf("%s: got %d x %d, %v, want %d x %d", name, w, h, err, c.width, c.height)
		}
	}
}

// TestVideoSize checks that the size comes from the first track with a picture, which may be rotated.
func TestVideoSize(t *testing.T) {
	t.Parallel()
	track := func(w, h uint32, isRotated bool) string {
		matrix := make([]byte, 36)
		if isRotated {
			matrix[5], matrix[13] = 1, 1
		} else {
			matrix[1], matrix[17] = 1, 1
		}
		tail := big.AppendUint32(big.AppendUint32(matrix, w<<16), h<<16)
		return box("trak", box("tkhd", string(make([]byte, trackHeaderSize-trackHeaderTail)), string(tail)), box("mdia", "..."))
	}
	for _, c := range []struct {
		video string
		w, h  int
	}{
		{box("ftyp", "isom") + box("mdat", "xxxx") + box("moov", box("mvhd", "...."), track(0, 0, false), track(640, 360, false)), 640, 360},
		{box("moov", track(640, 360, true)), 360, 640},
		{box("moov", track(0, 0, false)), 0, 0},
		{"\x1aE\xdf\xa3", 0, 0},
	} {
		if w, h, err := VideoSize(bytes.NewReader([]byte(c.video))); w != c.w || h != c.h || (err == nil) != (c.w > 0) {
			t.Errorf("%q is %d x %d, %v", c.video, w, h, err)
		}
	}
}
