package picture

import (
	"bytes"
	"compress/zlib"
	"image"
	"image/draw"
	"image/jpeg"
	"image/png"
	"math"
	"slices"
)

const jpegQuality = 82

// expandVideoRange converts a lossy WebP to the full range of values, which package image assumes. The format has the
// range of video (ITU-R BT.601): brightness from 16 to 235, and color from 16 to 240.
func expandVideoRange(decoded image.Image) {
	var m *image.YCbCr
	switch typed := decoded.(type) {
	case *image.YCbCr:
		m = typed
	case *image.NYCbCrA:
		m = &typed.YCbCr
	default:
		return
	}
	mapValues(m.Y, func(y float64) float64 { return (y - 16) * 255 / 219 })
	for _, plane := range [][]byte{m.Cb, m.Cr} {
		mapValues(plane, func(c float64) float64 { return (c-128)*255/224 + 128 })
	}
}

func mapValues(values []byte, f func(float64) float64) {
	var table [256]byte
	for v := range table {
		table[v] = byte(min(max(math.Round(f(float64(v))), 0), 255))
	}
	for i, v := range values {
		values[i] = table[v]
	}
}

// encode returns a file with the pixels of m and the color description of its source: a JPEG if that can hold both,
// else a PNG. It returns nil if neither can.
func encode(m *image.RGBA, from source) ([]byte, error) {
	var pixels image.Image = m
	profile := from.profile
	switch space := colorSpaceOf(profile); {
	case space == "GRAY" && isGray(m):
		if !m.Opaque() {
			return nil, nil // package png can't write gray with transparency
		}
		gray := image.NewGray(m.Rect) // browsers ignore a gray profile in an RGB file
		draw.Draw(gray, m.Rect, m, image.Point{}, draw.Src)
		pixels = gray
	case space != "RGB ": // damaged or for other pixels, so browsers ignore it in the original too
		profile = nil
	}
	var out bytes.Buffer
	if m.Opaque() && from.colorChunks == nil {
		if err := jpeg.Encode(&out, pixels, &jpeg.Options{Quality: jpegQuality}); err != nil {
			return nil, err
		}
		const afterSOI = 2
		return slices.Insert(out.Bytes(), afterSOI, jpegProfileSegments(profile)...), nil
	}
	if err := png.Encode(&out, pixels); err != nil {
		return nil, err
	}
	const afterIHDR = len(pngSignature) + pngChunkOverhead + pngHeaderSize
	return slices.Insert(out.Bytes(), afterIHDR, slices.Concat(from.colorChunks, pngProfileChunk(profile))...), nil
}

// colorSpaceOf returns the kind of pixels that an ICC profile describes, such as "RGB ", or "" if it is too short.
func colorSpaceOf(profile []byte) string {
	const headerSize = 128
	if len(profile) < headerSize {
		return ""
	}
	return string(profile[16:20])
}

func isGray(m *image.RGBA) bool {
	for pixel := range slices.Chunk(m.Pix, 4) {
		if pixel[0] != pixel[1] || pixel[0] != pixel[2] {
			return false
		}
	}
	return true
}

// jpegProfileSegments splits a profile into numbered segments (ICC.1, annex B.4).
func jpegProfileSegments(profile []byte) (segments []byte) {
	const partSize = 65_000
	parts := slices.Collect(slices.Chunk(profile, partSize))
	for i, part := range parts {
		body := slices.Concat(iccHeader, []byte{byte(i + 1), byte(len(parts))}, part)
		segments = append(segments, encodeJPEGSegment(markerAPP2, body)...)
	}
	return segments
}

func pngProfileChunk(profile []byte) []byte {
	if profile == nil {
		return nil
	}
	content := bytes.NewBufferString("ICC profile\x00\x00") // a name, and the compression method
	w := zlib.NewWriter(content)
	_, _ = w.Write(profile) // a Buffer never fails
	_ = w.Close()
	return makePNGChunk("iCCP", content.Bytes())
}
