package browsertest

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/webrtc/v4"
	"github.com/pion/webrtc/v4/pkg/media"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// participant is a member who is in a call with LiveKit's Go client, and receives nothing.
type participant struct{ *lksdk.Room }

// joinAsMember joins a voice channel as the nth user of members.sql.
func joinAsMember(t *testing.T, server *webtest.Server, channel string, n int) participant {
	t.Helper()
	body := strings.NewReader(`{"identity":"me","roomId":"` + channel + `"}`)
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL+"/api/livekit/token", body)
	if err != nil {
		t.Fatal(err)
	}
	request.Header = http.Header{"Authorization": {"Bearer " + memberToken(t, server, n)}, "Content-Type": {"application/json"}}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	var access struct{ Token, URL string }
	if err := json.NewDecoder(response.Body).Decode(&access); err != nil || access.Token == "" {
		t.Fatalf("no token for the call: %s, %v", response.Status, err)
	}
	room, err := lksdk.ConnectToRoomWithToken(access.URL, access.Token, lksdk.NewRoomCallback(),
		lksdk.WithAutoSubscribe(false), lksdk.WithDisableRegionDiscovery(), lksdk.WithConnectTimeout(time.Minute))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(room.Disconnect)
	return participant{room}
}

// keyFrame returns a small image in H.264, without the encoder's notes (SEI).
func keyFrame(t *testing.T) []byte {
	t.Helper()
	mediatest.RequireFFmpeg(t)
	return mediatest.Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=320x180", "-frames:v", "1",
		"-c:v", "libx264", "-profile:v", "baseline", "-crf", "32", "-bsf:v", "filter_units=remove_types=6", "-f", "h264", "-")
}

func (p participant) sendVideo(t *testing.T, source livekit.TrackSource, frame []byte) {
	t.Helper()
	codec := webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeH264, ClockRate: 90000}
	p.publish(t, source, codec, media.Sample{Data: frame, Duration: time.Second / 5})
}

// speak sends silence that is labeled as loud. The media server detects speakers by that label.
func (p participant) speak(t *testing.T) {
	t.Helper()
	codec := webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeOpus, ClockRate: 48000}
	silence := media.Sample{Data: []byte{0xf8, 0xff, 0xfe}, Duration: 20 * time.Millisecond}
	p.publish(t, livekit.TrackSource_MICROPHONE, codec, silence)
}

// publish repeats a sample until the test ends.
func (p participant) publish(t *testing.T, source livekit.TrackSource, codec webrtc.RTPCodecCapability, sample media.Sample) {
	t.Helper()
	track, err := lksdk.NewLocalTrack(codec)
	if err == nil {
		_, err = p.LocalParticipant.PublishTrack(track, &lksdk.TrackPublicationOptions{Source: source, VideoWidth: 320, VideoHeight: 180})
	}
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		for ticks := time.Tick(sample.Duration); t.Context().Err() == nil; <-ticks {
			// The level alternates, because the media server reports only changes, and only to those who have subscribed.
			level := uint8(5 + 15*(time.Now().Unix()%2))
			_ = track.WriteSample(sample, &lksdk.SampleWriteOptions{AudioLevel: &level}) // fails once the participant has left
		}
	}()
}
