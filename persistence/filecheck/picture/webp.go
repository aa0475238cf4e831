package picture

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
)

// A WebP file has the container format RIFF: a header, followed by chunks.
//
//	header  "RIFF", size of the rest of the file (4 bytes), "WEBP"
//	chunk   type (4 bytes), length of the content (4 bytes), content, one byte of padding if the length is odd
//
// The chunk VP8X has flags that say which optional chunks the file contains.
const (
	riffHeaderSize  = 12
	chunkHeaderSize = 8    // type and length of a chunk
	webpXMPFlag     = 0x04 // of the chunk VP8X: the picture contains XMP
)

// webpKeptChunks are the chunks that affect the visible picture (RFC 9649).
//
//nolint:gocritic // the space in "VP8 " is intended: every chunk type has four characters
var webpKeptChunks = map[string]bool{"VP8 ": true, "VP8L": true, "ALPH": true, "ANIM": true, "ANMF": true, "ICCP": true}

// webpStart checks and keeps the header. It also checks the beginning of the first chunk, which webpChunk must not turn
// into JUNK, because decoders recognize WebP by its type.
func webpStart(r *Reader) error {
	const signature, smallestChunk = "WEBP", chunkHeaderSize + 1
	b, err := r.in.Peek(riffHeaderSize + smallestChunk)
	if err != nil {
		return eofToFormat(err)
	}
	size := int64(binary.LittleEndian.Uint32(b[4:8])) // of the signature and all chunks
	if string(b[:4]) != "RIFF" || string(b[8:12]) != signature || size < int64(len(signature)+smallestChunk) {
		return ErrFormat
	}
	firstKind, firstLength := string(b[12:16]), binary.LittleEndian.Uint32(b[16:20])
	if !slices.Contains([]string{"VP8 ", "VP8L", "VP8X"}, firstKind) || firstLength == 0 {
		return ErrFormat
	}
	r.unchanged, r.riffRemaining, r.next = riffHeaderSize, size-int64(len(signature)), webpChunk
	return nil
}

// webpChunk handles one chunk. Each chunk keeps its size, because the file's header states the total size. A chunk with
// metadata becomes a chunk of the type JUNK, which decoders skip, with zeros as content.
func webpChunk(r *Reader) error {
	if r.riffRemaining < chunkHeaderSize { // no room for another chunk
		r.zeroed = r.riffRemaining
		r.riffRemaining = 0
		r.next = removeRest // drops whatever follows the picture
		return nil
	}
	b, err := r.in.Peek(chunkHeaderSize)
	if err != nil {
		return err
	}
	kind, contentLength := string(b[:4]), int64(binary.LittleEndian.Uint32(b[4:8]))
	padding := contentLength % 2
	size := min(chunkHeaderSize+contentLength+padding, r.riffRemaining) // of the whole chunk
	r.riffRemaining -= size
	switch {
	case webpKeptChunks[kind]:
		r.unchanged = size
	case kind == "VP8X" && contentLength > 0 && size > chunkHeaderSize: // the first byte of the content holds the flags
		return r.webpFlags(size)
	case kind == "EXIF" && !r.hasOrientation: // the first EXIF chunk
		return r.webpEXIF(size)
	default:
		r.out = append([]byte("JUNK"), b[4:8]...)
		return r.webpReplaceChunk(size)
	}
	return nil
}

// webpFlags keeps the chunk VP8X, but clears the XMP flag in the first byte of its content.
func (r *Reader) webpFlags(size int64) error {
	b, err := r.in.Peek(chunkHeaderSize + 1)
	if err != nil {
		return err
	}
	r.out = append(r.out, b...)
	r.out[chunkHeaderSize] &^= webpXMPFlag
	r.unchanged = size - chunkHeaderSize - 1
	return r.remove(chunkHeaderSize + 1) // r.out replaces these bytes
}

// webpEXIF replaces the content of the chunk EXIF by EXIF with the orientation only. The chunk
// stays even for an upright picture, because VP8X announces it.
func (r *Reader) webpEXIF(size int64) error {
	b, _ := r.in.Peek(int(min(size, bufferSize)))                // less if the picture is truncated
	oldEXIF := bytes.TrimPrefix(b[chunkHeaderSize:], exifHeader) // some programs add this prefix, as in a JPEG
	orientation := cmp.Or(r.orientationToKeep(oldEXIF), upright)
	exif := orientationEXIF(orientation)
	r.hasOrientation = true // so that webpChunk removes further EXIF chunks
	r.out = append(r.out, b[:chunkHeaderSize]...)
	if len(b)-chunkHeaderSize >= len(exif) { // if the new EXIF does not fit, the content is only zeros
		r.out = append(r.out, exif...)
	}
	return r.webpReplaceChunk(size)
}

// webpReplaceChunk replaces a chunk of the given size by r.out, padded with zeros to the same size.
func (r *Reader) webpReplaceChunk(size int64) error {
	newBytes := int64(len(r.out))
	r.zeroed = size - newBytes
	return r.remove(newBytes) // r.out replaces the beginning of the chunk, and zeros replace the rest
}
