package raw

import (
	"encoding/binary"
	"errors"
	"io"
	"runtime"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	latitude    = "(the latitude: 24 bytes)"
	packetStart = `<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">`
)

var headers = []string{"II*\x00", "MM\x00*", "II+\x00\x08\x00\x00\x00", "MM\x00+\x00\x08\x00\x00", "IIRO", "IIRS", "MMOR", "IIU\x00"}

// sample is a file as it's sent, and as it must be stored.
type sample struct{ sent, want string }

func kept(s string) sample   { return sample{s, s} }
func zeroed(s string) sample { return sample{s, strings.Repeat("\x00", len(s))} }

func join(parts ...sample) (all sample) {
	for _, part := range parts {
		all.sent += part.sent
		all.want += part.want
	}
	return all
}

// packet has XML in which « and » surround what must become spaces.
func packet(xml string) (p sample) {
	for i, part := range strings.Split(strings.NewReplacer("«", "|", "»", "|").Replace(packetStart+xml+packetEnd), "|") {
		if i%2 == 0 {
			p = join(p, kept(part))
		} else {
			p = join(p, sample{part, strings.Repeat(" ", len(part))})
		}
	}
	return p
}

// builder writes a TIFF structure. Each part refers to earlier ones, and finish sets the first directory.
type builder struct {
	sample
	header string
	width  int // of an offset
}

type field struct{ tag, kind, count, value int }

func newBuilder(header string) *builder {
	return &builder{kept(header + strings.Repeat("\x00", len(header))), header, len(header)}
}

func (b *builder) number(n, size int) string {
	digits := binary.LittleEndian.AppendUint64(nil, uint64(n))[:size]
	if b.header[0] == 'M' {
		slices.Reverse(digits)
	}
	return string(digits)
}

func (b *builder) add(part sample) (offset int) {
	offset = len(b.sent)
	b.sample = join(b.sample, part)
	return offset
}

func (b *builder) table(fields ...field) string {
	table := b.number(len(fields), map[int]int{4: 2, 8: 8}[b.width])
	for _, f := range fields {
		table += b.number(f.tag, 2) + b.number(f.kind, 2) + b.number(f.count, b.width) + b.number(f.value, b.width)
	}
	return table
}

func (b *builder) directory(next int, fields ...field) int {
	return b.add(kept(b.table(fields...) + b.number(next, b.width)))
}

func (b *builder) pointer(tag, offset int) field {
	return field{tag, map[int]int{4: 4, 8: 16}[b.width], 1, offset}
}

func (b *builder) gps() int {
	value := b.add(zeroed(latitude))
	return b.add(join(zeroed(b.table(field{1, 2, 2, 'N'}, field{2, 5, 3, value})), kept(b.number(0, b.width))))
}

func (b *builder) finish(first int) sample {
	return join(kept(b.header+b.number(first, b.width)), sample{b.sent[2*b.width:], b.want[2*b.width:]})
}

// build returns a TIFF with one directory, after whatever fields adds.
func build(header string, fields func(*builder) []field) sample {
	b := newBuilder(header)
	return b.finish(b.directory(0, fields(b)...))
}

func photo(header string) sample {
	return build(header, func(b *builder) []field { return []field{b.pointer(tagGPS, b.gps())} })
}

func preview(exif sample) sample {
	length := binary.BigEndian.AppendUint16(nil, uint16(8+len(exif.sent)))
	return join(kept("\xff\xd8\xff\xe1"+string(length)+exifSignature), exif, kept("pixels\xff\xd9"))
}

func clean(t rapid.TB, sent string) (stored string, isComplete bool) {
	t.Helper()
	mask, isComplete, err := Scan(strings.NewReader(sent), int64(len(sent)))
	if err != nil {
		t.Fatal(err)
	}
	content, err := io.ReadAll(mask.Apply(strings.NewReader(sent)))
	if err != nil || len(content) != len(sent) {
		t.Fatalf("%d of %d bytes: %v", len(content), len(sent), err)
	}
	return string(content), isComplete
}

func check(t rapid.TB, s sample, wantComplete bool) {
	t.Helper()
	if !NeedsScan([]byte(s.sent)) {
		t.Errorf("the format isn't recognized")
	}
	if got, isComplete := clean(t, s.sent); got != s.want || isComplete != wantComplete {
		t.Errorf("complete: %v\n got %.600q\nwant %.600q", isComplete, got, s.want)
	}
}

func TestPositionIsBlanked(t *testing.T) {
	t.Parallel()
	plain := build(headers[0], func(*builder) []field { return []field{{0x0100, 3, 1, 640}} })
	onlyGPS, loop := newBuilder(headers[0]), newBuilder(headers[1])
	loopGPS := loop.pointer(tagGPS, loop.gps())
	self := len(loop.sent)
	samples := map[string]sample{
		"no position": plain,
		"CR3": join(kept("\x00\x00\x00\x10ftypcrx \x00\x00\x00\x01sizeCMT1"), plain, kept("sizeCMT4"), onlyGPS.finish(onlyGPS.gps()),
			packet(`«<exif:GPSLatitude>1</exif:GPSLatitude>»`)),
		"RAF":       join(kept("FUJIFILMCCD-RAW 0201\x00"), preview(photo(headers[0])), plain),
		"MRW":       join(kept("\x00MRMsize\x00TTWsize"), photo(headers[1])),
		"Photoshop": join(plain, kept("8BIM\x04\x22\x00\x00size"), photo(headers[1])),
		"loops":     loop.finish(loop.directory(self, loop.pointer(tagSubDirectories, self), loop.pointer(tagEXIF, self), loopGPS)),
		"list of directories": build(headers[0], func(b *builder) []field {
			list := b.number(b.directory(0), 4) + b.number(b.directory(0, b.pointer(tagGPS, b.gps())), 4)
			return []field{{tagSubDirectories, 13, 2, b.add(kept(list))}}
		}),
		"signatures by chance": join(plain, kept("CMT4 Exif\x00\x00 \x00TTW")),
	}
	for _, header := range headers {
		samples[header] = photo(header)
	}
	for _, xml := range []string{
		`<rdf:Description tiff:Make="A"« exif:GPSLatitude="10,7.4N"»«` + "\n" + `exif:GPSLongitude = '20,3"E'» exif:ISO="1"/>`,
		`<a:b>«<exif:GPSLatitude>10,7.4N</exif:GPSLatitude >»«<e:GPSAltitude rdf:value="1"/>»</a:b>`,
		`«<a:GpsTrack><rdf:Seq>` + strings.Repeat("<rdf:li>10.1</rdf:li>", 2000) + `</rdf:Seq></a:GpsTrack>»`,
		`<a:b xmlns:gps="urn:a"« drone-dji:GpsLongtitude="+20.5"»« dwc:decimalLatitude="1"»>my gps="off" a:gps = 2</a:b>`,
	} {
		samples[xml[:30]] = join(plain, packet(xml))
	}
	for name, s := range samples {
		t.Run(name, func(t *testing.T) { check(t, s, true) })
	}
}

func TestSignatureAcrossChunks(t *testing.T) {
	t.Parallel()
	start, rest := photo(headers[0]), join(preview(photo(headers[1])), packet(`«<a:GPSLatitude>1</a:GPSLatitude>»`))
	for before := range len(rest.sent) {
		check(t, join(start, kept(strings.Repeat("p", chunkSize-len(start.sent)-before)), rest), true)
	}
}

// What can be found is blanked all the same.
func TestGapsAreReported(t *testing.T) {
	t.Parallel()
	with := func(header string, extra func(*builder) field) sample {
		return build(header, func(b *builder) []field { return []field{extra(b), b.pointer(tagGPS, b.gps())} })
	}
	gpsAt := func(offset int) func(*builder) field {
		return func(b *builder) field { return b.pointer(tagGPS, offset) }
	}
	good, overrun := photo(headers[0]), newBuilder(headers[0])
	wrongValue := overrun.add(zeroed(overrun.table(field{2, 5, 3, 60})))
	for name, s := range map[string]sample{
		"only a header":         kept("II*\x00"),
		"no directory":          kept("II*\x00\x00\x00\x00\x00" + latitude),
		"cut off":               {good.sent[:len(good.sent)-2], good.want[:len(good.want)-2]},
		"offset beyond the end": with(headers[0], gpsAt(1<<32-1)),
		"negative offset":       with(headers[2], gpsAt(-8)),
		"offset in the header":  with(headers[0], gpsAt(2)),
		"offset to pixels": with(headers[0], func(b *builder) field {
			return b.pointer(tagGPS, b.add(kept("\x02\x00"+strings.Repeat("pixel", 9))))
		}),
		"huge value": with(headers[2], func(b *builder) field { return b.pointer(tagGPS, b.directory(0, field{2, 5, -1, 16})) }),
		"huge list":  with(headers[2], func(*builder) field { return field{tagSubDirectories, 16, -1, 16} }),
		"huge directory": with(headers[2], func(b *builder) field {
			return b.pointer(tagEXIF, b.add(kept(b.number(-1, 8))))
		}),
		"original in a DNG": with(headers[0], func(*builder) field { return field{tagOriginalFile, 7, 9, 8} }),
		"XMP that is none":  with(headers[0], func(*builder) field { return field{tagXMP, 7, 9, 8} }),
		"unfinished XMP":    join(good, kept(packetStart+"<a:b>")),
		"unclosed property": join(good, packet(`<exif:GPSLatitude>10`)),
		"value outside of its preview": join(good, preview(overrun.finish(overrun.directory(0, overrun.pointer(tagGPS, wrongValue)))),
			kept(strings.Repeat("pixel", 20))),
		"RAF without EXIF": kept("FUJIFILMCCD-RAW 0201\x00"),
		"empty CR3":        kept("\x00\x00\x00\x10ftypcrx \x00\x00\x00\x01"),
	} {
		t.Run(name, func(t *testing.T) { check(t, s, false) })
	}
}

func TestOtherFilesNeedNoScan(t *testing.T) {
	t.Parallel()
	for _, head := range []string{"", "II", "MMORPG guide", "FOVb is a signature", "\x00\x00\x00\x10ftypisom", "\xff\xd8\xff\xe1\x00"} {
		if NeedsScan([]byte(head)) {
			t.Errorf("%q is taken for a photo", head)
		}
	}
}

func drawPhoto(t *rapid.T) sample {
	b := newBuilder(rapid.SampledFrom(headers).Draw(t, "header"))
	page := 0
	for range rapid.IntRange(1, 5).Draw(t, "pages") {
		pixels := strings.Repeat(string(rapid.SliceOfN(rapid.Byte(), 1, 9).Draw(t, "pixel")), rapid.IntRange(0, 9000).Draw(t, "pixels"))
		fields := []field{b.pointer(0x0111, b.add(kept(pixels)))}
		for _, part := range rapid.SliceOfN(rapid.IntRange(0, 4), 0, 5).Draw(t, "parts") {
			switch part {
			case 0:
				fields = append(fields, b.pointer(tagGPS, b.gps()))
			case 1:
				fields = append(fields, b.pointer(tagEXIF, b.directory(0, b.pointer(tagGPS, b.gps()))))
			case 2:
				fields = append(fields, b.pointer(tagSubDirectories, b.directory(b.directory(0, b.pointer(tagGPS, b.gps())))))
			case 3:
				xmp := packet(`<a:b c:d="e"« exif:GPSLatitude="10,7.4N"»/>`)
				fields = append(fields, field{tagXMP, 1, len(xmp.sent), b.add(xmp)})
			case 4:
				b.add(preview(photo(rapid.SampledFrom(headers[:2]).Draw(t, "EXIF"))))
			}
		}
		page = b.directory(page, fields...)
	}
	return b.finish(page)
}

func TestOnlyThePositionChanges(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(t *rapid.T) {
		s := drawPhoto(t)
		check(t, s, true)
		check(t, kept(s.want), true)

		cut := s.sent[:rapid.IntRange(0, len(s.sent)).Draw(t, "length")]
		if got, isComplete := clean(t, cut); isComplete && got != s.want[:len(cut)] {
			t.Errorf("the first %d bytes keep a position unnoticed", len(cut))
		}
	})
}

// repeatingFile is start, and then pattern forever.
type repeatingFile struct {
	start, pattern string
	bytesRead      int64
}

func (f *repeatingFile) ReadAt(p []byte, offset int64) (int, error) {
	f.bytesRead += int64(len(p))
	n := copy(p, f.start[min(int(offset), len(f.start)):])
	for n < len(p) {
		n += copy(p[n:], f.pattern[(int(offset)+n-len(f.start))%len(f.pattern):])
	}
	return n, nil
}

// It isn't parallel, because it counts the allocations of the process.
func TestLargeFile(t *testing.T) {
	testenv.Part(t, "packages")
	const size = 1 << 30
	file := &repeatingFile{start: photo(headers[2]).sent, pattern: strings.Repeat("pixel", 9999)}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	mask, isComplete, err := Scan(io.NewSectionReader(file, 0, size), size)
	runtime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; len(mask) != 2 || !isComplete || allocated > 1<<20 {
		t.Errorf("%d edits, complete: %v, allocated %d bytes: %v", len(mask), isComplete, allocated, err)
	}
}

func TestWorkIsBounded(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const size = 16 << 20
	for name, pattern := range map[string]string{
		"previews":                preview(photo(headers[0])).sent,
		"packets":                 packetStart,
		"properties":              packet(strings.Repeat(` a:gps=""`, 999)).sent,
		"overlapping directories": "CMT1II*\x00\x08\x00\x00\x00\x00\x10",
		"scattered directories":   "CMT1II*\x00\x00\x00\x10\x00",
	} {
		file := &repeatingFile{start: photo(headers[0]).sent, pattern: pattern}
		mask, isComplete, err := Scan(io.NewSectionReader(file, 0, size), size)
		if err != nil || isComplete || len(mask) > maxEdits || file.bytesRead > (maxPasses+2)*size+spareBytes {
			t.Errorf("%s: %d edits, complete: %v, read %d bytes: %v", name, len(mask), isComplete, file.bytesRead, err)
		}
	}
}

func TestFailedReadIsAnError(t *testing.T) {
	t.Parallel()
	sent := photo(headers[0]).sent
	if _, _, err := Scan(strings.NewReader(sent), int64(len(sent))+1); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("got %v", err)
	}
}

func FuzzScan(f *testing.F) {
	for _, header := range headers {
		f.Add([]byte(join(photo(header), preview(photo(headers[1])), packet(`<a:b a:gps="1"><a:gps>1</a:gps></a:b>`)).sent))
	}
	f.Fuzz(func(t *testing.T, sent []byte) {
		NeedsScan(sent)
		got, _ := clean(t, string(sent))
		for i := range sent {
			if got[i] != sent[i] && got[i] != 0 && got[i] != ' ' {
				t.Fatalf("byte %d has become %#x", i, got[i])
			}
		}
	})
}
