package audio

import (
	"bytes"
	"encoding/binary"
	"math/bits"
)

// Seconds returns the length of a WAV, Ogg, WebM, MP4, MP3 or AAC file, or 0 if it is unknown.
func Seconds(file []byte) float64 {
	switch {
	case hasAt(file, 0, "RIFF"):
		return wavSeconds(file)
	case hasAt(file, 0, "OggS"):
		return oggSeconds(file)
	case hasAt(file, 0, "\x1a\x45\xdf\xa3"):
		return webmSeconds(file)
	case hasAt(file, 4, "ftyp"):
		return mp4Seconds(file)
	}
	return streamSeconds(file)
}

func wavSeconds(file []byte) float64 {
	var bytesPerSecond uint64
	for chunk := skip(file, 12); len(chunk) >= 8; {
		size, body := uint64(binary.LittleEndian.Uint32(chunk[4:])), chunk[8:]
		switch {
		case hasAt(chunk, 0, "fmt ") && len(body) >= 12:
			bytesPerSecond = uint64(binary.LittleEndian.Uint32(body[8:]))
		case hasAt(chunk, 0, "data"): // a recorder that can't seek declares the largest size
			return ratio(min(size, uint64(len(body))), bytesPerSecond)
		}
		chunk = skip(body, size+size%2)
	}
	return 0
}

// oggSeconds reads the position of the last page, which counts samples (RFC 3533).
func oggSeconds(page []byte) float64 {
	const headerSize, noPosition = 27, 1<<64 - 1
	var samples, rate uint64
	for hasAt(page, 0, "OggS") && len(page) >= headerSize {
		body := skip(page, headerSize+uint64(page[headerSize-1]))
		switch position := binary.LittleEndian.Uint64(page[6:]); {
		case hasAt(body, 0, "OpusHead"):
			rate = 48000
		case hasAt(body, 0, "\x01vorbis") && len(body) >= 16:
			rate = uint64(binary.LittleEndian.Uint32(body[12:]))
		case position != noPosition:
			samples = position
		}
		var size uint64
		for _, segment := range page[headerSize : len(page)-len(body)] {
			size += uint64(segment)
		}
		page = skip(body, size)
	}
	return ratio(samples, rate)
}

// IDs of Matroska elements (RFC 9559), without the bit that marks their width.
const (
	segmentID, infoID, timestampScaleID  = 0x08538067, 0x0549a966, 0x0ad7b1
	clusterID, timestampID               = 0x0f43b675, 0x67
	blockGroupID, blockID, simpleBlockID = 0x20, 0x21, 0x23
)

// webmSeconds reads the time of the last block, because browsers record files without a duration.
func webmSeconds(rest []byte) float64 {
	var clusterTicks, blockTicks float64
	nanosPerTick := 1e6
	for len(rest) > 0 {
		var id, size uint64
		id, rest = cutVarint(rest)
		size, rest = cutVarint(rest)
		body := rest[:min(size, uint64(len(rest)))]
		switch id {
		case segmentID, infoID, clusterID, blockGroupID:
			continue // with the first child
		case timestampScaleID:
			nanosPerTick = float64(bigEndian(body))
		case timestampID:
			clusterTicks = float64(bigEndian(body))
		case blockID, simpleBlockID:
			if _, offset := cutVarint(body); len(offset) >= 2 { // follows the number of the track
				blockTicks = max(blockTicks, clusterTicks+float64(int16(offset[0])<<8|int16(offset[1])))
			}
		}
		rest = rest[len(body):]
	}
	return blockTicks * nanosPerTick / 1e9
}

// cutVarint reads an integer of variable width (RFC 8794). Nothing remains after a malformed integer.
func cutVarint(data []byte) (value uint64, rest []byte) {
	if len(data) == 0 || data[0] == 0 {
		return 0, nil
	}
	width := min(bits.LeadingZeros8(data[0])+1, len(data))
	return bigEndian(data[:width]) &^ (1 << (7 * width)), data[width:]
}

// mp4Seconds reads the movie header of version 0. Only very long files need version 1.
func mp4Seconds(file []byte) float64 {
	_, header, _ := bytes.Cut(file, []byte("mvhd\x00\x00\x00\x00"))
	if len(header) < 16 {
		return 0
	}
	return ratio(bigEndian(header[12:16]), bigEndian(header[8:12]))
}

func skip(data []byte, n uint64) []byte { return data[min(n, uint64(len(data))):] }

func hasAt(data []byte, offset uint64, text string) bool {
	return bytes.HasPrefix(skip(data, offset), []byte(text))
}

func bigEndian(data []byte) (value uint64) {
	for _, b := range data {
		value = value<<8 | uint64(b)
	}
	return value
}

func ratio(count, perSecond uint64) float64 {
	if perSecond == 0 {
		return 0
	}
	return float64(count) / float64(perSecond)
}
