package picture

import (
	"bufio"
	"image"
	"io"
	"slices"
)

// heic is the index of a HEIC file. Besides the boxes that heif.go lists, it has:
//
//	pitm          the primary item: the photo, as opposed to thumbnails and depth maps
//	iref  dimg    the tiles of an item of the type grid, row by row
//	iprp  ipco    properties, such as a size or rotation
//	      ipma    which items have which of them
type heic struct {
	header                     // of the visible part
	visible    image.Rectangle // before it is turned upright
	primary    uint64
	tiles      []uint64 // only the primary item, if that is no grid
	types      map[uint64]string
	extents    []extent
	properties map[uint64][]property
}

type property struct {
	kind    string
	content []byte
}

// maxTiles is enough for 96 megapixels in tiles of 256 x 256. Phones use 512 x 512 or more.
const maxTiles = 2048

var heicBrands = []string{"heic", "heix", "heim", "heis", "hevc", "hevx", "mif1", "msf1"}

// HEICSize returns the width and height with which a HEIC photo is shown. It fails for all other files.
func HEICSize(in io.Reader) (width, height int, err error) {
	h, err := readHEIC(in)
	if err != nil {
		return 0, 0, err
	}
	width, height = h.shownSize()
	return width, height, nil
}

func readHEIC(r io.Reader) (*heic, error) {
	in := bufio.NewReader(r)
	if start, _ := in.Peek(longBoxHeader); !slices.Contains(heicBrands, brandOf(start)) {
		return nil, ErrFormat
	}
	index, start, err := readIndex(in)
	if err != nil {
		return nil, err
	}
	primary := fieldReader{b: findBox(index, "pitm")}
	idSize, _ := primary.idSizeAndFlags()
	h := &heic{primary: primary.uint(idSize), properties: readProperties(findBox(index, "iprp"))}
	if h.types, h.extents, err = readItems(index, start); err != nil {
		return nil, err
	}
	h.tiles = []uint64{h.primary}
	if h.types[h.primary] == "grid" {
		h.tiles = readTiles(findBox(index, "iref"), h.primary)
	}
	h.visible, h.orientation = h.visiblePart(), orientationOf(h.properties[h.primary])
	h.width, h.height = h.visible.Dx(), h.visible.Dy()
	if len(h.tiles) == 0 || len(h.tiles) > maxTiles || h.types[h.tiles[0]] != "hvc1" || h.visible.Empty() {
		return nil, ErrFormat
	}
	return h, nil
}

// idSizeAndFlags reads the beginning of pitm, iref or ipma, whose version says how many bytes an item's ID has.
func (f *fieldReader) idSizeAndFlags() (idSize int, flags uint64) {
	if f.uint(1) == 0 {
		return 2, f.uint(3)
	}
	return 4, f.uint(3)
}

func readTiles(references []byte, grid uint64) (tiles []uint64) {
	f := fieldReader{b: references}
	idSize, _ := f.idSizeAndFlags()
	for f.hasMore() {
		kind, content := f.box()
		if list := (fieldReader{b: content}); kind == "dimg" && list.uint(idSize) == grid {
			for n := list.uint(2); n > 0 && list.hasMore(); n-- {
				tiles = append(tiles, list.uint(idSize))
			}
		}
	}
	return tiles
}

func readProperties(boxes []byte) map[uint64][]property {
	all := []property{{}} // they are numbered from 1
	list := fieldReader{b: findBox(boxes, "ipco")}
	for list.hasMore() {
		kind, content := list.box()
		all = append(all, property{kind, content})
	}
	f := fieldReader{b: findBox(boxes, "ipma")}
	idSize, flags := f.idSizeAndFlags()
	numberSize := 1 + int(flags&1)
	f.take(4) // number of items
	byItem := map[uint64][]property{}
	for f.hasMore() {
		item := f.uint(idSize)
		var own []property
		for range f.uint(1) {
			number := f.uint(numberSize) &^ (1 << (8*numberSize - 1)) // without the bit "essential"
			if number < uint64(len(all)) {
				own = append(own, all[number])
			}
		}
		byItem[item] = own
	}
	return byItem
}

func (h *heic) property(item uint64, kind string) fieldReader {
	for _, p := range h.properties[item] {
		if p.kind == kind {
			return fieldReader{b: p.content}
		}
	}
	return fieldReader{}
}

// sizeOf returns zeros if an item has no valid size.
func (h *heic) sizeOf(item uint64) image.Point {
	f := h.property(item, "ispe")
	f.take(4) // version and flags
	width, height := f.uint(4), f.uint(4)
	if max(width, height) > maxSide {
		return image.Point{}
	}
	return image.Pt(int(width), int(height))
}

// visiblePart applies the "clean aperture": a width, a height and the offset of their center, each as a fraction.
func (h *heic) visiblePart() image.Rectangle {
	whole := image.Rectangle{Max: h.sizeOf(h.primary)}
	f := h.property(h.primary, "clap")
	doubled := func() int { return 2 * int(int32(f.uint(4))) / int(max(1, f.uint(4))) }
	size, offset := image.Pt(doubled(), doubled()).Div(2), image.Pt(doubled(), doubled())
	if f.failed {
		return whole
	}
	return image.Rectangle{Max: size}.Add(whole.Max.Sub(size).Add(offset).Div(2)).Intersect(whole)
}

// orientationOf combines rotations and reflections, which apply in their order, into an EXIF orientation.
func orientationOf(properties []property) byte {
	var mirrored, turns byte // first from left to right, then counterclockwise
	for _, p := range properties {
		switch {
		case len(p.content) == 0:
		case p.kind == "irot":
			turns += p.content[0]
		case p.kind == "imir" && p.content[0]&1 == 1: // left to right
			mirrored, turns = mirrored^1, -turns
		case p.kind == "imir":
			mirrored, turns = mirrored^1, 2-turns
		}
	}
	return [2][4]byte{{1, 8, 3, 6}, {2, 5, 4, 7}}[mirrored][turns%4]
}

// color returns a color description of the photo, or else of its tiles: an ICC profile for "prof", and code points for "nclx".
func (h *heic) color(kinds ...string) []byte {
	for _, p := range slices.Concat(h.properties[h.primary], h.properties[h.tiles[0]]) {
		if f := (fieldReader{b: p.content}); p.kind == "colr" && slices.Contains(kinds, string(f.take(4))) {
			return f.b
		}
	}
	return nil
}

// data returns the bytes of an item, or nil if they aren't all in the file.
func (h *heic) data(file []byte, item uint64) (data []byte) {
	size := int64(len(file))
	for _, e := range h.extents {
		if e.item != item {
			continue
		}
		if e.from == e.to {
			e.to = min(e.limit, size)
		}
		if e.from < 0 || e.from > e.to || e.to > size || int64(len(data))+e.to-e.from > size {
			return nil
		}
		if data == nil {
			data = file[e.from:e.to:e.to] // a copy would exceed the memory limit
		} else {
			data = append(data, file[e.from:e.to]...)
		}
	}
	return data
}

// grid returns the number of columns and rows, and the size of each tile.
func (h *heic) grid(file []byte) (count, tile image.Point, err error) {
	count, tile = image.Pt(1, 1), h.sizeOf(h.tiles[0])
	if h.types[h.primary] == "grid" {
		f := fieldReader{b: h.data(file, h.primary)}
		f.take(2) // version and flags
		count.Y, count.X = int(f.uint(1))+1, int(f.uint(1))+1
	}
	if count.X*count.Y != len(h.tiles) || !h.visible.In(image.Rect(0, 0, count.X*tile.X, count.Y*tile.Y)) {
		return count, tile, ErrFormat
	}
	return count, tile, nil
}

// stream returns the tiles as the frames of an HEVC video (ITU-T H.265, annex B). In the file, each unit begins with its length
// instead of a start code, and the units with the decoder's parameters are in the property hvcC (ISO 14496-15, 8.3.3).
func (h *heic) stream(file []byte) ([]byte, error) {
	const startCode, endOfSequence, roomForParameters = "\x00\x00\x01", "\x48\x01", 4 << 10
	limit := len(file) + len(h.tiles)*roomForParameters // tiles could otherwise multiply the same bytes
	stream := make([]byte, 0, limit)
	copyUnit := func(f *fieldReader, lengthSize int) {
		unit := f.take(int(f.uint(lengthSize)))
		if f.failed = f.failed || len(stream)+len(startCode)+len(unit) > limit; !f.failed {
			stream = append(append(stream, startCode...), unit...)
		}
	}
	for _, tile := range h.tiles {
		config, data := h.property(tile, "hvcC"), fieldReader{b: h.data(file, tile)}
		config.take(21) // profile, level and pixel format
		lengthSize := int(config.uint(1)&3) + 1
		for range config.uint(1) {
			config.take(1) // the type of these units
			for n := config.uint(2); n > 0 && !config.failed; n-- {
				copyUnit(&config, 2)
			}
		}
		copyUnit(&data, lengthSize) // fails for a tile without data
		for data.hasMore() {
			copyUnit(&data, lengthSize)
		}
		if config.failed || data.failed {
			return nil, ErrFormat
		}
		stream = append(stream, startCode+endOfSequence...)
	}
	return stream, nil
}
