package archive

import (
	"archive/zip"
	"bufio"
	"compress/flate"
	"encoding/binary"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
)

// The list of files is at the end of a zip file. If that is missing, because a download was interrupted, rescue finds
// the files by the headers in front of their contents (APPNOTE.TXT 4.3.7). The last file may be incomplete: its
// beginning can be read.

const (
	localHeaderSignature = "PK\x03\x04" // begins the header in front of each file
	localHeaderSize      = 30
	descriptorSignature  = "PK\x07\x08" // may begin a data descriptor, which follows the content and holds its sizes
	hasDescriptor        = 1 << 3       // flag: the sizes are in a data descriptor instead of the header
	isEncrypted          = 1 << 0       // flag
	unknownSize          = 1<<32 - 1    // in a header: the real size is in the Zip64 extra field
)

// packedFile says where the content of a file is in the zip file, and how it is packed.
type packedFile struct {
	at, size int64  // offset and length in the zip file
	method   uint16 // zip.Deflate (compressed) or zip.Store (not compressed)
	isCut    bool   // the zip file ends within the content
}

// rescue lists the files of a zip file that has no list. A damaged file can be read up to the damage. A decompression
// bomb is left out. If nothing says where a file ends, rescue does not find the files after it.
func (a *Archive) rescue(file *os.File, size int64) error {
	var contents []packedFile // by File.index
	for at := int64(0); at < size && len(contents) < maxFiles; {
		name, content, flags, err := readLocalHeader(file, at)
		if err != nil {
			break // no usable header follows, for example because the zip file ends here
		}
		sizeFollows := flags&hasDescriptor != 0
		if remaining := size - content.at; sizeFollows || content.size > remaining {
			content.isCut = !sizeFollows
			content.size = remaining // an upper bound: measure finds the real end of compressed content
		}
		unpacked, isBomb := content.size, false
		if content.method == zip.Deflate {
			content.size, unpacked, isBomb = measure(file, content)
		}
		switch {
		case sizeFollows && content.method != zip.Deflate:
			a.skip(name, "the zip file does not say where it ends")
		case strings.HasSuffix(name, "/"): // a folder
		case flags&isEncrypted != 0:
			a.skip(name, "it is encrypted")
		case isBomb:
			a.skip(name, errCompressed.Error())
		default:
			a.add(File{Name: name, Size: unpacked, index: len(contents)})
			contents = append(contents, content)
		}
		at = content.at + content.size
		if sizeFollows {
			at += descriptorSize(file, at)
		}
	}
	if len(contents) == 0 {
		return errNotZip
	}
	a.Incomplete = true
	a.skip(filepath.Base(file.Name()), // reports the missing part under the name of the zip file itself
		"the end of the zip file is missing: import the complete file later, which adds the rest")
	a.close = file.Close
	a.open = func(f File) (io.ReadCloser, error) {
		content := contents[f.index]
		packed := io.NewSectionReader(file, content.at, content.size)
		switch {
		case content.method == zip.Deflate:
			return flate.NewReader(packed), nil
		case content.isCut:
			return io.NopCloser(io.MultiReader(packed, missingEnd{})), nil
		}
		return io.NopCloser(packed), nil
	}
	return nil
}

var errNoHeader = errors.New("there is no file")

// readLocalHeader reads the header in front of the content of a file. If the flag hasDescriptor is set, content.size is
// not valid.
func readLocalHeader(file io.ReaderAt, at int64) (name string, content packedFile, flags uint16, err error) {
	var header [localHeaderSize]byte
	if _, err := file.ReadAt(header[:], at); err != nil {
		return "", content, 0, err
	}
	if string(header[:4]) != localHeaderSignature {
		return "", content, 0, errNoHeader
	}
	const flagsAt, methodAt, packedSizeAt, nameSizeAt, extraSizeAt = 6, 8, 18, 26, 28 // offsets in the header
	littleEndian := binary.LittleEndian
	flags, content.method = littleEndian.Uint16(header[flagsAt:]), littleEndian.Uint16(header[methodAt:])
	nameSize, extraSize := int64(littleEndian.Uint16(header[nameSizeAt:])), int64(littleEndian.Uint16(header[extraSizeAt:]))
	rest := make([]byte, nameSize+extraSize)
	if _, err := file.ReadAt(rest, at+localHeaderSize); err != nil {
		return "", content, 0, err
	}
	content.at, content.size = at+localHeaderSize+nameSize+extraSize, int64(littleEndian.Uint32(header[packedSizeAt:]))
	if content.size == unknownSize {
		content.size = zip64PackedSize(rest[nameSize:])
	}
	if content.method != zip.Store && content.method != zip.Deflate {
		return "", content, 0, zip.ErrAlgorithm
	}
	return string(rest[:nameSize]), content, flags, nil
}

// zip64PackedSize returns the packed size from the Zip64 extra field, which a file of more than 4 GB has. It returns
// unknownSize if extra does not begin with that field.
func zip64PackedSize(extra []byte) int64 {
	// The field has a tag (2 bytes), its length (2 bytes), the unpacked size (8 bytes) and the packed size (8 bytes).
	const zip64Tag, packedSizeAt, fieldSize = 1, 12, 20
	if len(extra) < fieldSize || binary.LittleEndian.Uint16(extra) != zip64Tag {
		return unknownSize
	}
	size := binary.LittleEndian.Uint64(extra[packedSizeAt:])
	return int64(min(size, 1<<62)) // the limit keeps the int64 from being negative
}

// measure decompresses the content of a file to find its packed and unpacked sizes. If the content is damaged,
// incomplete or a decompression bomb, its end is unknown, and packed is the upper bound content.size.
func measure(file io.ReaderAt, content packedFile) (packed, unpacked int64, isBomb bool) {
	from := &countingReader{r: bufio.NewReaderSize(io.NewSectionReader(file, content.at, content.size), 1<<16)}
	unpack := flate.NewReader(from)
	for {
		// A bomb unpacks to more than minBomb bytes, and to more than maxRatio times its packed size.
		n, err := io.CopyN(io.Discard, unpack, minBomb+1) // in steps, to stop early at a bomb
		unpacked += n
		switch {
		case unpacked > minBomb && unpacked/maxRatio > from.count:
			return content.size, unpacked, true
		case errors.Is(err, io.EOF):
			return from.count, unpacked, false
		case err != nil:
			return content.size, unpacked, false
		}
	}
}

// countingReader counts the bytes that flate reads. It implements io.ByteReader, because flate would otherwise read
// ahead, past the end of the content.
type countingReader struct {
	r     *bufio.Reader
	count int64
}

func (c *countingReader) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	c.count += int64(n)
	return n, err
}

func (c *countingReader) ReadByte() (byte, error) {
	b, err := c.r.ReadByte()
	if err == nil {
		c.count++
	}
	return b, err
}

// descriptorSize returns the length of the data descriptor at an offset. A descriptor has 12 bytes, or 20 with 64-bit
// sizes, and 4 more if it begins with the optional signature. descriptorSize picks the length after which the next
// header begins.
func descriptorSize(file io.ReaderAt, at int64) int64 {
	const signatureSize = 4
	var data [24 + signatureSize]byte // the longest descriptor, and the signature of the next header
	n, _ := file.ReadAt(data[:], at)
	sizes := []int{12, 20}
	if string(data[:signatureSize]) == descriptorSignature {
		sizes = []int{16, 24}
	}
	for _, size := range sizes {
		headerFollows := n >= size+signatureSize && string(data[size:size+2]) == "PK" // all signatures begin with "PK"
		if headerFollows {
			return int64(size)
		}
	}
	return 16 // no header follows, as after the last file, so the exact length does not matter
}
