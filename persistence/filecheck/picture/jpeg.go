package picture

import (
	"bytes"
	"encoding/binary"
)

// Second bytes of markers (ITU-T T.81, table B.1). The first byte is 0xff.
const (
	markerTEM   = 0x01 // no segment follows
	markerSOF0  = 0xc0 // the first marker whose segment describes the picture
	markerSOF2  = 0xc2 // the same for a progressive picture
	markerRST0  = 0xd0 // RST0 to RST7 are part of the coded data, that is, the compressed pixels
	markerRST7  = 0xd7
	markerSOI   = 0xd8 // start of image
	markerEOI   = 0xd9 // end of image
	markerSOS   = 0xda // start of scan: coded data follow
	markerAPP0  = 0xe0 // from here on, segments hold data of applications or comments, or are reserved
	markerAPP1  = 0xe1
	markerAPP2  = 0xe2
	markerAPP14 = 0xee
)

// A segment consists of a size field and a body. The size includes the bytes of the field itself.
const sizeFieldLength = 2

// jpegStart checks and keeps the marker that starts the image.
func jpegStart(r *Reader) error {
	b, err := r.in.Peek(2)
	if err != nil {
		return eofToFormat(err)
	}
	if b[0] != 0xff || b[1] != markerSOI {
		return ErrFormat
	}
	r.unchanged, r.next = 2, jpegSegment
	return nil
}

// readJPEGMarker consumes the input up to and including the next marker, and returns the marker's second byte. A marker
// is 0xff and a byte that is neither 0 nor 0xff.
func (r *Reader) readJPEGMarker() (byte, error) {
	var previous byte
	for {
		b, err := r.in.ReadByte()
		if err != nil {
			return 0, err
		}
		if previous == 0xff && b != 0 && b != 0xff {
			return b, nil
		}
		previous = b
	}
}

// jpegSegment handles a marker and its segment. It removes bytes before the marker, because decoders ignore them.
func jpegSegment(r *Reader) error {
	marker, err := r.readJPEGMarker()
	if err != nil {
		return err
	}
	switch {
	case marker == markerEOI:
		r.out, r.next = []byte{0xff, markerEOI}, removeRest
		return nil
	case marker == markerTEM, marker >= markerRST0 && marker <= markerRST7:
		r.out = []byte{0xff, marker}
		return nil
	case marker == markerSOI: // a second one has no effect
		return nil
	}
	b, err := r.in.Peek(sizeFieldLength)
	if err != nil {
		return err
	}
	size := int(binary.BigEndian.Uint16(b))
	if size < sizeFieldLength {
		return ErrFormat
	}
	describesPicture := marker >= markerSOF0 && marker < markerAPP0
	if !describesPicture { // data of an application, a comment, or a reserved marker
		return r.jpegAppSegment(marker, size)
	}
	r.out, r.unchanged = []byte{0xff, marker}, int64(size)
	if marker == markerSOS {
		r.next = jpegScan
	}
	return nil
}

// Beginnings of the application segments that decoders use.
var (
	jfifHeader  = []byte("JFIF\x00")
	iccHeader   = []byte("ICC_PROFILE\x00")
	adobeHeader = []byte("Adobe")
)

// Sizes of application segments without optional data.
const (
	jfifSize  = 16
	adobeSize = 14
)

// encodeJPEGSegment returns a marker and a segment with the given body.
func encodeJPEGSegment(marker byte, body []byte) []byte {
	head := binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(sizeFieldLength+len(body)))
	return append(head, body...)
}

// jpegAppSegment handles an application segment or a comment. It keeps only what decoders use: the
// pixel density, the orientation and the colors.
func (r *Reader) jpegAppSegment(marker byte, size int) error {
	b, err := r.in.Peek(size)
	if err != nil {
		return err
	}
	body := b[sizeFieldLength:]
	switch {
	case marker == markerAPP0 && size >= jfifSize && bytes.HasPrefix(body, jfifHeader):
		r.out = encodeJPEGSegment(marker, body[:jfifSize-sizeFieldLength])
		// The kept bytes end with the width and height of a thumbnail. Its pixels are cut off, so its size becomes 0 by 0.
		clear(r.out[len(r.out)-2:])
	case marker == markerAPP1 && bytes.HasPrefix(body, exifHeader):
		orientation := r.orientationToKeep(body[len(exifHeader):]) // 0 if there is none to keep, as in an upright picture
		if orientation != 0 {
			exif := append(bytes.Clone(exifHeader), orientationEXIF(orientation)...)
			r.out = encodeJPEGSegment(marker, exif)
		}
	case marker == markerAPP2 && bytes.HasPrefix(body, iccHeader):
		r.out, r.unchanged = []byte{0xff, marker}, int64(size) // a color profile stays as it is
		return nil
	case marker == markerAPP14 && size >= adobeSize && bytes.HasPrefix(body, adobeHeader):
		r.out = encodeJPEGSegment(marker, body[:adobeSize-sizeFieldLength]) // says how the colors are encoded
	}
	return r.remove(int64(size)) // drop the original segment; r.out has its replacement, if there is one
}

// jpegScan keeps the coded data up to the next marker other than RST0 to RST7. If the buffer contains no such marker,
// jpegScan keeps the whole buffer and is called again.
func jpegScan(r *Reader) error {
	b, err := r.in.Peek(2)
	switch len(b) {
	case 0:
		return err
	case 1: // the last byte of a truncated picture
		r.unchanged = 1
		return nil
	}
	b, _ = r.in.Peek(r.in.Buffered()) // all that is buffered
	length, markerFollows := codedDataLength(b)
	r.unchanged = int64(length)
	if markerFollows {
		r.next = jpegSegment
	}
	return nil
}

// codedDataLength returns how many bytes at the start of b are known to be coded data, and whether a marker ends them.
func codedDataLength(b []byte) (length int, markerFollows bool) {
	// Stop before the last byte: if it is 0xff, its meaning depends on a byte that is not buffered yet.
	last := len(b) - 1
	for length < last {
		untilFF := bytes.IndexByte(b[length:last], 0xff)
		if untilFF < 0 {
			return last, false
		}
		length += untilFF
		switch afterFF := b[length+1]; {
		case afterFF == 0xff: // the first 0xff is padding; the second may begin a marker
			length++
		case afterFF == 0, afterFF >= markerRST0 && afterFF <= markerRST7: // 0xff 0 stands for the data byte 0xff
			length += 2
		default:
			return length, true
		}
	}
	return length, false
}
