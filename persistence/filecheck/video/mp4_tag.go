package video

import (
	"bytes"
	"slices"
)

// maxTagBytes limits the tags that are read in a file. Those that don't fit are removed.
const maxTagBytes = 8 << 20

// keptTags describe a song, a book or a movie. chpl lists chapters, and name is the title of a track.
var keptTags = []string{
	"\xa9nam", "\xa9ART", "\xa9alb", "\xa9gen", "\xa9day", "\xa9wrt", "\xa9grp", "\xa9lyr", "\xa9cmt", "\xa9nrt", "\xa9pub", "\xa9wrk",
	"aART", "trkn", "disk", "gnre", "cpil", "pgap", "tmpo", "stik", "rtng", "cprt", "desc", "ldes", "covr", "chpl", "name", "----",
	"sonm", "soar", "soaa", "soal", "soco", "sosn", "tvsh", "tvsn", "tves", "tven", "tvnn",
}

// imageMetadata are the signatures of EXIF and XMP in JPEG, PNG and WebP.
var imageMetadata = []string{"Exif\x00", "eXIf", "EXIF", "ns.adobe.com", "com.adobe.xmp", "Raw profile type"}

// scanTags keeps the harmless tags of QuickTime, which are in udta, and of iTunes, which are in udta/meta/ilst.
func (m *movie) scanTags(parent box) {
	for b := range m.boxes(parent.kind, parent.content) {
		switch {
		case parent.kind == "udta" && b.kind == "meta" && m.metaHandler(b) == "mdir":
			b.content.from += 4 // the version and flags
			m.scanTags(b)
		case parent.kind == "meta" && b.kind == "ilst":
			m.scanTags(b)
		case parent.kind == "meta" && b.kind == "hdlr":
		case !m.isHarmlessTag(b):
			m.remove(b)
		}
	}
}

func (m *movie) isHarmlessTag(b box) bool {
	if !slices.Contains(keptTags, b.kind) || m.tagBytes+b.content.size() > maxTagBytes {
		return false
	}
	m.tagBytes += b.content.size()
	content := m.read(b.content)
	has := func(signature string) bool { return bytes.Contains(content, []byte(signature)) }
	switch b.kind {
	case "covr":
		return !slices.ContainsFunc(imageMetadata, has)
	case "----": // a custom tag; these are for gapless playback and loudness
		return slices.ContainsFunc([]string{"iTunSMPB", "iTunNORM", "replaygain_", "REPLAYGAIN_"}, has)
	}
	return !positionPattern.Match(content)
}
