package video

import (
	"cmp"
	"iter"
	"slices"
	"sort"
)

// keptBoxes lists the boxes that players need, by the box that contains them (ISO 14496-12 and QuickTime). The rotation is in
// tkhd. Colors and HDR are in stsd.
var keptBoxes = map[string][]string{
	"file": {"ftyp", "styp", "moov", "mdat", "moof", "mfra", "sidx", "ssix", "pdin"},
	"moov": {"mvhd", "iods", "trak", "mvex", "pssh", "cmov"},
	"mvex": {"mehd", "trex", "trep", "leva"},
	"trak": {"tkhd", "tref", "trgr", "edts", "tapt", "mdia"},
	"mdia": {"mdhd", "hdlr", "elng", "minf"},
	"minf": {"vmhd", "smhd", "gmhd", "nmhd", "hmhd", "sthd", "hdlr", "dinf", "stbl"},
	"stbl": {
		"stsd", "stts", "ctts", "cslg", "stss", "stps", "stsh", "sdtp", "stdp", "padb", "stsc", "stsz", "stz2", "stco", "co64",
		"sgpd", "sbgp", "csgp", "subs", "saiz", "saio", "senc",
	},
	"moof": {"mfhd", "traf", "pssh"},
	"traf": {"tfhd", "tfdt", "trun", "sdtp", "sgpd", "sbgp", "csgp", "subs", "saiz", "saio", "senc"},
}

const (
	boxHeader = 8 // size and type
	// sphericalUUID begins the box that marks a 360° video.
	sphericalUUID = "\xff\xcc\x82\x63\xf8\x55\x4a\x93\x88\x14\x58\x7a\x02\x52\x1f\xdd"
)

func isMP4(head []byte) bool {
	switch text(head, 4, 4) {
	case "ftyp":
		return text(head, 8, 4) != "crx " // Canon's raw files can't be developed without their metadata
	case "mdat":
		return true
	case "moov", "wide", "free", "skip", "pnot", "uuid": // QuickTime needs no ftyp
		return head[0] == 0
	}
	return false
}

type box struct {
	kind    string // "": bytes that are no box
	start   int64
	content span
}

// movie is the state of the scan of an MP4 file.
type movie struct {
	*scanner
	sampleIndex
	mediaData  []span // the contents of mdat
	otherBoxes []box  // unknown top-level boxes, and a trailer
	framesEnd  int64  // the start of a moov that follows the last mdat, or else the end of the file
	tagBytes   int64
}

// scanMP4 also handles HEIC and AVIF images, to which phones append a video. Package picture cleans the image itself.
func scanMP4(s *scanner) {
	m := &movie{scanner: s, framesEnd: s.size, tracks: map[int64]*track{}}
	var hasMovie, isImage bool
	for b := range m.boxes("file", span{0, s.size}) {
		if isImage && b.kind == "ftyp" {
			m.overwrite(span{b.start, s.size}, "\x00\x00\x00\x00free")
			break
		}
		switch {
		case len(m.mediaData)+len(m.otherBoxes) > maxSpans:
			m.err = ErrTooComplex
		case b.kind == "moov", b.kind == "moof":
			hasMovie = true
			if b.kind == "moov" && len(m.mediaData) > 0 {
				m.framesEnd = b.start
			}
			m.fragment = fragment{start: b.start, next: b.start}
			m.scanChildren(b)
		case b.kind == "mdat":
			m.mediaData, m.framesEnd = append(m.mediaData, b.content), s.size
		case b.kind == "meta" && m.metaHandler(b) == "pict":
			isImage = true
		case !slices.Contains(keptBoxes["file"], b.kind) && b.content.size() > 0:
			m.otherBoxes = append(m.otherBoxes, b)
		}
	}
	if !hasMovie && !isImage { // another format, or an unfinished recording that a tool may still repair
		m.edits = nil
		return
	}
	m.isIncomplete = m.isIncomplete || !isImage && len(m.samples) == 0
	m.keepHarmlessTexts()
	slices.SortFunc(m.samples, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	m.removeOtherBoxes()
	if !isImage && !m.isIncomplete {
		m.keepOnlySamples(m.mediaData)
	}
}

// removeOtherBoxes spares what may be frames. After an mdat with a wrong size, they look like boxes or a trailer.
func (m *movie) removeOtherBoxes() {
	var regions []span
	for _, b := range m.otherBoxes {
		if m.isIncomplete && b.start < m.framesEnd && !slices.Contains([]string{"uuid", "meta", "udta", "free", "skip"}, b.kind) {
			continue
		}
		next := sort.Search(len(m.samples), func(i int) bool { return m.samples[i].from >= b.content.from })
		isFrame := next > 0 && m.samples[next-1].to > b.start
		if b.kind != "" && isPrintable(b.kind) && !isFrame {
			m.markFree(b)
		}
		regions = append(regions, b.content)
	}
	m.keepOnlySamples(regions)
}

// boxes yields the boxes in a span. Only a box that is kept may be truncated.
func (m *movie) boxes(parent string, within span) iter.Seq[box] {
	return func(yield func(box) bool) {
		for at := within.from; at < within.to && m.err == nil; {
			header := m.header(at)
			size := number(header, 0, 4)
			b := box{kind: text(header, 4, 4), start: at, content: span{at + boxHeader, at + size}}
			switch size {
			case 0:
				b.content.to = within.to
			case 1: // a size of 64 bits follows
				b.content = span{at + boxHeader + 8, at + number(header, boxHeader, 8)}
			}
			if slices.Contains(keptBoxes[parent], b.kind) {
				b.content.to = min(b.content.to, within.to)
			}
			if b.content.size() < 0 || b.content.to > within.to || number(header, 0, boxHeader) == 0 {
				b = box{start: at, content: span{at, within.to}}
			}
			if !yield(b) {
				return
			}
			at = b.content.to
		}
	}
}

func (m *movie) scanChildren(parent box) {
	var metadataTracks []box
	var hasFragments bool
	for b := range m.boxes(parent.kind, parent.content) {
		hasFragments = hasFragments || b.kind == "mvex"
		switch {
		case b.kind == "uuid" && string(m.header(b.content.from)) == sphericalUUID:
		case b.kind == "udta":
			m.scanTags(b)
		case !slices.Contains(keptBoxes[parent.kind], b.kind):
			m.remove(b)
		case b.kind == "trak":
			if m.scanTrack(b) == "meta" {
				metadataTracks = append(metadataTracks, b)
			}
		case keptBoxes[b.kind] != nil:
			m.scanChildren(b)
		default:
			m.readIndexBox(b)
		}
	}
	// Zeros are a valid subtitle, but not valid metadata. So players must not see those tracks, unless fragments refer to them.
	if !hasFragments {
		for _, b := range metadataTracks {
			m.remove(b)
		}
	}
}

func (m *movie) remove(b box) {
	if b.kind != "" {
		m.markFree(b)
	}
	m.overwrite(b.content, "")
}

// markFree changes the type of a box to the one that players skip.
func (m *movie) markFree(b box) { m.overwrite(span{b.start + 4, b.start + boxHeader}, "free") }

func (m *movie) metaHandler(meta box) string {
	for b := range m.boxes("meta", span{meta.content.from + 4, meta.content.to}) { // after the version and flags
		if b.kind == "hdlr" {
			return handlerType(m.header(b.content.from))
		}
	}
	return ""
}

// keepOnlySamples overwrites all but the kept samples. That includes what no track lists, such as the GPS log of many dash cams.
func (m *movie) keepOnlySamples(regions []span) {
	samples := m.samples
	var keptUntil int64
	for _, region := range regions {
		for ; len(samples) > 0 && samples[0].from < region.to; samples = samples[1:] {
			m.overwrite(span{max(region.from, keptUntil), samples[0].from}, "")
			keptUntil = max(keptUntil, samples[0].to)
		}
		m.overwrite(span{max(region.from, keptUntil), region.to}, "")
	}
}
