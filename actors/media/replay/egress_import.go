package replay

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// Files of LiveKit Egress.
const (
	listName      = "playlist.m3u8" // has all segments; when it is long, it is updated only every few minutes
	liveListName  = "live.m3u8"     // always has the latest segments
	segmentSuffix = ".ts"
	maxListSize   = 4 << 20 // bytes: three hours of segments of one second
)

// Limits on consecutive failed attempts to import a segment that is listed, but missing or unusable.
const (
	skipAfter = 5  // a segment is skipped after this many attempts
	failAfter = 15 // 3 * skipAfter: the recording fails instead of skipping a third segment in a row
)

// resume prepares to continue after the segments that an earlier process has imported into the Buffer.
func (e *Egress) resume() error {
	if n := len(e.Buffer.segments); n > 0 {
		e.converter = newTransportConverter(e.Buffer.segments[n-1].end()) // converts MPEG-TS to segments of the Buffer
		e.converter.afterGap = true                                       // the time between the processes is a gap
	}
	names, _, err := e.listedSegments()
	if err != nil {
		return err
	}
	for _, name := range names { // the earlier process has deleted what it has imported
		if _, err := os.Stat(filepath.Join(e.dir, name)); errors.Is(err, fs.ErrNotExist) {
			e.imported[name] = true
		}
	}
	return nil
}

// importSegments imports and deletes all new segments. An error means that the recording has failed.
func (e *Egress) importSegments() error {
	names, began, err := e.listedSegments()
	if err != nil {
		return err
	}
	for _, name := range names {
		if e.imported[name] {
			continue
		}
		err := e.importSegment(name, began[name])
		if err == nil {
			e.failedAttempts = 0
		} else {
			e.failedAttempts++
			isRetryable := errors.Is(err, fs.ErrNotExist) || errors.Is(err, ErrTransport) // missing, or unusable MPEG-TS
			if !isRetryable || e.failedAttempts == failAfter {
				return err
			}
			if mustSkip := e.failedAttempts%skipAfter == 0; !mustSkip { // skipping does not reset the count: skip at 5 and 10
				return nil // the next call tries the segment again
			}
			e.cfg.Log.Warn("a recording has a gap: a segment of LiveKit Egress is missing or unusable", "recording", e.dir, "segment", name, "error", err)
		}
		e.converter.afterGap = err != nil // true if we skip this segment, which leaves a gap
		e.imported[name] = true
		_ = os.Remove(filepath.Join(e.dir, name)) // if this fails, the file is deleted with the recording
	}
	return nil
}

func (e *Egress) importSegment(name string, began time.Time) error {
	file, err := os.Open(filepath.Join(e.dir, name))
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	stat, err := file.Stat()
	if err != nil {
		return err
	}
	if stat.Size() > maxSegmentSize {
		return fmt.Errorf("%w: %d bytes", ErrTransport, stat.Size())
	}
	segment, err := e.converter.convert(bufio.NewReaderSize(file, 64<<10), began)
	if err != nil {
		return err
	}
	return e.addSegment(segment)
}

// listedSegments returns the names of all complete segments in order, and when they began.
func (e *Egress) listedSegments() (names []string, began map[string]time.Time, err error) {
	began = map[string]time.Time{}
	for _, list := range []string{listName, liveListName} {
		text, err := readSmallFile(filepath.Join(e.dir, list), maxListSize)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, nil, fmt.Errorf("read the list of LiveKit Egress: %w", err)
		}
		names = appendListed(names, text, began)
	}
	return names, began, nil
}

// appendListed parses the text of a playlist. For each segment that is not yet in the map began, it appends the name to names
// and stores the start time in began. It ignores an incomplete last line, which LiveKit Egress might still be writing.
func appendListed(names []string, text []byte, began map[string]time.Time) []string {
	var nextBegan time.Time // of the next segment in the list; zero: unknown
	for {
		line, rest, complete := bytes.Cut(text, []byte("\n"))
		if !complete {
			return names
		}
		text = rest
		entry := strings.TrimSpace(string(line))
		if date, ok := strings.CutPrefix(entry, "#EXT-X-PROGRAM-DATE-TIME:"); ok {
			nextBegan, _ = time.Parse(time.RFC3339Nano, date) // zero after an error
			continue
		}
		isInDirectory := filepath.Base(entry) == entry // the list must not name files elsewhere
		if strings.HasPrefix(entry, "#") || !strings.HasSuffix(entry, segmentSuffix) || !isInDirectory {
			continue
		}
		if _, known := began[entry]; !known {
			names, began[entry] = append(names, entry), nextBegan
		}
		nextBegan = time.Time{}
	}
}
