package replay

import (
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/codecs/opus"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
)

// Limits for media, because a participant may send anything.
const (
	maxFrameSize     = 8 << 20             // bytes
	maxSegmentSize   = 96 << 20            // bytes
	maxSamples       = 16 << 10            // frames or audio packets in one segment
	maxAudioPacket   = 2 << 10             // bytes
	maxAudioQueue    = 8 << 10             // packets; then the older half is dropped
	maxPacketTime    = 5760                // in AudioRate: 120 ms, the longest Opus packet
	maxTimestampStep = 60 * fmp4.VideoRate // a larger step between two frames means that the sender restarted its clock
)

const (
	maxBlankSide            = 16                  // pixels; frames up to this width and height are blank placeholders
	cutTolerance            = fmp4.VideoRate / 10 // a segment may be this much shorter than its target length
	defaultFrameDuration    = fmp4.VideoRate / 30
	keyFrameRequestInterval = time.Second
)

// pendingSegment is a segment that has not been written to disk yet.
type pendingSegment struct {
	params        *fmp4.Parameters
	aac           []byte // AAC decoder configuration; set only for segments from LiveKit Egress, not by the segmenter
	video, audio  fmp4.TrackRun
	discontinuous bool // it follows a pause
	began         time.Time
}

// segmenter makes segments from frames and audio packets. It starts no goroutine and reads no clock.
//
// A frame's position is its RTP timestamp minus startTimestamp, which changes after a pause. An example with frames
// every 40 ms, which is 3600 ticks, and a target length of one second:
//
//	timestamp  event                      position
//	500000     first key frame            0, startTimestamp is 500000
//	503600     frame                      3600
//	590000     key frame, length is 1 s   90000: the first segment is emitted, the second starts
//	593600     last frame before a mute   93600
//	-          pause(), 40 ms later       97200: the second segment is emitted
//	950000     key frame after the mute   97200, startTimestamp is 950000 - 97200
type segmenter struct {
	target int64                // length of a segment, in VideoRate
	emit   func(pendingSegment) // called with each complete segment

	params            *fmp4.Parameters // of the latest frame; nil: no usable parameter sets, so frames are dropped
	awaitsKeyFrame    bool             // frames are dropped until the next key frame, because they can't be decoded
	afterPause        bool             // the next segment is discontinuous
	keyFrameRequested time.Time        // when a key frame was last requested

	videoClock     rtpClock
	startTimestamp int64
	end            int64 // position where the last emitted segment ended

	current           pendingSegment // the segment that is being filled; it has no samples between two segments
	segmentStart      int64          // position
	segmentSize       int            // bytes of video
	lastFramePosition int64
	lastFrameArrived  time.Time
	frameDuration     int64 // between the last two frames

	audio audioQueue
}

func newSegmenter(target time.Duration, emit func(pendingSegment)) *segmenter {
	return &segmenter{
		target: toTicks(target), emit: emit, awaitsKeyFrame: true, frameDuration: defaultFrameDuration,
		videoClock: rtpClock{rate: fmp4.VideoRate},
		audio:      audioQueue{clock: rtpClock{rate: fmp4.AudioRate}, packetDuration: opusDuration},
	}
}

func (s *segmenter) hasOpenSegment() bool { return len(s.current.video.Samples) > 0 }

// addFrame records a frame if a player can decode it. After lost or blank frames or a pause, it waits for a key frame.
func (s *segmenter) addFrame(frame *fmp4.Frame, now time.Time) {
	params := s.updateParameters(frame)
	if params == nil || len(frame.Data) == 0 || len(frame.Data) > maxFrameSize {
		return
	}
	timestamp := s.videoClock.advance(frame.Timestamp) // extended to 64 bits, so that it does not wrap around
	lastTimestamp := s.startTimestamp + s.lastFramePosition
	clockRestarted := timestamp <= lastTimestamp || timestamp-lastTimestamp > maxTimestampStep
	if s.hasOpenSegment() && clockRestarted {
		s.pause(now) // emits the current segment and sets awaitsKeyFrame
	}
	if s.awaitsKeyFrame && !frame.IsKey {
		return
	}
	s.awaitsKeyFrame = false
	s.appendFrame(frame, params, timestamp, now)
}

// appendFrame appends a frame to the current segment. If that segment is due, it emits it and starts the next with the frame.
func (s *segmenter) appendFrame(frame *fmp4.Frame, params *fmp4.Parameters, timestamp int64, now time.Time) {
	if n := len(s.current.video.Samples); n > 0 {
		position := timestamp - s.startTimestamp
		s.frameDuration = position - s.lastFramePosition // the frame before lasts until this one, also across dropped frames
		s.current.video.Samples[n-1].Duration = uint32(s.frameDuration)
		if s.isSegmentDue(frame.IsKey, params, position) {
			s.endSegment(position)
		}
	}
	if !s.hasOpenSegment() { // at the start, after a pause, or after endSegment above
		s.startSegment(timestamp, params, now)
	}
	s.current.video.Samples = append(s.current.video.Samples, fmp4.Sample{Data: frame.Data, IsKey: frame.IsKey})
	s.segmentSize += len(frame.Data)
	s.lastFramePosition, s.lastFrameArrived = timestamp-s.startTimestamp, now
}

// updateParameters returns the parameter sets that a frame needs. It returns nil if the latest sets are invalid, or describe
// the blank frames that the media server sends for a muted track. The result stays nil until a frame brings usable sets.
func (s *segmenter) updateParameters(frame *fmp4.Frame) *fmp4.Parameters {
	if len(frame.SPS) == 0 {
		return s.params
	}
	p, err := fmp4.NewParameters(frame.SPS, frame.PPS)
	isBlank := p.Width <= maxBlankSide && p.Height <= maxBlankSide
	switch {
	case err != nil || isBlank:
		s.params, s.awaitsKeyFrame = nil, true
	case s.params == nil || !s.params.Equal(&p):
		s.params = &p
		s.awaitsKeyFrame = s.awaitsKeyFrame || !frame.IsKey // only a key frame can be decoded with new sets
	}
	return s.params
}

func (s *segmenter) isSegmentDue(isKey bool, params *fmp4.Parameters, position int64) bool {
	length := position - s.segmentStart
	isLongEnough := isKey && length >= s.target-cutTolerance
	isTooLong := length >= s.target*3/2 // the sender ignores requests for a key frame, so cut without one
	isFull := s.segmentSize > maxSegmentSize || len(s.current.video.Samples) >= maxSamples
	parametersChanged := params != s.current.params // updateParameters keeps the pointer while the sets are equal
	return parametersChanged || isLongEnough || isTooLong || isFull
}

func (s *segmenter) startSegment(timestamp int64, params *fmp4.Parameters, now time.Time) {
	if s.end == 0 || s.afterPause { // the first segment, or the first after a pause: it begins where the recording ends
		s.startTimestamp = timestamp - s.end
		s.audio.restart(s.end, now) // the audio must be aligned with the video again
	}
	s.segmentStart = timestamp - s.startTimestamp
	s.segmentSize = 0
	s.current = pendingSegment{params: params, video: fmp4.TrackRun{Start: uint64(s.segmentStart)}, discontinuous: s.afterPause, began: now}
	s.afterPause = false
}

// endSegment ends the current segment at position, adds the audio of the same period, and emits the segment.
func (s *segmenter) endSegment(position int64) {
	s.end = position
	s.current.audio = s.audio.take(s.segmentStart, position, s.startTimestamp, &s.videoClock)
	s.emit(s.current)
	s.current = pendingSegment{}
}

// framesLost is called when frames are missing. The following ones cannot be decoded until a key frame arrives.
func (s *segmenter) framesLost() { s.awaitsKeyFrame = true }

// pause ends the current segment. The next segment is discontinuous.
func (s *segmenter) pause(now time.Time) {
	if s.hasOpenSegment() {
		// The last frame lasts until now, but at least as long as the frame before, and at most as long as a segment.
		sinceLast := toTicks(now.Sub(s.lastFrameArrived))
		s.endWithLastFrame(min(max(sinceLast, s.frameDuration), s.target))
		s.afterPause = true
	}
	s.awaitsKeyFrame = true
}

// endWithLastFrame gives the last frame this duration, and ends the current segment after it. Without frames it does nothing.
func (s *segmenter) endWithLastFrame(duration int64) {
	if n := len(s.current.video.Samples); n > 0 {
		s.current.video.Samples[n-1].Duration = uint32(duration)
		s.endSegment(s.lastFramePosition + duration)
	}
}

// needsKeyFrameRequest reports, at most once per keyFrameRequestInterval, whether the caller must request a key frame.
func (s *segmenter) needsKeyFrameRequest(now time.Time) bool {
	isLongEnough := s.hasOpenSegment() && now.Sub(s.current.began) >= toDuration(s.target-cutTolerance)
	needsKeyFrame := s.awaitsKeyFrame || isLongEnough
	if !needsKeyFrame || now.Sub(s.keyFrameRequested) < keyFrameRequestInterval {
		return false
	}
	s.keyFrameRequested = now
	return true
}

// opusDuration returns how long an Opus packet lasts, in AudioRate.
func opusDuration(packet []byte) uint32 {
	return uint32(min(opus.PacketDuration2(packet), maxPacketTime))
}
