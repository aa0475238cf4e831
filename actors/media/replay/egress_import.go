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

// Files of LiveKit Egress. It lists its segments in two playlists.
const (
	listName      = "playlist.m3u8" // has all segments; when it is long, it is updated only every few minutes
	liveListName  = "live.m3u8"     // always has the latest segments
	segmentSuffix = ".ts"
	maxListSize   = 4 << 20 // bytes: three hours of segments of one second
)

// Limits on attempts to import a segment that is listed, but missing or unusable. Only a success resets the count.
const (
	skipAfter = 5             // the 5th failure in a row skips a segment, and the 10th skips the next one
	failAfter = 3 * skipAfter // the 15th ends the recording
)

// resume prepares to continue after the segments that an earlier process has imported into the Buffer.
func (e *Egress) resume() error {
	if n := len(e.Buffer.segments); n > 0 {
		e.converter = newTransportConverter(e.Buffer.segments[n-1].end()) // new segments start at this position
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
			e.failedAttempts, e.converter.afterGap = 0, false
		} else {
			e.failedAttempts++
			isBadSegment := errors.Is(err, fs.ErrNotExist) || errors.Is(err, ErrTransport) // missing, or unusable as MPEG-TS
			if !isBadSegment || e.failedAttempts == failAfter {
				return err
			}
			if mustSkip := e.failedAttempts%skipAfter == 0; !mustSkip {
				return nil // the next call tries the segment again
			}
			e.cfg.Log.Warn("a recording has a gap: a segment of LiveKit Egress is missing or unusable",
				"recording", e.dir, "segment", name, "error", err)
			e.converter.afterGap = true // this segment is skipped, so the next one follows a gap
		}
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
	for line := range bytes.Lines(text) {
		if isComplete := bytes.HasSuffix(line, []byte("\n")); !isComplete {
			break
		}
		entry := strings.TrimSpace(string(line))
		if date, ok := strings.CutPrefix(entry, "#EXT-X-PROGRAM-DATE-TIME:"); ok {
			nextBegan, _ = time.Parse(time.RFC3339Nano, date) // zero after an error
			continue
		}
		isInDirectory := filepath.Base(entry) == entry // the list must not name files elsewhere
		if strings.HasPrefix(entry, "#") || !strings.HasSuffix(entry, segmentSuffix) || !isInDirectory {
			continue
		}
		if _, isInNames := began[entry]; !isInNames {
			names, began[entry] = append(names, entry), nextBegan
		}
		nextBegan = time.Time{}
	}
	return names
}
