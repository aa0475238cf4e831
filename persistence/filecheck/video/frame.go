package video

import (
	"bufio"
	"bytes"
	"io"
)

// Filter returns a video without the metadata inside its frames, and a transport stream also without its data streams. head is
// the beginning of in. Other files stay unchanged.
func Filter(head []byte, in io.Reader) io.Reader {
	if NeedsScan(head) {
		return &frameReader{in: in}
	}
	for _, prefix := range []int{0, timestampSize} {
		if isTransportStream(head, prefix) {
			return &transportReader{in: bufio.NewReaderSize(in, bufferSize), prefix: prefix, streams: map[int64]*stream{}}
		}
	}
	return in
}

// FilterStart returns where in a file Filter must begin, so that its result is right from offset on.
func FilterStart(head []byte, offset int64) int64 {
	const (
		longestMetadata = 65 << 10 // in a frame, with its signature
		longestUnit     = 4 << 20  // a transport stream is emptied up to the start of a frame
		wholePackets    = packetSize * (packetSize + timestampSize)
	)
	switch {
	case NeedsScan(head):
		return max(0, offset-longestMetadata)
	case isTransportStream(head, 0), isTransportStream(head, timestampSize):
		return max(0, offset-longestUnit) / wholePackets * wholePackets
	}
	return offset
}

type frameReader struct {
	in io.Reader
	frameCleaner
}

func (r *frameReader) Read(p []byte) (int, error) {
	n, err := r.in.Read(p)
	r.clean(p[:n])
	return n, err
}

// Metadata inside frames is recognized by 64 fixed bits, which compressed data practically never has by chance.
const (
	// mdpmSignature is the end of a UUID and "MDPM", with which camcorders begin a message in H.264. A count of entries follows.
	mdpmSignature = 0x200c9a66_4d44504d
	mdpmEntrySize = 5
	// EXIF in Motion JPEG or a thumbnail begins with the marker, a length of two bytes, and "Exif\0\0".
	exifMarker, exifSignature = 0xffe1, 0x45786966_0000
)

// frameCleaner overwrites metadata in consecutive pieces of a stream.
type frameCleaner struct {
	recent, earlier    uint64 // the last 8 bytes as they were read, and the 8 before them
	mdpmLeft, exifLeft int    // bytes
}

// clean skips the middle of a piece that has no signature, which is much faster.
func (f *frameCleaner) clean(p []byte) {
	const edge = 16 // bytes in which a signature may continue from the previous piece, or into the next
	if len(p) > 2*edge && !bytes.Contains(p, []byte("MDPM")) && !bytes.Contains(p, []byte("Exif")) {
		f.cleanEachByte(p[:edge])
		p = p[edge:]
		if f.mdpmLeft <= 0 && f.exifLeft <= 0 {
			*f, p = frameCleaner{}, p[len(p)-edge:]
		}
	}
	f.cleanEachByte(p)
}

func (f *frameCleaner) cleanEachByte(p []byte) {
	const escape = 0x000003 // H.264 inserts the 3, so that data can't look like a start code
	recent, earlier := f.recent, f.earlier
	for i, c := range p {
		previous := recent
		recent, earlier = recent<<8|uint64(c), earlier<<8|recent>>56
		switch {
		case f.exifLeft > 0:
			f.exifLeft--
			p[i] = 0
		case f.mdpmLeft > 0 && recent&0xffffff != escape: // escapes and zeros stay, or the message would change its length
			f.mdpmLeft--
			if previous&0xffffff == escape {
				p[i] = min(c, 1)
			} else if c != 0 {
				p[i] = 0xff
			}
		case previous == mdpmSignature:
			f.mdpmLeft = int(c) * mdpmEntrySize
		case recent<<16 == exifSignature<<16 && earlier&0xffff == exifMarker:
			f.exifLeft = int(recent>>48) - 8 // the length includes itself and the signature
		}
	}
	f.recent, f.earlier = recent, earlier
}
