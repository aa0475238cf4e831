package video

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/rookery-chat/rookery/persistence/filecheck/patch"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	maxReads   = 1 << 23 // headers and tables in a file
	maxEdits   = 1 << 18
	headerSize = 16 // enough for the header of a box, an element or a chunk
	bufferSize = 64 << 10
	// minSeek is the shortest distance in bytes that is skipped by seeking, which costs a request to a bucket.
	minSeek = 1 << 20
)

// ErrTooComplex means that a file has far more parts than a camera writes.
var ErrTooComplex = errors.New("the video has too many parts")

// NeedsScan reports whether Scan knows the format of a file that begins with head.
func NeedsScan(head []byte) bool { return isMP4(head) || isMatroska(head) || isAVI(head) }

// Scan finds the metadata of a file. The mask is empty if the format is unknown.
func Scan(file io.ReadSeeker, size int64) (mask patch.Mask, err error) {
	defer panics.Recover(&err)
	s := &scanner{file: file, size: size, buffer: bufio.NewReaderSize(file, bufferSize)}
	_, s.err = file.Seek(0, io.SeekStart)
	switch head := s.header(0); {
	case isMatroska(head):
		scanMatroska(s)
	case isAVI(head):
		scanAVI(s)
	case isMP4(head):
		scanMP4(s)
	}
	if s.err != nil {
		return nil, fmt.Errorf("find the metadata of a video: %w", s.err)
	}
	return patch.NewMask(s.edits), nil
}

// span is a range of offsets in a file. It includes from and excludes to.
type span struct{ from, to int64 }

func (s span) size() int64 { return s.to - s.from }

// scanner reads parts of a file and collects edits. After an error, it reads only zeros.
type scanner struct {
	file   io.ReadSeeker
	size   int64
	buffer *bufio.Reader
	offset int64 // of the next byte of buffer
	reads  int
	edits  []patch.Edit
	err    error
}

func (s *scanner) moveTo(offset int64) bool {
	s.reads++
	switch distance := offset - s.offset; {
	case s.err != nil:
	case s.reads > maxReads:
		s.err = ErrTooComplex
	case distance >= 0 && distance < minSeek:
		_, s.err = s.buffer.Discard(int(distance))
	default:
		_, s.err = s.file.Seek(offset, io.SeekStart)
		s.buffer.Reset(s.file)
	}
	s.offset = offset
	return s.err == nil
}

// header returns headerSize bytes. Those beyond the end of the file are zeros.
func (s *scanner) header(offset int64) []byte {
	header := make([]byte, headerSize)
	if offset < s.size && s.moveTo(offset) {
		var found []byte
		found, s.err = s.buffer.Peek(int(min(headerSize, s.size-offset)))
		copy(header, found)
	}
	return header
}

func (s *scanner) read(part span) []byte {
	content := make([]byte, part.size())
	if s.moveTo(part.from) {
		_, s.err = io.ReadFull(s.buffer, content)
		s.offset = part.to
	}
	return content
}

func (s *scanner) overwrite(part span, prefix string) {
	switch {
	case part.size() <= 0:
	case len(s.edits) == maxEdits:
		s.err = ErrTooComplex
	default:
		s.edits = append(s.edits, patch.Edit{From: part.from, To: part.to, Prefix: prefix})
	}
}

// text returns size bytes of b as a string, or "" if b is too short.
func text(b []byte, offset, size int) string {
	if offset+size > len(b) {
		return ""
	}
	return string(b[offset : offset+size])
}

// number returns a big-endian number of size bytes, or 0 if b is too short. It is capped, so that sums can't overflow.
func number(b []byte, offset, size int) int64 {
	if offset+size > len(b) {
		return 0
	}
	var n int64
	for _, c := range b[offset : offset+size] {
		n = min(n<<8|int64(c), 1<<48)
	}
	return n
}

func isPrintable(name string) bool {
	return !slices.ContainsFunc([]byte(name), func(c byte) bool { return c < ' ' || c > '~' })
}
