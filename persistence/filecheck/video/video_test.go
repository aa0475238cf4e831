package video

import (
	"encoding/binary"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	position = "+10.1234+020.5678/"
	frame    = "<the pixels>"
	mdpm     = "\x20\x0c\x9a\x66MDPM"
)

var fileType = boxOf("ftyp", "isom")

// clean applies both steps. It reads single bytes, so that every edit and signature is split.
func clean(t rapid.TB, file string) string {
	t.Helper()
	mask, err := Scan(strings.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	for i := 1; i < len(mask); i++ {
		if mask[i].From < mask[i-1].To {
			t.Fatalf("%v overlaps %v", mask[i], mask[i-1])
		}
	}
	head := []byte(file[:min(len(file), 3072)])
	got, err := io.ReadAll(Filter(head, iotest.OneByteReader(mask.Apply(strings.NewReader(file)))))
	if err != nil || len(got) != len(file) {
		t.Fatalf("got %d of %d bytes, %v", len(got), len(file), err)
	}
	return string(got)
}

func words(numbers ...int) string {
	var b []byte
	for _, n := range numbers {
		b = binary.BigEndian.AppendUint32(b, uint32(n))
	}
	return string(b)
}

func zeros(n int) string { return string(make([]byte, n)) }

func boxOf(kind string, parts ...string) string {
	content := strings.Join(parts, "")
	return words(boxHeader+len(content)) + kind + content
}

func chunkOf(name, content string) string {
	return name + string(binary.LittleEndian.AppendUint32(nil, uint32(len(content)))) + content + zeros(len(content)%2)
}

func packetOf(header, payload string) string {
	stuffing := packetSize - 5 - len(payload)
	return "G" + header + string([]byte{0x30, byte(stuffing)}) + zeros(stuffing) + payload
}

func trackOf(handler string, tables ...string) string {
	return boxOf("trak", boxOf("meta", position), boxOf("mdia", boxOf("hdlr", zeros(8), handler), boxOf("minf", boxOf("stbl", tables...))))
}

// tablesOf lists chunks of one sample each.
func tablesOf(offsets, sizes []int) string {
	return boxOf("stsc", words(0, 1, 1, 1, 1)) + boxOf("stsz", words(0, 0, len(sizes)), words(sizes...)) +
		boxOf("stco", words(0, len(offsets)), words(offsets...))
}

// layouts returns files that ffmpeg can't write. Each has a position and a frame.
func layouts() map[string]string {
	const first = 20 // the offset of the frame
	movieAt := func(offset int) string {
		return boxOf("moov", trackOf("vide", tablesOf([]int{offset}, []int{len(frame)})))
	}
	start, index := fileType+boxOf("mdat", frame, position), movieAt(first)
	soundOf := func(codec, fields string) string {
		return start + boxOf("moov", trackOf("soun", boxOf("stsd", words(0, 1), boxOf(codec, zeros(8), fields)),
			boxOf("stsc", words(0, 1, 1, 2, 1)), boxOf("stsz", words(0, 1, 2)), boxOf("co64", words(0, 1, 0, first))))
	}
	image := boxOf("ftyp", "heic") + boxOf("meta", zeros(4), boxOf("hdlr", zeros(8), "pict")) + boxOf("mdat", frame)
	motion := fileType + boxOf("mdat", position) + index
	avi := chunkOf("RIFF", "AVI "+chunkOf("LIST", "hdrl"+chunkOf("strh", "vids")+chunkOf("strd", position)+chunkOf("strh", "txts"))+
		chunkOf("LIST", "movi"+chunkOf("01tx", position+".")+chunkOf("00dc", frame)+"\x00damage.")+chunkOf("idx1", ""))
	transport := strings.Repeat(packetOf("\x41\x00", startCode+"\xe0"), 20)
	lastFrame := packetOf("\x01\x00", frame) + packetOf("\x01\x00", "")
	compact := boxOf("moov", trackOf("vide", boxOf("stz2")))
	tagged := func(tags ...string) string {
		return fileType + boxOf("moov", boxOf("udta", boxOf("meta", zeros(4), boxOf("hdlr", zeros(8), "mdir"), boxOf("ilst", tags...))))
	}
	private := startCode + "\xbd" + zeros(5)
	return map[string]string{
		"title":                tagged(boxOf("\xa9xyz", position), boxOf("\xa9nam", frame), boxOf("\xa9cmt", position)),
		"custom tags":          tagged(boxOf("----", position), boxOf("----", "iTunSMPB", frame)),
		"covers":               tagged(boxOf("covr", "Exif\x00", position), boxOf("covr", "ns.adobe.com", position), boxOf("covr", frame)),
		"chapters":             fileType + boxOf("moov", boxOf("udta", boxOf("chpl", position), boxOf("chpl", frame))),
		"stz2, short mdat":     fileType + compact + boxOf("uuid", position) + boxOf("mdat") + frame,
		"stz2, trailer":        fileType + boxOf("mdat", frame) + compact + position,
		"cmov, short mdat":     fileType + boxOf("mdat") + boxOf(frame[:4], frame[4:]) + boxOf("moov", boxOf("cmov")) + position,
		"frame like a box":     fileType + boxOf("mdat") + boxOf(frame[:4], frame[4:], position) + movieAt(first+4),
		"damaged first unit":   transport + packetOf("\x43\x00", position) + packetOf("\x43\x00", startCode+"\xc0"+frame),
		"log of mixed lines":   transport + packetOf("\x43\x00", private+"$GP") + packetOf("\x43\x00", private+position) + lastFrame,
		"XMP":                  start + boxOf("uuid", zeros(16), position) + index,
		"trailer":              start + index + position,
		"no ftyp":              boxOf("mdat", frame, position) + movieAt(8),
		"size of 64 bits":      fileType + words(1) + "mdat" + words(0, 16+len(frame+position)) + frame + position + movieAt(first+8),
		"mdat up to the end":   fileType + movieAt(first+len(index)) + words(0) + "mdat" + frame + position,
		"mdat too short":       fileType + movieAt(first+len(index)) + boxOf("mdat") + frame + position,
		"truncated moov":       start + words(9999) + index[4:] + words(999) + "udta" + position,
		"unknown sample table": fileType + boxOf("mdat", frame) + boxOf("moov", trackOf("vide"), trackOf("soun", tablesOf([]int{0}, []int{1}))),
		"360°":                 fileType + boxOf("moov", boxOf("trak", boxOf("uuid", sphericalUUID, frame), boxOf("uuid", position))),
		"PCM, version 0":       soundOf("in24", words(0, 0, 2<<16|16)),
		"PCM, version 1":       soundOf("ima4", words(1<<16, 0, 0, 0, 0, 2, 0, 12)),
		"PCM, version 2":       soundOf("lpcm", words(2<<16)+zeros(44)+words(6, 1)),
		"EXIF in a frame":      fileType + boxOf("mdat", "\xff\xe1\x00\x1aExif\x00\x00", position, frame),
		"motion photo":         image + boxOf("mpvd", motion) + boxOf("sefd", position),
		"appended video":       image + motion,
		"AVI":                  avi + chunkOf("gps0", position) + position,
		"tags after a cluster": words(idHeader) + "\x80" + words(idSegment) + "\xff\x1f\x43\xb6\x75\xff\xa3\x8c" + frame +
			words(idTags) + "\x92" + position,
		"unlisted stream":     transport + packetOf("\x43\x00", position) + packetOf("\x03\x01", position) + lastFrame,
		"between packets":     transport + "$GPRMC" + position + lastFrame,
		"MDPM in two packets": transport + packetOf("\x01\x00", mdpm[:5]) + packetOf("\x01\x00", mdpm[5:]+"\x04.."+position) + lastFrame,
	}
}

func TestLayouts(t *testing.T) {
	for name, file := range layouts() {
		got := clean(t, file)
		if strings.Contains(got, position[:3]) || strings.Contains(got, position[15:]) || !strings.Contains(got, frame) {
			t.Errorf("%s: got %q", name, got)
		}
		if clean(t, got) != got {
			t.Errorf("%s: the clean file was changed", name)
		}
	}
}

func TestTextTracks(t *testing.T) {
	line := func(s string) string { return words(len(s))[2:] + s }
	for isKept, chunks := range map[bool][]string{
		true: {
			line("Grüße,\n世界") + boxOf("styl", words(1, 2)) + line("") + line("Chapter 2") + boxOf("encd", words(256)),
			line("The GPS (broken) shows no latitude."), line("1.000 to 2.000, at 3.14159 or 20°"), line("\xfe\xff\x00H\x00i"),
			boxOf("vttc", boxOf("payl", "Hello")), `<tt><p begin="00:00:01.000" end="00:00:02.000">Hello</p></tt>`,
		},
		false: {
			line("F/2.8, GPS (20.5, 10.1, 19)"), line("[latitude: -10.1]"), line("$GNRMC,1"), "$GPGGA,1", line("10.1234, 20.5678"),
			line("N10.12 E20.56"), line("10.12 N, 20.56 E"), line("10° 7' N"), line("\x01\x02"), line("\x9a\x9b"),
			line("Hello") + boxOf("gps ", "data"), line("\xfe\xff\x00l\x00a\x00t\x00=\x001"), boxOf("vttc", boxOf("payl", position)),
			strings.Repeat("x", maxTextBytes),
		},
	} {
		for _, chunk := range chunks {
			const first = 20
			hello := line("Hello")
			at, n := first+len(frame), len(hello)
			got := clean(t, fileType+boxOf("mdat", frame, hello, hello, chunk)+boxOf("moov",
				trackOf("vide", tablesOf([]int{first}, []int{len(frame)})),
				trackOf("text", tablesOf([]int{at}, []int{n})),
				trackOf("sbtl", tablesOf([]int{at + n, at + 2*n}, []int{n, len(chunk)}))))
			want := hello + chunk
			if !isKept {
				want = zeros(len(want))
			}
			if !strings.HasPrefix(got[first:], frame+hello+want) {
				t.Errorf("%.80q: got %.120q", chunk, got)
			}
		}
	}
}

func TestOtherFilesStay(t *testing.T) {
	for _, file := range []string{
		"", "The free text", "The mdat box", strings.Repeat("G", 2000), fileType + boxOf("abcd", frame) + frame,
		boxOf("ftyp", "crx ") + boxOf("moov", boxOf("uuid", frame)), chunkOf("RIFF", "WAVE"+chunkOf("data", frame)),
	} {
		if got := clean(t, file); got != file {
			t.Errorf("%q became %q", file, got)
		}
	}
}

func TestEscapesStay(t *testing.T) {
	start := fileType + mdpm + "\x01"
	got := clean(t, start+"\xb2\x00\x00\x03\x02\x30\x80")
	if want := start + "\xff\x00\x00\x03\x01\xff\x80"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFramesSplitAnywhere(t *testing.T) {
	pixels := strings.Repeat(frame, 5)
	for _, signature := range []string{mdpm + "\x04..", "\xff\xe1\x00\x1aExif\x00\x00"} {
		file := fileType + pixels + signature + position + pixels
		want := clean(t, file)
		for split := range len(file) {
			got, cleaner := []byte(file), &frameCleaner{}
			cleaner.clean(got[:split])
			cleaner.clean(got[split:])
			if string(got) != want {
				t.Errorf("split at %d: got %q", split, got)
			}
		}
	}
}

func TestScanErrors(t *testing.T) {
	for kind, count := range map[string]int{"abcd": maxEdits, "trak": maxTracks} {
		file := fileType + boxOf("moov", strings.Repeat(boxOf(kind), count+1))
		if _, err := Scan(strings.NewReader(file), int64(len(file))); !errors.Is(err, ErrTooComplex) {
			t.Errorf("too many of %s: %v", kind, err)
		}
	}
	file := layouts()["XMP"]
	if _, err := Scan(strings.NewReader(file[:50]), int64(len(file))); err == nil {
		t.Error("a failed read gave a mask")
	}
}

// TestOnlySamplesStay interleaves tracks and unlisted data in any order, and reads the result at any offset.
func TestOnlySamplesStay(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		kinds := []string{"vide", "soun", "meta", "data", "camm", "unlisted"}
		start := len(fileType) + boxHeader
		offsets, sizes := map[string][]int{"vide": {start}}, map[string][]int{"vide": {len(frame)}}
		data, want, tracks := frame, frame, ""
		for _, kind := range rapid.SliceOfN(rapid.SampledFrom(kinds), 5, 50).Draw(t, "samples") {
			sample := strings.Repeat("x", rapid.IntRange(0, 40).Draw(t, "size"))
			offsets[kind], sizes[kind] = append(offsets[kind], start+len(data)), append(sizes[kind], len(sample))
			data += sample
			if kind != "vide" && kind != "soun" {
				sample = zeros(len(sample))
			}
			want += sample
		}
		for _, kind := range rapid.Permutation(kinds[:5]).Draw(t, "tracks") {
			tracks += trackOf(kind, tablesOf(offsets[kind], sizes[kind]))
		}
		file := fileType + boxOf("mdat", data) + boxOf("moov", tracks)
		got := clean(t, file)
		if got[start:][:len(want)] != want || strings.Contains(got, position) || strings.Contains(got, "meta") {
			t.Fatalf("got %q", got)
		}
		in := strings.NewReader(file)
		mask, _ := Scan(in, in.Size())
		masked, offset := mask.Apply(in), rapid.Int64Range(0, in.Size()).Draw(t, "offset")
		masked.Seek(offset, io.SeekStart)
		rest, _ := io.ReadAll(masked)
		if string(rest) != got[offset:] {
			t.Fatalf("got %q, want %q", rest, got[offset:])
		}
	})
}

func FuzzClean(f *testing.F) {
	for _, file := range layouts() {
		f.Add(file)
	}
	run := boxOf("traf", boxOf("tfhd", words(0x10, 1, 4)), boxOf("trun", words(0x201, 1, 68, 4)))
	f.Add(fileType + boxOf("moof", run) + boxOf("mdat", frame))
	f.Add(fileType + boxOf("mdat", "\x00\x02Hi", boxOf("styl")) + boxOf("moov", trackOf("text", tablesOf([]int{20}, []int{12}))))
	f.Fuzz(func(t *testing.T, file string) { clean(t, file) })
}
