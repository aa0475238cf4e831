package socket

import (
	"errors"
	"net"
	"testing"
	"time"

	"github.com/gobwas/ws"
)

// The poller sends the next ping only after the answer to the last one.
func TestHeartbeat(t *testing.T) {
	cfg := Config{PingInterval: 20 * time.Millisecond, PongTimeout: testTimeout}
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		for _, framing := range []Framing{SocketIO, Native} {
			t.Run(framingNames[framing], func(t *testing.T) {
				conn := open(t, cfg, framing, wrap)
				for range 5 {
					if framing == SocketIO {
						conn.peer.expectText("2")
						conn.peer.text("3")
					} else {
						conn.peer.expect(ws.OpPing, "")
						conn.peer.write(finalFrame(ws.OpPong, nil))
					}
				}
				if len(conn.handler.messages) != 0 {
					t.Error("the handler received an answer to a ping")
				}
			})
		}
	})
}

func TestPeerWithoutPongIsClosed(t *testing.T) {
	cfg := Config{PingInterval: 20 * time.Millisecond, PongTimeout: 100 * time.Millisecond}
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		for _, framing := range []Framing{SocketIO, Native} {
			conn := open(t, cfg, framing, wrap)
			conn.peer.text("not a pong")
			conn.peer.expectClose(0)
			if err := conn.handler.closeError(t); !errors.Is(err, ErrNoPong) {
				t.Errorf("closed with %v", err)
			}
		}
	})
}

// A peer cannot answer a ping that still waits behind a large frame.
func TestPingInQueueNeedsNoPong(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		conn := open(t, Config{SendBuffer: 8 << 10, SlowAfter: time.Hour}, Native, wrap)
		conn.socket.SendReply(make([]byte, 1<<20))
		now := Now() + int64(31*time.Second)
		conn.socket.checkDeadlines(now)
		conn.socket.checkDeadlines(now + int64(61*time.Second))
		if len(conn.handler.closed) > 0 {
			t.Fatal("the socket was closed")
		}
		if _, b, err := conn.peer.frame(); len(b) != 1<<20 {
			t.Fatalf("%d bytes, %v", len(b), err)
		}
		conn.peer.expect(ws.OpPing, "")
	})
}

// The time for the pong does not run while the ping may wait in the queue.
func TestPongTimeoutStartsAfterQueue(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		conn := open(t, Config{SendBuffer: 8 << 10, SlowAfter: time.Hour}, Native, wrap)
		conn.socket.SendReply(make([]byte, 1<<20))
		deadlineAt := func(now int64) int64 {
			conn.socket.checkDeadlines(now)
			conn.socket.mu.Lock()
			defer conn.socket.mu.Unlock()
			return conn.socket.pongDeadline
		}
		pingAt := Now() + int64(31*time.Second)
		if first, later := deadlineAt(pingAt), deadlineAt(pingAt+int64(time.Second)); first == 0 || later == first {
			t.Errorf("the deadline for the pong was %d and is %d, want it to move", first, later)
		}
	})
}

// BenchmarkDeadlines checks the deadlines of 10,000 idle sockets once per operation.
func BenchmarkDeadlines(b *testing.B) {
	p := newPoller(b, Config{})
	sockets := make([]*Socket, 10_000)
	for i := range sockets {
		sockets[i] = p.newSocket(Options{Framing: SocketIO})
	}
	for b.Loop() {
		now := Now()
		for _, s := range sockets {
			s.checkDeadlines(now)
		}
	}
}
