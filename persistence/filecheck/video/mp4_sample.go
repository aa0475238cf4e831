package video

import (
	"cmp"
	"math/bits"
	"slices"
)

const (
	maxTracks = 1024
	// An index beyond these limits, which takes hours of video, counts as incomplete.
	maxTableBytes = 32 << 20
	maxSpans      = 1 << 20
)

// keptHandlers are the kinds of tracks whose samples stay: video, alpha or depth, animation, sound, timecode and MPEG-1.
var keptHandlers = []string{"vide", "auxv", "pict", "soun", "tmcd", "MPEG", "m1a ", "m1v "}

// sampleIndex collects where an MP4 file has its samples: frames and pieces of sound.
type sampleIndex struct {
	samples      []span
	isIncomplete bool // the file may have further samples
	tracks       map[int64]*track
	trackCount   int
	tables       map[string][]byte // of the current track, by the type of their box
	tableBytes   int64
	fragment     fragment
	texts        []textChunk // samples that stay only if they are harmless
	textBytes    int64
}

type track struct {
	isRemoved  bool
	text       *textTrack // nil for other kinds
	sampleSize int64      // the default in fragments
}

// fragment is the state within a box moof.
type fragment struct {
	track
	start int64 // of the box
	base  int64 // to which offsets are added
	next  int64 // the end of the previous run of samples
}

func handlerType(hdlr []byte) string { return text(hdlr, 8, 4) }

func (m *movie) trackByID(id int64) *track {
	if m.tracks[id] == nil {
		m.tracks[id] = &track{}
	}
	if max(len(m.tracks), m.trackCount) > maxTracks {
		m.err = ErrTooComplex
	}
	return m.tracks[id]
}

func (m *movie) readTable(b box) []byte {
	m.tableBytes += b.content.size()
	if m.tableBytes > maxTableBytes {
		m.isIncomplete = true
		return nil
	}
	return m.read(b.content)
}

func (m *movie) readIndexBox(b box) {
	switch b.kind {
	case "tkhd", "hdlr", "stsd", "stts", "stsc", "stsz", "stco", "co64":
		table := m.readTable(b)
		isDataHandler := b.kind == "hdlr" && text(table, 4, 4) == "dhlr" // QuickTime has it beside that of the track
		if m.tables[b.kind] == nil && !isDataHandler {
			m.tables[b.kind] = table
		}
	case "cmov":
		m.isIncomplete = true
	case "trex":
		trex := m.readTable(b)
		m.trackByID(number(trex, 4, 4)).sampleSize = number(trex, 16, 4)
	case "tfhd":
		m.startTrackFragment(m.readTable(b))
	case "trun":
		m.keepRun(m.readTable(b))
	}
}

func (m *movie) keep(t *track, offset, size int64) {
	switch samples := (span{offset, offset + size}); {
	case t.text != nil:
		m.addText(textChunk{samples, t.text})
	case len(m.samples) == maxSpans:
		m.isIncomplete = true
	default:
		m.samples = append(m.samples, samples)
	}
}

// product multiplies two numbers of 32 bits. The result is at most the size of the file.
func (m *movie) product(count, size int64) int64 {
	if size > 0 && count > m.size/size {
		return m.size
	}
	return count * size
}

// scanTrack returns the kind of the track.
func (m *movie) scanTrack(trak box) (handler string) {
	m.trackCount++
	m.tables = map[string][]byte{}
	m.scanChildren(trak)
	handler = handlerType(m.tables["hdlr"])
	if handler == "" { // players guess it from the codec
		m.isIncomplete = true
	}
	tkhd, idOffset := m.tables["tkhd"], 12
	if number(tkhd, 0, 1) == 1 { // this version has longer times
		idOffset = 20
	}
	t := m.trackByID(number(tkhd, idOffset, 4))
	t.text = nil
	if slices.Contains(textHandlers, handler) {
		t.text = &textTrack{}
	}
	t.isRemoved = t.text == nil && !slices.Contains(keptHandlers, handler)
	if !t.isRemoved && !m.keepChunks(t, handler == "soun") && t.text == nil {
		m.isIncomplete = true
	}
	return handler
}

// keepChunks keeps the samples of the current track, and reports whether its tables were valid. Samples are stored in chunks.
// After a version and flags, the tables have:
//
//	stco, co64   count; the offset of each chunk
//	stsc         count; for each run of similar chunks: first chunk, samples per chunk, description
//	stsz         the size of all samples or 0, count; the size of each sample
func (m *movie) keepChunks(t *track, isSound bool) bool {
	offsets, width := m.tables["stco"], 4
	if offsets == nil {
		offsets, width = m.tables["co64"], 8
	}
	runs, sizes := m.tables["stsc"], m.tables["stsz"]
	chunkCount, runCount, commonSize := number(offsets, 4, 4), number(runs, 4, 4), number(sizes, 4, 4)
	if len(sizes) < 12 || int64(len(offsets)) < 8+chunkCount*int64(width) || int64(len(runs)) < 8+runCount*12 {
		return false
	}
	unplaced := number(sizes, 8, 4)
	runs, sizes = runs[8:8+runCount*12], sizes[12:]
	countsWaveSamples := isSound && (commonSize == 1 || commonSize > 1 && number(m.tables["stts"], 12, 4) == 1)
	for chunk := range int(chunkCount) {
		for len(runs) > 12 && number(runs, 12, 4) <= int64(chunk+1) {
			runs = runs[12:]
		}
		count := number(runs, 4, 4)
		unplaced -= count
		size := m.product(count, commonSize)
		if countsWaveSamples {
			packetSamples, packetSize := soundPacket(m.tables["stsd"], commonSize)
			size = m.product((count+packetSamples-1)/packetSamples, packetSize)
		}
		for ; commonSize == 0 && count > 0 && len(sizes) >= 4; count-- {
			size += number(sizes, 0, 4)
			sizes = sizes[4:]
		}
		m.keep(t, number(offsets, 8+chunk*width, width), size)
	}
	return unplaced <= 0
}

// soundBits has the bits per sample of codecs whose description always says 16.
var soundBits = map[string]int64{"ulaw": 8, "alaw": 8, "in24": 24, "in32": 32, "fl32": 32, "fl64": 64}

// soundPacket returns how many samples take how many bytes, for PCM and similar sound. There, QuickTime may list a sample size
// of 1, and only the description of the codec has the real one.
func soundPacket(stsd []byte, listedSize int64) (samples, size int64) {
	description := stsd[min(8, len(stsd)):]
	isQuickTime := number(stsd, 0, 1) == 0
	switch version := number(description, 16, 2); {
	case isQuickTime && version == 1:
		samples, size = number(description, 36, 4), number(description, 44, 4)
	case isQuickTime && version == 2:
		samples, size = number(description, 68, 4), number(description, 64, 4)
	}
	if samples > 0 && size > 0 {
		return samples, max(size, listedSize)
	}
	channels := number(description, 24, 2)
	sampleBits := cmp.Or(soundBits[text(description, 4, 4)], number(description, 26, 2), 16)
	return 1, max(channels*sampleBits/8, listedSize)
}

// fieldBytes returns the size of the optional fields, of 4 bytes each, that flags announce.
func fieldBytes(flags int64) int { return 4 * bits.OnesCount64(uint64(flags)) }

// startTrackFragment reads the defaults for the following runs (ISO 14496-12, 8.8.7).
func (m *movie) startTrackFragment(tfhd []byte) {
	const hasBase, hasDescription, hasDuration, hasSize, baseIsStart = 0x1, 0x2, 0x8, 0x10, 0x20000
	f, flags, at := &m.fragment, number(tfhd, 1, 3), 8
	f.track = *m.trackByID(number(tfhd, 4, 4))
	switch {
	case flags&hasBase != 0:
		f.next = number(tfhd, at, 8)
		at += 8
	case flags&baseIsStart != 0:
		f.next = f.start
	}
	f.base = f.next
	if flags&hasSize != 0 {
		f.sampleSize = number(tfhd, at+fieldBytes(flags&(hasDescription|hasDuration)), 4)
	}
}

// keepRun keeps consecutive samples of a fragment (ISO 14496-12, 8.8.8).
func (m *movie) keepRun(trun []byte) {
	const hasOffset, hasFirstFlags, hasDurations, hasSizes, sampleFields = 0x1, 0x4, 0x100, 0x200, 0xf00
	f, flags, count := &m.fragment, number(trun, 1, 3), number(trun, 4, 4)
	if flags&hasOffset != 0 {
		f.next = f.base + int64(int32(number(trun, 8, 4))) // it can be negative
	}
	size := m.product(count, f.sampleSize)
	if flags&hasSizes != 0 {
		size = 0
		for at := 8 + fieldBytes(flags&(hasOffset|hasFirstFlags|hasDurations)); count > 0 && at < len(trun); count-- {
			size += number(trun, at, 4)
			at += fieldBytes(flags & sampleFields)
		}
	}
	if !f.isRemoved {
		m.isIncomplete = m.isIncomplete || count > 0 && size == 0 && f.text == nil
		m.keep(&f.track, f.next, size)
	}
	f.next += size
}
