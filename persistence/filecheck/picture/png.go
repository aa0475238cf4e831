package picture

import (
	"encoding/binary"
	"hash/crc32"
)

const (
	pngSignature = "\x89PNG\r\n\x1a\n"
	// A chunk consists of its length and type, the content, and a checksum.
	pngChunkHeader   = 8
	pngChunkOverhead = 12 // header and checksum
	pngHeaderSize    = 13 // the content of the first chunk, IHDR
)

// pngKeptChunks are the chunks that affect the visible picture (W3C PNG, third edition).
var pngKeptChunks = map[string]bool{
	"IHDR": true, "PLTE": true, "IDAT": true, "IEND": true,
	"acTL": true, "fcTL": true, "fdAT": true, // animation
	"tRNS": true, "cHRM": true, "gAMA": true, "iCCP": true, "sBIT": true, "sRGB": true, "cICP": true, "mDCV": true, "cLLI": true,
	"bKGD": true, "hIST": true, "pHYs": true, "sPLT": true,
	"CgBI": true, // marks Apple's variant of PNG, whose pixels cannot be decoded without this chunk
}

// pngStart checks and keeps the signature.
func pngStart(r *Reader) error {
	b, err := r.in.Peek(len(pngSignature))
	if err != nil {
		return eofToFormat(err) // ErrFormat if the input is shorter than the signature
	}
	if string(b) != pngSignature {
		return ErrFormat
	}
	r.unchanged, r.next = int64(len(b)), pngChunk
	return nil
}

// pngChunk keeps, replaces or removes the next chunk.
func pngChunk(r *Reader) error {
	b, err := r.in.Peek(pngChunkHeader)
	if err != nil {
		return err
	}
	length, kind := binary.BigEndian.Uint32(b), string(b[4:8])
	if length >= 1<<31 || !isLetters(kind) { // PNG limits a length to 31 bits
		return ErrFormat
	}
	size := int64(length) + pngChunkOverhead
	switch {
	case kind == "IEND": // the last chunk of the picture; all data after it is removed
		r.unchanged, r.next = size, removeRest
		return nil
	case pngKeptChunks[kind]:
		r.unchanged = size
		return nil
	case kind == "eXIf": // replaced by a chunk that has only the orientation
		peekSize := min(pngChunkHeader+int64(length), bufferSize) // r.in buffers at most bufferSize bytes
		chunk, _ := r.in.Peek(int(peekSize))                      // shorter if the picture is truncated
		exif := chunk[pngChunkHeader:]
		if orientation := r.orientationToKeep(exif); orientation != 0 { // 0: there is none to keep
			r.out = makePNGChunk(kind, orientationEXIF(orientation))
		}
		return r.remove(size)
	default:
		return r.remove(size)
	}
}

func makePNGChunk(kind string, content []byte) []byte {
	b := binary.BigEndian.AppendUint32(nil, uint32(len(content))) // #nosec G115 -- content is short
	b = append(append(b, kind...), content...)
	return binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b[4:])) // the checksum does not cover the length
}

func isLetters(s string) bool {
	for _, c := range []byte(s) {
		if lower := c | 0x20; lower < 'a' || lower > 'z' { // in ASCII, the bit 0x20 makes a letter lower case
			return false
		}
	}
	return true
}
