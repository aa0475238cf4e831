package video

import (
	"encoding/binary"
	"math/bits"
)

// IDs of the elements of Matroska and WebM (RFC 9559).
const (
	idHeader      = 0x1a45dfa3
	idSegment     = 0x18538067
	idTags        = 0x1254c367
	idAttachments = 0x1941a469
	idVoid        = 0xec
)

func isMatroska(head []byte) bool { return number(head, 0, 4) == idHeader }

// scanMatroska empties tags and attachments. An element has an ID, a size and content. The ID and the size each begin with one
// zero bit for each further byte.
func scanMatroska(s *scanner) {
	for at := int64(0); at < s.size; {
		header := s.header(at)
		idLength := bits.LeadingZeros8(header[0]) + 1
		sizeLength := bits.LeadingZeros8(header[idLength]) + 1
		if idLength > 4 || sizeLength > 8 {
			return
		}
		unknownSize := uint64(1)<<(7*sizeLength) - 1
		size := binary.BigEndian.Uint64(header[idLength:]) >> (64 - 8*sizeLength) & unknownSize
		at += int64(idLength + sizeLength)
		content := span{at, min(at+int64(size), s.size)}
		switch id := number(header, 0, idLength); {
		case id == idSegment, size == unknownSize: // live recordings don't know the size of their clusters
			continue // with the elements inside
		case id == idTags, id == idAttachments: // the element itself stays, because an index refers to it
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
