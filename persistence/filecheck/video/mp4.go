package video

import (
	"cmp"
	"iter"
	"slices"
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
	mediaData []span // the contents of mdat
	otherData []span // the contents of unknown top-level boxes, and a trailer
}

// scanMP4 also handles HEIC and AVIF images, to which phones append a video. Package picture cleans the image itself.
func scanMP4(s *scanner) {
	m := &movie{scanner: s, sampleIndex: sampleIndex{tracks: map[int64]*track{}}}
	var hasMovie, isImage bool
	for b := range m.boxes("file", span{0, s.size}) {
		if isImage && b.kind == "ftyp" {
			m.overwrite(span{b.start, s.size}, "\x00\x00\x00\x00free")
			break
		}
		switch {
		case len(m.mediaData)+len(m.otherData) > maxSpans:
			m.err = ErrTooComplex
		case b.kind == "moov", b.kind == "moof":
			hasMovie = true
			m.fragment = fragment{start: b.start, next: b.start}
			m.scanChildren(b)
		case b.kind == "mdat":
			m.mediaData = append(m.mediaData, b.content)
		case b.kind == "meta" && m.isImageIndex(b):
			isImage = true
		case !slices.Contains(keptBoxes["file"], b.kind) && b.content.size() > 0:
			if b.kind != "" && isPrintable(b.kind) { // otherwise it may be a frame after an mdat with a wrong size
				m.markFree(b)
			}
			m.otherData = append(m.otherData, b.content)
		}
	}
	if !hasMovie && !isImage { // another format, or an unfinished recording that a tool may still repair
		m.mask = nil
		return
	}
	slices.SortFunc(m.samples, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	m.keepOnlySamples(m.otherData)
	if !isImage && !m.isIncomplete && len(m.samples) > 0 {
		m.keepOnlySamples(m.mediaData)
	}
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
		case !slices.Contains(keptBoxes[parent.kind], b.kind):
			if b.kind != "" {
				m.markFree(b)
			}
			m.overwrite(b.content, "")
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
			m.markFree(b)
			m.overwrite(b.content, "")
		}
	}
}

// markFree changes the type of a box to the one that players skip.
func (m *movie) markFree(b box) { m.overwrite(span{b.start + 4, b.start + boxHeader}, "free") }

func (m *movie) isImageIndex(meta box) bool {
	for b := range m.boxes("meta", span{meta.content.from + 4, meta.content.to}) { // after the version and flags
		if b.kind == "hdlr" {
			return handlerType(m.header(b.content.from)) == "pict"
		}
	}
	return false
}

// keepOnlySamples overwrites all but frames and sound. That includes what no track lists, such as the GPS log of many dash cams.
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
