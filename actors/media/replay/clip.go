package replay

import (
	"fmt"
	"math"
	"path/filepath"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
)

// maxRange bounds the times of a Range, so that calculations don't overflow.
const maxRange = 1000 * time.Hour

// Range selects a part of a recording.
type Range struct {
	Last time.Duration // selects this much at the end of the recording; 0: use From and To
	// From and To count from the start of what the viewer saw last: a playlist (Buffer.Playlist) or a summary (Buffer.Info).
	// If the viewer has seen nothing yet, they count from the oldest segment in the Buffer.
	From, To time.Duration
}

// shownRange is the part of a Buffer that a viewer has seen last (Buffer.lastShown). Its first segments may have expired.
type shownRange struct {
	start       int64  // position, in VideoRate
	lastSegment uint32 // number of the last segment shown; 0: the viewer has seen nothing
	byPlaylist  bool   // true: shown by Buffer.Playlist; false: by the summary Buffer.Info
}

// Capture cuts the range r out of the recording. The caller must close the clip.
func (b *Buffer) Capture(r Range) (*fmp4.Clip, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.segments) == 0 {
		return nil, ErrEmpty
	}
	from, to, err := b.rangePositions(r)
	if err != nil {
		return nil, err
	}
	var sources []fmp4.ClipSource
	for _, s := range b.segmentsFor(from, to) {
		index, err := fmp4.ReadSegmentIndex(filepath.Join(b.dir, s.Name()))
		if err != nil {
			fmp4.CloseSources(sources)
			return nil, err
		}
		sources = append(sources, fmp4.ClipSource{Init: b.inits[s.Init], Index: index}) // b.inits: initialisation segments
	}
	clip, err := fmp4.NewClip(sources, from, to)
	if err != nil {
		fmp4.CloseSources(sources)
	}
	return clip, err
}

// rangePositions converts a Range to positions in VideoRate. The caller must hold b.mu, and the Buffer must not be empty.
func (b *Buffer) rangePositions(r Range) (from, to int64, err error) {
	if r.Last > 0 {
		end := b.segments[len(b.segments)-1].end()
		return max(end-toTicks(r.Last), 0), end, nil
	}
	if r.From < 0 || r.From >= r.To || r.To > maxRange {
		return 0, 0, fmp4.ErrRange
	}
	start := b.segments[0].Start
	if b.lastShown.lastSegment != 0 { // the viewer has seen something
		start = b.lastShown.start
	}
	return start + toTicks(r.From), start + toTicks(r.To), nil
}

// segmentsFor returns the segments that cover the time between two positions. The first one starts with a key frame, so
// that it can be decoded. The caller must hold b.mu, and the Buffer must not be empty.
func (b *Buffer) segmentsFor(from, to int64) []Segment {
	first := 0 // deleteExpired ensures that the oldest segment starts with a key frame
	for i, s := range b.segments {
		if s.StartsWithKeyFrame && s.Start <= from {
			first = i
		}
	}
	end := first + 1
	for end < len(b.segments) && b.segments[end].Start < to {
		end++
	}
	return b.segments[first:end]
}

// Playlist returns the HLS playlist of all segments, with prefix before the names of files. It updates b.lastShown.
func (b *Buffer) Playlist(prefix string) (string, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.segments) == 0 {
		return "", ErrEmpty
	}
	first, last := b.segments[0], b.segments[len(b.segments)-1]
	b.lastShown = shownRange{start: first.Start, lastSegment: last.Number, byPlaylist: true}
	var longest int64
	for _, s := range b.segments {
		longest = max(longest, s.Duration)
	}
	var w strings.Builder
	fmt.Fprintf(&w, "#EXTM3U\n#EXT-X-VERSION:7\n#EXT-X-TARGETDURATION:%d\n", int64(math.Ceil(float64(longest)/fmp4.VideoRate)))
	fmt.Fprintf(&w, "#EXT-X-MEDIA-SEQUENCE:%d\n", first.Number-1) // HLS counts from 0, segment numbers from 1
	for i, s := range b.segments {
		discontinuity := i > 0 && (s.Discontinuous || s.hasNewInit()) // after a pause, or with a new initialisation segment
		if discontinuity {
			w.WriteString("#EXT-X-DISCONTINUITY\n")
		}
		if i == 0 || s.hasNewInit() {
			fmt.Fprintf(&w, "#EXT-X-MAP:URI=\"%s%s\"\n", prefix, initName(s.Init))
		}
		if (discontinuity || i == 0) && !s.Began.IsZero() { // Began is the wall-clock time; zero: unknown
			fmt.Fprintf(&w, "#EXT-X-PROGRAM-DATE-TIME:%s\n", s.Began.UTC().Format("2006-01-02T15:04:05.000Z"))
		}
		fmt.Fprintf(&w, "#EXTINF:%.5f,\n%s%s\n", float64(s.Duration)/fmp4.VideoRate, prefix, s.Name())
	}
	w.WriteString("#EXT-X-ENDLIST\n") // even while recording, so that the player shows a fixed range to select from
	return w.String(), nil
}
