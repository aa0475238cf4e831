package replay

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
)

// joinRoom gives a Participant a room with these participants.
func joinRoom(t *testing.T, s *Participant, others ...*livekit.ParticipantInfo) {
	s.room = lksdk.NewRoom(s.callbacks())
	t.Cleanup(s.room.Disconnect)
	recorder := &livekit.ParticipantInfo{Sid: "PA_2", Identity: "recorder"}
	s.room.OnRoomJoined(&livekit.Room{Sid: "RM_1"}, recorder, others, &livekit.ServerInfo{}, nil)
}

// TestTrackIsPublishedAgain: before video arrives, LiveKit reports the tracks of a participant out of order. The
// recorder subscribes to the track again. A share that does not come back is an error.
func TestTrackIsPublishedAgain(t *testing.T) {
	t.Parallel()
	sharer := func(version uint32, tracks ...*livekit.TrackInfo) []*livekit.ParticipantInfo {
		return []*livekit.ParticipantInfo{{Sid: "PA_1", Identity: "ada", Version: version, Tracks: tracks}}
	}
	screen := &livekit.TrackInfo{Sid: "TR_1", Type: livekit.TrackType_VIDEO, Source: livekit.TrackSource_SCREEN_SHARE, MimeType: "video/H264"}
	for name, row := range map[string]struct {
		updates [][]*livekit.ParticipantInfo // after the first subscription
		want    error
	}{
		"unpublished and published": {[][]*livekit.ParticipantInfo{sharer(5), sharer(6, screen)}, nil},
		"unpublished":               {[][]*livekit.ParticipantInfo{sharer(5)}, ErrNoTrack},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newParticipant(Config{}, Source{Room: "room", Identity: "ada", Video: "TR_1"}, func(Event) {})
			joinRoom(t, s, sharer(5, screen)...)
			subscriptions := 0
			err := s.awaitVideo(t.Context(), func(*lksdk.RemoteTrackPublication) error {
				if subscriptions++; subscriptions > 1 {
					s.endAwaitVideo(nil) // video arrives
					return nil
				}
				for _, update := range row.updates {
					s.room.OnParticipantUpdate(update)
				}
				return nil
			})
			if !errors.Is(err, row.want) {
				t.Errorf("%s: %v after %d subscriptions, want %v", name, err, subscriptions, row.want)
			}
		})
	}
}

// TestSoundWithRedundancy: sound that LiveKit converts to Opus for the recorder is no reason to refuse a screen share.
func TestSoundWithRedundancy(t *testing.T) {
	t.Parallel()
	sharer := &livekit.ParticipantInfo{Sid: "PA_1", Identity: "ada", Tracks: []*livekit.TrackInfo{
		{Sid: "TR_1", Type: livekit.TrackType_VIDEO, Source: livekit.TrackSource_SCREEN_SHARE, MimeType: "video/H264"},
		{Sid: "TR_2", Type: livekit.TrackType_AUDIO, Source: livekit.TrackSource_SCREEN_SHARE_AUDIO, MimeType: "audio/red"},
	}}
	s := newParticipant(Config{}, Source{Room: "room", Identity: "ada", Video: "TR_1", Audio: "TR_2"}, func(Event) {})
	joinRoom(t, s, sharer)
	if tracks, err := s.awaitTracks(t.Context()); err != nil || len(tracks) != 2 {
		t.Errorf("%d tracks, %v", len(tracks), err)
	}
}

// TestLostConnectionIsAFailure: when the recorder has to join again, the recording fails. When the
// participant leaves, it just ends.
func TestLostConnectionIsAFailure(t *testing.T) {
	t.Parallel()
	sharer := &livekit.ParticipantInfo{Sid: "PA_1", Identity: "ada"}
	leave := func(room *lksdk.Room) {
		room.OnParticipantUpdate([]*livekit.ParticipantInfo{{Sid: "PA_1", Identity: "ada", State: livekit.ParticipantInfo_DISCONNECTED}})
	}
	for name, row := range map[string]struct {
		event func(room *lksdk.Room)
		want  error
	}{
		"the connection is lost": {func(room *lksdk.Room) { room.OnRestarting() }, ErrDisconnected},
		"the resume fails":       {func(room *lksdk.Room) { room.OnResuming(); leave(room) }, ErrDisconnected},
		"the participant leaves": {leave, context.Canceled},
	} {
		s := newParticipant(Config{}, Source{Room: "room", Identity: "ada", Video: "TR_1"}, func(Event) {})
		joinRoom(t, s, sharer)
		s.receiving.Store(true)
		row.event(s.room)
		<-s.ending.Done()
		if err := context.Cause(s.ending); !errors.Is(err, row.want) {
			t.Errorf("%s: %v, want %v", name, err, row.want)
		}
	}
}
