package picture

// Parts of GIF89a.
const (
	gifImage     = 0x2c // begins an image block
	gifExtension = 0x21 // begins an extension block; a label follows
	gifTrailer   = 0x3b // ends the picture

	gifControl = 0xf9 // label: delay and transparency of the next image
	gifApp     = 0xff // label: block of an application

	gifHeaderSize      = 13 // the signature, and the size and flags of the whole picture
	gifImageHeaderSize = 10 // gifImage, and the position, size and flags of one image
	gifAppHeaderSize   = 14 // gifExtension, label, length of the name, and the name with 11 characters
)

// gifKeptApps are the applications whose blocks affect what browsers show: how often an animation loops, and colors.
var gifKeptApps = map[string]bool{"NETSCAPE2.0": true, "ANIMEXTS1.0": true, "ICCRGBG1012": true}

// gifStart checks the signature, and keeps the header with its color table.
func gifStart(r *Reader) error {
	b, err := r.in.Peek(gifHeaderSize)
	if err != nil {
		return eofToFormat(err)
	}
	if s := string(b[:6]); s != "GIF87a" && s != "GIF89a" {
		return ErrFormat
	}
	r.unchanged, r.next = gifHeaderSize+colorTableSize(b[10]), gifBlock // b[10]: flags
	return nil
}

// colorTableSize returns the size in bytes of the color table that the flags announce.
func colorTableSize(flags byte) int64 {
	if hasTable := flags&0x80 != 0; !hasTable {
		return 0
	}
	bitsPerPixel := flags&7 + 1 // the lowest three bits hold 0 to 7, which stand for 1 to 8
	colors := int64(1) << bitsPerPixel
	return 3 * colors // one byte each for red, green and blue
}

// gifBlock handles the beginning of a block. If no block begins here, the picture ends, as it does for decoders.
func gifBlock(r *Reader) error {
	b, err := r.in.Peek(2)
	if len(b) == 0 {
		return err
	}
	hasSecondByte := err == nil
	switch {
	case b[0] == 0: // a stray zero byte between two blocks
		return r.remove(1)
	case b[0] == gifImage:
		header, err := r.in.Peek(gifImageHeaderSize)
		if err != nil {
			return err
		}
		const lzwCodeSize = 1 // one byte between the color table and the data
		flags := header[9]
		r.unchanged, r.next = gifImageHeaderSize+colorTableSize(flags)+lzwCodeSize, gifKeepData
	case b[0] == gifExtension && hasSecondByte:
		label := b[1]
		return r.gifExtensionBlock(label)
	default: // the trailer, or bytes that begin no block: end the picture and drop the remaining input
		r.out, r.next = []byte{gifTrailer}, removeRest
	}
	return nil
}

// gifExtensionBlock keeps control blocks and the blocks of gifKeptApps. It removes all other extensions, such as comments.
func (r *Reader) gifExtensionBlock(label byte) error {
	const headerSize = 2 // gifExtension and the label
	keep := label == gifControl
	if label == gifApp {
		b, err := r.in.Peek(gifAppHeaderSize)
		if err != nil {
			return err
		}
		appName := b[headerSize+1:] // 1: the byte with the length of the name
		keep = gifKeptApps[string(appName)]
	}
	if keep {
		r.unchanged, r.next = headerSize, gifKeepData
		return nil
	}
	r.next = gifRemoveData
	return r.remove(headerSize)
}

// gifKeepData keeps one sub-block: a byte with a length, and that many bytes of data. An empty sub-block ends the block.
func gifKeepData(r *Reader) error {
	b, err := r.in.Peek(1)
	if err != nil {
		return err
	}
	r.unchanged = 1 + int64(b[0])
	if b[0] == 0 {
		r.next = gifBlock
	}
	return nil
}

// gifRemoveData removes one sub-block of data. An empty one ends the block.
func gifRemoveData(r *Reader) error {
	size, err := r.in.ReadByte()
	if err != nil {
		return err
	}
	if size == 0 {
		r.next = gifBlock
		return nil
	}
	return r.remove(int64(size))
}
