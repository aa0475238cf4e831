package raw

import (
	"encoding/binary"
	"slices"
)

const (
	maxDirectories = 1 << 17 // in a file
	maxEntries     = 1 << 12 // in a directory, or in a list of directories
	maxGPSValue    = 1 << 16 // bytes; a longer one is damaged, and would take pixels with it

	tagSubDirectories = 0x014a
	tagXMP            = 0x02bc
	tagEXIF           = 0x8769
	tagGPS            = 0x8825
	tagOriginalFile   = 0xc68c // DNG: the compressed raw file from which it was converted
	tagPadding        = 0xea1c // Windows adds it to any directory
	lastGPSTag        = 0x00ff // the standard ends at 0x1f
)

// typeSizes has the size in bytes of a value of each type (TIFF 6.0 and BigTIFF).
var typeSizes = map[int64]int64{
	1: 1, 2: 1, 3: 2, 4: 4, 5: 8, 6: 1, 7: 1, 8: 2, 9: 4, 10: 8, 11: 4, 12: 8, 13: 4, 16: 8, 17: 8, 18: 8,
	129: 1, // UTF-8 in EXIF 3.0
}

// format says how a TIFF structure writes numbers.
type format struct {
	order      binary.ByteOrder
	countSize  int64 // of the number of entries, with which a directory begins
	offsetSize int64 // also of an entry's number of values, and of the field that has short values
}

func formatOf(header []byte) (f format, isTIFF bool) {
	switch string(header[:min(len(header), 4)]) {
	case "II*\x00", "IIRO", "IIRS", "IIU\x00": // TIFF, two kinds of ORF, and RW2
		return format{binary.LittleEndian, 2, 4}, true
	case "MM\x00*", "MMOR":
		return format{binary.BigEndian, 2, 4}, true
	case "II+\x00": // BigTIFF
		return format{binary.LittleEndian, 8, 8}, true
	case "MM\x00+":
		return format{binary.BigEndian, 8, 8}, true
	}
	return f, false
}

// number decodes 2, 4 or 8 bytes, and returns 0 for others. It's capped, so that sums and products can't overflow.
func (f format) number(b []byte) int64 {
	switch len(b) {
	case 2:
		return int64(f.order.Uint16(b))
	case 4:
		return int64(f.order.Uint32(b))
	case 8:
		return int64(min(f.order.Uint64(b), 1<<48))
	}
	return 0
}

// directory is a table of entries in a TIFF structure.
type directory struct {
	base, offset int64 // of the structure in the file, and of the directory in the structure
	role         role
}

type role byte

const (
	roleImage role = iota // it's followed by the offset of the next page
	roleEXIF
	roleGPS
)

type entry struct {
	tag, count int64
	typeSize   int64  // 0: the type is unknown
	field      []byte // the values if they fit, or else their offset
}

func (e entry) size() int64    { return e.count * e.typeSize }
func (e entry) isInline() bool { return e.size() <= int64(len(e.field)) }

// structure is the state of the scan of one TIFF structure. Its offsets count from its header.
type structure struct {
	*scanner
	format
	base, length int64
	pending      []directory
}

// scanTIFF scans the structure at start, if there is one. isGPS means that it has only a GPS directory.
func (s *scanner) scanTIFF(start, end int64, isGPS bool) {
	if end-start < 4 {
		return
	}
	f, isTIFF := formatOf(s.read(start, 4))
	if !isTIFF {
		return
	}
	s.hasTIFF = true
	t := &structure{scanner: s, format: f, base: start, length: end - start}
	first, firstRole := t.number(t.part(f.offsetSize, f.offsetSize)), roleImage
	if isGPS {
		firstRole = roleGPS
	}
	s.hasGaps = s.hasGaps || first == 0 // its writer didn't finish
	t.follow(first, firstRole)
	for len(t.pending) > 0 {
		d := t.pending[len(t.pending)-1]
		t.pending = t.pending[:len(t.pending)-1]
		t.scanDirectory(d)
	}
}

func (t *structure) part(offset, n int64) []byte {
	if offset+n > t.length {
		t.hasGaps = true
		return nil
	}
	return t.read(t.base+offset, n)
}

// follow visits each directory once, so a loop does no harm.
func (t *structure) follow(offset int64, r role) {
	switch d := (directory{t.base, offset, r}); {
	case offset == 0 || t.visited[d]:
	case offset < 2*t.offsetSize || len(t.visited) == maxDirectories: // the first is inside the header
		t.hasGaps = true
	default:
		t.visited[d] = true
		t.pending = append(t.pending, d)
	}
}

func (t *structure) scanDirectory(d directory) {
	count, entrySize := t.number(t.part(d.offset, t.countSize)), 4+2*t.offsetSize
	if count > maxEntries {
		t.hasGaps = true
		return
	}
	start := d.offset + t.countSize
	table := t.part(start, max(0, min(count, (t.length-start)/entrySize))*entrySize)
	t.hasGaps = t.hasGaps || int64(len(table)) < count*entrySize
	var entries []entry
	for b := range slices.Chunk(table, int(entrySize)) {
		entries = append(entries, entry{
			tag: t.number(b[:2]), typeSize: typeSizes[t.number(b[2:4])], count: t.number(b[4:][:t.offsetSize]), field: b[4+t.offsetSize:],
		})
	}
	switch d.role {
	case roleGPS:
		t.blankGPS(d.offset, t.countSize+int64(len(table)), entries)
		return
	case roleImage:
		t.follow(t.number(t.part(start+count*entrySize, t.offsetSize)), roleImage)
	case roleEXIF: // cameras write anything after it
	}
	for _, e := range entries {
		t.scanEntry(e)
	}
}

func (t *structure) scanEntry(e entry) {
	switch e.tag {
	case tagSubDirectories:
		t.followAll(e, roleImage)
	case tagEXIF:
		t.followAll(e, roleEXIF)
	case tagGPS:
		t.followAll(e, roleGPS)
	case tagXMP:
		t.expectsXMP = t.expectsXMP || !e.isInline()
	case tagOriginalFile:
		t.hasGaps = true
	default:
		t.hasGaps = t.hasGaps || e.typeSize == 0 && e.tag != 0 // a wrong offset has led to other data
	}
}

// followAll follows the offsets that are the values of an entry.
func (t *structure) followAll(e entry, r role) {
	if e.typeSize < 2 || e.count == 0 || e.count > maxEntries {
		t.hasGaps = true
		return
	}
	var offsets []byte
	if e.isInline() {
		offsets = e.field[:e.size()]
	} else {
		offsets = t.part(t.number(e.field), e.size())
	}
	for offset := range slices.Chunk(offsets, int(e.typeSize)) {
		t.follow(t.number(offset), r)
	}
}

// blankGPS empties a directory of size bytes. It spares one that has no GPS entry, because a wrong offset may lead to pixels.
func (t *structure) blankGPS(offset, size int64, entries []entry) {
	hasGPS := false
	for _, e := range entries {
		switch {
		case e.tag == tagPadding:
		case e.tag > lastGPSTag || e.typeSize == 0 || e.size() > maxGPSValue:
			t.hasGaps = true
		case e.isInline():
			hasGPS = true
		default:
			hasGPS = true
			t.blank(t.number(e.field), e.size())
		}
	}
	if hasGPS {
		t.blank(offset, size) // the first entry's zeros then say that no directory follows
	}
}

func (t *structure) blank(offset, n int64) {
	if offset < 2*t.offsetSize || offset+n > t.length {
		t.hasGaps = true
	}
	if offset >= 2*t.offsetSize && offset < t.length {
		t.overwrite(t.base+offset, min(n, t.length-offset), "")
	}
}
