package sfu_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	lksdk "github.com/livekit/server-sdk-go/v2"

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
	s := start(t, config())
	token := signFor(t, s, "ada")
	backend := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer "+token || len(r.UserAgent()) != 1024 {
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
		request.Header = http.Header{
			"Authorization": {"Bearer " + token}, "Connection": {"Authorization"}, "User-Agent": {strings.Repeat("x", 5000)},
		}
		response := httptest.NewRecorder()
		if forwarder(response, request); response.Code != c.want {
			t.Errorf("%s with the body %q: got %d, want %d", c.path, c.body, response.Code, c.want)
		}
	}
}

func TestBadSignalingEndsOneConnection(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	s := start(t, config())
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
	const negativeQuality = `{"addTrack":{"cid":"a","type":"VIDEO","source":"CAMERA","layers":[{"quality":-1}]}}`
	if err := bob.WriteMessage(websocket.TextMessage, []byte(negativeQuality)); err != nil {
		t.Fatal(err)
	}
	if pingWithPadding(bob, 0) == nil {
		t.Error("bob is still connected")
	}
	if err := pingWithPadding(ada, 0); err != nil {
		t.Errorf("ada was disconnected: %v", err)
	}
}

// TestDataTracksAreOff also joins with a join request in the URL, like the web client.
func TestDataTracksAreOff(t *testing.T) {
	t.Parallel()
	s := start(t, config())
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
	channel.OnClose(markClosed)
	if <-ctx.Done(); channel.ReadyState().String() != "closed" {
		t.Errorf("the channel for data tracks is %s", channel.ReadyState())
	}
}
