//go:build linux

package main

import (
	"context"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/webrtc/v4"
	"github.com/pion/webrtc/v4/pkg/media"

	client "github.com/rookery-chat/rookery/cmd/load"
)

const (
	voicePacketSize = 120 // bytes per packetTime: the 48 kbit/s at which the web client publishes a microphone
	joinTimeout     = time.Minute
	deliveryTimeout = 2 * time.Second // after the last packet was sent
)

// The last byte of a packet says whether its receivers count it.
const (
	warmUpPacket byte = iota
	measuredPacket
)

// voiceCall is a call whose participants run in this process. The first ones to join are the speakers.
type voiceCall struct {
	channel     string
	rooms       []*lksdk.Room
	microphones []*lksdk.LocalTrack
	heard       atomic.Int64 // subscriptions whose first packet has arrived
	delivered   atomic.Int64 // measured packets
}

// joinCall joins the call of a channel as a client does: with a token from the server, which also forwards the signaling.
func joinCall(ctx context.Context, api client.API, channel string, callback *lksdk.RoomCallback, options ...lksdk.ConnectOption) *lksdk.Room {
	var token struct{ Token, URL string }
	// The server requires the field "identity", but does not use its value.
	check(api.Call(ctx, "POST", "/api/livekit/token", map[string]string{"roomId": channel, "identity": "ignored"}, &token))
	return must(lksdk.ConnectToRoomWithToken(token.URL, token.Token, callback, append(options, lksdk.WithConnectTimeout(joinTimeout))...))
}

func (c *voiceCall) join(ctx context.Context, api client.API) {
	callback := lksdk.NewRoomCallback()
	callback.OnTrackSubscribed = func(track *webrtc.TrackRemote, _ *lksdk.RemoteTrackPublication, _ *lksdk.RemoteParticipant) {
		go c.listen(track)
	}
	room := joinCall(ctx, api, c.channel, callback)
	c.rooms = append(c.rooms, room)
	if len(c.microphones) < speakers {
		track := must(lksdk.NewLocalTrack(webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeOpus, ClockRate: 48000}))
		must(room.LocalParticipant.PublishTrack(track, &lksdk.TrackPublicationOptions{Source: livekit.TrackSource_MICROPHONE}))
		c.microphones = append(c.microphones, track)
	}
}

func (c *voiceCall) leave() {
	together(len(c.rooms), func(i int) { c.rooms[i].Disconnect() })
}

func (c *voiceCall) listen(track *webrtc.TrackRemote) {
	c.heard.Add(1)
	packet := make([]byte, 1500)
	for {
		n, _, err := track.Read(packet)
		if err != nil {
			return
		}
		if n > voicePacketSize && packet[n-1] == measuredPacket {
			c.delivered.Add(1)
		}
	}
}

// speak sends from all microphones without a pause, and returns the number of packets.
func (c *voiceCall) speak(ctx context.Context, length time.Duration, kind byte) int64 {
	packet := audioPacket(0)[:voicePacketSize]
	packet[voicePacketSize-1] = kind
	// Speakers take even turns, because real ones are not in step either.
	packets, began := int64(length/packetTime)*speakers, time.Now()
	for n := range packets {
		level := uint8(20 + rand.IntN(15)) // -dBov of speech, so that the media server announces who is speaking
		sample := media.Sample{Data: packet, Duration: packetTime}
		check(c.microphones[n%speakers].WriteSample(sample, &lksdk.SampleWriteOptions{AudioLevel: &level}))
		check(pause(ctx, time.Until(began.Add(time.Duration(n+1)*packetTime/speakers))))
	}
	return packets
}

func (c *voiceCall) speakUntilAllHear(ctx context.Context) {
	want, deadline := int64(speakers*(len(c.rooms)-1)), time.Now().Add(joinTimeout)
	for c.heard.Load() < want {
		if time.Now().After(deadline) {
			fail("only %d of %d subscriptions receive audio", c.heard.Load(), want)
		}
		c.speak(ctx, packetTime, warmUpPacket)
	}
}

// awaitDelivery waits for packets that are still on their way, and returns how many have arrived in all.
func (c *voiceCall) awaitDelivery(ctx context.Context, due int64) int64 {
	for deadline := time.Now().Add(deliveryTimeout); c.delivered.Load() < due && time.Now().Before(deadline); {
		check(pause(ctx, packetTime))
	}
	return c.delivered.Load()
}

// serverTraffic returns the bytes of encrypted RTP and RTCP that the media server has received and sent so far.
func (c *voiceCall) serverTraffic() (in, out uint64) {
	for _, room := range c.rooms {
		me := room.LocalParticipant
		for _, connection := range []*webrtc.PeerConnection{me.GetPublisherPeerConnection(), me.GetSubscriberPeerConnection()} {
			if connection == nil {
				fail("a participant has lost its connection")
			}
			stats := connection.SCTP().Transport().ICETransport().Stats()
			in, out = in+stats.BytesSent, out+stats.BytesReceived
		}
	}
	return in, out
}
