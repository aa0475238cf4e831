package servertest

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/webrtc/v4"
	"github.com/pion/webrtc/v4/pkg/media"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
)

// voiceUser is a user who can enter calls.
type voiceUser struct {
	id  string
	api load.API
}

// enterCall enters a call as clients do: path returns a token, and the server names the address of the media
// server.
func (u voiceUser) enterCall(t *testing.T, path, room string) (*lksdk.Room, protocol.VoiceToken) {
	t.Helper()
	token := u.token(t, path, room)
	return u.connect(t, token.Token), token
}

func (u voiceUser) token(t *testing.T, path, room string) (token protocol.VoiceToken) {
	t.Helper()
	if err := u.api.Call(within(t), "POST", path, map[string]any{"roomId": room, "identity": "ignored by the server", "name": "x"}, &token); err != nil {
		t.Fatal(err)
	}
	return token
}

// connect enters a call with a token.
func (u voiceUser) connect(t *testing.T, token string) *lksdk.Room {
	t.Helper()
	return u.connectWithCallbacks(t, token, lksdk.NewRoomCallback())
}

func (u voiceUser) connectWithCallbacks(t *testing.T, token string, callbacks *lksdk.RoomCallback) *lksdk.Room {
	t.Helper()
	var info protocol.VoiceInfo
	if err := u.api.Call(within(t), "GET", "/api/livekit/connection-info", nil, &info); err != nil {
		t.Fatal(err)
	}
	room, err := lksdk.ConnectToRoomWithToken(info.URL, token, callbacks, longConnectTimeout)
	if err != nil {
		t.Fatalf("enter a call at %s: %v", info.URL, err)
	}
	t.Cleanup(room.Disconnect)
	return room
}

// participants fetches the list of users in the call of a channel.
func (u voiceUser) participants(t *testing.T, channel string) []protocol.VoiceUser {
	t.Helper()
	var list protocol.ChannelVoiceUsers
	if err := u.api.Call(within(t), "GET", "/api/channels/"+channel+"/voice-presence", nil, &list); err != nil {
		t.Fatal(err)
	}
	if list.Count != len(list.Users) {
		t.Errorf("the count is %d, but the list has %d users", list.Count, len(list.Users))
	}
	return list.Users
}

// groupParticipants fetches the list of users in the call of a direct message group.
func (u voiceUser) groupParticipants(t *testing.T, group string) []protocol.VoiceUser {
	t.Helper()
	var list protocol.GroupVoiceUsers
	if err := u.api.Call(within(t), "GET", "/api/dm-groups/"+group+"/voice-presence", nil, &list); err != nil {
		t.Fatal(err)
	}
	if list.Count != len(list.Users) {
		t.Errorf("the count is %d, but the list has %d users", list.Count, len(list.Users))
	}
	return list.Users
}

// checkParticipants checks who is in the call of a channel.
func (u voiceUser) checkParticipants(t *testing.T, channel string, want ...voiceUser) {
	t.Helper()
	checkVoiceUsers(t, u.participants(t, channel), want...)
}

// checkVoiceUsers compares a list of participants. The first user must be the one who entered first.
func checkVoiceUsers(t *testing.T, users []protocol.VoiceUser, want ...voiceUser) {
	t.Helper()
	var got, ids []string
	for _, u := range users {
		got = append(got, u.ID.String())
	}
	for _, u := range want {
		ids = append(ids, u.id)
	}
	if len(got) > 1 && len(ids) > 1 {
		slices.Sort(got[1:])
		slices.Sort(ids[1:])
	}
	if !slices.Equal(got, ids) {
		t.Errorf("the users %v are in the call, want %v", got, ids)
	}
}

// participantEnv makes the test binary a participant of a call. Its value is an address and a token.
const participantEnv = "ROOKERY_TEST_PARTICIPANT"

// longConnectTimeout replaces the default of 5 s, which is too short for a busy machine.
var longConnectTimeout = lksdk.WithConnectTimeout(time.Minute)

// runParticipant enters a call, prints a line, and stays until the process is killed.
func runParticipant(where string) {
	url, token, _ := strings.Cut(where, " ")
	if _, err := lksdk.ConnectToRoomWithToken(url, token, lksdk.NewRoomCallback(), longConnectTimeout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println("in")
	select {}
}

// joinInProcess enters a call from a separate process, which a test can kill.
func (u voiceUser) joinInProcess(t *testing.T, room string) *os.Process {
	t.Helper()
	token := u.token(t, "/api/livekit/token", room)
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), participantEnv+"="+token.URL+" "+token.Token)
	cmd.SysProcAttr = endWithTests(syscall.SIGKILL)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	if line, err := bufio.NewReader(out).ReadString('\n'); line != "in\n" {
		t.Fatalf("the process did not enter the call: %q, %v", line, err)
	}
	return cmd.Process
}

// opusSilence is an Opus packet that decodes to 20 ms of silence.
var opusSilence = []byte{0xf8, 0xff, 0xfe}

// publishMicrophone publishes silence as the sound of the user's microphone.
func publishMicrophone(t *testing.T, r *lksdk.Room) (*lksdk.LocalTrackPublication, error) {
	t.Helper()
	return publishAudio(t, r, livekit.TrackSource_MICROPHONE)
}

func publishAudio(t *testing.T, r *lksdk.Room, source livekit.TrackSource) (*lksdk.LocalTrackPublication, error) {
	t.Helper()
	opus := webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeOpus, ClockRate: 48000, Channels: 2}
	return publishRepeated(t, r, source, opus, opusSilence)
}

// publishVideo publishes what a media server takes for key frames of H.264: parameters for 640x360, and the start of a picture.
func publishVideo(t *testing.T, r *lksdk.Room, source livekit.TrackSource) (*lksdk.LocalTrackPublication, error) {
	t.Helper()
	const keyFrame = "\x00\x00\x01\x67\x42\xc0\x1e\xd9\x00\xa0\x2f\xf9\x50" + "\x00\x00\x01\x68\xcb\x83\xcb\x20" +
		"\x00\x00\x01\x65\x88\x84"
	return publishRepeated(t, r, source, webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeH264, ClockRate: 90000}, []byte(keyFrame))
}

// publishRepeated publishes a track that repeats one sample until the test ends.
func publishRepeated(
	t *testing.T, r *lksdk.Room, source livekit.TrackSource, codec webrtc.RTPCodecCapability, sample []byte,
) (*lksdk.LocalTrackPublication, error) {
	t.Helper()
	track, err := lksdk.NewLocalTrack(codec)
	if err != nil {
		t.Fatal(err)
	}
	pub, err := r.LocalParticipant.PublishTrack(track, &lksdk.TrackPublicationOptions{Name: "voice", Source: source})
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	t.Cleanup(cancel)
	go func() {
		const frame = 20 * time.Millisecond
		ticker := time.NewTicker(frame)
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				_ = track.WriteSample(media.Sample{Data: sample, Duration: frame}, nil) // fails after the user has left
			case <-ctx.Done():
				return
			}
		}
	}()
	return pub, nil
}

// audioCallbacks returns callbacks for a participant, and two channels that they fill: received gets the id of
// each track whose first sound arrives, ended the id of each track that ends.
func audioCallbacks() (cb *lksdk.RoomCallback, received, ended chan string) {
	cb, received, ended = lksdk.NewRoomCallback(), make(chan string, 16), make(chan string, 16)
	cb.OnTrackSubscribed = func(track *webrtc.TrackRemote, pub *lksdk.RemoteTrackPublication, _ *lksdk.RemoteParticipant) {
		if _, _, err := track.ReadRTP(); err == nil {
			received <- pub.SID()
		}
	}
	cb.OnTrackUnpublished = func(pub *lksdk.RemoteTrackPublication, _ *lksdk.RemoteParticipant) { ended <- pub.SID() }
	return cb, received, ended
}

// awaitTrack waits until a channel of audioCallbacks returns the id of a track.
func awaitTrack(t *testing.T, what string, tracks <-chan string, want *lksdk.LocalTrackPublication) {
	t.Helper()
	if sid := awaitValue(t, what, tracks); sid != want.SID() {
		t.Errorf("%s: got track %s, want %s", what, sid, want.SID())
	}
}

// awaitValue receives from a channel, and fails the test if nothing arrives.
func awaitValue[T any](t *testing.T, what string, c <-chan T) (v T) {
	t.Helper()
	select {
	case v = <-c:
	case <-time.After(testTimeout):
		t.Fatalf("timeout: %s", what)
	}
	return v
}

// disconnected returns a condition for await: the media server has ended the connection.
func disconnected(r *lksdk.Room) func() bool {
	return func() bool { return r.ConnectionState() == lksdk.ConnectionStateDisconnected }
}

// microphoneBlocked reports whether the media server refuses a participant's microphone.
func microphoneBlocked(r *lksdk.Room) bool {
	permissions := r.LocalParticipant.Permissions()
	if permissions == nil || len(permissions.CanPublishSources) == 0 {
		return permissions != nil && !permissions.CanPublish
	}
	for _, s := range permissions.CanPublishSources {
		if s.String() == "MICROPHONE" {
			return false
		}
	}
	return true
}
