package picture

import (
	"bytes"
	"image"
	"io"

	// Formats for image.DecodeConfig and image.Decode.
	_ "image/gif"
	_ "image/jpeg"
	_ "image/png"

	// More formats.
	_ "golang.org/x/image/bmp"
	_ "golang.org/x/image/webp"

	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	// maxHeader is how many bytes are searched for the orientation and for an animation.
	maxHeader = 128 << 10
	// maxAfterHeader is how many further bytes may be read to find the width and height.
	maxAfterHeader = 4 << 20
)

// header is what the beginning of a picture says about it.
type header struct {
	format        string // such as "jpeg"
	width, height int    // as stored
	orientation   byte   // the EXIF value, from 1 to 8; 0: none
	isAnimated    bool
}

// isSideways reports whether the picture is shown with its width and height exchanged. That is the case for the EXIF
// orientations 5 to 8.
func (h header) isSideways() bool { return h.orientation >= firstSideways }

// shownSize returns the width and height with which the picture is shown.
func (h header) shownSize() (width, height int) {
	if h.isSideways() {
		return h.height, h.width
	}
	return h.width, h.height
}

// Size returns the width and height with which a picture is shown. It reads only the header, and fails if there is
// none.
func Size(in io.Reader) (width, height int, err error) {
	h, err := readHeader(in)
	width, height = h.shownSize()
	return width, height, err
}

// readHeader reads the beginning of a picture. It fails if the format is not supported. Like browsers, it ignores the
// orientation in a WebP file. In a PNG file, it ignores an orientation that is stored after the pixels. It does not set
// isAnimated for an animated WebP, because image.Decode refuses such a file anyway.
func readHeader(in io.Reader) (_ header, err error) {
	defer panics.Recover(&err)
	start, _ := io.ReadAll(io.LimitReader(in, maxHeader)) // a read error matters only if DecodeConfig needs more bytes
	if brandOf(start) == "" {                             // the index of HEIC and AVIF may be at the end
		in = io.LimitReader(in, maxAfterHeader)
	}
	c, format, err := image.DecodeConfig(io.MultiReader(bytes.NewReader(start), in))
	if err == nil && (c.Width <= 0 || c.Height <= 0) { // the decoders of JPEG, GIF and BMP accept a side of 0 pixels
		return header{}, ErrFormat
	}
	h := header{format: format, width: c.Width, height: c.Height}
	switch format {
	case "jpeg":
		_, tiff, _ := bytes.Cut(start, exifHeader) // the EXIF data, which have the format TIFF, follow the text "Exif"
		h.orientation = readOrientation(tiff)
	case "png":
		beforePixels, _, _ := bytes.Cut(start, []byte("IDAT")) // the chunk IDAT has the pixels
		_, tiff, _ := bytes.Cut(beforePixels, []byte("eXIf"))
		h.orientation = readOrientation(tiff)
		h.isAnimated = bytes.Contains(beforePixels, []byte("acTL")) // the chunk "animation control"
	case "gif":
		h.isAnimated = true // assumed: nearly all GIFs are, and checking would mean reading the whole file
	}
	return h, err
}
