package picture

import (
	"bufio"
	"errors"
	"io"
)

// ErrFormat means that the content is not a picture of the expected format.
var ErrFormat = errors.New("not a picture of the expected format")

// bufferSize is a little more than the size of the largest JPEG segment with its marker.
const bufferSize = 64<<10 + 16

// Reader returns a picture without its metadata.
type Reader struct {
	in *bufio.Reader
	// next is the function for the next part of the picture. It sets out, unchanged and zeroed, and may replace itself.
	// The first such function, for example gifStart, checks the format.
	next func(*Reader) error

	// What Read returns, in this order:
	out       []byte // new bytes
	unchanged int64  // number of bytes to copy from in
	zeroed    int64  // number of bytes to take from in and replace by zeros
	err       error

	hasOrientation bool   // an orientation was found; later ones are ignored
	riffRemaining  int64  // WebP: bytes until the end of the picture
	offset         int64  // HEIC and AVIF: where the next part begins in the file
	metadata       []span // HEIC and AVIF: the byte ranges that the index lists as metadata, ordered by offset
}

// firstParts has the first value of Reader.next for each media type.
var firstParts = map[string]func(*Reader) error{
	"image/jpeg": jpegStart, "image/jpg": jpegStart, "image/png": pngStart, "image/webp": webpStart, "image/gif": gifStart,
}

// CanStrip reports whether Strip supports a media type.
func CanStrip(mimeType string) bool { return firstParts[mimeType] != nil }

// Strip returns a Reader that removes the metadata of a picture. It returns nil if it does not
// support the media type. The Reader reads its input to the end, also after the end of the picture.
func Strip(mimeType string, in io.Reader) *Reader {
	if !CanStrip(mimeType) {
		return nil
	}
	return &Reader{in: bufio.NewReaderSize(in, bufferSize), next: firstParts[mimeType]}
}

// Read implements io.Reader. It returns ErrFormat if the picture has another format.
func (r *Reader) Read(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	for {
		switch {
		case len(r.out) > 0:
			n := copy(p, r.out)
			r.out = r.out[n:]
			return n, nil
		case r.unchanged > 0:
			n, err := r.in.Read(p[:min(int64(len(p)), r.unchanged)])
			r.unchanged -= int64(n)
			if err != nil {
				r.unchanged, r.zeroed, r.err = 0, 0, err
			}
			if n > 0 {
				return n, nil
			}
		case r.zeroed > 0:
			n, err := r.in.Discard(int(min(int64(len(p)), r.zeroed)))
			clear(p[:n])
			r.zeroed -= int64(n)
			if err != nil {
				r.zeroed, r.err = 0, err
			}
			if n > 0 {
				return n, nil
			}
		case r.err != nil:
			return 0, r.err
		default:
			r.err = r.next(r)
		}
	}
}

// remove discards the next n bytes of the input.
func (r *Reader) remove(n int64) error {
	_, err := io.CopyN(io.Discard, r.in, n)
	return err
}

// removeRest removes all that follows the end of the picture.
func removeRest(r *Reader) error {
	if _, err := io.Copy(io.Discard, r.in); err != nil {
		return err
	}
	return io.EOF
}

// eofToFormat returns ErrFormat if err means that the content has ended, and err otherwise. It is for places where a
// picture cannot end.
func eofToFormat(err error) error {
	if errors.Is(err, io.EOF) {
		return ErrFormat
	}
	return err
}
