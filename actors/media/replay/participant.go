package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/rtcp"
	"github.com/pion/rtp"
	"github.com/pion/webrtc/v4"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
)

const (
	keyFrameCheckInterval = 200 * time.Millisecond
	maxPendingSegments    = 4 // if more segments wait for the disk, the recording fails with ErrSlow
)

// Reasons why a recording cannot start or has ended.
var (
	ErrNoTrack      = errors.New("the participant has no such track")
	ErrNoScreen     = errors.New("the track is not a screen share")
	ErrSlow         = errors.New("segments can't be written as fast as they come")
	ErrDisconnected = errors.New("the recorder lost its room")
)

// CodecError means that a track has a codec that can't be recorded. Its text is shown to users.
type CodecError struct{ Mime string }

func (e CodecError) Error() string {
	return "screen shares of codec " + e.Mime + " can't be recorded: share from Chrome, Edge or Safari, or from Firefox on Windows or macOS"
}

// Participant is a recording that this process makes as a hidden participant of the room.
type Participant struct {
	recording // provides s.Buffer and s.finish. To end the recording, s.finish cancels the context s.ending.
	source    Source
	room      *lksdk.Room

	subscribed   chan error          // carries the result of subscribing to the video track to Start, which waits for it
	receiving    atomic.Bool         // the video track has been subscribed to
	reconnecting atomic.Bool         // the connection to the media server is interrupted
	pending      chan pendingSegment // segments to be written; closed when the recorder has left the room

	mediaMu         sync.Mutex // guards the following fields
	segmenter       *segmenter
	depacketizer    fmp4.Depacketizer
	videoSSRC       webrtc.SSRC // an SSRC identifies a track in RTP and RTCP packets
	audioSSRC       webrtc.SSRC
	requestKeyFrame func() // set when video arrives, which is before Start returns
}

// Start begins a recording and returns when video arrives. It calls notify on another goroutine; notify must not block.
func Start(ctx context.Context, cfg Config, src Source, notify func(Event)) (*Participant, error) {
	if err := os.Mkdir(cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the directory of a recording: %w", err)
	}
	s := newParticipant(cfg, src, notify)
	if err := s.join(ctx, cfg); err != nil {
		if s.room != nil {
			s.room.Disconnect()
		}
		_ = s.Buffer.Remove()
		return nil, err
	}
	go s.writeSegments()
	go s.supervise()
	return s, nil
}

func newParticipant(cfg Config, src Source, notify func(Event)) *Participant {
	s := &Participant{
		recording: newRecording(newBuffer(cfg.Dir, cmp.Or(cfg.Window, DefaultWindow)), notify),
		source:    src, subscribed: make(chan error, 1), pending: make(chan pendingSegment, maxPendingSegments),
		depacketizer: fmp4.Depacketizer{MaxSize: maxFrameSize},
	}
	s.Buffer.hasOpus = src.Audio != ""
	s.segmenter = newSegmenter(cmp.Or(cfg.SegmentLength, DefaultSegment), s.queueSegment)
	return s
}

// Stop ends the recording. It returns when the last segment is written and the room is left. It never fails.
func (s *Participant) Stop() error {
	s.finish(nil /* not failed */)
	<-s.finished
	return nil
}

// Release is for a shutdown. Unlike an Egress, a Participant cannot outlive its process, so Release stops it and returns true.
func (s *Participant) Release() (ended bool) { return s.Stop() == nil }

// onTrackSubscribed starts to read a track. For the video track, it also wakes Start, which waits in awaitVideo.
func (s *Participant) onTrackSubscribed(track *webrtc.TrackRemote, pub *lksdk.RemoteTrackPublication, sharer *lksdk.RemoteParticipant) {
	switch pub.SID() { // the id of the track
	case s.source.Video:
		s.mediaMu.Lock()
		s.videoSSRC = track.SSRC()
		s.requestKeyFrame = func() { sharer.WritePLI(track.SSRC()) } // a "picture loss indication" asks for a key frame
		s.mediaMu.Unlock()
		s.receiving.Store(true)
		s.endAwaitVideo(nil /* no error */)
		go func() {
			s.readPackets(track, s.onVideoPacket)
			s.onShareEnded() // ends the recording
		}()
	case s.source.Audio:
		s.mediaMu.Lock()
		s.audioSSRC = track.SSRC()
		s.mediaMu.Unlock()
		go s.readPackets(track, func(p *rtp.Packet, _ bool) { // loss is ignored: each audio packet is decodable alone
			s.segmenter.audio.add(p.Timestamp, p.Payload, time.Now())
		})
	}
}

// readPackets passes the packets of a track to onPacket, in order, and returns when the track ends.
func (s *Participant) readPackets(track *webrtc.TrackRemote, onPacket func(p *rtp.Packet, afterGap bool)) {
	var reorderer reorderBuffer
	s.failOnPanic(func() {
		for {
			p, _, err := track.ReadRTP()
			if err != nil {
				return
			}
			s.withMedia(func() {
				if s.ending.Err() == nil { // once the recording is ending, packets are dropped, and supervise ends the last segment
					reorderer.push(p, onPacket)
				}
			})
		}
	})
}

// withMedia runs f while it holds mediaMu. If f panics, the recording fails.
func (s *Participant) withMedia(f func()) {
	s.mediaMu.Lock()
	defer s.mediaMu.Unlock()
	s.failOnPanic(f)
}

// onVideoPacket adds a packet of video. afterGap means that packets before it are missing.
func (s *Participant) onVideoPacket(p *rtp.Packet, afterGap bool) {
	if afterGap {
		s.depacketizer.PacketsLost()
	}
	s.addFrame(s.depacketizer.Push(p.Timestamp, p.Payload))
}

// addFrame passes the depacketizer's result on. f is nil if no frame is complete yet.
func (s *Participant) addFrame(f *fmp4.Frame, frameLost bool) {
	if frameLost {
		s.segmenter.framesLost()
	}
	if f != nil {
		s.segmenter.addFrame(f, time.Now())
	}
}

// onRTCP handles sender reports, which map a track's timestamps to the sender's wall clock. They align audio to video.
func (s *Participant) onRTCP(packet rtcp.Packet) {
	sr, ok := packet.(*rtcp.SenderReport)
	if !ok {
		return
	}
	s.withMedia(func() {
		switch webrtc.SSRC(sr.SSRC) {
		case s.videoSSRC:
			s.segmenter.videoClock.report(sr.RTPTime, ntpTime(sr.NTPTime))
		case s.audioSSRC:
			s.segmenter.audio.clock.report(sr.RTPTime, ntpTime(sr.NTPTime))
		}
	})
}

// pause ends the current segment, because no frames will arrive for some time.
func (s *Participant) pause() {
	s.withMedia(func() {
		s.addFrame(s.depacketizer.Flush())
		s.segmenter.pause(time.Now())
	})
}

// queueSegment passes a segment to writeSegments. The caller holds mediaMu, so it must not wait for the disk.
func (s *Participant) queueSegment(p pendingSegment) {
	select {
	case s.pending <- p:
	default:
		s.finish(ErrSlow)
	}
}

// supervise requests key frames. When the recording must end, it ends the last segment and leaves the room.
func (s *Participant) supervise() {
	tick := time.NewTicker(keyFrameCheckInterval)
	defer tick.Stop()
	for {
		select {
		case <-s.ending.Done():
			s.pause()
			s.room.Disconnect()
			close(s.pending)
			return
		case now := <-tick.C:
			s.mediaMu.Lock()
			isNeeded, request := s.segmenter.needsKeyFrameRequest(now), s.requestKeyFrame
			s.mediaMu.Unlock()
			if isNeeded {
				request()
			}
		}
	}
}

// writeSegments writes pending segments. It sends an Event for each one, and a last Event when the recording has ended.
func (s *Participant) writeSegments() {
	for p := range s.pending {
		s.failOnPanic(func() {
			if err := s.addSegment(&p); err != nil {
				s.finish(err)
			}
		})
	}
	s.sendEnd()
}
