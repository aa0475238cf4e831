package video

import (
	"encoding/binary"
	"slices"
	"strconv"
)

// The parts of an AVI file that players need.
var (
	keptLists   = []string{"AVI ", "AVIX", "hdrl", "strl", "odml", "movi", "rec "}
	keptChunks  = []string{"avih", "strf", "vprp", "dmlh", "indx", "idx1"}
	keptStreams = []string{"vids", "auds", "iavs"}
)

func isAVI(head []byte) bool { return text(head, 0, 4) == "RIFF" && text(head, 8, 4) == "AVI " }

// scanAVI visits the chunks in the order of the file. A chunk has a name, a size and content. The content of a list is a type and
// further chunks. The name of a frame begins with the number of its stream, as in "00dc".
func scanAVI(s *scanner) {
	var isStreamKept []bool
	var framesEnd int64
	var isAfterIndex bool
	for at := int64(0); at < s.size && s.err == nil; {
		header := s.header(at)
		name, kind := text(header, 0, 4), text(header, 8, 4)
		content := span{at + 8, at + 8 + int64(binary.LittleEndian.Uint32(header[4:]))}
		next := content.to + content.size()%2
		isChunk := isPrintable(name) && content.to <= s.size
		stream, notStream := strconv.ParseUint(name[:2], 10, 8)
		switch {
		case (name == "RIFF" || name == "LIST") && slices.Contains(keptLists, kind):
			next = content.from + 4
			if kind == "movi" {
				framesEnd, isAfterIndex = content.to+content.size()%2, false
			}
		case !isChunk && at < framesEnd: // players can find the other frames in the index
			next = framesEnd
		case !isChunk:
			if isAfterIndex {
				s.overwrite(span{at, s.size}, "")
			}
			return
		case name == "strh":
			isStreamKept = append(isStreamKept, slices.Contains(keptStreams, kind))
		case slices.Contains(keptChunks, name), name[:2] == "ix", name[2:] == "ix":
			isAfterIndex = isAfterIndex || name == "idx1"
		case notStream != nil:
			s.overwrite(span{at, content.to}, "JUNK"+text(header, 4, 4))
		case int(stream) >= len(isStreamKept) || !isStreamKept[stream]: // the name stays, because the index lists it
			s.overwrite(content, "")
		}
		at = next
	}
}
