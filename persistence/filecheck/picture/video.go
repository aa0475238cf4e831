package picture

import (
	"encoding/binary"
	"io"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// maxVideoBoxes is how many boxes VideoSize reads. Each may cause a request to the bucket that stores the video.
const maxVideoBoxes = 64

// Sizes in bytes of the track header, the box tkhd (ISO 14496-12, 8.3.2). Its parts are, in this order:
//
//	version and flags   4
//	times and id        20, or 32 if the times have 64 bits
//	layer and volume    16
//	the tail            a transformation matrix (36), the width (4) and the height (4)
const (
	trackHeaderTail = 36 + 4 + 4
	trackHeaderSize = 4 + 20 + 16 + trackHeaderTail
	longTrackHeader = 4 + 32 + 16 + trackHeaderTail
)

// VideoSize returns the width and height with which an MP4 or QuickTime video is shown. For other
// videos it returns ErrFormat.
func VideoSize(in io.ReadSeeker) (width, height int, err error) {
	defer panics.Recover(&err)
	for range maxVideoBoxes {
		kind, size, end, err := readBoxHeader(in)
		switch {
		case err != nil:
			return 0, 0, err
		case kind == "moov", kind == "trak": // the movie and its tracks: continue with the boxes inside
			continue
		case kind == "tkhd" && (size == trackHeaderSize || size == longTrackHeader):
			b := make([]byte, size)
			if _, err := io.ReadFull(in, b); err != nil {
				return 0, 0, eofToFormat(err)
			}
			if w, h := trackSize(b[len(b)-trackHeaderTail:]); w > 0 && h > 0 { // sound tracks have no size
				return w, h, nil
			}
		}
		if _, err := in.Seek(end, io.SeekStart); err != nil {
			return 0, 0, ErrFormat
		}
	}
	return 0, 0, ErrFormat
}

// readBoxHeader returns the type of the next box, the size of its content, and the offset at which it ends. A header
// has 4 bytes for the size of the whole box, and 4 for the type. A long header continues with a size of 8 bytes.
func readBoxHeader(in io.ReadSeeker) (kind string, contentSize, end int64, err error) {
	const maxOffset = 1 << 62 // far beyond any real file; keeps sizes and offsets from overflowing an int64
	start, err := in.Seek(0, io.SeekCurrent)
	if err != nil {
		return "", 0, 0, ErrFormat
	}
	b := make([]byte, longBoxHeader) // 16 bytes; a normal header fills only the first 8 (boxHeader)
	if _, err := io.ReadFull(in, b[:boxHeader]); err != nil {
		return "", 0, 0, eofToFormat(err)
	}
	boxSize, headerSize := int64(binary.BigEndian.Uint32(b)), int64(boxHeader)
	if boxSize == 1 { // the real size follows, with 64 bits
		if _, err := io.ReadFull(in, b[boxHeader:]); err != nil {
			return "", 0, 0, eofToFormat(err)
		}
		longSize := binary.BigEndian.Uint64(b[boxHeader:])
		boxSize, headerSize = int64(longSize%maxOffset), longBoxHeader // #nosec G115 -- below maxOffset
	}
	if boxSize < headerSize || start > maxOffset-boxSize {
		return "", 0, 0, ErrFormat
	}
	return string(b[4:boxHeader]), boxSize - headerSize, start + boxSize, nil
}

// trackSize returns the width and height with which a track is shown. Phones store upright videos
// lying on their side, with a matrix that rotates them. tail is the end of the track header: 11 numbers of 4 bytes each.
func trackSize(tail []byte) (width, height int) {
	// Numbers 0 to 8 are the matrix, row by row. Number 9 is the width, and number 10 the height.
	number := func(index int) int { return int(binary.BigEndian.Uint32(tail[4*index:])) }
	width, height = number(9)>>16, number(10)>>16 // the integer parts of 16.16 fixed-point numbers
	// A rotation by 90 degrees has zeros as the first two numbers on the diagonal of the 3 x 3 matrix.
	if isRotated := number(0) == 0 && number(4) == 0; isRotated {
		width, height = height, width
	}
	return width, height
}
