package fmp4

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"sort"
	"sync/atomic"
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/codecs/h264"
)

// Tolerances and limits, in the units of the track.
const (
	startTolerance   = VideoRate / 200     // 5 ms: players round times, so a frame this close to a boundary counts as on it
	maxEarlyStart    = VideoRate / 10      // 100 ms: how far a clip's start may move back to the beginning of its first frame
	audioPreroll     = AudioRate * 8 / 100 // Opus decoders must decode this much before their output is right (RFC 7845, 4.6)
	maxChunkDuration = VideoRate           // 1 s
	maxDuration      = math.MaxUint32 / 2  // 6.6 hours: times have 32 bits in the file
	maxClipSize      = 3 << 30             // 3 GiB: offsets have 32 bits, too. No recording is this large.
)

// ErrRange means that there is no frame in the range of a clip.
var ErrRange = errors.New("nothing was recorded in that range")

// ClipSource is a segment from which a clip is cut.
type ClipSource struct {
	Init  *Init
	Index *SegmentIndex
}

// Clip is an MP4 file. Its media is read from the segments, which stay open until Close, even if they are deleted.
type Clip struct {
	Size     int64 // of the file
	Duration time.Duration
	Start    int64 // in the recording, in 1/90000 s

	sources []ClipSource
	users   *atomic.Int32 // the open clips that share the sources
	parts   []clipPart    // in the order of the file
}

// clipPart is a range of bytes of a clip: its header, the parameter sets before a key frame, or samples from a segment.
type clipPart struct {
	start   int64 // in the clip
	content *io.SectionReader
}

// clipSample is a frame or an audio packet in its segment.
type clipSample struct {
	source         int   // index in Clip.sources
	offset         int64 // in the segment
	size, duration uint32
	start          int64 // in the recording, in the units of the track
	isKey          bool
	description    uint32 // number of its sample description, which has the codec parameters; from 1
	parameterSets  []byte // H.264 parameter sets to write before the sample's data; usually empty
}

func (s *clipSample) end() int64 { return s.start + int64(s.duration) }

// chunk is a part of a track whose samples follow each other in their segment, so that they are copied at once.
type chunk struct {
	source        int
	offset        int64 // in the segment
	size          int64 // in the segment
	parameterSets []byte
	position      int64  // in the clip, from the end of its header
	start         int64  // in VideoRate
	samples       uint32 // number of samples
	description   uint32 // as in clipSample
}

// NewClip cuts a clip from consecutive segments. from and to are times in the recording, in VideoRate. The clip starts with
// the frame that is on screen at the start time.
func NewClip(sources []ClipSource, from, to int64) (*Clip, error) {
	var video []clipSample
	for i, src := range sources {
		video = appendSamples(video, i, &src.Index.Video)
	}
	if len(video) == 0 {
		return nil, ErrRange
	}
	video, from, to = trimVideo(video, from, to)
	if len(video) == 0 || to-video[0].start > maxDuration {
		return nil, ErrRange
	}
	tracks := []*track{newVideoTrack(sources, video, from, to)}
	if audio := newAudioTrack(sources, from, to); audio != nil {
		tracks = append(tracks, audio)
	}
	c := &Clip{Start: from, Duration: time.Duration(to-from) * time.Second / VideoRate, sources: sources, users: new(atomic.Int32)}
	c.users.Add(1)
	return c, c.layOut(tracks, uint32(to-from))
}

// Cut returns a part of an open clip. from and to count from its start, and are limited to its length. The part shares the
// segments, which stay open until both clips are closed.
func (c *Clip) Cut(from, to time.Duration) (*Clip, error) {
	position := func(d time.Duration) int64 { return c.Start + int64(min(max(d, 0), c.Duration)*VideoRate/time.Second) }
	if position(from) >= position(to) {
		return nil, ErrRange
	}
	part, err := NewClip(c.sources, position(from), position(to))
	if err != nil {
		return nil, err
	}
	part.users = c.users
	part.users.Add(1)
	return part, nil
}

// appendSamples appends the samples of a segment to list. It adjusts each sample's duration to end where the next one starts.
func appendSamples(list []clipSample, source int, index *TrackIndex) []clipSample {
	start, offset := int64(index.Start), index.Offset
	for _, info := range index.Samples {
		s := clipSample{source: source, offset: offset, size: info.Size, duration: info.Duration, start: start, isKey: info.IsKey}
		s.description = 1 // audio has only one description; newVideoTrack sets those of the frames
		offset += int64(info.Size)
		start += int64(info.Duration)
		if n := len(list); n > 0 {
			duration := s.start - list[n-1].start
			if duration < 0 || duration > maxDuration {
				continue // the sample's time is implausible, so drop it
			}
			list[n-1].duration = uint32(duration)
		}
		list = append(list, s)
	}
	return list
}

// trimVideo returns the frames that are needed to show a range, beginning with a key frame, or nil if nothing can be shown.
// start and end are the range that is really shown, which is limited to the available video. video must not be empty.
func trimVideo(video []clipSample, from, to int64) (part []clipSample, start, end int64) {
	videoEnd := video[len(video)-1].end()
	start, end = max(from, video[0].start), min(to, videoEnd)
	first := 0 // the first frame that is shown
	for i := range video {
		if video[i].start <= start+startTolerance {
			first = i
		}
	}
	keyFrame := first
	for keyFrame > 0 && !video[keyFrame].isKey {
		keyFrame--
	}
	// If the first frame begins close to start, move the whole range so that it begins exactly with that frame.
	if shift := start - video[first].start; shift < maxEarlyStart {
		start, end = start-shift, min(end-shift, videoEnd)
	}
	next := first // the frame after the last one that is shown
	for next < len(video) && video[next].start < end-startTolerance {
		next++
	}
	if next == first || end <= start || !video[keyFrame].isKey {
		return nil, 0, 0
	}
	part = slices.Clone(video[keyFrame:next])
	last := &part[len(part)-1]
	last.duration = uint32(end - last.start)
	return part, start, end
}

// newVideoTrack returns the track of the frames in video. Players skip those before from, and present the rest until to.
func newVideoTrack(sources []ClipSource, video []clipSample, from, to int64) *track {
	t := &track{number: videoTrack, rate: VideoRate, samples: video, skipped: uint64(from - video[0].start), presented: uint64(to - from)}
	for i := range video {
		params := &sources[video[i].source].Init.Video
		description := slices.IndexFunc(t.descriptions, params.Equal)
		if description < 0 {
			description = len(t.descriptions)
			t.descriptions = append(t.descriptions, params)
		}
		video[i].description = uint32(description + 1)
	}
	if len(t.descriptions) > 1 { // some players read only the first description, so repeat the parameter sets at key frames
		for i := range video {
			if s := &video[i]; s.isKey {
				params := t.descriptions[s.description-1]
				s.parameterSets, _ = h264.AVCC(slices.Concat(params.SPS, params.PPS)).Marshal() // prefixes lengths; never fails
			}
		}
	}
	return t
}

func toAudioRate(t int64) int64 { return t * AudioRate / VideoRate }
func toVideoRate(t int64) int64 { return t * VideoRate / AudioRate }

// newAudioTrack returns the audio of a range, which is given in VideoRate. It returns nil if there is none. The track
// starts audioPreroll earlier; players decode this part, but do not play it.
func newAudioTrack(sources []ClipSource, from, to int64) *track {
	list, channels, aac := audioSamples(sources)
	begin, end := toAudioRate(from), toAudioRate(to)
	list = slices.DeleteFunc(list, func(s clipSample) bool { return s.end() <= begin-audioPreroll || s.start >= end })
	if len(list) == 0 || channels == 0 {
		return nil
	}
	last := &list[len(list)-1]
	if last.end() <= begin { // players would decode everything, but play nothing
		return nil
	}
	t := &track{number: audioTrack, rate: AudioRate, channels: channels, aac: aac, samples: list}
	audioStart := list[0].start
	if audioStart > begin { // the audio starts after the video
		t.startDelay = uint64(toVideoRate(audioStart - begin))
	} else {
		t.skipped = uint64(begin - audioStart) // in AudioRate, whereas startDelay and presented are in VideoRate
	}
	t.presented = uint64(toVideoRate(min(last.end(), end) - max(audioStart, begin)))
	return t
}

// audioSamples lists the audio packets of the segments. A clip has only one audio configuration, so it leaves out segments
// whose Init.AAC (empty for Opus) differs from that of the first segment with audio. channels is the highest channel count.
func audioSamples(sources []ClipSource) (list []clipSample, channels int, aac []byte) {
	for i, src := range sources {
		if len(src.Index.Audio.Samples) == 0 {
			continue
		}
		if isFirstWithAudio := channels == 0; isFirstWithAudio {
			aac = src.Init.AAC
		}
		if !bytes.Equal(aac, src.Init.AAC) {
			continue
		}
		list = appendSamples(list, i, &src.Index.Audio)
		channels = max(channels, src.Init.Channels)
	}
	return list, channels, aac
}

// layOut sets the size and parts of the file: the boxes ftyp, moov (see movie) and mdat (the samples). duration is in VideoRate.
func (c *Clip) layOut(tracks []*track, duration uint32) error {
	var chunks []*chunk
	for _, t := range tracks {
		t.chunks = splitChunks(t)
		chunks = append(chunks, t.chunks...)
	}
	slices.SortStableFunc(chunks, func(a, b *chunk) int { return int(a.start - b.start) }) // interleaves the tracks
	var size int64
	for _, ch := range chunks {
		ch.position = size
		size += int64(len(ch.parameterSets)) + ch.size
	}
	if size > maxClipSize {
		return fmt.Errorf("a clip of %d bytes is too large", size)
	}
	fileType := rawBox("ftyp", []byte("isom\x00\x00\x02\x00isomiso2avc1mp41")) // names the standards that the file follows
	mdatHeader := boxHeader("mdat", int(size))
	// moov contains the offsets of the samples, which follow the header. So build it twice: first only to measure it.
	headerSize := len(fileType) + len(movie(tracks, duration, 0)) + len(mdatHeader)
	header := slices.Concat(fileType, movie(tracks, duration, int64(headerSize)), mdatHeader)
	c.appendPart(bytes.NewReader(header), 0, int64(len(header)))
	for _, ch := range chunks {
		c.appendPart(bytes.NewReader(ch.parameterSets), 0, int64(len(ch.parameterSets)))
		c.appendPart(c.sources[ch.source].Index.File, ch.offset, ch.size)
	}
	return nil
}

func (c *Clip) appendPart(source io.ReaderAt, offset, size int64) {
	c.parts = append(c.parts, clipPart{c.Size, io.NewSectionReader(source, offset, size)})
	c.Size += size
}

// splitChunks splits a track into chunks of at most a second, so that players find audio and video near each other.
func splitChunks(t *track) (list []*chunk) {
	var current *chunk
	for i := range t.samples {
		s := &t.samples[i]
		start := s.start
		if t.rate == AudioRate {
			start = toVideoRate(start)
		}
		isAdjacent := current != nil && current.source == s.source && current.offset+current.size == s.offset
		canAppend := isAdjacent && current.description == s.description && len(s.parameterSets) == 0
		if !canAppend || start-current.start >= maxChunkDuration {
			current = &chunk{source: s.source, offset: s.offset, start: start, description: s.description, parameterSets: s.parameterSets}
			list = append(list, current)
		}
		current.size += int64(s.size)
		current.samples++
	}
	return list
}

// ReadAt implements io.ReaderAt.
func (c *Clip) ReadAt(b []byte, offset int64) (n int, err error) {
	next := sort.Search(len(c.parts), func(i int) bool { return c.parts[i].start > offset })
	for _, p := range c.parts[max(next-1, 0):] { // begins with the part that contains offset
		read, err := p.content.ReadAt(b[n:], offset+int64(n)-p.start)
		n += read
		if !errors.Is(err, io.EOF) { // b is full, or a segment can't be read
			return n, err
		}
	}
	return n, io.EOF
}

// Close closes the segments, unless another clip shares them. Call it only once.
func (c *Clip) Close() {
	if c.users.Add(-1) == 0 {
		CloseSources(c.sources)
	}
}

// CloseSources closes segments that belong to no clip.
func CloseSources(sources []ClipSource) {
	for _, src := range sources {
		_ = src.Index.File.Close()
	}
}
