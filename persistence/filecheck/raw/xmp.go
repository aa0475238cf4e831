package raw

import (
	"bytes"
	"slices"
	"strings"
)

const (
	maxPacket = 8 << 20 // bytes
	packetEnd = "</rdf:RDF>"
	xmlSpace  = " \t\r\n"
)

// positionWords are in the names of properties, such as exif:GPSLatitude or drone-dji:AbsoluteAltitude. DJI has misspelled one.
var positionWords = []string{"gps", "latitude", "longitude", "longtitude", "altitude"}

var spaces = strings.Repeat(" ", 1024)

// scanXMP blanks the properties with a position, from offset to the end of the packet. An XML parser would stop at the first
// mistake, and doesn't say where an attribute is.
func (s *scanner) scanXMP(offset int64) {
	if offset < s.xmpEnd {
		return
	}
	packet := s.readPacket(offset)
	s.hasXMP = true
	s.xmpEnd = offset + int64(len(packet))
	for i := 0; i < len(packet); i++ {
		n := positionLength(packet[i:])
		if n < 0 {
			s.hasGaps = true
			return
		}
		for at := i; at < i+n; at += len(spaces) {
			s.overwrite(offset+int64(at), int64(min(len(spaces), i+n-at)), spaces)
		}
		i += max(0, n-1)
	}
}

// readPacket stops at a byte that XML in UTF-8 can't have, such as the next marker of a JPEG.
func (s *scanner) readPacket(offset int64) (packet []byte) {
	for len(packet) < maxPacket {
		at := offset + int64(len(packet))
		block := s.read(at, min(windowSize-at%windowSize, s.size-at))
		valid := slices.IndexFunc(block, func(c byte) bool { return c == 0 || c == 0xff })
		if valid >= 0 {
			block = block[:valid]
		}
		searched := max(0, len(packet)-len(packetEnd))
		packet = append(packet, block...)
		if end := bytes.Index(packet[searched:], []byte(packetEnd)); end >= 0 {
			return packet[:searched+end]
		}
		if valid >= 0 || len(block) == 0 {
			break
		}
	}
	s.hasGaps = true
	return packet
}

// positionLength returns the length of the element, or the space and attribute, with which xml begins. It's 0 unless that has a
// position, and -1 if it has no end.
func positionLength(xml []byte) int {
	if xml[0] != '<' && strings.IndexByte(xmlSpace, xml[0]) < 0 {
		return 0
	}
	nameLength := bytes.IndexAny(xml[1:], xmlSpace+`<>/="'`)
	if nameLength <= 0 || !isPosition(xml[1:][:nameLength]) {
		return 0
	}
	name, rest := xml[1:][:nameLength], xml[1+nameLength:]
	var isClosed bool
	if xml[0] == '<' {
		var attributes []byte
		attributes, rest, isClosed = bytes.Cut(rest, []byte(">"))
		if !bytes.HasSuffix(attributes, []byte("/")) {
			_, rest, _ = bytes.Cut(rest, append([]byte("</"), name...))
			_, rest, isClosed = bytes.Cut(rest, []byte(">"))
		}
	} else {
		value, isAttribute := bytes.CutPrefix(bytes.TrimLeft(rest, xmlSpace), []byte("="))
		value = bytes.TrimLeft(value, xmlSpace)
		if !isAttribute || !hasPrefix(value, `"`) && !hasPrefix(value, "'") {
			return 0
		}
		_, rest, isClosed = bytes.Cut(value[1:], value[:1])
	}
	if !isClosed {
		return -1
	}
	return len(xml) - len(rest)
}

func isPosition(name []byte) bool {
	prefix, local, _ := bytes.Cut(name, []byte(":"))
	if len(local) == 0 || string(prefix) == "xmlns" {
		return false
	}
	lower := strings.ToLower(string(local))
	return slices.ContainsFunc(positionWords, func(word string) bool { return strings.Contains(lower, word) })
}
