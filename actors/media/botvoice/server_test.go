package botvoice

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

var loopback = net.IPv4(127, 0, 0, 1)

// revokedCalls admits bots, and then refuses their tickets. Package servertest has real calls.
type revokedCalls struct{ Calls }

func (revokedCalls) AdmitBot(context.Context, protocol.Caller, protocol.ChannelID) (string, error) {
	return "ticket", nil
}

func (revokedCalls) ConnectBot(context.Context, protocol.UserID, protocol.ChannelID, string) (string, string, error) {
	return "", "", protocol.ErrForbidden
}

func newTestServer(t *testing.T, key string, port int) *Server {
	s := New(Config{
		Calls: revokedCalls{}, Key: func() []byte { return []byte(key) }, Port: port,
		Address: func() net.IP { return loopback }, Log: slog.New(slog.DiscardHandler),
	})
	t.Cleanup(s.Close)
	return s
}

func TestCloseCodes(t *testing.T) {
	testenv.Part(t, "media")
	s := newTestServer(t, "key", 0)
	site := httptest.NewServer(http.HandlerFunc(s.Serve))
	defer site.Close()
	identify := func(issuer *Server) []string {
		bot := protocol.Caller{UserID: protocol.NewID[protocol.UserID]()}
		token, _ := issuer.Admit(t.Context(), bot, protocol.NewID[protocol.ChannelID]())
		return []string{`{"op":0,"d":{"token":"` + token + `"}}`}
	}
	for want, messages := range map[*websocket.CloseError][]string{
		errMalformed: {`{}`}, errNotIdentified: {`{"op":12}`, `{"op":3}`, `{"op":1}`}, errSessionEnded: {`{"op":7}`},
		errToken: identify(newTestServer(t, "another key", 0)), errRemoved: identify(s),
		errRateLimited: slices.Repeat([]string{`{"op":5}`}, 10*messageBurst),
	} {
		conn, _, err := websocket.DefaultDialer.Dial(strings.Replace(site.URL, "http", "ws", 1), nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, message := range messages {
			conn.WriteMessage(websocket.TextMessage, []byte(message))
		}
		for err == nil {
			_, _, err = conn.ReadMessage()
		}
		if conn.Close(); err.Error() != want.Error() {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}

func TestPort(t *testing.T) {
	add := func(s *Server) (int, error) {
		_, port, err := s.port.add(newStream(protocol.UserID{}), loopback)
		return port, err
	}
	first := newTestServer(t, "key", 0)
	taken, _ := add(first)
	if port, err := add(newTestServer(t, "key", 0)); err != nil || port == taken {
		t.Errorf("the default port is taken: got %d, %v", port, err)
	}
	second := newTestServer(t, "key", taken)
	if _, err := add(second); err == nil {
		t.Error("another port has replaced the operator's")
	}
	first.Close()
	for i := range maxStreamsPerBot + 1 {
		if _, err := add(second); errors.Is(err, errTooManyStreams) != (i == maxStreamsPerBot) {
			t.Errorf("stream %d: %v", i, err)
		}
	}
}

func TestAddressForBot(t *testing.T) {
	const public, local = "203.0.113.5", "192.168.1.2"
	interfaces := []net.Addr{&net.IPNet{IP: net.ParseIP(local), Mask: net.CIDRMask(24, 32)}}
	for _, c := range []struct{ peer, forwardedFor, want string }{
		{"::1", "", "127.0.0.1"}, {"192.168.1.9", "", local}, {"192.168.1.9", "192.168.1.9", local},
		{"198.51.100.1", "", public}, {"127.0.0.1", "198.51.100.1", public},
	} {
		r := httptest.NewRequestWithContext(protocol.WithPeer(t.Context(), protocol.Peer{Address: c.peer}), "GET", "/", nil)
		r.Header.Set("X-Forwarded-For", c.forwardedFor)
		if got := addressFor(clientIP(r), net.ParseIP(public), interfaces); got.String() != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
