package gateway

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/gobwas/ws"
)

// compression is the value of the query parameter "compress". All messages of a connection form one stream.
type compression string

const (
	uncompressed compression = ""
	zlibStream   compression = "zlib-stream" // RFC 1950 and 1951
	zstdStream   compression = "zstd-stream" // RFC 8878; one frame that never ends
)

const maxBlockBytes = math.MaxUint16

// streamHeader returns the bytes that precede the first message.
func (c compression) streamHeader() []byte {
	switch c {
	case zlibStream:
		return []byte{0x78, 0x01}
	case zstdStream:
		return []byte{0x28, 0xb5, 0x2f, 0xfd, 0x00, 0x38} // no size, no checksum, and a window of 128 KiB
	default:
		return nil
	}
}

func (c compression) opCode() ws.OpCode {
	if c == uncompressed {
		return ws.OpText
	}
	return ws.OpBinary
}

// appendMessage appends the payload of the websocket message that carries a JSON text.
func (c compression) appendMessage(dst, text []byte) []byte {
	switch c {
	case zlibStream:
		for block := range slices.Chunk(text, maxBlockBytes) {
			dst = appendDeflateBlock(dst, block)
		}
		return appendDeflateBlock(dst, nil) // libraries recognize the end of a message by this block
	case zstdStream:
		for block := range slices.Chunk(text, maxBlockBytes) {
			header := len(block) << 3 // the low bits mean: raw, and not the last block
			dst = append(append(dst, byte(header), byte(header>>8), byte(header>>16)), block...)
		}
		return dst
	default:
		return append(dst, text...)
	}
}

func appendDeflateBlock(dst, block []byte) []byte {
	dst = append(dst, 0) // stored, and not the last block
	dst = binary.LittleEndian.AppendUint16(dst, uint16(len(block)))
	dst = binary.LittleEndian.AppendUint16(dst, ^uint16(len(block)))
	return append(dst, block...)
}
