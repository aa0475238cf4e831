package replay

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
)

const (
	maxAudioDrift = fmp4.AudioRate * 40 / 1000 // 40 ms; audio that drifts further from the video is aligned again
	maxRounding   = 8                          // 8/48000 s; rounding can shift timestamps from an Egress this far
)

type audioPacket struct {
	time int64 // timestamp in AudioRate, extended to 64 bits
	data []byte
}

const (
	notAligned       = iota // audio is not aligned to video yet
	alignedByArrival        // frames and packets that arrive at the same time are played at the same time
	alignedByReports        // RTCP sender reports have the wall-clock time of both tracks
)

// audioQueue holds audio packets until the end of the segment to which they belong. The timestamps of audio and video
// start at random values, so the queue calculates the audio timestamp of position 0.
type audioQueue struct {
	clock          rtpClock
	packetDuration func([]byte) uint32 // returns how long a packet lasts, in AudioRate
	packets        []audioPacket

	alignment      int   // notAligned, alignedByArrival or alignedByReports
	startTimestamp int64 // audio timestamp of position 0
	takenUntil     int64 // position where the last packet that was taken ends, in AudioRate
	skipEarly      bool  // drop audio from before the next segment, because it was recorded during a pause

	firstTimestamp int64 // of the first packet
	firstArrived   time.Time
	videoPosition  int64     // of the first frame since the last pause, in VideoRate
	videoArrived   time.Time // when that frame arrived
}

// add adds a packet that arrived at now. It ignores a packet that is empty, too large or not later than the last one.
func (q *audioQueue) add(timestamp uint32, data []byte, now time.Time) {
	if len(data) == 0 || len(data) > maxAudioPacket {
		return
	}
	if len(q.packets) >= maxAudioQueue { // no video arrives, so no segment takes the packets
		q.packets = slices.Clone(q.packets[maxAudioQueue/2:]) // drops the older half
	}
	extended := q.clock.advance(timestamp) // the timestamp in 64 bits, so that it does not wrap around
	if n := len(q.packets); n > 0 && extended <= q.packets[n-1].time {
		return
	}
	if q.firstArrived.IsZero() {
		q.firstTimestamp, q.firstArrived = extended, now
	}
	q.packets = append(q.packets, audioPacket{extended, data})
}

// restart is called when video starts, or continues after a pause, at a position. Then audio must be aligned again.
func (q *audioQueue) restart(position int64, now time.Time) {
	q.videoPosition, q.videoArrived = position, now
	q.alignment, q.skipEarly = notAligned, true
}

// align sets startTimestamp: by the sender reports if both tracks have one, and otherwise by the arrival times.
// videoStart is the video timestamp of position 0. It grows with each pause, because positions do not count pauses.
func (q *audioQueue) align(videoStart int64, video *rtpClock) {
	if video.reported && q.clock.reported { // a report pairs a timestamp with the sender's wall-clock time
		startSent := video.senderTime(videoStart) // the sender's wall-clock time at position 0
		audioStart := q.clock.reportTimestamp + toAudioTicks(startSent.Sub(q.clock.reportTime))
		drift := audioStart - q.startTimestamp
		if q.alignment != alignedByReports || drift > maxAudioDrift || drift < -maxAudioDrift {
			q.startTimestamp, q.alignment = audioStart, alignedByReports
		}
		return
	}
	if q.alignment == notAligned && !q.firstArrived.IsZero() {
		startArrived := q.videoArrived.Add(-toDuration(q.videoPosition)) // when a frame at position 0 would have arrived
		q.startTimestamp = q.firstTimestamp + toAudioTicks(startArrived.Sub(q.firstArrived))
		q.alignment = alignedByArrival
	}
}

func toAudioTicks(d time.Duration) int64 { return int64(d * fmp4.AudioRate / time.Second) }

// take removes the packets before the end of a segment, and returns the samples that belong to the segment. segmentStart and
// segmentEnd are positions in VideoRate. videoStart and video are passed to align.
func (q *audioQueue) take(segmentStart, segmentEnd, videoStart int64, video *rtpClock) (track fmp4.TrackRun) {
	if len(q.packets) == 0 {
		return track
	}
	q.align(videoStart, video)
	begin, end := q.takenUntil, segmentEnd*fmp4.AudioRate/fmp4.VideoRate // the positions to fill with audio, in AudioRate
	if q.skipEarly {
		begin = max(begin, segmentStart*fmp4.AudioRate/fmp4.VideoRate)
		q.skipEarly = false
	}
	removed := 0 // packets that became samples or were dropped
	lastPosition := int64(0)
	for _, p := range q.packets {
		position := p.time - q.startTimestamp
		if position >= end || len(track.Samples) >= maxSamples { // a sample is one packet in a segment
			break
		}
		removed++
		if position < begin-maxRounding { // overlaps the last segment after a new alignment, or is from a pause
			continue
		}
		position = max(position, begin)     // corrects a rounding error
		if n := len(track.Samples); n > 0 { // adjust the previous sample, so that it ends where this one begins
			track.Samples[n-1].Duration = uint32(min(position-lastPosition, 1<<31)) // capped, so that it fits into 32 bits
		} else {
			track.Start = uint64(position)
		}
		track.Samples = append(track.Samples, fmp4.Sample{Data: p.data, Duration: q.packetDuration(p.data), IsKey: true})
		lastPosition = position
	}
	q.packets = slices.Clone(q.packets[removed:]) // so that the memory of the removed packets can be freed
	if n := len(track.Samples); n > 0 {
		q.takenUntil = lastPosition + int64(track.Samples[n-1].Duration)
	}
	return track
}
