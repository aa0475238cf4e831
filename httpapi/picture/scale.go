package picture

import (
	"bytes"
	"image"
	"image/draw"
	"image/jpeg"
	"image/png"
	"io"

	xdraw "golang.org/x/image/draw"
)

const (
	// maxDecodedPixels limits the memory that Scale needs: a progressive JPEG takes up to 15 bytes for each pixel.
	maxDecodedPixels = 16_000_000
	jpegQuality      = 82
)

// Scale returns an upright version of a picture with the given width: a PNG if it has transparent
// pixels, else a JPEG. It returns nil if the original should be sent instead, because it is
// animated, not wider than width, too large to be decoded, or no picture.
func Scale(in io.ReadSeeker, width int) ([]byte, error) {
	head, err := readHeader(in)
	shownWidth, shownHeight := head.shownSize() // the size after the picture is turned upright
	if err != nil || head.isAnimated || head.width*head.height > maxDecodedPixels || shownWidth <= width {
		return nil, nil //nolint:nilerr // the original is sent
	}
	if _, err := in.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	full, _, err := image.Decode(in)
	if err != nil {
		return nil, nil //nolint:nilerr // the original is sent
	}
	size := image.Pt(width, max(1, shownHeight*width/shownWidth)) // keeps the proportions
	if head.isSideways() {
		size.X, size.Y = size.Y, size.X // the picture is scaled while it still lies on its side
	}
	scaled := rotateUpright(shrink(full, size), head.orientation)
	var out bytes.Buffer
	if scaled.Opaque() {
		err = jpeg.Encode(&out, scaled, &jpeg.Options{Quality: jpegQuality})
	} else {
		err = png.Encode(&out, scaled)
	}
	return out.Bytes(), err
}

// shrink scales a picture to a size. It first averages blocks of pixels, because interpolation of the full picture
// would need much memory.
func shrink(full image.Image, size image.Point) *image.RGBA {
	blockSize := max(1, full.Bounds().Dx()/size.X) // from 1000 to 300 pixels: blocks of 3 x 3 give 333 pixels
	averaged := averageBlocks(full, blockSize)
	scaled := image.NewRGBA(image.Rectangle{Max: size})
	xdraw.ApproxBiLinear.Scale(scaled, scaled.Bounds(), averaged, averaged.Bounds(), xdraw.Src, nil)
	return scaled
}

// averageBlocks replaces each block of blockSize x blockSize pixels by one pixel with the average color. It converts only
// one row of blocks at a time to RGBA. It ignores pixels at the right and lower edge that fill no block.
func averageBlocks(full image.Image, blockSize int) *image.RGBA {
	bounds := full.Bounds()
	out := image.NewRGBA(image.Rect(0, 0, max(1, bounds.Dx()/blockSize), max(1, bounds.Dy()/blockSize)))
	// A very narrow or flat picture may be smaller than one block.
	blockWidth, blockHeight := min(blockSize, bounds.Dx()), min(blockSize, bounds.Dy())
	strip := image.NewRGBA(image.Rect(0, 0, bounds.Dx(), blockHeight)) // the current row of blocks
	pixelsPerBlock := uint32(blockWidth * blockHeight)                 // #nosec G115 -- at most maxDecodedPixels
	sums := make([]uint32, 4*out.Rect.Dx())                            // red, green, blue and alpha of each block
	for y := range out.Rect.Dy() {
		draw.Draw(strip, strip.Rect, full, image.Pt(bounds.Min.X, bounds.Min.Y+y*blockSize), draw.Src)
		clear(sums)
		for lineIndex := range blockHeight {
			line := strip.Pix[lineIndex*strip.Stride:] // a pixel has 4 bytes: red, green, blue and alpha
			for x := range out.Rect.Dx() {
				sum := sums[4*x : 4*x+4]
				pixels := line[4*x*blockSize:] // from the left edge of block x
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
