package picture

import (
	"bytes"
	"image"
	"image/draw"
	"io"
	"runtime/debug"

	xdraw "golang.org/x/image/draw"

	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	// maxScaleMemory limits the bytes that Scale allocates for the file and its pixels. That is enough for an ordinary JPEG
	// of 96 megapixels, a PNG of 50, and a progressive JPEG of 30.
	maxScaleMemory = 256 << 20
	// minReleasedMemory is the allocation from which Scale collects its garbage at once. The collector would wait for two more
	// pictures of that size, which is too much for a small machine.
	minReleasedMemory = 64 << 20
	// maxScaledFile is the largest file that Scale reads, in bytes. Only imported images can be larger.
	maxScaledFile = 64 << 20
	// maxSide is the largest width or height of a JPEG.
	maxSide = 1<<16 - 1
)

// Scale returns an upright version of a picture with the given width and the same colors: usually a JPEG, and a PNG if it
// has transparent pixels. It returns nil if the original should be sent instead, because it is animated, not wider than
// width, too large to be decoded, or no picture. It returns a *panics.Error if a decoder panics.
func Scale(in io.ReadSeeker, width int) (_ []byte, err error) {
	defer panics.Recover(&err)
	file, err := readFile(in)
	if err != nil {
		return nil, err
	}
	head, err := readHeader(bytes.NewReader(file))
	shownWidth, shownHeight := head.shownSize() // the size after the picture is turned upright
	if err != nil || head.isAnimated || max(head.width, head.height) > maxSide || shownWidth <= width {
		return nil, nil // the original is sent
	}
	size := image.Pt(width, max(1, shownHeight*width/shownWidth)) // keeps the proportions
	if head.isSideways() {
		size.X, size.Y = size.Y, size.X // the picture is scaled while it still lies on its side
	}
	from, ok := inspect(file, head)
	if !ok {
		return nil, nil
	}
	switch memory := int64(len(file)) + from.decoderMemory + scalingMemory(head, size); {
	case memory > maxScaleMemory:
		return nil, nil
	case memory >= minReleasedMemory:
		defer debug.FreeOSMemory()
	}
	full, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, nil // the original is sent
	}
	if from.hasVideoRange {
		expandVideoRange(full)
	}
	return encode(rotateUpright(shrink(full, size), head.orientation), from)
}

// readFile reads all of in before decoding starts, so that a failure of the storage is not mistaken for a damaged
// picture. It returns nil for a file above maxScaledFile.
func readFile(in io.ReadSeeker) ([]byte, error) {
	size, err := in.Seek(0, io.SeekEnd)
	if err != nil || size > maxScaledFile {
		return nil, err
	}
	if _, err := in.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	file := make([]byte, size)
	_, err = io.ReadFull(in, file)
	return file, err
}

// scalingMemory returns how many bytes the steps after decoding allocate for pixels.
func scalingMemory(h header, size image.Point) int64 {
	blockSize := blockSizeFor(h.width, size)
	averaged := int64(h.width/blockSize) * int64(h.height/blockSize)
	copies := int64(2) // the scaled picture and its encoded form
	if h.orientation > upright {
		copies++
	}
	return 4 * (averaged + copies*int64(size.X)*int64(size.Y))
}

// blockSizeFor returns the side of the blocks that shrink averages. From 1000 to 300 pixels, blocks of 3 x 3 give 333.
func blockSizeFor(fullWidth int, size image.Point) int { return max(1, fullWidth/size.X) }

// shrink scales a picture to a size. It first averages blocks of pixels, because interpolation of the full picture
// would need much memory.
func shrink(full image.Image, size image.Point) *image.RGBA {
	averaged := averageBlocks(full, blockSizeFor(full.Bounds().Dx(), size))
	scaled := image.NewRGBA(image.Rectangle{Max: size})
	xdraw.ApproxBiLinear.Scale(scaled, scaled.Bounds(), averaged, averaged.Bounds(), xdraw.Src, nil)
	return scaled
}

// averageBlocks replaces each block of blockSize x blockSize pixels by one pixel with the average color. It converts only
// one line at a time to RGBA. It ignores pixels at the right and lower edge that fill no block.
func averageBlocks(full image.Image, blockSize int) *image.RGBA {
	bounds := full.Bounds()
	out := image.NewRGBA(image.Rect(0, 0, max(1, bounds.Dx()/blockSize), max(1, bounds.Dy()/blockSize)))
	// A very narrow or flat picture may be smaller than one block.
	blockWidth, blockHeight := min(blockSize, bounds.Dx()), min(blockSize, bounds.Dy())
	line := image.NewRGBA(image.Rect(0, 0, bounds.Dx(), 1)) // a pixel has 4 bytes: red, green, blue and alpha
	pixelsPerBlock := uint32(blockWidth * blockHeight)      // #nosec G115 -- limited by maxSide
	sums := make([]uint32, 4*out.Rect.Dx())                 // red, green, blue and alpha of each block
	for y := range out.Rect.Dy() {
		clear(sums)
		for lineIndex := range blockHeight {
			draw.Draw(line, line.Rect, full, image.Pt(bounds.Min.X, bounds.Min.Y+y*blockSize+lineIndex), draw.Src)
			for x := range out.Rect.Dx() {
				sum := sums[4*x : 4*x+4]
				pixels := line.Pix[4*x*blockSize:] // from the left edge of block x
				for i := 0; i < 4*blockWidth; i += 4 {
					sum[0] += uint32(pixels[i])
					sum[1] += uint32(pixels[i+1])
					sum[2] += uint32(pixels[i+2])
					sum[3] += uint32(pixels[i+3])
				}
			}
		}
		for i, sum := range sums {
			out.Pix[y*out.Stride+i] = byte((sum + pixelsPerBlock/2) / pixelsPerBlock) // the rounded average
		}
	}
	return out
}

// rotateUpright rotates and mirrors a picture according to its EXIF orientation.
func rotateUpright(in *image.RGBA, orientation byte) *image.RGBA {
	if orientation <= upright { // 1 is upright, and 0 means that the picture has no orientation
		return in
	}
	w, h := in.Rect.Dx(), in.Rect.Dy()
	size := image.Rect(0, 0, w, h)
	if orientation >= firstSideways { // 5 to 8 exchange width and height
		size = image.Rect(0, 0, h, w)
	}
	out := image.NewRGBA(size)
	for y := range h {
		for x := range w {
			target := image.Pt(x, y)
			switch orientation {
			case 2: // mirror left to right
				target = image.Pt(w-1-x, y)
			case 3: // rotate by 180 degrees
				target = image.Pt(w-1-x, h-1-y)
			case 4: // mirror top to bottom
				target = image.Pt(x, h-1-y)
			case 5: // mirror along the main diagonal
				target = image.Pt(y, x)
			case 6: // rotate clockwise
				target = image.Pt(h-1-y, x)
			case 7: // mirror along the other diagonal
				target = image.Pt(h-1-y, w-1-x)
			case 8: // rotate counterclockwise
				target = image.Pt(y, w-1-x)
			}
			out.SetRGBA(target.X, target.Y, in.RGBAAt(x, y))
		}
	}
	return out
}
