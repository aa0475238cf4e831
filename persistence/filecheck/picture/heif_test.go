package picture

import (
	"bytes"
	"errors"
	"image"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// box returns a box with the given parts as content.
func box(kind string, parts ...string) string {
	body := strings.Join(parts, "")
	return string(big.AppendUint32(nil, uint32(len(body)+8))) + kind + body
}

// makeHEIF returns a HEIC or AVIF file with three items: a picture, EXIF and XMP. The metadata are in the index (box
// idat) or after the picture (box mdat). The version is that of the box iloc, which has the location of each item.
func makeHEIF(version byte, inIndex bool) []byte {
	itemType := func(id, kind string) string { return box("infe", "\x02\x00\x00\x00", id, "\x00\x00", kind, "\x00") }
	pixels, exif, description := strings.Repeat("pixel", 50), secret+" in EXIF", "<x:xmpmeta>"+secret
	idat, mdat := "", pixels+exif+description
	method := "\x00\x00" // the location is an offset in the file
	if inIndex {
		idat, mdat = "another"+exif+description, pixels
		method = "\x00\x01" // the location is an offset in idat
	}
	index := func(pixelsAt int) string {
		location := func(id, method string, from, size int) string {
			s := id
			if version == 2 {
				s = "\x00\x00" + id
			}
			if version > 0 {
				s += method
			}
			return s + "\x00\x00\x00\x01" + string(big.AppendUint32(big.AppendUint32(nil, uint32(from)), uint32(size)))
		}
		count := "\x00\x03"
		if version == 2 {
			count = "\x00\x00\x00\x03"
		}
		exifAt := pixelsAt + len(pixels)
		if inIndex {
			exifAt = len("another")
		}
		return box("meta", "\x00\x00\x00\x00", box("hdlr", "\x00\x00\x00\x00\x00\x00\x00\x00pict"),
			box("iinf", "\x00\x00\x00\x00\x00\x03", itemType("\x00\x01", "hvc1"), itemType("\x00\x02", "Exif"), itemType("\x00\x03", "mime")),
			box("iprp", box("ipco", box("ispe", "\x00\x00\x00\x00\x00\x00\x0f\xa0\x00\x00\x0b\xb8"), box("ispe", "\x00\x00\x00\x00\x00\x00\x00\x10\x00\x00\x00\x10"))),
			box("iloc", string([]byte{version, 0, 0, 0, 0x44, 0}), count,
				location("\x00\x01", "\x00\x00", pixelsAt, len(pixels)), location("\x00\x02", method, exifAt, len(exif)), location("\x00\x03", method, exifAt+len(exif), len(description))),
			box("idat", idat))
	}
	start := box("ftyp", "avif\x00\x00\x00\x00mif1") + box("free", "....")
	pixelsAt := len(start) + len(index(0)) + boxHeader
	return []byte(start + index(pixelsAt) + box("mdat", mdat) + box("free", "the end"))
}

func stripHEIF(in io.Reader, content []byte) ([]byte, error) {
	r, err := StripHEIF(in, bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

// TestStripHEIF checks that metadata are overwritten wherever they are, and which files are refused.
func TestStripHEIF(t *testing.T) {
	for version := range byte(3) {
		for _, inIndex := range []bool{false, true} {
			if inIndex && version == 0 {
				continue // version 0 does not support it
			}
			content := makeHEIF(version, inIndex)
			for _, in := range []io.Reader{bytes.NewReader(content), iotest.OneByteReader(bytes.NewReader(content))} {
				got, err := stripHEIF(in, content)
				if err != nil {
					t.Fatal(err)
				}
				metadata := []byte(secret + " in EXIF<x:xmpmeta>" + secret)
				want := bytes.ReplaceAll(content, metadata, make([]byte, len(metadata)))
				if bytes.Equal(want, content) || !bytes.Equal(got, want) {
					t.Errorf("version %d, metadata in the index %v: the result is %q", version, inIndex, got)
				}
			}
		}
	}
	content := makeHEIF(1, false)
	if c, name, err := image.DecodeConfig(bytes.NewReader(content)); err != nil || name != "avif" || c.Width != 4000 || c.Height != 3000 {
		t.Errorf("%s %+v, %v", name, c, err)
	}
	if _, _, err := image.Decode(bytes.NewReader(content)); err == nil {
		t.Error("an AVIF was decoded")
	}
	// Moving the index without changing its offsets makes it list a part of itself as metadata.
	start := bytes.Index(content, []byte("meta")) - 4
	end := bytes.Index(content, []byte("mdat")) - 4
	early := append(bytes.Clone(content[:start]), append(bytes.Clone(content[end:]), content[start:end]...)...)
	// The box iloc has one item at the offset 1, with 65,535 extents that have neither an offset nor a length.
	emptyExtents := box("meta", "\x00\x00\x00\x00", box("iinf", "\x00\x00\x00\x00\x00\x01", box("infe", "\x02\x00\x00\x00\x00\x02\x00\x00Exif\x00")),
		box("iloc", "\x00\x00\x00\x00\x00\x40\x00\x01", "\x00\x01\x00\x00\x00\x00\x00\x01\xff\xff"))
	for name, bad := range map[string]string{
		"extents without bytes": string(content[:start]) + emptyExtents,

		"empty": "", "a PNG": "\x89PNG\r\n\x1a\n", "a malformed box": string(content[:start]) + "\x00\x00\x00\x03meta", "a truncated index": string(content[:end-9]),
		"a large index":           string(content[:start]) + "\x7f\x00\x00\x00meta" + strings.Repeat("x", 1000),
		"metadata over the index": string(early),
	} {
		if _, err := stripHEIF(strings.NewReader(bad), []byte(bad)); !errors.Is(err, ErrFormat) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestStripHEIFWithoutLengths removes metadata whose length is 0, which means that they reach to the end of the file or
// box. Items without data have this length too, and must change nothing.
func TestStripHEIFWithoutLengths(t *testing.T) {
	const exif, description = secret + " in EXIF", "<x:xmpmeta>" + secret
	extent := func(offset, size int) []byte {
		return big.AppendUint32(big.AppendUint32(nil, uint32(offset)), uint32(size))
	}
	// strip removes the metadata of a file in which the extents of EXIF and XMP were replaced.
	strip := func(content []byte, exifAt int, newEXIF, newXMP []byte) (changed, got []byte) {
		t.Helper()
		changed = bytes.Replace(content, extent(exifAt, len(exif)), newEXIF, 1)
		changed = bytes.Replace(changed, extent(exifAt+len(exif), len(description)), newXMP, 1)
		got, err := stripHEIF(bytes.NewReader(changed), changed)
		if err != nil || len(got) != len(changed) || bytes.Equal(changed, content) {
			t.Fatalf("%d of %d bytes, %v", len(got), len(changed), err)
		}
		return changed, got
	}
	inFile, inIndex := makeHEIF(1, false), makeHEIF(1, true)
	exifAt, pixelsAt := bytes.Index(inFile, []byte(exif)), bytes.Index(inFile, []byte("pixel"))
	for _, tt := range []struct {
		content []byte
		exifAt  int
	}{{inFile, exifAt}, {inIndex, len("another")}} {
		_, got := strip(tt.content, tt.exifAt, extent(tt.exifAt, 0), extent(tt.exifAt+len(exif), 0))
		if bytes.Contains(got, []byte(secret)) || !bytes.Contains(got, []byte(strings.Repeat("pixel", 50))) {
			t.Errorf("the result is %q", got)
		}
	}
	if want, got := strip(inFile, exifAt, extent(pixelsAt, 0), extent(0, 0)); !bytes.Equal(got, want) {
		t.Errorf("a picture with empty items became %q", got)
	}
}

// TestStripRealAVIF checks that an AVIF without metadata, made by ffmpeg, is not changed, and reads
// its size.
func TestStripRealAVIF(t *testing.T) {
	testenv.Part(t, "media")
	testenv.Program(t, "ffmpeg")
	path := filepath.Join(t.TempDir(), "a.avif")
	if out, err := exec.Command("ffmpeg", "-v", "error", "-f", "lavfi", "-i", "color=size=64x48:rate=1", "-frames:v", "1", "-c:v", "libaom-av1", "-still-picture", "1", path).CombinedOutput(); err != nil {
		testenv.Missing(t, "an ffmpeg that makes AVIF: "+string(out))
	}
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := stripHEIF(bytes.NewReader(content), content); err != nil || !bytes.Equal(got, content) {
		t.Errorf("%d bytes became %d, %v", len(content), len(got), err)
	}
	if c, _, err := image.DecodeConfig(bytes.NewReader(content)); err != nil || c.Width != 64 || c.Height != 48 {
		t.Errorf("%+v, %v", c, err)
	}
}
