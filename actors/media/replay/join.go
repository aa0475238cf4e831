package replay

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/livekit/protocol/auth"
	"github.com/livekit/protocol/livekit"
	"github.com/livekit/protocol/logger"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/webrtc/v4"
)

const (
	joinTimeout       = 15 * time.Second // for joining the room and receiving the first video
	publishTimeout    = 3 * time.Second  // for a track to appear that the participant is just publishing
	trackPollInterval = 50 * time.Millisecond
	tokenLifetime     = 6 * time.Hour // longer than any recording
)

// errUnpublished means that the screen share has disappeared before video arrived.
var errUnpublished = errors.New("the track was unpublished")

// join joins the room as a hidden participant and returns when video arrives.
func (s *Participant) join(ctx context.Context, cfg Config) error {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	identity := "EG_" + rand.Text() // the same prefix as the hidden participants of LiveKit Egress
	token, err := auth.NewAccessToken(cfg.Key, cfg.Secret).SetIdentity(identity).SetKind(livekit.ParticipantInfo_EGRESS).
		SetVideoGrant(recorderGrant(s.source.Room)).SetValidFor(tokenLifetime).ToJWT()
	if err != nil {
		return fmt.Errorf("sign the token of a recorder: %w", err)
	}
	s.room = lksdk.NewRoom(s.callbacks())
	timeout := lksdk.WithConnectTimeout(joinTimeout) // the default of 5 seconds is too short for a busy server
	err = s.room.JoinWithContextAndToken(ctx, cfg.URL, token, timeout,
		lksdk.WithAutoSubscribe(false), lksdk.WithLogger(logger.GetDiscardLogger()))
	if err != nil {
		return fmt.Errorf("join the room as a recorder: %w", err)
	}
	return s.awaitVideo(ctx, func(track *lksdk.RemoteTrackPublication) error { return track.SetSubscribed(true) })
}

func recorderGrant(room string) *auth.VideoGrant {
	g := &auth.VideoGrant{Room: room, RoomJoin: true, Hidden: true, Recorder: true}
	g.SetCanPublish(false)
	g.SetCanPublishData(false)
	g.SetCanSubscribe(true)
	return g
}

// awaitVideo calls subscribe for each track of the screen share and waits for video. Tests pass their own subscribe.
//
// LiveKit may report a track that was just published as unpublished and then as published again, because the older of
// two lists of tracks may arrive last. So if the track disappears before video arrives, awaitVideo waits for it again.
func (s *Participant) awaitVideo(ctx context.Context, subscribe func(*lksdk.RemoteTrackPublication) error) error {
	for {
		tracks, err := s.awaitTracks(ctx)
		if err != nil {
			return err
		}
		for _, track := range tracks {
			track.OnRTCP(s.onRTCP)
			if err := subscribe(track); err != nil {
				return fmt.Errorf("subscribe to a screen share: %w", err)
			}
		}
		select {
		case err := <-s.subscribed: // sent by endAwaitVideo; nil: video has arrived
			if !errors.Is(err, errUnpublished) {
				return err
			}
		case <-s.ending.Done(): // the recording was stopped or has failed
			return context.Cause(s.ending)
		case <-ctx.Done():
			return fmt.Errorf("no media of the screen share: %w", ctx.Err())
		}
	}
}

// awaitTracks waits until the tracks of the screen share are published. s.source has their ids.
func (s *Participant) awaitTracks(ctx context.Context) ([]*lksdk.RemoteTrackPublication, error) {
	video, err := s.awaitTrack(ctx, s.source.Video, livekit.TrackSource_SCREEN_SHARE, webrtc.MimeTypeH264)
	if err != nil || s.source.Audio == "" {
		return []*lksdk.RemoteTrackPublication{video}, err
	}
	const red = "audio/red" // Opus with redundancy, which browsers may use for mono sound; LiveKit converts it to Opus
	audio, err := s.awaitTrack(ctx, s.source.Audio, livekit.TrackSource_SCREEN_SHARE_AUDIO, webrtc.MimeTypeOpus, red)
	return []*lksdk.RemoteTrackPublication{video, audio}, err
}

// awaitTrack waits until the participant has published the track id. The track must have the given kind and one of the codecs.
func (s *Participant) awaitTrack(
	ctx context.Context, id string, kind livekit.TrackSource, codecs ...string,
) (*lksdk.RemoteTrackPublication, error) {
	ctx, cancel := context.WithTimeout(ctx, publishTimeout)
	defer cancel()
	for {
		track := s.publishedTrack(id)
		switch {
		case track == nil: // not published yet
		case track.Source() != kind:
			return nil, ErrNoScreen
		case !slices.ContainsFunc(codecs, func(mime string) bool { return strings.EqualFold(mime, track.MimeType()) }):
			return nil, CodecError{track.MimeType()}
		default:
			return track, nil
		}
		select {
		case <-time.After(trackPollInterval):
		case <-ctx.Done():
			return nil, ErrNoTrack
		}
	}
}

func (s *Participant) publishedTrack(id string) *lksdk.RemoteTrackPublication {
	participant := s.room.GetParticipantByIdentity(s.source.Identity)
	if participant == nil {
		return nil
	}
	for _, track := range participant.TrackPublications() {
		if remote, ok := track.(*lksdk.RemoteTrackPublication); ok && track.SID() == id {
			return remote
		}
	}
	return nil
}

func (s *Participant) callbacks() *lksdk.RoomCallback {
	cb := lksdk.NewRoomCallback()
	cb.OnTrackSubscribed = s.onTrackSubscribed
	cb.OnTrackSubscriptionFailed = func(id string, _ *lksdk.RemoteParticipant) {
		if id == s.source.Video {
			s.endAwaitVideo(fmt.Errorf("the screen share can't be subscribed: %w", ErrNoTrack))
		}
	}
	cb.OnTrackUnpublished = func(track *lksdk.RemoteTrackPublication, _ *lksdk.RemoteParticipant) {
		if track.SID() == s.source.Video {
			s.onShareEnded()
		}
	}
	cb.OnParticipantDisconnected = func(p *lksdk.RemoteParticipant) {
		if p.Identity() == s.source.Identity {
			s.onShareEnded()
		}
	}
	cb.OnTrackMuted = func(track lksdk.TrackPublication, _ lksdk.Participant) {
		if track.SID() == s.source.Video {
			s.pause()
		}
	}
	cb.OnReconnecting = func() { s.reconnecting.Store(true) }
	cb.OnSignalReconnecting = cb.OnReconnecting // a resume comes first, and its failure ends the tracks
	cb.OnReconnected = func() { s.reconnecting.Store(false) }
	cb.OnDisconnectedWithReason = func(reason lksdk.DisconnectionReason) {
		s.finish(fmt.Errorf("%w: %s", ErrDisconnected, reason))
	}
	return cb
}

// onShareEnded runs when the screen share disappears. If no video has arrived yet, awaitVideo waits for the tracks again.
// Otherwise the recording ends. The recording counts as failed if the recorder has lost its connection.
func (s *Participant) onShareEnded() {
	switch {
	case !s.receiving.Load(): // no video yet
		s.endAwaitVideo(errUnpublished)
	case s.reconnecting.Load():
		s.finish(ErrDisconnected)
	default:
		s.finish(nil /* not failed */)
	}
}

// endAwaitVideo wakes awaitVideo, which returns err. If err is errUnpublished, awaitVideo waits for the tracks again instead.
func (s *Participant) endAwaitVideo(err error) {
	select {
	case s.subscribed <- err:
	default: // there is a result already
	}
}
