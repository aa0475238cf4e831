package picture

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"slices"
)

// HEIC and AVIF files consist of boxes (ISO 14496-12, ISO 23008-12). A box has a size, a type and a
// content, which may be boxes again:
//
//	ftyp              the format
//	meta              the index
//	  iinf  infe ...  type of each item: picture, EXIF, XMP
//	  iloc            where the data of each item are: in idat, or anywhere in the file
//	  idat            data of small items
//	mdat              data of other items
const (
	boxHeader     = 8  // size and type
	longBoxHeader = 16 // with a size of 64 bits
	maxHEIFIndex  = 256 << 10
)

// span is a range of byte offsets in a file or a box. It includes from and excludes to.
type span struct{ from, to int64 }

// IsHEIF reports whether a media type is that of HEIC or AVIF, which share this container.
func IsHEIF(mimeType string) bool {
	return slices.Contains([]string{"image/heic", "image/heif", "image/heic-sequence", "image/heif-sequence", "image/avif"}, mimeType)
}

// StripHEIF returns a Reader that overwrites the metadata of in. The index may follow the metadata, so StripHEIF first looks for it
// in ahead, another reader of the same file. The orientation is not lost, because it is stored outside the metadata.
func StripHEIF(in, ahead io.Reader) (io.Reader, error) {
	index, start, err := readIndex(ahead)
	if errors.Is(err, errNoIndex) {
		return in, nil
	} else if err != nil {
		return nil, err
	}
	metadata, err := findMetadata(index, start)
	if err != nil {
		return nil, err
	}
	return &Reader{in: bufio.NewReaderSize(in, bufferSize), metadata: metadata, next: heifData}, nil
}

var errNoIndex = errors.New("the picture has no index")

// readIndex skips all boxes before the index. It returns the boxes in the index, and their offset in the file.
func readIndex(r io.Reader) (index []byte, offset int64, err error) {
	in := bufio.NewReader(r)
	for {
		b, err := in.Peek(longBoxHeader)
		switch {
		case err != nil && !errors.Is(err, io.EOF):
			return nil, 0, err
		case offset == 0 && brandOf(b) == "":
			return nil, 0, ErrFormat
		case len(b) < boxHeader:
			return nil, 0, errNoIndex
		}
		size, header := int64(binary.BigEndian.Uint32(b)), int64(boxHeader)
		if size == 1 && len(b) == longBoxHeader { // the real size follows, with 64 bits
			size, header = int64(min(binary.BigEndian.Uint64(b[boxHeader:]), math.MaxInt64)), longBoxHeader // #nosec G115 -- bounded
		} else if size == 0 { // up to the end of the file
			size = math.MaxInt64 - offset
		}
		if string(b[4:boxHeader]) == "meta" {
			header += 4 // version and flags
			if size < header || size > maxHEIFIndex {
				return nil, 0, ErrFormat
			}
			index, err := io.ReadAll(io.LimitReader(in, size))
			if int64(len(index)) < size {
				return nil, 0, cmp.Or(err, ErrFormat)
			}
			return index[header:], offset + header, nil
		}
		if size < header || size > math.MaxInt64-offset {
			return nil, 0, ErrFormat
		}
		if _, err := io.CopyN(io.Discard, in, size); err != nil && !errors.Is(err, io.EOF) {
			return nil, 0, err
		}
		offset += size
	}
}

// brandOf returns the format that the box ftyp at the start of a file names, or "" if there is no such box.
func brandOf(start []byte) string {
	if len(start) < boxHeader+4 || string(start[4:boxHeader]) != "ftyp" {
		return ""
	}
	return string(start[boxHeader:][:4])
}

// heifData keeps the data up to the next metadata, and overwrites the metadata.
func heifData(r *Reader) error {
	if len(r.metadata) == 0 {
		r.unchanged = math.MaxInt64 // the rest of the file
		return nil
	}
	s := r.metadata[0]
	r.metadata = r.metadata[1:]
	if s.from < r.offset { // it overlaps the previous span
		return ErrFormat
	}
	r.unchanged, r.zeroed, r.offset = s.from-r.offset, s.to-s.from, s.to
	return nil
}

// findMetadata returns where in the file EXIF and XMP are, ordered by offset. start is the offset of the index.
func findMetadata(index []byte, start int64) ([]span, error) {
	types, extents, err := readItems(index, start)
	if err != nil {
		return nil, err
	}
	indexEnd := start + int64(len(index))
	slices.SortFunc(extents, func(a, b extent) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	var metadata []span
	for i, e := range extents {
		if types[e.item] != "Exif" && types[e.item] != "mime" { // XMP has the type mime
			continue
		}
		isInFile := e.limit == math.MaxInt64
		if isInFile && e.from < indexEnd {
			e.limit = start - boxHeader - 4 // where the box meta begins
		}
		if e.from < 0 || e.to > e.limit { // it can't be located, or overlaps the index
			return nil, ErrFormat
		}
		if e.from == e.to { // in the format, this means "up to the end"
			e.to = e.limit
			if i+1 < len(extents) { // but stop at the next extent, so that no picture data is zeroed
				e.to = min(e.to, extents[i+1].from)
			}
		}
		if e.to > e.from {
			metadata = append(metadata, e.span)
		}
	}
	return metadata, nil
}

// readItems returns the type of each item, and where their data are. start is the offset of the index.
func readItems(index []byte, start int64) (types map[uint64]string, extents []extent, err error) {
	f := fieldReader{b: index}
	var itemInfos, itemLocations []byte
	var itemData span
	for f.hasMore() {
		kind, content := f.box()
		switch kind {
		case "iinf":
			itemInfos = content
		case "iloc":
			itemLocations = content
		case "idat":
			end := start + int64(len(index)-len(f.b)) // the box ends where the unread bytes begin
			itemData = span{end - int64(len(content)), end}
		}
	}
	if f.failed {
		return nil, nil, ErrFormat
	}
	if types, err = itemTypes(itemInfos); err != nil || len(types) == 0 {
		return nil, nil, err
	}
	extents, err = locateItems(itemLocations, itemData)
	return types, extents, err
}

// itemTypes reads the content of the box iinf.
func itemTypes(infos []byte) (map[uint64]string, error) {
	types := map[uint64]string{}
	if len(infos) == 0 { // the index has no box iinf
		return types, nil
	}
	f := fieldReader{b: infos}
	version := f.uint(1)
	f.take(3) // flags
	countSize := 2
	if version > 0 {
		countSize = 4
	}
	f.take(countSize) // number of items
	for f.hasMore() {
		kind, content := f.box()
		if kind != "infe" {
			continue
		}
		item := fieldReader{b: content}
		itemVersion := item.uint(1)
		item.take(3) // flags
		idSize := 2
		if itemVersion > 2 {
			idSize = 4
		}
		id := item.uint(idSize)
		item.take(2) // the field item_protection_index
		types[id] = string(item.take(4))
	}
	if f.failed {
		return nil, ErrFormat
	}
	return types, nil
}

// Construction methods of an item, which say what its offsets are relative to.
const (
	relativeToFile = 0
	relativeToIdat = 1
)

// extent is a part of the data of an item.
type extent struct {
	span  // in the file; negative: unknown
	item  uint64
	limit int64 // the end of idat, or math.MaxInt64 for data outside the index
}

// locateItems returns where the items are. itemData is the span of the box idat. locations is the
// content of the box iloc, which has these fields:
//
//	version, flags, sizes of the fields below, number of items
//	for each item:      id, construction method, reference to another file, base offset, number of extents
//	  for each extent:  extent index, offset from the base, length
func locateItems(locations []byte, itemData span) (located []extent, err error) {
	f := fieldReader{b: locations}
	version := f.uint(1)
	f.take(3)          // flags
	sizes := f.uint(2) // four numbers of 4 bits each: the sizes in bytes of the fields below
	offsetSize := int(sizes >> 12)
	lengthSize := int(sizes >> 8 & 15)
	baseSize := int(sizes >> 4 & 15)
	extentIndexSize := int(sizes & 15) // of the field extent_index, which this function skips
	if version == 0 {
		extentIndexSize = 0
	}
	// Without lengths an extent may need no bytes at all, so a small index could list billions of them.
	if version > 2 || lengthSize == 0 {
		return nil, ErrFormat
	}
	idSize := 2
	if version == 2 {
		idSize = 4
	}
	itemCount := f.uint(idSize) // the count has as many bytes as an id
	for items := itemCount; items > 0 && !f.failed; items-- {
		id, method := f.uint(idSize), uint64(relativeToFile)
		if version > 0 {
			method = f.uint(2) & 15 // the construction method is in the lowest 4 bits
		}
		f.take(2) // reference to another file
		base := f.uint(baseSize)
		for extents := f.uint(2); extents > 0 && !f.failed; extents-- { // an item consists of one or more extents
			f.take(extentIndexSize)
			offset, length := base+f.uint(offsetSize), f.uint(lengthSize)
			if offset > math.MaxInt64/2 || length > math.MaxInt64/2 {
				return nil, ErrFormat
			}
			e := extent{span: span{int64(offset), int64(offset + length)}, item: id, limit: math.MaxInt64} // #nosec G115 -- bounded
			switch {
			case method == relativeToFile && e.to == 0:
				// Skip an item without data. The length 0 normally means "up to the end". But here the offset is 0 too,
				// and the file begins with the box ftyp, not with the data of an item.
			case method == relativeToFile:
				located = append(located, e)
			case method == relativeToIdat && e.to <= itemData.to-itemData.from: // and it fits into idat
				e.from, e.to, e.limit = itemData.from+e.from, itemData.from+e.to, itemData.to
				located = append(located, e)
			default:
				located = append(located, extent{span: span{-1, -1}, item: id})
			}
		}
	}
	if f.failed {
		return nil, ErrFormat
	}
	return located, nil
}

// fieldReader reads numbers and boxes. A read beyond the end sets failed and returns zero values.
type fieldReader struct {
	b      []byte // the unread bytes
	failed bool
}

func (f *fieldReader) hasMore() bool { return len(f.b) > 0 && !f.failed }

func (f *fieldReader) take(n int) []byte {
	if n < 0 || n > len(f.b) {
		f.b, f.failed = nil, true
		return nil
	}
	b := f.b[:n]
	f.b = f.b[n:]
	return b
}

// uint reads a number of the given size in bytes.
func (f *fieldReader) uint(size int) (n uint64) {
	for _, c := range f.take(size) {
		n = n<<8 | uint64(c)
	}
	return n
}

// box reads a box, and returns its type and content.
func (f *fieldReader) box() (kind string, content []byte) {
	size := int(f.uint(4)) // #nosec G115 -- 32 bits
	kind = string(f.take(4))
	return kind, f.take(size - boxHeader)
}
