package httpapi

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// timeoutConn is a connection whose read deadline passes when the test calls passDeadline.
type timeoutConn struct {
	net.Conn
	mu       sync.Mutex
	deadline time.Time
}

func (c *timeoutConn) SetReadDeadline(deadline time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.deadline = deadline
	return c.Conn.SetReadDeadline(deadline)
}

// passDeadline makes the read deadline pass now. It reports false if there is none, as it should be
// after net/http has read the whole request.
func (c *timeoutConn) passDeadline() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.deadline.IsZero() {
		return false
	}
	_ = c.Conn.SetReadDeadline(time.Unix(1, 0))
	return true
}

// timeoutListener sends every accepted connection to accepted.
type timeoutListener struct {
	net.Listener
	accepted chan *timeoutConn
}

func (l timeoutListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	c := &timeoutConn{Conn: conn}
	l.accepted <- c
	return c, nil
}

// TestLongResponse checks that the read deadline of a request ends neither a response that takes
// long, such as a large file for a slow client, nor the next request on the connection.
func TestLongResponse(t *testing.T) {
	t.Parallel()
	started, proceed := make(chan struct{}), make(chan struct{})
	s := New(Config{Auth: testAuthenticator{}, Service: serviceOf(func(ctx context.Context, op *protocol.Operation, _ protocol.Caller, _ protocol.Input) (any, error) {
		if op.Name == "user.get" { // the next request
			return nil, ctx.Err()
		}
		started <- struct{}{}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-proceed:
			return nil, nil
		}
	})})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	accepted := make(chan *timeoutConn, 2)
	go func() { _ = s.Serve(timeoutListener{l, accepted}) }()
	t.Cleanup(func() { _ = s.http.Close() })
	for name, request := range map[string]string{
		"without a body": "GET /api/users/profile HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer good\r\n\r\n",
		"with a body": "PATCH /api/users/profile HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer good\r\n" +
			"Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}",
	} {
		conn, err := net.Dial("tcp", l.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		r := bufio.NewReader(conn)
		readStatus := func() int {
			res, err := http.ReadResponse(r, nil)
			if err != nil {
				t.Fatal(name, err)
			}
			_ = res.Body.Close()
			return res.StatusCode
		}
		_, _ = fmt.Fprint(conn, request)
		<-started
		if hadDeadline := (<-accepted).passDeadline(); !hadDeadline {
			proceed <- struct{}{}
		} // else the deadline cancels the request
		if status := readStatus(); status != http.StatusOK {
			t.Errorf("%s: got %d, want 200", name, status)
		}
		_, _ = fmt.Fprint(conn, "GET /api/users/"+someID+" HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer good\r\n\r\n")
		if status := readStatus(); status != http.StatusOK {
			t.Errorf("%s: the next request on the connection got %d, want 200", name, status)
		}
		_ = conn.Close()
	}
}
