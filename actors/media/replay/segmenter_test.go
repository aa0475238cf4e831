package replay

import (
	"slices"
	"testing"
	"time"

	"github.com/pion/rtp"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
)

var (
	sps = []byte{0x67, 0x42, 0xc0, 0x1f, 0xda, 0x01, 0x40, 0x16, 0xe9, 0xb8, 0x08, 0x08, 0x0a, 0x00}
	pps = []byte{0x68, 0xce, 0x3c, 0x80}
)

const (
	frameTicks  = fmp4.VideoRate / 25 // 40 ms
	packetTicks = fmp4.AudioRate / 50 // 20 ms
)

// fakeSender sends a frame every 40 ms and an audio packet every 20 ms to a segmenter.
type fakeSender struct {
	segmenter *segmenter
	number    uint32 // of the next frame
	now       time.Time
	segments  []pendingSegment
}

func newFakeSender() *fakeSender {
	s := &fakeSender{now: time.Unix(1e9, 0)}
	s.segmenter = newSegmenter(time.Second, func(p pendingSegment) { s.segments = append(s.segments, p) })
	return s
}

// send sends a number of frames. isKey reports whether frame i is a key frame.
func (s *fakeSender) send(count int, isKey func(i int) bool) {
	for i := range count {
		f := &fmp4.Frame{Timestamp: s.number * frameTicks, Data: []byte("frame")}
		if isKey(i) {
			f.IsKey, f.SPS, f.PPS = true, [][]byte{sps}, [][]byte{pps}
		}
		s.segmenter.addFrame(f, s.now)
		for half := range uint32(2) {
			s.segmenter.audio.add((2*s.number+half)*packetTicks, []byte{0x78}, s.now) // an Opus packet of 20 ms
		}
		s.number++
		s.now = s.now.Add(40 * time.Millisecond)
	}
}

// keyFrameEvery returns an isKey function: each n-th frame is a key frame.
func keyFrameEvery(n int) func(int) bool { return func(i int) bool { return i%n == 0 } }

// lengths returns the lengths of all segments in frames, and checks that each starts where the one before ends.
func (s *fakeSender) lengths(t *testing.T) (list []int) {
	t.Helper()
	end := uint64(0)
	for _, p := range s.segments {
		if p.video.Start != end {
			t.Errorf("a segment starts at %d, not at %d", p.video.Start, end)
		}
		for _, v := range p.video.Samples {
			end += uint64(v.Duration)
		}
		list = append(list, int(end-p.video.Start)/frameTicks)
	}
	return list
}

// TestSegmentsEndAtKeyFrames: the target length is a second, which is 25 frames. Without key frames, a segment ends
// after 1.5 times the target length.
func TestSegmentsEndAtKeyFrames(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		do   func(s *fakeSender)
		want []int // lengths of the segments in frames
	}{
		"key frames near the target length":  {func(s *fakeSender) { s.send(101, keyFrameEvery(24)) }, []int{24, 24, 24, 24}},
		"key frames after the target length": {func(s *fakeSender) { s.send(101, keyFrameEvery(30)) }, []int{30, 30, 30}},
		"only one key frame":                 {func(s *fakeSender) { s.send(101, func(i int) bool { return i == 0 }) }, []int{38, 38}},
		"no key frame at the start":          {func(s *fakeSender) { s.send(90, func(i int) bool { return i == 10 || i == 40 }) }, []int{30, 38}},
		"lost frames": {func(s *fakeSender) {
			s.send(10, keyFrameEvery(25))
			s.segmenter.framesLost()
			s.send(30, func(i int) bool { return i == 20 })
			s.send(1, keyFrameEvery(1))
		}, []int{30}},
		"a pause": {func(s *fakeSender) {
			s.send(10, keyFrameEvery(25))
			s.segmenter.pause(s.now)
			s.number += 1000
			s.now = s.now.Add(40 * time.Second)
			s.send(26, keyFrameEvery(25))
		}, []int{10, 25}},
		"a clock that jumps back": {func(s *fakeSender) {
			s.send(10, keyFrameEvery(25))
			s.number = 2
			s.send(26, keyFrameEvery(25))
		}, []int{10, 25}},
		"a clock that jumps far": {func(s *fakeSender) {
			s.send(10, keyFrameEvery(25))
			s.number += 10000
			s.send(26, keyFrameEvery(25))
		}, []int{10, 25}},
	} {
		s := newFakeSender()
		row.do(s)
		if got := s.lengths(t); !slices.Equal(got, row.want) {
			t.Errorf("%s: segments of %v frames, want %v", name, got, row.want)
		}
	}
}

// TestAudioFollowsReports: sender reports align audio to video, and segments of audio follow each other.
func TestAudioFollowsReports(t *testing.T) {
	t.Parallel()
	s := newFakeSender()
	s.send(1, keyFrameEvery(1))
	const ntp = 3900000000 << 32
	s.segmenter.videoClock.report(0, ntpTime(ntp))
	s.segmenter.audio.clock.report(0, ntpTime(ntp+1<<31)) // half a second later
	s.send(60, keyFrameEvery(25))
	if start := s.segments[0].audio.Start; start != fmp4.AudioRate/2 {
		t.Errorf("audio starts at %d", start)
	}
	end := s.segments[0].audio.Start
	for _, a := range s.segments[0].audio.Samples {
		end += uint64(a.Duration)
	}
	if next := s.segments[1].audio.Start; next != end {
		t.Errorf("audio continues at %d, not at %d", next, end)
	}
}

func TestKeyFramesAreRequested(t *testing.T) {
	t.Parallel()
	s := newFakeSender()
	if !s.segmenter.needsKeyFrameRequest(s.now) || s.segmenter.needsKeyFrameRequest(s.now) {
		t.Error("at the start one key frame must be requested")
	}
	s.send(10, keyFrameEvery(25))
	if s.segmenter.needsKeyFrameRequest(s.now.Add(keyFrameRequestInterval / 10)) {
		t.Error("a key frame is requested in the middle of a segment")
	}
	if !s.segmenter.needsKeyFrameRequest(s.now.Add(2 * keyFrameRequestInterval)) {
		t.Error("no key frame is requested when a segment is long enough")
	}
	s.segmenter.framesLost()
	if !s.segmenter.needsKeyFrameRequest(s.now.Add(4 * keyFrameRequestInterval)) {
		t.Error("no key frame is requested after a loss")
	}
}

func TestReorder(t *testing.T) {
	t.Parallel()
	var r reorderBuffer
	var got []uint16
	gaps := 0
	push := func(numbers ...uint16) {
		for _, n := range numbers {
			r.push(&rtp.Packet{SequenceNumber: n}, func(p *rtp.Packet, gap bool) {
				got = append(got, p.SequenceNumber)
				if gap {
					gaps++
				}
			})
		}
	}
	push(65534, 0, 65535, 65535, 1, 3) // 0 follows 65535 but arrives before it, 65535 arrives twice, and 2 is missing
	if len(got) != 4 || got[3] != 1 || gaps != 0 {
		t.Fatalf("got %v, %d gaps", got, gaps)
	}
	for n := uint16(4); n < 4+maxReordered; n++ {
		push(n)
	}
	if gaps != 1 || got[4] != 3 || len(r.held) != 0 {
		t.Errorf("got %d packets, %d gaps, %d are held", len(got), gaps, len(r.held))
	}
	push(30000)
	if gaps != 2 || got[len(got)-1] != 30000 {
		t.Errorf("after a restart of the sender: %v", got[len(got)-1])
	}
}
