package botvoice

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/livekit/protocol/livekit"
	"github.com/livekit/protocol/logger"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/rtp"
	"github.com/pion/webrtc/v4"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	connectTimeout = 15 * time.Second
	retryWindow    = 30 * time.Second // long enough for a call to move away from a failed node
	retryDelay     = time.Second
	checkInterval  = 250 * time.Millisecond
)

// Without this, the SDK's WebRTC stack writes every change of state to standard error.
func init() { lksdk.SetLogger(logger.GetDiscardLogger()) }

// publisher is the bot's participant on the media server. One goroutine at a time may use it.
type publisher struct {
	calls Calls
	token claims

	room         *lksdk.Room
	disconnected <-chan struct{}
	track        *lksdk.LocalTrack // nil while the bot may not speak
	timeline     timeline
}

// join connects to the call. It returns errRemoved if the bot may not be in it.
func (p *publisher) join(ctx context.Context) error {
	for deadline := time.Now().Add(retryWindow); ; {
		err := p.connect(ctx)
		if protocol.HasCode(err, protocol.CodeForbidden) {
			return errRemoved
		} else if err == nil || time.Now().After(deadline) {
			return err
		}
		select {
		case <-time.After(retryDelay):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (p *publisher) connect(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	url, token, err := p.calls.ConnectBot(ctx, p.token.Bot, p.token.Channel, p.token.Ticket)
	if err != nil {
		return err
	}
	connection, onDisconnected := context.WithCancel(context.Background())
	// The SDK would reconnect to the same address, but a media server gets another when it restarts, and calls move.
	p.room = lksdk.NewRoom(&lksdk.RoomCallback{
		OnDisconnected: onDisconnected, OnReconnecting: onDisconnected, OnSignalReconnecting: onDisconnected,
	})
	p.disconnected, p.track = connection.Done(), nil
	err = p.room.JoinWithContextAndToken(ctx, url, token, lksdk.WithConnectTimeout(connectTimeout), lksdk.WithAutoSubscribe(false))
	if err == nil {
		err = p.followPermission()
	}
	if err != nil {
		p.room.Disconnect()
		return fmt.Errorf("connect to the media server: %w", err)
	}
	p.calls.Reconcile(p.token.Channel)
	return nil
}

// run publishes frames after join, until ctx ends or the bot has lost the call.
func (p *publisher) run(ctx context.Context, frames <-chan frame) (err error) {
	defer panics.Recover(&err)
	defer p.calls.Reconcile(p.token.Channel)
	for err == nil {
		p.forward(ctx, frames)
		switch reason := p.room.DisconnectReason(); {
		case ctx.Err() != nil:
			return ctx.Err()
		case reason == livekit.DisconnectReason_PARTICIPANT_REMOVED, reason == livekit.DisconnectReason_DUPLICATE_IDENTITY:
			return errRemoved
		}
		err = p.join(ctx)
		for range len(frames) { // they are too old by now
			<-frames
		}
	}
	return err
}

// forward uses one connection to the media server until it fails or ctx ends, and closes it.
func (p *publisher) forward(ctx context.Context, frames <-chan frame) {
	defer p.room.Disconnect()
	for check := time.Tick(checkInterval); ; {
		select {
		case f := <-frames:
			p.write(p.timeline.audio(f, time.Now()))
		case <-check:
			if p.followPermission() != nil {
				return
			}
			if now := time.Now(); p.timeline.isPaused(now) { // listeners can subscribe to a track only once it has packets
				p.write(p.timeline.silence(now))
			}
		case <-p.disconnected:
			return
		case <-ctx.Done():
			return
		}
	}
}

func (p *publisher) write(packet *rtp.Packet) {
	if p.track != nil {
		_ = p.track.WriteRTP(packet, &lksdk.SampleWriteOptions{AudioLevel: new(audioLevel(packet))}) // the SDK reports a lost connection
	}
}

// audioLevel returns a made-up level in -dBov, because the real one would need a decoder. It alternates, because the media
// server reports a speaker only when the level changes, and whoever joins later would never see the bot speak.
func audioLevel(packet *rtp.Packet) uint8 {
	const loud, quiet, silent = 14, 30, 127
	switch {
	case len(packet.Payload) <= len(silentFrame):
		return silent
	case packet.Timestamp/(2*sampleRate)%2 == 0:
		return loud
	}
	return quiet
}

// followPermission keeps a track published exactly while the bot may speak. The SDK doesn't report when that changes.
func (p *publisher) followPermission() (err error) {
	const microphone = livekit.TrackSource_MICROPHONE
	bot := p.room.LocalParticipant
	maySpeak, published := slices.Contains(bot.Permissions().GetCanPublishSources(), microphone), bot.GetTrackPublication(microphone)
	switch {
	case !maySpeak:
		if p.track = nil; published != nil {
			_ = bot.UnpublishTrack(published.SID()) // the media server may just have done it
		}
	case published == nil:
		p.track, err = lksdk.NewLocalTrack(webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeOpus, ClockRate: sampleRate, Channels: 2})
		if err == nil {
			_, err = bot.PublishTrack(p.track, &lksdk.TrackPublicationOptions{Source: microphone, Stereo: true})
		}
	}
	return err
}
