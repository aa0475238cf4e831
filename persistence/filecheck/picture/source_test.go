package picture

import (
	"bytes"
	"errors"
	"image"
	"io"
	"runtime"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// jpegHeader returns a JPEG without pixels. components has three bytes for each component, as in the file.
func jpegHeader(frameMarker byte, width, height int, components string, more ...[]byte) []byte {
	size := string([]byte{8, byte(height >> 8), byte(height), byte(width >> 8), byte(width), byte(len(components) / 3)})
	return slices.Concat([]byte{0xff, markerSOI}, segment(markerAPP0, string(jfifHeader), "\x01\x01\x00\x00\x01\x00\x01\x00\x00"),
		segment(frameMarker, size, components), bytes.Join(more, nil), []byte{0xff, markerEOI})
}

const (
	subsampled = "\x01\x22\x00\x02\x11\x01\x03\x11\x01"
	fullColor  = "\x01\x11\x00\x02\x11\x01\x03\x11\x01"
)

func TestSideOfZeroPixels(t *testing.T) {
	t.Parallel()
	for _, size := range []image.Point{{2000, 0}, {0, 2000}} {
		file := jpegHeader(markerSOF0, size.X, size.Y, fullColor)
		if w, h, err := Size(bytes.NewReader(file)); err == nil {
			t.Errorf("%v: the size is %d x %d", size, w, h)
		}
		if preview, err := Scale(bytes.NewReader(file), 96); preview != nil || err != nil {
			t.Errorf("%v: %d bytes, %v", size, len(preview), err)
		}
	}
}

func TestWhichFilesFitInMemory(t *testing.T) {
	t.Parallel()
	pngHeader := func(width, height uint32, depth, interlace byte) []byte {
		return append([]byte(pngSignature), chunk("IHDR", string(append(bigEndian(width, height), depth, 6, 0, 0, interlace)))...)
	}
	scan, adobeRGB := segment(markerSOS, "scan"), segment(markerAPP14, "Adobe\x00\x64\x00\x00\x00\x00\x00")
	for name, c := range map[string]struct {
		file []byte
		fits bool
	}{
		"photo, 96 MP":                 {jpegHeader(markerSOF0, 12_000, 8000, subsampled), true},
		"full color, 50 MP":            {jpegHeader(markerSOF0, 8160, 6144, fullColor), true},
		"progressive, 30 MP":           {jpegHeader(markerSOF2, 6720, 4480, subsampled), true},
		"progressive, 48 MP":           {jpegHeader(markerSOF2, 8000, 6000, subsampled), false},
		"RGB, declared after the scan": {jpegHeader(markerSOF0, 8000, 6000, fullColor, scan, adobeRGB), false},
		"too many scans":               {jpegHeader(markerSOF2, 2000, 2000, fullColor, bytes.Repeat(scan, maxScans+1)), false},
		"PNG, 50 MP":                   {pngHeader(8160, 6144, 8, 0), true},
		"PNG, long screenshot":         {pngHeader(1080, 15_000, 8, 0), true},
		"PNG, narrow and 50 MP":        {pngHeader(1000, 50_000, 8, 0), false},
		"PNG, 16 bits":                 {pngHeader(8000, 6000, 16, 0), false},
		"PNG, interlaced":              {pngHeader(8000, 6000, 8, 1), false},
	} {
		h, err := readHeader(bytes.NewReader(c.file))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		s, ok := inspect(c.file, h)
		needed := s.decoderMemory + scalingMemory(h, image.Pt(960, h.height*960/h.width))
		if fits := ok && needed <= maxScaleMemory; fits != c.fits {
			t.Errorf("%s: needs %d MiB, accepted: %v", name, needed>>20, ok)
		}
	}
}

// TestScaleLargePhoto counts the allocations of the process, so it can't run in parallel.
func TestScaleLargePhoto(t *testing.T) {
	testenv.Part(t, "packages")
	file := encodeAs(t, "jpeg", image.NewYCbCr(image.Rect(0, 0, 8160, 6144), image.YCbCrSubsampleRatio420))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	preview, err := Scale(bytes.NewReader(file), 960)
	runtime.ReadMemStats(&after)
	if w, h, _ := Size(bytes.NewReader(preview)); w != 960 || h != 722 || err != nil {
		t.Errorf("the preview of 50 megapixels has %d x %d pixels, %v", w, h, err)
	}
	if allocated := after.TotalAlloc - before.TotalAlloc; allocated > 100<<20 {
		t.Errorf("%d MiB were allocated", allocated>>20)
	}
}

type faultyFile struct {
	io.Seeker
	read func() error
}

func (f faultyFile) Read([]byte) (int, error) { return 0, f.read() }

// A failure to read must not look like a picture that can't be scaled: the server would remember that forever.
func TestScaleReportsFailures(t *testing.T) {
	t.Parallel()
	file := bytes.NewReader(makeJPEG(t))
	if _, err := Scale(faultyFile{file, func() error { return io.ErrClosedPipe }}, 10); !errors.Is(err, io.ErrClosedPipe) {
		t.Errorf("after a failed read: %v", err)
	}
	_, err := Scale(faultyFile{file, func() error { panic("a defect") }}, 10)
	if _, ok := errors.AsType[*panics.Error](err); !ok {
		t.Errorf("after a panic: %v", err)
	}
}

func scalableFiles(t testing.TB) [][]byte {
	profile := makeProfile("RGB ", 128)
	return [][]byte{makeJPEG(t, jpegProfileSegments(profile)), makePNG(t, pngProfileChunk(profile)), makeLossyWebP(profile)}
}

// checkScale returns an error if Scale panics, or returns something other than nothing or a picture of the right width.
func checkScale(file []byte) error {
	if w, h, _ := Size(bytes.NewReader(file)); w*h > 1<<20 { // only slower
		return nil
	}
	preview, err := Scale(bytes.NewReader(file), 8)
	if w, _, _ := Size(bytes.NewReader(preview)); preview != nil && w != 8 {
		return errors.New("the preview has another width")
	}
	return err
}

func TestScaleDamagedFiles(t *testing.T) {
	t.Parallel()
	files := scalableFiles(t)
	testenv.Check(t, func(t *rapid.T) {
		file := bytes.Clone(rapid.SampledFrom(files).Draw(t, "file"))
		for range rapid.IntRange(1, 4).Draw(t, "changes") {
			file[rapid.IntRange(0, len(file)-1).Draw(t, "offset")] = rapid.Byte().Draw(t, "value")
		}
		if err := checkScale(file[:len(file)-rapid.IntRange(0, len(file)).Draw(t, "cut")]); err != nil {
			t.Fatal(err)
		}
	})
}

func FuzzScale(f *testing.F) {
	for _, file := range scalableFiles(f) {
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		if err := checkScale(file); err != nil {
			t.Fatal(err)
		}
	})
}
