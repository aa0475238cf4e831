package sfu_test

import (
	"io"
	"net"
	"net/http"
	"net/url"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/livekit/protocol/livekit"
	"github.com/pion/stun/v4"
	"google.golang.org/protobuf/proto"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// signalling is the WebSocket of a browser to the media server.
type signalling struct {
	t    *testing.T
	conn *websocket.Conn
}

// joinAsBrowser joins a room like a browser with a User-Agent.
func joinAsBrowser(t *testing.T, s *sfu.Server, api, agent string) (*signalling, *livekit.JoinResponse) {
	t.Helper()
	token, err := s.Sign(sfu.Token{
		Identity: "user of " + agent, Expires: time.Now().Add(time.Hour), Room: "room",
	})
	if err != nil {
		t.Fatal(err)
	}
	query := url.Values{"access_token": {token}, "protocol": {"15"}, "auto_subscribe": {"1"}, "sdk": {"js"}, "version": {"2.13.3"}}
	conn, _, err := websocket.DefaultDialer.DialContext(within(t), "ws"+strings.TrimPrefix(api, "http")+"/rtc?"+query.Encode(), http.Header{"User-Agent": {agent}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	c := &signalling{t, conn}
	for {
		m, err := c.read()
		if err != nil {
			t.Fatal(err)
		}
		if join := m.GetJoin(); join != nil {
			return c, join
		}
	}
}

func (c *signalling) read() (*livekit.SignalResponse, error) {
	_, b, err := c.conn.ReadMessage()
	if err != nil {
		return nil, err
	}
	m := &livekit.SignalResponse{}
	if err := proto.Unmarshal(b, m); err != nil {
		c.t.Fatal(err)
	}
	return m, nil
}

// TestBrowserConfiguration: only browsers that can't publish H.264 may publish VP8, and all
// browsers get the STUN server of the child.
func TestBrowserConfiguration(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	s := start(t, config(t))
	api, err := s.AwaitReady(within(t))
	if err != nil {
		t.Fatal(err)
	}
	for agent, want := range map[string]string{
		"Mozilla/5.0 (X11; Linux x86_64; rv:146.0) Gecko/20100101 Firefox/146.0": "video/vp8 video/h264",

		"Mozilla/5.0 (X11; Ubuntu; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0":                                                                     "video/vp8 video/h264",
		"Mozilla/5.0 (Android 15; Mobile; rv:146.0) Gecko/146.0 Firefox/146.0":                                                                               "video/vp8",
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:146.0) Gecko/20100101 Firefox/146.0":                                                                   "video/h264",
		"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/143.0.0.0 Safari/537.36":                                              "video/h264",
		"Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/143.0.0.0 Mobile Safari/537.36":                                    "video/h264",
		"Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Mobile/15E148 Safari/604.1":            "video/h264",
		"Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/26.0 Safari/605.1.15":                              "video/h264",
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) rookery/1.0.0 Chrome/134.0.6998.205 Electron/35.1.5 Safari/537.36": "video/h264",
		"": "video/h264",
	} {
		_, join := joinAsBrowser(t, s, api, agent)
		var video []string
		for _, c := range join.EnabledPublishCodecs {
			if strings.HasPrefix(strings.ToLower(c.Mime), "video/") && !strings.HasSuffix(c.Mime, "/rtx") {
				video = append(video, strings.ToLower(c.Mime))
			}
		}
		if strings.Join(video, " ") != want { // clients publish the first one by default
			t.Errorf("%q may publish %v, not %s", agent, video, want)
		}
		if len(join.IceServers) != 1 || len(join.IceServers[0].Urls) != 1 {
			t.Fatalf("ICE servers: %v", join.IceServers)
		}
		port, ok := strings.CutPrefix(join.IceServers[0].Urls[0], "stun:127.0.0.1:")
		if !ok {
			t.Fatalf("STUN is at %s", join.IceServers[0].Urls[0])
		}
		checkSTUN(t, "127.0.0.1:"+port)
	}
}

// checkSTUN checks that a STUN server returns the address of its client, and ignores other packets.
func checkSTUN(t *testing.T, server string) {
	t.Helper()
	conn, err := net.Dial("udp", server)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(time.Minute))
	for _, noise := range []string{"", "x", strings.Repeat("\x00", 20), strings.Repeat("\xff", 600)} {
		if _, err := conn.Write([]byte(noise)); err != nil {
			t.Fatal(err)
		}
	}
	request := stun.MustBuild(stun.TransactionID, stun.BindingRequest)
	if _, err := conn.Write(request.Raw); err != nil {
		t.Fatal(err)
	}
	buf := make([]byte, 1500)
	n, err := conn.Read(buf)
	if err != nil {
		t.Fatal(err)
	}
	answer := &stun.Message{Raw: buf[:n]}
	var own stun.XORMappedAddress
	if err := answer.Decode(); err != nil || answer.TransactionID != request.TransactionID || own.GetFrom(answer) != nil || own.String() != conn.LocalAddr().String() {
		t.Errorf("the server returns for %s the address %s: %v, %v", conn.LocalAddr(), own, answer, err)
	}
}

// TestStopLooksLikeACrash: when a media server stops, participants lose their connection, so that
// their clients reconnect. If the server asked them to leave, they would not reconnect. The media server
// ignores the signals that supervisors send to all processes of a service.
func TestStopLooksLikeACrash(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	cfg := config(t)
	childPID := recordPID(&cfg, t.TempDir())
	s := start(t, cfg)
	api, err := s.AwaitReady(within(t))
	if err != nil {
		t.Fatal(err)
	}
	c, _ := joinAsBrowser(t, s, api, "")
	for _, signal := range []syscall.Signal{syscall.SIGTERM, syscall.SIGINT} {
		if err := syscall.Kill(childPID(), signal); err != nil {
			t.Fatal(err)
		}
	}
	pid := childPID()
	joinAsBrowser(t, s, api, "another")
	if childPID() != pid {
		t.Error("a signal ended the media server")
	}
	s.Stop()
	for {
		m, err := c.read()
		if err != nil {
			if _, is := err.(net.Error); !is && !websocket.IsUnexpectedCloseError(err) && err != io.ErrUnexpectedEOF { //nolint:errorlint // the error is not wrapped
				t.Errorf("the connection ended by %v", err)
			}
			return
		}
		if leave := m.GetLeave(); leave != nil {
			t.Fatalf("the media server asks participants to leave: %v", leave)
		}
	}
}

// TestMediaServerRunByHand: it says what it is, and doesn't wait for a configuration.
func TestMediaServerRunByHand(t *testing.T) {
	t.Parallel()
	cmd := exec.CommandContext(within(t), testenv.MediaServer(t), "--help")
	if _, err := cmd.StdinPipe(); err != nil { // stays open
		t.Fatal(err)
	}
	if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "media server of Rookery: LiveKit 1.") {
		t.Errorf("%v: %s", err, out)
	}
}
