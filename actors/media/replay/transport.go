package replay

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/codecs/mpeg4audio"
	"github.com/bluenviron/mediacommon/v2/pkg/formats/mpegts"
	"github.com/bluenviron/mediacommon/v2/pkg/formats/mpegts/codecs"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
)

// ErrTransport means that a segment of LiveKit Egress can't be converted.
var ErrTransport = errors.New("unusable MPEG-TS")

const (
	aacPacketSamples  = mpeg4audio.SamplesPerAccessUnit                    // per channel
	aacPacketDuration = aacPacketSamples * fmp4.VideoRate / fmp4.AudioRate // in VideoRate
	// maxFrameGap is the largest gap between the frames of two segments. A larger gap means a restarted clock.
	maxFrameGap = 1 * fmp4.VideoRate // one second
)

// transportSegment is the content of an MPEG-TS segment.
type transportSegment struct {
	hasVideo   bool // there is a video track
	video      []*fmp4.Frame
	start, end int64 // times of the first and the last frame, in VideoRate
	audio      []audioPacket
	aac        []byte // the AAC decoder configuration; nil: there is no audio track
}

// transportConverter converts successive MPEG-TS segments to segments of a Buffer.
type transportConverter struct {
	segmenter *segmenter         // builds a segment from frames and audio packets, and calculates their positions
	converted []pendingSegment   // what the segmenter has emitted during the current call of convert
	clock     mpegts.TimeDecoder // extends the times of MPEG-TS, which wrap around
	lastFrame int64              // time of the last frame of the previous segment, in VideoRate
	afterGap  bool               // segments before the next one are missing
	aac       []byte             // the latest AAC decoder configuration
}

// newTransportConverter returns a converter whose first segment starts at the given position, in VideoRate.
func newTransportConverter(position int64) *transportConverter {
	c := &transportConverter{}
	const unlimited = time.Hour // the segmenter must never cut by itself: each MPEG-TS segment becomes exactly one segment
	c.segmenter = newSegmenter(unlimited, func(p pendingSegment) { c.converted = append(c.converted, p) })
	c.segmenter.end = position // as if a previous segment had ended there
	c.segmenter.audio.packetDuration = func([]byte) uint32 { return aacPacketSamples }
	return c
}

// convert converts the next segment. began is its wall-clock time.
func (c *transportConverter) convert(input io.Reader, began time.Time) (*pendingSegment, error) {
	content, err := c.demux(input)
	if err != nil {
		return nil, err
	}
	s := c.segmenter
	gap := content.start - c.lastFrame
	clockRestarted := s.end > 0 && (gap <= 0 || gap > maxFrameGap) // s.end is 0 while the recording has no segment
	if c.afterGap || clockRestarted {
		s.afterPause, s.audio.packets = true, nil // drop the queued audio, which is from before the gap
	}
	for _, p := range content.audio {
		s.audio.add(uint32(p.time), p.data, began)
	}
	for _, frame := range content.video {
		s.addFrame(frame, began)
	}
	// Align audio with video: set the clocks of both tracks so that content.start is at the same wall-clock time.
	var sameMoment time.Time // only the equality matters, not the value
	s.videoClock.report(uint32(content.start), sameMoment)
	s.audio.clock.report(uint32(content.start*fmp4.AudioRate/fmp4.VideoRate), sameMoment)
	s.endWithLastFrame(s.frameDuration) // as if the last frame lasts as long as the one before
	converted := c.converted
	c.converted = nil
	if len(converted) != 1 {
		return nil, fmt.Errorf("%w: no frames, or their size or clock changes", ErrTransport)
	}
	if content.aac != nil {
		c.aac = content.aac
	}
	segment := &converted[0]
	segment.aac = c.aac // also in a segment without audio, so that it can use the same initialisation segment
	c.lastFrame, c.afterGap = content.end, false
	return segment, nil
}

// demux reads all video frames and audio packets of a segment.
func (c *transportConverter) demux(input io.Reader) (*transportSegment, error) {
	reader := mpegts.Reader{R: input}
	if err := reader.Initialize(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrTransport, err)
	}
	content := &transportSegment{}
	for _, track := range reader.Tracks() {
		if err := c.collectTrack(&reader, track, content); err != nil {
			return nil, err
		}
	}
	for max(len(content.video), len(content.audio)) <= maxSamples { // a valid segment reaches io.EOF before this limit
		switch err := reader.Read(); {
		case errors.Is(err, io.EOF):
			return content, nil
		case errors.Is(err, ErrTransport): // from a callback of collectTrack
			return nil, err
		case err != nil:
			return nil, fmt.Errorf("%w: %w", ErrTransport, err)
		}
	}
	return nil, fmt.Errorf("%w: too many samples", ErrTransport)
}

// collectTrack registers callbacks with which reader.Read appends the data of a track to content. It ignores tracks
// other than H.264 and AAC. The callbacks copy the data, because the reader reuses its buffer.
func (c *transportConverter) collectTrack(reader *mpegts.Reader, track *mpegts.Track, content *transportSegment) error {
	switch codec := track.Codec.(type) {
	case *codecs.H264:
		if content.hasVideo {
			return fmt.Errorf("%w: two video tracks", ErrTransport)
		}
		content.hasVideo = true
		reader.OnDataH264(track, func(pts, dts int64, nals [][]byte) error {
			if pts != dts { // presentation time and decoding time
				return fmt.Errorf("%w: frames come in another order than they are shown in", ErrTransport)
			}
			ticks := c.clock.Decode(pts)
			if len(content.video) == 0 {
				content.start = ticks
			}
			frame := fmp4.NewFrame(nals)
			frame.Timestamp = uint32(ticks)
			content.video, content.end = append(content.video, frame), ticks
			return nil
		})
	case *codecs.MPEG4Audio:
		isSupported := codec.SampleRate == fmp4.AudioRate && (codec.ChannelConfig == 1 || codec.ChannelConfig == 2)
		if !isSupported || content.aac != nil { // a second audio track is refused too
			return fmt.Errorf("%w: audio of %d Hz with channel configuration %d", ErrTransport, codec.SampleRate, codec.ChannelConfig)
		}
		aac, err := codec.Marshal()
		if err != nil {
			return fmt.Errorf("%w: %w", ErrTransport, err)
		}
		content.aac = aac
		reader.OnDataMPEG4Audio(track, func(pts int64, frames [][]byte) error {
			start := c.clock.Decode(pts)
			for i, data := range frames {
				ticks := start + int64(i)*aacPacketDuration
				inAudioRate := ticks * fmp4.AudioRate / fmp4.VideoRate
				content.audio = append(content.audio, audioPacket{time: inAudioRate, data: bytes.Clone(data)})
			}
			return nil
		})
	}
	return nil
}
