//go:build linux

package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/livekit/protocol/livekit"
	protologger "github.com/livekit/protocol/logger"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/webrtc/v4"
	"github.com/pion/webrtc/v4/pkg/media"

	client "github.com/rookery-chat/rookery/cmd/load"
)

// The recorded screens have 1080p video at 30 frames per second and about 4 Mbit/s, and stereo sound. Nobody decodes
// the video, so only its headers are valid, and the rest is random data.
const (
	screenCount      = 4 // at the same time
	measuredTime     = 20 * time.Second
	warmUpTime       = 12 * time.Second // until the server has stored the first parts of the recordings
	frameTime        = time.Second / 30
	frameSize        = 15 << 10              // bytes
	keyFrameSize     = 90 << 10              // bytes
	keyFrameInterval = 60                    // frames
	packetTime       = 20 * time.Millisecond // of sound in an audio packet
	packetSize       = 240                   // bytes of an audio packet
)

// parameterSets are the H.264 headers that describe a video, as x264 writes them for 1920x1080 in the baseline profile.
var parameterSets = []byte{
	0, 0, 0, 1, 0x67, 0x42, 0xc0, 0x28, 0xd9, 0x00, 0x78, 0x02, 0x27, 0xe5, 0xc0, 0x44, 0, 0, 3, 0, 4, 0, 0, 3, 0, 0xf2,
	0x3c, 0x60, 0xc9, 0x20,
	0, 0, 0, 1, 0x68, 0xcb, 0x83, 0xcb, 0x20,
}

// recording measures how much processor time the server needs to record a screen. The processor time of
// the media server is not included.
func recording(ctx context.Context, s *setup) {
	progress("recording: %d screens", screenCount)
	lksdk.SetLogger(protologger.GetDiscardLogger())
	server := s.startServer(ctx, "--voice", "on")
	defer server.stop()
	ctx, cancel := context.WithCancel(ctx)
	var sending sync.WaitGroup
	defer sending.Wait()
	defer cancel()
	channel := s.insertVoiceChannel(ctx)
	var screens []screen
	for _, u := range s.users[:screenCount] {
		shared := shareScreen(ctx, &sending, client.API{Base: "http://" + server.addr}.WithToken(u.token), channel)
		defer shared.room.Disconnect()
		screens = append(screens, shared)
	}
	// The server need not become fully idle: what it uses without recordings is measured here and subtracted below.
	_ = server.waitUntilIdle(ctx)
	idle := server.cpuShare(ctx, measuredTime)
	for _, shared := range screens {
		shared.startRecording(ctx, channel)
	}
	check(pause(ctx, warmUpTime))
	busy := server.cpuShare(ctx, measuredTime)
	for _, shared := range screens {
		shared.checkRecorded(ctx)
	}
	const msPerCore = 1000 // milliseconds of processor time that a fully used core spends per second
	msPerScreen := msPerCore * ((busy - idle) / screenCount)
	s.results.add(result{
		name: "CPU of a recording, 1080p30 at 4 Mbit/s, ms per second", value: msPerScreen,
		base: msPerCore, baseName: "a core", goal: ratioAtMost(0.05),
		note: fmt.Sprintf("%d at the same time; the server %.1f %% of a core with them, %.1f %% before, "+
			"its media server apart", screenCount, 100*busy, 100*idle),
	})
}

// cpuShare returns how many processors the server has used on average over a duration.
func (s *server) cpuShare(ctx context.Context, length time.Duration) float64 {
	before := s.cpuUsage()
	began := time.Now()
	check(pause(ctx, length))
	cpuTime := s.cpuUsage().since(before).server // in seconds, without Postgres
	return cpuTime / time.Since(began).Seconds()
}

// screen is a screen that a client shares in a call.
type screen struct {
	api          client.API
	room         *lksdk.Room
	video, audio string // ids of the tracks
}

// shareScreen joins the call of a channel and shares a screen with sound. sending counts the goroutines that send.
func shareScreen(ctx context.Context, sending *sync.WaitGroup, api client.API, channel string) screen {
	shared := screen{api: api, room: joinCall(ctx, api, channel, lksdk.NewRoomCallback(), lksdk.WithAutoSubscribe(false))}
	publish := func(mimeType string, rate uint32, source livekit.TrackSource) (track *lksdk.LocalTrack, id string) {
		track = must(lksdk.NewLocalTrack(webrtc.RTPCodecCapability{MimeType: mimeType, ClockRate: rate}))
		options := &lksdk.TrackPublicationOptions{Source: source, VideoWidth: 1920, VideoHeight: 1080}
		return track, must(shared.room.LocalParticipant.PublishTrack(track, options)).SID()
	}
	const videoClockRate, audioClockRate = 90000, 48000 // ticks per second of the timestamps
	video, videoID := publish(webrtc.MimeTypeH264, videoClockRate, livekit.TrackSource_SCREEN_SHARE)
	audio, audioID := publish(webrtc.MimeTypeOpus, audioClockRate, livekit.TrackSource_SCREEN_SHARE_AUDIO)
	shared.video, shared.audio = videoID, audioID
	sending.Go(func() { sendSamples(ctx, video, frameTime, videoFrame) })
	sending.Go(func() { sendSamples(ctx, audio, packetTime, audioPacket) })
	return shared
}

// sendSamples writes a sample (a video frame or an audio packet) to a track at each interval, until ctx ends.
func sendSamples(ctx context.Context, to *lksdk.LocalTrack, interval time.Duration, sample func(n int) []byte) {
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for n := 0; ; n++ {
		_ = to.WriteSample(media.Sample{Data: sample(n), Duration: interval}, nil) // fails until somebody receives the track
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// videoFrame returns the n-th frame of the video.
func videoFrame(n int) []byte {
	const keyFrameHeader, otherFrameHeader = 0x65, 0x41 // the first byte of an H.264 unit, which has its type
	if n%keyFrameInterval == 0 {
		return slices.Concat(parameterSets, randomH264Unit(keyFrameHeader, keyFrameSize))
	}
	return randomH264Unit(otherFrameHeader, frameSize)
}

// randomH264Unit returns a unit (a packet of H.264) with size bytes of random data after its header.
// The bytes 0, 0, 1 mark the start of a unit, so no byte of the data is 0.
func randomH264Unit(header byte, size int) []byte {
	b := []byte{0, 0, 0, 1, header}
	for range size / 8 {
		v := rand.Uint64() | 0x0101010101010101 // eight random bytes, each with its lowest bit set
		b = append(b, byte(v), byte(v>>8), byte(v>>16), byte(v>>24), byte(v>>32), byte(v>>40), byte(v>>48), byte(v>>56))
	}
	return b
}

// audioPacket returns an Opus packet with random data: 20 ms of stereo sound.
func audioPacket(int) []byte {
	b := make([]byte, packetSize)
	for i := range b {
		b[i] = byte(rand.Uint32())
	}
	b[0] = 0xfc // header: CELT, 20 ms, stereo
	return b
}

// startRecording starts to record the screen.
func (sc *screen) startRecording(ctx context.Context, channel string) {
	check(sc.api.Call(ctx, "POST", "/api/livekit/replay/start", map[string]string{
		"channelId": channel, "roomName": channel, "videoTrackId": sc.video, "audioTrackId": sc.audio,
	}, nil))
}

// checkRecorded fails unless the recording contains at least half of the measured time.
func (sc *screen) checkRecorded(ctx context.Context) {
	var info struct {
		Seconds float64 `json:"totalDurationSeconds"`
	}
	check(sc.api.Call(ctx, "GET", "/api/livekit/replay/session-info", nil, &info))
	if info.Seconds < (measuredTime / 2).Seconds() {
		fail("only %.1f s of a screen were recorded", info.Seconds)
	}
}
