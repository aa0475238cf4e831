package socket

import (
	"net"
	"os"
	"runtime"
	"testing"

	"golang.org/x/sys/unix"
)

// descriptors counts the open descriptors of this process.
func descriptors(t testing.TB) int {
	t.Helper()
	all, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Fatal(err)
	}
	return len(all)
}

// Sockets end in four ways. Afterwards the process has no more descriptors and
// goroutines than before.
func TestNoLeaks(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		warm, _ := pair(t) // makes the runtime open its own descriptors
		_ = warm.Close()
		fds, routines := descriptors(t), runtime.NumGoroutine()
		p, err := NewPoller(Config{})
		if err != nil {
			t.Fatal(err)
		}
		for i := range 60 {
			conn := openOn(t, p, Framing(1+i%2), wrap, newRecorder()) // SocketIO and Native alternately
			conn.peer.text("3")                                       // a pong of Socket.IO, an ordinary message in the native protocol
			switch i % 4 {
			case 0:
				_ = conn.peer.conn.Close()
			case 1:
				conn.socket.Close(4000, "")
				conn.peer.expectClose(4000)
			case 2:
				conn.socket.Abort()
			default: // the poller closes the socket, unless it notices first that the peer has left
			}
			_ = conn.peer.conn.Close()
			if i%4 != 3 {
				conn.handler.closeError(t)
			}
		}
		p.Close()
		eventually(t, "descriptors and goroutines are closed", func() bool {
			return descriptors(t) <= fds && runtime.NumGoroutine() <= routines
		})
	})
}

// idlePeers connects n peers. They are plain descriptors and need no heap, so that the
// test measures the server's side only.
func idlePeers(t testing.TB, ln *net.TCPListener, n int) (accepted []net.Conn) {
	t.Helper()
	port := ln.Addr().(*net.TCPAddr).Port
	peers := make([]int, 0, n)
	t.Cleanup(func() {
		for _, fd := range peers {
			_ = unix.Close(fd)
		}
	})
	for range n {
		fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
		if err != nil {
			t.Fatal(err)
		}
		peers = append(peers, fd)
		if err := unix.Connect(fd, &unix.SockaddrInet4{Port: port, Addr: [4]byte{127, 0, 0, 1}}); err != nil {
			t.Fatal(err)
		}
		c, err := ln.Accept()
		if err != nil {
			t.Fatal(err)
		}
		accepted = append(accepted, c)
	}
	return accepted
}

// heap returns the memory in use, heap and stacks, after a garbage collection.
func heap() uint64 {
	runtime.GC()
	runtime.GC() // frees the content of pools, which survives the first collection
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc + m.StackInuse
}

// ignore is a handler that does nothing.
type ignore struct{}

func (ignore) OnMessage(*Socket, []byte) {}
func (ignore) OnClose(*Socket, error)    {}

func TestIdleMemory(t *testing.T) {
	const n = 2000
	ln, err := net.ListenTCP("tcp4", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	p := newPoller(t, Config{})
	before, routines := heap(), runtime.NumGoroutine()
	conns := idlePeers(t, ln, n)
	sockets := make([]*Socket, n)
	var sender Sender
	for i, c := range conns {
		if sockets[i], err = p.Add(c, Options{Framing: SocketIO, Handler: ignore{}}); err != nil {
			t.Fatal(err)
		}
		sender.Push(sockets[i], eventN(i), 1, Now())
	}
	sender.WriteQuiet()
	clear(conns) // the sockets have descriptors of their own, so the connections must not count
	perSocket := (int64(heap()) - int64(before)) / n
	t.Logf("%d bytes of heap and stack per idle socket, %d goroutines more", perSocket, runtime.NumGoroutine()-routines)
	if perSocket > 600 {
		t.Errorf("%d bytes per idle socket", perSocket)
	}
	if more := runtime.NumGoroutine() - routines; more > 10 {
		t.Errorf("%d goroutines for %d sockets", more, n)
	}
	runtime.KeepAlive(sockets)
}
