package picture

import (
	"bytes"
	"encoding/binary"
)

// A WebP file has the container format RIFF: a header, followed by chunks. The chunk VP8X has flags that say which
// optional chunks the file contains.
const (
	riffHeaderSize  = 12
	riffChunkHeader = 8    // type and length of a chunk
	webpXMPFlag     = 0x04 // of the chunk VP8X: the picture contains XMP
)

// webpKeptChunks are the chunks that affect the visible picture (RFC 9649).
//
//nolint:gocritic // a name has four characters
var webpKeptChunks = map[string]bool{"VP8 ": true, "VP8L": true, "ALPH": true, "ANIM": true, "ANMF": true, "ICCP": true}

// webpStart checks and keeps the header.
func webpStart(r *Reader) error {
	b, err := r.in.Peek(riffHeaderSize)
	if err != nil {
		return eofToFormat(err)
	}
	const signature = "WEBP"
	size := int64(binary.LittleEndian.Uint32(b[4:8])) // of the signature and all chunks
	if string(b[:4]) != "RIFF" || string(b[8:12]) != signature || size < int64(len(signature)) {
		return ErrFormat
	}
	r.unchanged, r.riffRemaining, r.next = riffHeaderSize, size-int64(len(signature)), webpChunk
	return nil
}

// webpChunk handles one chunk. Each chunk keeps its size, because the picture began with the total size. A chunk with
// metadata becomes a chunk of the type JUNK, which decoders skip, with zeros as content.
func webpChunk(r *Reader) error {
	if r.riffRemaining < riffChunkHeader { // no room for another chunk
		r.zeroed = r.riffRemaining
		r.riffRemaining = 0
		r.next = removeRest // drops whatever follows the picture
		return nil
	}
	b, err := r.in.Peek(riffChunkHeader)
	if err != nil {
		return err
	}
	kind, length := string(b[:4]), int64(binary.LittleEndian.Uint32(b[4:8]))
	size := min(riffChunkHeader+length+length%2, r.riffRemaining) // the length is padded to an even number
	r.riffRemaining -= size
	switch {
	case webpKeptChunks[kind]:
		r.unchanged = size
	case kind == "VP8X" && length > 0 && size > riffChunkHeader: // the chunk has its first byte, which holds the flags
		return r.webpFlags(size)
	case kind == "EXIF" && !r.hasOrientation:
		return r.webpEXIF(size)
	default:
		r.out = append([]byte("JUNK"), b[4:8]...)
		return r.webpReplaceStart(riffChunkHeader, size)
	}
	return nil
}

// webpFlags keeps the chunk VP8X, but clears the XMP flag in the first byte of its content.
func (r *Reader) webpFlags(size int64) error {
	b, err := r.in.Peek(riffChunkHeader + 1)
	if err != nil {
		return err
	}
	r.out = append(r.out, b...)
	r.out[riffChunkHeader] &^= webpXMPFlag
	r.unchanged = size - riffChunkHeader - 1
	return r.remove(riffChunkHeader + 1) // r.out replaces these bytes
}

// webpEXIF replaces the content of the chunk EXIF by EXIF with the orientation only. The chunk
// stays even for an upright picture, because VP8X announces it.
func (r *Reader) webpEXIF(size int64) error {
	b, _ := r.in.Peek(int(min(size, bufferSize)))                // less if the picture is truncated
	oldEXIF := bytes.TrimPrefix(b[riffChunkHeader:], exifHeader) // some programs add this prefix, as in a JPEG
	orientation := max(upright, r.orientationToKeep(oldEXIF))    // upright (1) if there is none to keep (0)
	exif := orientationEXIF(orientation)
	r.hasOrientation = true // so that webpChunk removes further EXIF chunks
	r.out = append(r.out, b[:riffChunkHeader]...)
	if len(b)-riffChunkHeader >= len(exif) { // if the new EXIF does not fit, the content is only zeros
		r.out = append(r.out, exif...)
	}
	return r.webpReplaceStart(int64(len(r.out)), size)
}

// webpReplaceStart replaces a chunk of the given size. The first n bytes become r.out, which has the same length, and
// the others become zeros.
func (r *Reader) webpReplaceStart(n, size int64) error {
	r.zeroed = size - n
	return r.remove(n)
}
