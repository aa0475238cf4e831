package replay

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/persistence/disk"
)

// ErrEmpty means that a Buffer has no segments yet.
var ErrEmpty = errors.New("there are no segments yet")

const (
	maxBufferSize = 2 << 30 // bytes of all segments
	maxSegments   = 4096    // bounds index.json and the playlist
)

// Segment describes a file of a recording. The fields are stored in index.json.
type Segment struct {
	Number             uint32    `json:"number"`   // from 1
	Init               uint32    `json:"init"`     // number of its initialisation segment: the file with the codec parameters
	Start              int64     `json:"start"`    // in the recording, in 1/90000 s
	Duration           int64     `json:"duration"` // in 1/90000 s
	Size               int64     `json:"size"`     // bytes
	StartsWithKeyFrame bool      `json:"key"`
	Discontinuous      bool      `json:"discontinuous"` // it follows a pause
	Began              time.Time `json:"began"`         // wall-clock time; zero: unknown
}

// Name returns the name of the file.
func (s *Segment) Name() string { return fmt.Sprintf("segment_%05d.m4s", s.Number) }

// Length returns the duration.
func (s *Segment) Length() time.Duration { return toDuration(s.Duration) }

// end returns the position at which the segment ends, in 1/90000 s.
func (s *Segment) end() int64 { return s.Start + s.Duration }

// hasNewInit reports whether the segment is the first one that uses its initialisation segment.
func (s *Segment) hasNewInit() bool { return s.Init == s.Number }

func initName(number uint32) string { return fmt.Sprintf("init-%d.mp4", number) }

// toDuration and toTicks convert between durations and 1/90000 s.
func toDuration(ticks int64) time.Duration {
	return time.Duration(ticks) * time.Second / fmp4.VideoRate // overflows after 28 hours, but recordings are shorter
}
func toTicks(d time.Duration) int64 { return int64(d) * 9 / 1e5 } // 90000/1e9 reduced to 9/1e5, to avoid an overflow

// Buffer is the directory of a recording. It deletes segments that have expired.
type Buffer struct {
	dir     string
	window  int64 // how much is kept, in 1/90000 s
	hasOpus bool  // true if a Participant fills the Buffer and records sound

	mu        sync.Mutex
	segments  []Segment
	inits     map[uint32]*fmp4.Init // by number; nil if Recover found the file damaged, and then no segment refers to it
	size      int64                 // bytes of all segments
	lastShown shownRange            // the part of the recording that Info or Playlist last showed to the viewer
}

func newBuffer(dir string, window time.Duration) *Buffer {
	return &Buffer{dir: dir, window: toTicks(window), inits: map[uint32]*fmp4.Init{}}
}

// Info is a summary of a Buffer.
type Info struct {
	Segments int
	Duration time.Duration // of all segments
	Began    time.Time     // when the first segment was recorded; zero: unknown
	Ended    time.Time     // when the last segment ended; zero: unknown
}

// Info returns a summary. If forViewer is true, the Buffer remembers the start of its first segment as the viewer's 0:00.
// A clip that the viewer selects later, such as "0:10 to 0:30", counts from there, even if that segment has expired.
// But if the viewer has loaded a playlist, 0:00 stays at the start of that playlist until all its segments have expired.
func (b *Buffer) Info(forViewer bool) Info {
	b.mu.Lock()
	defer b.mu.Unlock()
	n := len(b.segments)
	if n == 0 {
		return Info{}
	}
	first, last := b.segments[0], b.segments[n-1]
	viewerHasPlaylist := b.lastShown.byPlaylist && b.lastShown.lastSegment >= first.Number // not all of it has expired
	if forViewer && !viewerHasPlaylist {
		b.lastShown = shownRange{start: first.Start, lastSegment: last.Number}
	}
	info := Info{Segments: n, Duration: toDuration(last.end() - first.Start), Began: first.Began}
	if !last.Began.IsZero() {
		info.Ended = last.Began.Add(last.Length())
	}
	return info
}

// segmentFilePattern captures the number in the file name of an initialisation segment (group 1) or media segment (group 2).
var segmentFilePattern = regexp.MustCompile(`^(?:init-([1-9]\d{0,9})\.mp4|segment_(\d{5,10})\.m4s)$`)

// Open opens a file that the playlist names. It returns fs.ErrNotExist if the file was deleted, or for other names.
func (b *Buffer) Open(name string) (*os.File, error) {
	if !segmentFilePattern.MatchString(name) {
		return nil, fs.ErrNotExist
	}
	return os.Open(filepath.Join(b.dir, name))
}

// add writes a segment, with a new initialisation segment if the codec parameters have changed, and deletes expired
// segments. Only one goroutine may call it.
func (b *Buffer) add(pending *pendingSegment) (Segment, error) {
	number, initNumber := b.nextNumbers(pending)
	s := Segment{
		Number: number, Init: initNumber, Start: int64(pending.video.Start),
		StartsWithKeyFrame: pending.video.Samples[0].IsKey, Discontinuous: pending.discontinuous, Began: pending.began,
	}
	for _, frame := range pending.video.Samples {
		s.Duration += int64(frame.Duration)
	}
	var newInit *fmp4.Init
	if s.hasNewInit() {
		newInit = &fmp4.Init{Video: *pending.params, Channels: b.audioChannels(pending.aac), AAC: pending.aac}
		if _, err := b.writeFile(initName(initNumber), bytes.NewReader(newInit.Bytes()).WriteTo); err != nil {
			return s, err
		}
	}
	size, err := b.writeFile(s.Name(), func(w io.Writer) (int64, error) {
		return fmp4.WriteSegment(w, number, pending.video, pending.audio)
	})
	if err != nil {
		return s, err
	}
	s.Size = size
	b.mu.Lock()
	defer b.mu.Unlock()
	if newInit != nil {
		b.inits[initNumber] = newInit
	}
	b.segments = append(b.segments, s)
	b.size += s.Size
	b.deleteExpired()
	index, err := json.Marshal(b.segments)
	if err == nil {
		_, err = b.writeFile(indexName, bytes.NewReader(index).WriteTo)
	}
	return s, err
}

// audioChannels returns the number of channels for an initialisation segment. aac is the AAC decoder configuration, which
// only Egress recordings have. Opus always decodes to two channels. Without sound the result must be 0, because browsers
// show nothing of a recording that announces an audio track without samples.
func (b *Buffer) audioChannels(aac []byte) int {
	switch {
	case len(aac) >= 2:
		return int(aac[1] >> 3 & 0xf) // the bits are .CCCC..., where C is channelConfiguration (ISO 14496-3, 1.6.2.1)
	case b.hasOpus:
		return 2
	}
	return 0
}

// nextNumbers returns the number of the next segment and the number of its initialisation segment. The two are equal if the
// segment needs a new initialisation segment.
func (b *Buffer) nextNumbers(pending *pendingSegment) (number, initNumber uint32) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.segments) == 0 {
		return 1, 1
	}
	last := b.segments[len(b.segments)-1]
	number = last.Number + 1
	if lastInit := b.inits[last.Init]; lastInit.Video.Equal(pending.params) && bytes.Equal(lastInit.AAC, pending.aac) {
		return number, last.Init
	}
	return number, number
}

// writeFile writes a file under a temporary name and renames it, so there are no incomplete files. It returns the size.
func (b *Buffer) writeFile(name string, write func(io.Writer) (int64, error)) (size int64, err error) {
	temporary := filepath.Join(b.dir, name+".part")
	file, err := os.OpenFile(temporary, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return 0, fmt.Errorf("write %s: %w", name, withoutPath(err))
	}
	size, err = write(disk.KeepReserve(b.dir, file))
	if err = errors.Join(err, file.Close()); err == nil {
		err = os.Rename(temporary, filepath.Join(b.dir, name))
	}
	if err != nil {
		_ = os.Remove(temporary)
		return 0, fmt.Errorf("write %s: %w", name, withoutPath(err))
	}
	return size, nil
}

// withoutPath removes the path from an error of the file system, because users read why their recording has failed.
func withoutPath(err error) error {
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		return path.Err
	}
	if full, ok := errors.AsType[*disk.FullError](err); ok {
		return full.Unwrap()
	}
	if link, ok := errors.AsType[*os.LinkError](err); ok {
		return link.Err
	}
	return err
}

// Remove deletes the directory.
func (b *Buffer) Remove() error { return os.RemoveAll(b.dir) }

// deleteExpired deletes the oldest segment as long as one of the following is true, but always keeps one segment:
//   - the other segments fill the window
//   - the Buffer has too many segments or bytes
//   - the first segment has no key frame at its start, so that it can't be decoded
//
// The window is 50% longer for segments that the viewer has seen and might be selecting. The caller must hold b.mu.
func (b *Buffer) deleteExpired() {
	for len(b.segments) > 1 {
		first, second, last := b.segments[0], b.segments[1], b.segments[len(b.segments)-1]
		window := b.window
		if first.Number <= b.lastShown.lastSegment {
			window += window / 2
		}
		othersFillWindow := last.end()-second.Start >= window
		isOverLimit := b.size > maxBufferSize || len(b.segments) > maxSegments
		if !othersFillWindow && !isOverLimit && first.StartsWithKeyFrame {
			return
		}
		b.segments = b.segments[1:]
		b.size -= first.Size
		_ = os.Remove(filepath.Join(b.dir, first.Name())) // a reader that has already opened the file can still read it
		if second.Init != first.Init {
			delete(b.inits, first.Init)
			_ = os.Remove(filepath.Join(b.dir, initName(first.Init)))
		}
	}
}
