package botvoice

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// resumeAt returns a new connection that has asked to resume with the token "token", and the error with which it was refused.
func resumeAt(t *testing.T, site *httptest.Server) (*websocket.Conn, error) {
	conn, _, err := websocket.DefaultDialer.Dial(strings.Replace(site.URL, "http", "ws", 1), nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	err = conn.WriteJSON(object{"op": opResume, "d": object{"token": "token"}})
	for m := (struct{ Op int }{}); err == nil && m.Op != opResumed; {
		err = conn.ReadJSON(&m)
	}
	return conn, err
}

func TestResume(t *testing.T) {
	testenv.Part(t, "media")
	closeWith := func(code int) func(*websocket.Conn, *session) {
		return func(conn *websocket.Conn, _ *session) {
			conn.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(code, ""))
			conn.NetConn().Read(make([]byte, 1))
		}
	}
	for name, c := range map[string]struct {
		happen func(*websocket.Conn, *session)
		want   *websocket.CloseError
	}{
		"cut":           {func(conn *websocket.Conn, _ *session) { conn.Close() }, nil},
		"unnoticed cut": {func(*websocket.Conn, *session) {}, nil},
		"proxy reloads": {closeWith(websocket.CloseGoingAway), nil},
		"bot hangs up": {func(conn *websocket.Conn, s *session) {
			closeWith(websocket.CloseNormalClosure)(conn, s)
			<-s.ctx.Done()
		}, errSessionEnded},
		"removed meanwhile": {func(conn *websocket.Conn, s *session) {
			conn.Close()
			s.end(errRemoved)
		}, errRemoved},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := newTestServer(t, "key", 0)
			site := httptest.NewServer(http.HandlerFunc(server.Serve))
			defer site.Close()
			s := server.newSession(protocol.UserID{})
			server.keep("token", s)
			conn, err := resumeAt(t, site)
			if err != nil {
				t.Fatal(err)
			}
			c.happen(conn, s)
			if _, err := resumeAt(t, site); (err == nil) != (c.want == nil) || err != nil && err.Error() != c.want.Error() {
				t.Errorf("got %v, want %v", err, c.want)
			}
		})
	}
}

func TestSessionExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := newTestServer(t, "key", 0)
		s := server.newSession(protocol.UserID{})
		server.keep("token", s)
		for range 3 { // each cut has its own window
			c := &connection{}
			if !s.attach(c) {
				t.Fatal("the session has ended early")
			}
			s.detach(c, errInterrupted)
			<-time.After(resumeWindow - time.Second)
		}
		<-s.ctx.Done()
		if reason := context.Cause(s.ctx); !errors.Is(reason, errSessionEnded) {
			t.Errorf("the session has ended with %v", reason)
		}
		<-time.After(2 * resumeWindow)
		if server.find("token") != nil {
			t.Error("the server still has the session")
		}
	})
}
