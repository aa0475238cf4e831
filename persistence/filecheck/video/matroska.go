package video

import (
	"encoding/binary"
	"math/bits"
	"regexp"
)

// IDs of the elements of Matroska and WebM (RFC 9559).
const (
	idHeader      = 0x1a45dfa3
	idSegment     = 0x18538067
	idTags        = 0x1254c367
	idAttachments = 0x1941a469
	idVoid        = 0xec
)

// fontType matches the element FileMimeType of a font, which subtitles may need.
var fontType = regexp.MustCompile(`(?s)\x46\x60.{1,8}(font/|application/(x-truetype-font|x-font|font-|vnd\.ms-opentype))`)

func isMatroska(head []byte) bool { return number(head, 0, 4) == idHeader }

// scanMatroska removes tags, and attachments other than fonts. An element has an ID, a size and content. The ID and the size each
// begin with one zero bit for each further byte.
func scanMatroska(s *scanner) {
	const attachmentHead = 512 // bytes that include the name and the type
	var attachmentsEnd int64
	for at := int64(0); at < s.size; {
		header := s.header(at)
		idLength := bits.LeadingZeros8(header[0]) + 1
		sizeLength := bits.LeadingZeros8(header[idLength]) + 1
		if idLength > 4 || sizeLength > 8 {
			return
		}
		unknownSize := uint64(1)<<(7*sizeLength) - 1
		size := binary.BigEndian.Uint64(header[idLength:]) >> (64 - 8*sizeLength) & unknownSize
		start := at
		at = min(at+int64(idLength+sizeLength), s.size)
		content := span{at, min(at+int64(size), s.size)}
		switch id := number(header, 0, idLength); {
		case start < attachmentsEnd:
			if !fontType.Match(s.read(span{at, min(at+attachmentHead, content.to)})) {
				s.overwrite(span{start, content.to}, voidHeader(content.to-start))
			}
		case id == idAttachments && size != unknownSize:
			attachmentsEnd = content.to
			continue
		case id == idSegment, size == unknownSize: // live recordings don't know the size of their clusters
			continue // with the elements inside
		case id == idTags: // the element itself stays, because an index refers to it
			s.overwrite(content, voidHeader(content.size()))
		}
		at = content.to
	}
}

// voidHeader returns the header of an element that players skip. total includes the header.
func voidHeader(total int64) string {
	const short, long = 2, 9
	if total < long {
		return string([]byte{idVoid, 0x80 | byte(total-short)})
	}
	return string(binary.BigEndian.AppendUint64([]byte{idVoid}, 1<<56|uint64(total-long)))
}
