package picture

import (
	"cmp"
	"encoding/binary"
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

// heifStart checks that the file begins with the box ftyp. heifBox then keeps this box.
func heifStart(r *Reader) error {
	b, err := r.in.Peek(boxHeader)
	if err != nil {
		return eofToFormat(err)
	}
	if string(b[4:]) != "ftyp" {
		return ErrFormat
	}
	r.next = heifBox
	return nil
}

// heifBox handles one top-level box. It keeps boxes before the index unchanged. From the index it learns where the
// metadata are: it zeroes those inside the index, and leaves the others to heifData. The orientation is not lost, because
// these formats store it outside the metadata.
func heifBox(r *Reader) error {
	b, err := r.in.Peek(longBoxHeader)
	if len(b) < boxHeader {
		return err
	}
	size, header := int64(binary.BigEndian.Uint32(b)), int64(boxHeader)
	if size == 1 && len(b) == longBoxHeader { // the real size follows, with 64 bits
		size, header = int64(min(binary.BigEndian.Uint64(b[boxHeader:]), math.MaxInt64)), longBoxHeader // #nosec G115 -- bounded
	}
	kind := string(b[4:boxHeader])
	maxSize := math.MaxInt64 - r.offset // r.offset is where this box begins in the file
	switch {
	case size == 0: // up to the end of the file
		size = maxSize
	case size < header, size > maxSize:
		return ErrFormat
	}
	if kind != "meta" {
		r.unchanged = size
		r.offset += size
		return nil
	}
	if size > maxHEIFIndex {
		return ErrFormat
	}
	index, err := io.ReadAll(io.LimitReader(r.in, size))
	if err != nil {
		return eofToFormat(err)
	}
	if int64(len(index)) < size { // the file ends inside the index
		return ErrFormat
	}
	inIndex, inFile, err := findMetadata(index[header:])
	if err != nil {
		return err
	}
	for _, s := range inIndex {
		clear(index[header+s.from : header+s.to])
	}
	r.offset += size
	r.out, r.metadata, r.next = index, inFile, heifData
	return nil
}

// heifData keeps the data up to the next metadata, and overwrites the metadata.
func heifData(r *Reader) error {
	if len(r.metadata) == 0 {
		r.unchanged = math.MaxInt64 // the rest of the file
		return nil
	}
	s := r.metadata[0]
	r.metadata = r.metadata[1:]
	if s.from < r.offset { // already returned, or it overlaps the previous span
		return ErrFormat
	}
	r.unchanged, r.zeroed, r.offset = s.from-r.offset, s.to-s.from, s.to
	return nil
}

// findMetadata returns where EXIF and XMP are: in the content of the index, and in the file.
func findMetadata(index []byte) (inIndex, inFile []span, err error) {
	f := fieldReader{b: index}
	f.take(4) // version and flags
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
			end := int64(len(index) - len(f.b)) // the box ends where the unread bytes begin
			itemData = span{end - int64(len(content)), end}
		}
	}
	if f.failed {
		return nil, nil, ErrFormat
	}
	ids, err := metadataItems(itemInfos)
	if err != nil || len(ids) == 0 {
		return nil, nil, err
	}
	return locateItems(itemLocations, ids, itemData)
}

// metadataItems returns the ids of the items that are EXIF or XMP.
func metadataItems(infos []byte) (ids map[uint64]bool, err error) {
	ids = map[uint64]bool{}
	if len(infos) == 0 { // the index has no box iinf
		return ids, nil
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
		itemType := string(item.take(4))
		if itemType == "Exif" || itemType == "mime" { // XMP has the type mime
			ids[id] = true
		}
	}
	if f.failed {
		return nil, ErrFormat
	}
	return ids, nil
}

// Construction methods of an item, which say what its offsets are relative to.
const (
	relativeToFile = 0
	relativeToIdat = 1
)

// extent is a part of the data of an item.
type extent struct {
	span
	isMetadata bool
}

// locateItems returns where the items with the given ids are. itemData is the span of the box idat. locations is the
// content of the box iloc, which has these fields:
//
//	version, flags, sizes of the fields below, number of items
//	for each item:      id, construction method, reference to another file, base offset, number of extents
//	  for each extent:  extent index, offset from the base, length
func locateItems(locations []byte, ids map[uint64]bool, itemData span) (inIndex, inFile []span, err error) {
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
		return nil, nil, ErrFormat
	}
	idSize := 2
	if version == 2 {
		idSize = 4
	}
	var indexExtents, fileExtents []extent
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
				return nil, nil, ErrFormat
			}
			e := extent{span: span{int64(offset), int64(offset + length)}, isMetadata: ids[id]} // #nosec G115 -- bounded
			switch {
			case method == relativeToFile && e.to == 0:
				// Skip an item without data. The length 0 normally means "up to the end". But here the offset is 0 too,
				// and the file begins with the box ftyp, not with the data of an item.
			case method == relativeToFile:
				fileExtents = append(fileExtents, e)
			case method == relativeToIdat && e.to <= itemData.to-itemData.from: // and it fits into idat
				e.from, e.to = itemData.from+e.from, itemData.from+e.to
				indexExtents = append(indexExtents, e)
			case e.isMetadata: // metadata that cannot be located cannot be removed
				return nil, nil, ErrFormat
			}
		}
	}
	if f.failed {
		return nil, nil, ErrFormat
	}
	return metadataSpans(indexExtents, itemData.to), metadataSpans(fileExtents, math.MaxInt64), nil
}

// metadataSpans returns the spans of the extents that are metadata, ordered by offset. It leaves out empty spans. end is
// the end of the file or box that contains the extents.
func metadataSpans(extents []extent, end int64) (metadata []span) {
	slices.SortFunc(extents, func(a, b extent) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	for i, e := range extents {
		if length := e.to - e.from; length == 0 { // in the format, this means "up to the end"
			e.to = end
			if i+1 < len(extents) { // but stop at the next extent, so that no picture data is zeroed
				e.to = extents[i+1].from
			}
		}
		if e.isMetadata && e.to > e.from {
			metadata = append(metadata, e.span)
		}
	}
	return metadata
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
