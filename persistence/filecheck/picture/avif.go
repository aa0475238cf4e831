package picture

import (
	"encoding/binary"
	"image"
	"image/color"
	"io"
)

// An AVIF file consists of boxes. The header of a box has four bytes for the size of the whole box, and four for its
// type, such as "meta". The content follows, and may consist of further boxes.

// init makes image.DecodeConfig recognize AVIF. Decoding it is not supported.
func init() {
	decode := func(io.Reader) (image.Image, error) { return nil, image.ErrFormat }
	const signature = "????ftypavi" // ???? matches any size of the box "ftyp"; avi matches the formats avif and avis
	image.RegisterFormat("avif", signature, decode, avifConfig)
}

// avifConfig reads the width and height with which an AVIF picture is shown. The file lists several sizes. The largest is
// that of the picture; the others belong to thumbnails and tiles.
func avifConfig(r io.Reader) (c image.Config, err error) {
	index, _, err := readIndex(r)
	if err != nil {
		return c, err
	}
	c.ColorModel = color.YCbCrModel
	// The box "ipco" inside "iprp" has one box for each property of a picture, such as its size or rotation.
	properties := fieldReader{b: findBox(findBox(index, "iprp"), "ipco")}
	isSideways := false
	for properties.hasMore() {
		kind, content := properties.box() // reads the next box
		switch {
		case kind == "ispe" && len(content) >= 12: // size of a picture: version and flags, width, height
			c.Width = max(c.Width, int(binary.BigEndian.Uint32(content[4:])))
			c.Height = max(c.Height, int(binary.BigEndian.Uint32(content[8:])))
		case kind == "irot" && len(content) > 0: // rotation: number of quarter turns
			isSideways = content[0]%2 == 1
		}
	}
	if isSideways {
		c.Width, c.Height = c.Height, c.Width
	}
	if c.Width == 0 || c.Height == 0 {
		return c, ErrFormat
	}
	return c, nil
}

// findBox returns the content of the first box of a type, or nil.
func findBox(boxes []byte, wantedKind string) []byte {
	f := fieldReader{b: boxes}
	for f.hasMore() {
		if kind, content := f.box(); kind == wantedKind {
			return content
		}
	}
	return nil
}
