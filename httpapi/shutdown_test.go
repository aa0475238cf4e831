package httpapi

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// rawClient is a connection on which a test writes requests itself.
type rawClient struct {
	t *testing.T
	net.Conn
	in *bufio.Reader
}

func dialRaw(t *testing.T, addr string) *rawClient {
	t.Helper()
	c, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return &rawClient{t, c, bufio.NewReader(c)}
}

// send writes the head of a request.
func (c *rawClient) send(method, path string, headers ...string) {
	c.t.Helper()
	head := method + " " + path + " HTTP/1.1\r\nHost: x\r\n" + withToken + "\r\n"
	for _, h := range headers {
		head += h + "\r\n"
	}
	if _, err := io.WriteString(c, head+"\r\n"); err != nil {
		c.t.Fatal(err)
	}
}

// response reads the head of a response.
func (c *rawClient) response() *http.Response {
	c.t.Helper()
	res, err := http.ReadResponse(c.in, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	return res
}

// Requests on connections that were accepted before the server stops are answered, whether they run already or arrive
// later. The server does not wait for the end of long responses.
func TestFinishRequests(t *testing.T) {
	t.Parallel()
	started, proceed := make(chan struct{}), make(chan struct{})
	s := New(Config{
		Auth: testAuthenticator{},
		Service: serviceOf(func(_ context.Context, op *protocol.Operation, _ protocol.Caller, _ protocol.Input) (any, error) {
			if op.Name == protocol.CommunityMine.Name {
				started <- struct{}{}
				<-proceed
			}
			return nil, nil
		}),
		Routes: []Route{{Method: "GET", Path: "/long", Rate: protocol.RateExempt, Handler: func(w http.ResponseWriter, r *http.Request) {
			w.WriteHeader(http.StatusOK)
			_ = http.NewResponseController(w).Flush()
			<-r.Context().Done() // until the connection is closed
		}}},
	})
	s.pending.requestTimeout = time.Hour
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	served := make(chan error, 1)
	go func() { served <- s.Serve(l) }()
	download, running, silent := dialRaw(t, l.Addr().String()), dialRaw(t, l.Addr().String()), dialRaw(t, l.Addr().String())
	download.send("GET", "/long")
	download.response()
	running.send("GET", "/api/community/mine")
	<-started
	pgtest.Eventually(t, "the last connection is accepted", func() bool {
		s.pending.mu.Lock()
		defer s.pending.mu.Unlock()
		return len(s.pending.accepted) == 2
	})

	finished := make(chan error, 1)
	go func() { finished <- s.FinishRequests(t.Context()) }()
	if err := <-served; !errors.Is(err, http.ErrServerClosed) {
		t.Fatalf("serve: %v", err)
	}
	silent.send("GET", "/api/users/"+someID)
	if res := silent.response(); res.StatusCode != http.StatusOK || !res.Close {
		t.Errorf("a request that arrived during the stop: %d, connection closed: %v", res.StatusCode, res.Close)
	}
	close(proceed)
	if res := running.response(); res.StatusCode != http.StatusOK || !res.Close {
		t.Errorf("a request that was running: %d, connection closed: %v", res.StatusCode, res.Close)
	}
	if err := <-finished; err != nil {
		t.Error(err)
	}
	expired, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Shutdown(expired); !errors.Is(err, context.Canceled) {
		t.Errorf("shutdown during a long response: %v", err)
	}
}
