package raw

import (
	"bytes"
	"fmt"
	"io"
	"slices"

	"github.com/rookery-chat/rookery/persistence/filecheck/patch"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	maxEdits   = 1 << 17
	windowSize = 16 << 10 // bytes that are read at least, because each read may be a request to a bucket
	// A scan may read this many times the size of the file, and spareBytes more. That ends directories that overlap or are scattered.
	maxPasses  = 4
	spareBytes = 16 << 20
)

// containers begin the raw formats that are no TIFF structure: RAF, MRW, X3F and CRW.
var containers = []string{"FUJIFILMCCD-RAW ", "\x00MRM", "FOVb", "II\x1a\x00\x00\x00HEAPCCDR"}

// NeedsScan reports whether a file that begins with head is a TIFF or raw photo.
func NeedsScan(head []byte) bool {
	head = head[:min(len(head), 128)]
	if !bytes.Contains(head, []byte{0}) { // a text, which may begin with "MMORPG"
		return false
	}
	_, isTIFF := formatOf(head)
	isCR3 := len(head) >= 12 && string(head[4:12]) == "ftypcrx "
	return isTIFF || isCR3 || slices.ContainsFunc(containers, func(start string) bool { return hasPrefix(head, start) })
}

// Scan returns the edits that blank the position in a file. isComplete is false if the file may have another position, in a part
// that is damaged, compressed or beyond the limits. Only a failure to read is an error.
func Scan(file io.ReadSeeker, size int64) (mask patch.Mask, isComplete bool, err error) {
	defer panics.Recover(&err)
	s := &scanner{file: file, size: size, budget: maxPasses*size + spareBytes, visited: map[directory]bool{}}
	matches := s.findSignatures()
	s.scanTIFF(0, size, false)
	for _, m := range matches {
		m.scan(s, m.end)
	}
	if s.err != nil {
		return nil, false, fmt.Errorf("find the position in a photo: %w", s.err)
	}
	return patch.NewMask(s.edits), s.hasTIFF && !s.hasGaps && (s.hasXMP || !s.expectsXMP), nil
}

type scanner struct {
	file        io.ReadSeeker
	size        int64
	budget      int64 // bytes that may still be read
	window      []byte
	windowStart int64
	err         error

	visited map[directory]bool
	xmpEnd  int64 // of the last packet
	edits   []patch.Edit

	hasGaps            bool // a part that may have a position wasn't understood
	hasTIFF            bool
	hasXMP, expectsXMP bool
}

// read returns n bytes, which stay valid. It returns nil and notes the gap if the file lacks them, or the budget is used up.
func (s *scanner) read(offset, n int64) []byte {
	s.budget -= n
	if s.err != nil || s.budget < 0 || offset < 0 || n > s.size-offset {
		s.hasGaps = true
		return nil
	}
	if offset < s.windowStart || offset+n > s.windowStart+int64(len(s.window)) {
		s.windowStart = offset / windowSize * windowSize
		end := min(s.size, (offset+n+windowSize-1)/windowSize*windowSize)
		s.window = make([]byte, end-s.windowStart)
		s.budget -= end - s.windowStart
		if !s.fill(s.window, s.windowStart) {
			return nil
		}
	}
	return s.window[offset-s.windowStart:][:n]
}

func (s *scanner) fill(p []byte, offset int64) bool {
	if _, s.err = s.file.Seek(offset, io.SeekStart); s.err == nil {
		_, s.err = io.ReadFull(s.file, p)
	}
	return s.err == nil
}

func (s *scanner) overwrite(offset, n int64, prefix string) {
	if len(s.edits) == maxEdits {
		s.hasGaps = true
		return
	}
	s.edits = append(s.edits, patch.Edit{From: offset, To: offset + n, Prefix: prefix})
}

func hasPrefix(b []byte, prefix string) bool { return bytes.HasPrefix(b, []byte(prefix)) }
