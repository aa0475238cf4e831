package sfu_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// requestLog is an HTTP server that remembers the paths of requests.
type requestLog struct {
	mu    sync.Mutex
	paths []string
}

func (p *requestLog) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.paths = append(p.paths, r.URL.Path)
	w.WriteHeader(http.StatusNotFound)
}

func (p *requestLog) has(path string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Contains(p.paths, path)
}

// TestNoProxyForMediaServers runs a process whose environment names an HTTP proxy. Its requests to
// media servers, and the reports of its own media server, must not use the proxy. The test sends them to
// 0.0.0.0, which is also this machine, because Go never uses a proxy for 127.0.0.1.
func TestNoProxyForMediaServers(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	proxy, internal := &requestLog{}, &requestLog{}
	proxyServer, internalServer := httptest.NewServer(proxy), httptest.NewServer(internal)
	t.Cleanup(proxyServer.Close)
	t.Cleanup(internalServer.Close)
	_, port, err := net.SplitHostPort(internalServer.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	mediaServer := testenv.MediaServer(t)
	cmd := exec.CommandContext(within(t), os.Args[0], mediaServer)
	cmd.Env = append(os.Environ(), "ROOKERY_SFU_TEST=proxied", "ROOKERY_SFU_INTERNAL=http://0.0.0.0:"+port,
		"HTTP_PROXY="+proxyServer.URL, "HTTPS_PROXY="+proxyServer.URL, "NO_PROXY=", "no_proxy=")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for _, path := range []string{"/twirp/livekit.RoomService/ListParticipants", "/rtc", "/report"} {
		if !internal.has(path) {
			t.Errorf("%s was not requested", path)
		}
	}
	if !proxy.has("/outside") || len(proxy.paths) != 1 {
		t.Errorf("the proxy got requests for %v", proxy.paths)
	}
}

// sendRequestsWithProxy runs in the process of TestNoProxyForMediaServers. It sends requests to a media server at
// internalURL, as nodes and recorders do. It starts another media server, which reports to internalURL that somebody
// has joined. And it sends a request to another host, for which the proxy must be used.
func sendRequestsWithProxy(internalURL string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	external, err := sfu.Start(sfu.Config{URL: "wss://media.example.com", InternalURL: internalURL, Key: key, Secret: secret})
	if err != nil {
		return err
	}
	_, _ = external.Participants(ctx, external.APIURL(), "room")
	_, _ = lksdk.ConnectToRoomWithToken("ws"+strings.TrimPrefix(internalURL, "http"), "token", lksdk.NewRoomCallback())

	cfg := configWith(os.Args[1])
	cfg.Webhook = internalURL + "/report"
	own, err := sfu.Start(cfg)
	if err != nil {
		return err
	}
	defer own.Stop()
	api, err := own.AwaitReady(ctx)
	if err != nil {
		return err
	}
	token, err := own.Sign(sfu.Token{Identity: "ada", Expires: time.Now().Add(time.Hour), Room: "room"})
	if err != nil {
		return err
	}
	room, err := lksdk.ConnectToRoomWithToken(api, token, lksdk.NewRoomCallback())
	if err != nil {
		return err
	}
	defer room.Disconnect()
	res, err := http.Get("http://media.example.com/outside") // the proxy answers
	if err != nil {
		return err
	}
	if res.Body.Close(); res.StatusCode != http.StatusNotFound {
		return fmt.Errorf("the proxy answers %d", res.StatusCode)
	}
	return nil
}
