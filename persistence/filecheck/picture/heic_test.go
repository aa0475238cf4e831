package picture

import (
	"bytes"
	"errors"
	"image"
	"image/jpeg"
	"os"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// readPhoto reads a file that libheif's heif-enc has made. Its quarters are red, green (top right), blue and white.
func readPhoto(t testing.TB, name string) []byte {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name + ".heic")
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// makeGrid repeats a photo of 512 x 512 pixels, and adds EXIF. As in Samsung's files, the index follows the data.
func makeGrid(t testing.TB, tile []byte, width, height uint32, properties ...string) []byte {
	t.Helper()
	h, err := readHEIC(bytes.NewReader(tile))
	if err != nil {
		t.Fatal(err)
	}
	u32 := func(n ...uint32) string { return string(bigEndian(n...)) }
	u16 := func(n uint32) string { return u32(n)[2:] }
	columns, rows := (width+511)/512, (height+511)/512
	var infos, locations, tiles, data string
	var items uint32
	add := func(kind, content string) string {
		items++
		infos += box("infe", u32(2<<24), u16(items), u16(0), kind, "\x00")
		locations += u16(items) + u32(1, uint32(40+len(data)), uint32(len(content)))
		data += content
		return u16(items)
	}
	grid := add("grid", u32((rows-1)<<8|(columns-1), width<<16|height))
	links := grid + string([]byte{byte(1 + len(properties)), 3, 4, 5}[:2+len(properties)])
	for range columns * rows {
		id := add("hvc1", string(h.data(tile, h.tiles[0])))
		tiles, links = tiles+id, links+id+"\x02\x81\x02"
	}
	add("Exif", secret)
	all := box("hvcC", string(h.property(h.tiles[0], "hvcC").b)) + box("ispe", u32(0, 512, 512)) + box("ispe", u32(0, width, height))
	return []byte(box("ftyp", "heic", u32(0), "mif1heic") + u32(1) + "mdat" + u32(0, uint32(16+len(data))) + data +
		box("meta", u32(0), box("hdlr", u32(0, 0), "pict", u32(0, 0, 0), "\x00"), box("pitm", u32(0), grid),
			box("iinf", u32(0), u16(items), infos), box("iloc", u32(0), "\x44\x00", u16(items), locations),
			box("iref", u32(0), box("dimg", grid, u16(columns*rows), tiles)),
			box("iprp", box("ipco", all, strings.Join(properties, "")), box("ipma", u32(0, items-1), links))))
}

// cornersOf names the colors near the corners, row by row.
func cornersOf(m image.Image) (names string) {
	colors := map[[3]uint32]string{{10, 2, 2}: "R", {2, 10, 2}: "G", {2, 2, 10}: "B", {12, 12, 12}: "W"}
	for _, y := range []int{5, m.Bounds().Dy() - 6} {
		for _, x := range []int{5, m.Bounds().Dx() - 6} {
			r, g, b, _ := m.At(x, y).RGBA()
			names += colors[[3]uint32{(r>>8 + 10) / 20, (g>>8 + 10) / 20, (b>>8 + 10) / 20}]
		}
	}
	return names
}

func TestConvertHEIC(t *testing.T) {
	testenv.Part(t, "media")
	testenv.Program(t, "ffmpeg")
	tile := readPhoto(t, "tile")
	grid := func(properties ...string) []byte { return makeGrid(t, tile, 1000, 500, properties...) }
	for name, tt := range map[string]struct {
		file                     []byte
		requested, width, height int
		corners                  string
	}{
		"small":             {tile, 960, 512, 512, "RGBW"},
		"odd size":          {readPhoto(t, "odd"), 960, 101, 75, "RGBW"},
		"10 bits, BT.709":   {readPhoto(t, "deep"), 96, 96, 96, "RGBW"},
		"turned left":       {grid(box("irot", "\x01")), 96, 96, 192, "GWRB"},
		"upside down":       {grid(box("irot", "\x02")), 320, 320, 160, "WBGR"},
		"flipped":           {grid(box("imir", "\x00")), 320, 320, 160, "BWRG"},
		"turned, mirrored":  {grid(box("irot", "\x03"), box("imir", "\x01")), 96, 96, 192, "RBGW"},
		"cropped":           {grid(box("clap", string(bigEndian(200, 1, 100, 1, 0, 1, 100, 1)))), 320, 200, 100, "WBWB"},
		"12 MP in portrait": {makeGrid(t, tile, 4032, 3024, box("irot", "\x03")), 9999, 3024, 4032, "BRWG"},
		"48 MP":             {makeGrid(t, tile, 8064, 6048), 9999, 4096, 3072, "RGBW"},
	} {
		t.Run(name, func(t *testing.T) {
			converted, err := ConvertHEIC(t.Context(), bytes.NewReader(tt.file), tt.requested)
			if err != nil {
				t.Fatal(err)
			}
			m, err := jpeg.Decode(bytes.NewReader(converted))
			if err != nil {
				t.Fatal(err)
			}
			if m.Bounds().Max != image.Pt(tt.width, tt.height) || cornersOf(m) != tt.corners {
				t.Errorf("got %v with the corners %q", m.Bounds().Max, cornersOf(m))
			}
		})
	}
	profile := strings.Repeat("RGB ", 40)
	converted, err := ConvertHEIC(t.Context(), bytes.NewReader(grid(box("colr", "prof", profile))), 96)
	if !bytes.Contains(converted, []byte(profile)) {
		t.Errorf("the color profile is lost: %v", err)
	}
	for name, bad := range map[string][]byte{"truncated": tile[:len(tile)-9], "small tiles": makeGrid(t, readPhoto(t, "odd"), 600, 600)} {
		if _, err := ConvertHEIC(t.Context(), bytes.NewReader(bad), 96); !errors.Is(err, ErrNotConverted) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestIndexAfterData(t *testing.T) {
	file := makeGrid(t, readPhoto(t, "tile"), 1000, 600, box("irot", "\x01"))
	withoutLength := bytes.Replace(file, bigEndian(uint32(bytes.Index(file, []byte(secret))), uint32(len(secret))),
		bigEndian(uint32(bytes.Index(file, []byte(secret))), 0), 1)
	for _, content := range [][]byte{file, withoutLength} {
		got, err := stripHEIF(bytes.NewReader(content), content)
		if err != nil || !bytes.Equal(got, bytes.Replace(content, []byte(secret), make([]byte, len(secret)), 1)) {
			t.Errorf("the result is %q, %v", got, err)
		}
	}
	file = slices.Insert(file, bytes.LastIndex(file, []byte("meta"))-4, []byte(box("free", strings.Repeat(" ", 2*maxAfterHeader)))...)
	if width, height, err := HEICSize(bytes.NewReader(file)); width != 600 || height != 1000 {
		t.Errorf("HEIC: %d x %d, %v", width, height, err)
	}
	copy(file[boxHeader:], "avif")
	if width, height, err := Size(bytes.NewReader(file)); width != 600 || height != 1000 {
		t.Errorf("AVIF: %d x %d, %v", width, height, err)
	}
}

// checkHEIF checks that stripping only zeroes bytes, and that a file can't grow much on its way to the decoder.
func checkHEIF(t rapid.TB, file []byte) {
	got, err := stripHEIF(bytes.NewReader(file), file)
	if !errors.Is(err, ErrFormat) && !slices.EqualFunc(got, file, func(a, b byte) bool { return a == b || a == 0 }) {
		t.Fatalf("%x became %x, %v", file, got, err)
	}
	if h, err := readHEIC(bytes.NewReader(file)); err == nil {
		if _, tile, err := h.grid(file); err == nil && tile.X*tile.Y == 0 {
			t.Fatalf("tiles of %v", tile)
		}
		if stream, _ := h.stream(file); len(stream) > len(file)+9<<20 {
			t.Fatalf("%d bytes became %d", len(file), len(stream))
		}
	}
}

func TestDamagedHEIF(t *testing.T) {
	whole := makeGrid(t, readPhoto(t, "tile"), 1000, 500, box("irot", "\x01"))
	testenv.Check(t, func(t *rapid.T) {
		value := rapid.Byte().Draw(t, "value")
		for at := bytes.LastIndex(whole, []byte("meta")) - 4; at < len(whole); at++ {
			checkHEIF(t, slices.Concat(whole[:at], []byte{value}, whole[at+1:]))
		}
	})
}

func FuzzHEIF(f *testing.F) {
	for _, seed := range [][]byte{makeHEIF(1, false), makeHEIF(2, true), readPhoto(f, "odd"), readPhoto(f, "index-last")} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, file []byte) { checkHEIF(t, file) })
}
