package fmp4

import (
	"bytes"
	"encoding/binary"
	"errors"

	"github.com/abema/go-mp4"
)

// ErrFormat means that a file was not written by this package, or that it is damaged.
var ErrFormat = errors.New("not a segment of a recording")

// unityMatrix leaves video as it is: the 3 x 3 identity matrix. Its 1.0 is 1<<16, but 1<<30 in the last column.
var unityMatrix = [9]int32{1 << 16, 0, 0, 0, 1 << 16, 0, 0, 0, 1 << 30}

// box encodes a box: its fields, and then the encoded boxes inside it.
func box(fields mp4.IImmutableBox, inside ...[]byte) []byte {
	var b bytes.Buffer
	if _, err := mp4.Marshal(&b, fields, mp4.Context{}); err != nil {
		panic(err) // a bug: the library does not know this box type, or a count field does not match its slice
	}
	name := fields.GetType()
	return rawBox(string(name[:]), append([][]byte{b.Bytes()}, inside...)...)
}

// rawBox encodes a box from its name and the parts of its content (ISO 14496-12, 4.2).
func rawBox(name string, parts ...[]byte) []byte {
	content := bytes.Join(parts, nil)
	return append(boxHeader(name, len(content)), content...)
}

// tableBox encodes a box that contains flags, count and numbers, in this order. For long lists it is faster than the library.
// count is usually the number of table entries: for 3 entries of 2 numbers each, count is 3 and len(numbers) is 6.
func tableBox(name string, flags uint32, count int, numbers []uint32) []byte {
	content := make([]byte, 0, 4+4+4*len(numbers))
	content = binary.BigEndian.AppendUint32(content, flags)
	content = binary.BigEndian.AppendUint32(content, uint32(count))
	for _, n := range numbers {
		content = binary.BigEndian.AppendUint32(content, n)
	}
	return rawBox(name, content)
}

// boxHeader returns the 8 bytes that precede the content of a box: its size, which includes these 8 bytes, and its name.
func boxHeader(name string, contentSize int) []byte {
	return append(binary.BigEndian.AppendUint32(nil, uint32(8+contentSize)), name...)
}

// withFlags returns the version (0) and flags with which many types of boxes begin.
func withFlags(flags uint32) (b mp4.FullBox) {
	b.SetFlags(flags)
	return b
}
