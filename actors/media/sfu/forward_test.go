package sfu_test

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"google.golang.org/protobuf/encoding/protojson"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func signFor(t *testing.T, s *sfu.Server, identity string) string {
	t.Helper()
	token, err := s.Sign(sfu.Token{Identity: identity, Room: "room", Expires: time.Now().Add(time.Hour)})
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// startForwarder returns the URL of a forwarder to the child of s.
func startForwarder(t *testing.T, s *sfu.Server) string {
	forwarder := httptest.NewServer(s.Forwarder(func(ctx context.Context, _ *sfu.Token) (string, error) { return s.AwaitReady(ctx) }))
	t.Cleanup(forwarder.Close)
	return "ws" + strings.TrimPrefix(forwarder.URL, "http")
}

func TestForwardedRequests(t *testing.T) {
	t.Parallel()
	s := start(t, config(t))
	token := signFor(t, s, "ada")
	backend := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer "+token {
			t.Errorf("%s arrived with the headers %v", r.URL, r.Header)
		}
	}))
	t.Cleanup(backend.Close)
	forwarder := s.Forwarder(func(context.Context, *sfu.Token) (string, error) { return backend.URL, nil })
	for _, c := range []struct {
		path, body string
		want       int
	}{
		{"/rtc/validate", "", http.StatusOK},
		{"/rtc/v1/validate?access_token=unchecked", "", http.StatusOK},
		{"/rtc/validate?publish=x", "", http.StatusUnauthorized},
		{"/rtc/validate", "publish=x", http.StatusBadRequest},
		{"/rtc/v1?join_request=x", "", http.StatusBadRequest},
		{"/rtc/../agent", "", http.StatusBadRequest},
	} {
		request := httptest.NewRequest(http.MethodGet, c.path, strings.NewReader(c.body))
		request.Header = http.Header{"Authorization": {"Bearer " + token}, "Connection": {"Authorization"}}
		response := httptest.NewRecorder()
		if forwarder(response, request); response.Code != c.want {
			t.Errorf("%s with the body %q: got %d, want %d", c.path, c.body, response.Code, c.want)
		}
	}
}

// TestBadSignalingEndsNoCall sends requests that LiveKit must refuse itself, and one that the forwarder refuses.
func TestBadSignalingEndsNoCall(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	s := start(t, config(t))
	url := startForwarder(t, s)
	connect := func(identity string) *websocket.Conn {
		conn, _, err := websocket.DefaultDialer.DialContext(within(t), url+"/rtc?protocol=15&access_token="+signFor(t, s, identity), nil)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conn.Close() })
		return conn
	}
	ada, bob := connect("ada"), connect("bob")
	send := func(request string) {
		if err := bob.WriteMessage(websocket.TextMessage, []byte(request)); err != nil {
			t.Fatal(err)
		}
	}
	tooLong := strings.Repeat("x", 4097)
	for _, request := range []string{
		`{"addTrack":{"cid":"a","type":"VIDEO","layers":[{"quality":-1}]}}`,
		`{"addTrack":{"cid":"b","type":"VIDEO","layers":[{"quality":2},{"quality":2}]}}`,
		`{"addTrack":{"cid":"c","type":"VIDEO","simulcastCodecs":[{"layers":[{"quality":3}]}]}}`,
		`{"addTrack":{"cid":"d","type":"VIDEO","simulcastCodecs":[{"videoLayerMode":99}]}}`,
		`{"addTrack":{"cid":"e","type":"VIDEO","simulcastCodecs":[{},{},{},{},{}]}}`,
		`{"updateMetadata":{"metadata":"` + tooLong + `"}}`,
		`{"updateMetadata":{"attributes":{"a":"` + tooLong + `"}}}`,
	} {
		send(request)
		var response livekit.SignalResponse
		for response.GetRequestResponse() == nil && response.GetTrackPublished() == nil {
			kind, message, err := bob.ReadMessage()
			if err == nil && kind == websocket.TextMessage { // LiveKit answers in JSON from the first request on
				err = protojson.Unmarshal(message, &response)
			}
			if err != nil {
				t.Fatalf("%.100s: %v", request, err)
			}
		}
		if response.GetRequestResponse().GetReason() == livekit.RequestResponse_OK {
			t.Errorf("LiveKit accepts %.100s", request)
		}
	}
	send(`{"trickle":{"candidateInit":"` + strings.Repeat(tooLong, 4) + `"}}`)
	stop := context.AfterFunc(within(t), func() { bob.Close() })
	for err := error(nil); err == nil; {
		_, _, err = bob.ReadMessage()
	}
	if !stop() {
		t.Error("bob is still connected")
	}
	if err := pingWithPadding(ada, 0); err != nil {
		t.Errorf("ada was disconnected: %v", err)
	}
}

// TestTruncatedDataPacketEndsNoCall also joins with a join request in the URL, like the web client.
func TestTruncatedDataPacketEndsNoCall(t *testing.T) {
	t.Parallel()
	s := start(t, config(t))
	room, err := lksdk.ConnectToRoomWithToken(startForwarder(t, s), signFor(t, s, "ada"), nil, lksdk.WithSinglePeerConnection())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(room.Disconnect)
	channel, err := room.LocalParticipant.GetPublisherPeerConnection().CreateDataChannel("_data_track", nil)
	if err != nil {
		t.Fatal(err)
	}
	ctx, markClosed := context.WithCancel(within(t))
	defer markClosed()
	channel.OnClose(markClosed) // LiveKit confirms the close after it has read the packet
	channel.OnOpen(func() {
		_ = channel.Send(bytes.Repeat([]byte{0xff}, 12)) // a header that announces extensions
		_ = channel.Close()
	})
	<-ctx.Done()
	if people, err := s.Participants(within(t), s.APIURL(), "room"); len(people) != 1 {
		t.Errorf("the call has %v: %v", people, err)
	}
}
