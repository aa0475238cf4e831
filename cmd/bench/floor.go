//go:build linux

package main

import (
	"context"
	"errors"
	"flag"
	"net"
	"os"
	"runtime"
	"time"

	"github.com/gobwas/ws"
	"golang.org/x/sys/unix"

	"github.com/rookery-chat/rookery/protocol/socketio"
)

// floor sends events with the least possible work: an epoll loop that accepts connections and
// writes the same frames to each of them.
type floor struct {
	tick            time.Duration // frames of one tick are written together; 0: each frame by itself
	socket          *os.File      // the listening socket; this reference keeps its file descriptor open
	epoll, listener int           // file descriptors of the epoll instance and of the listening socket
	conns           map[int]*floorConn
	ready           []int  // file descriptors of the clients that have finished the handshake
	buf             []byte // for reading
	writes          uint64 // number of write system calls
}

// floorConn is the connection of a client.
type floorConn struct {
	frameReader // splits the received bytes into the HTTP head (readHead) and websocket frames (eachFrame)

	fd       int
	upgraded bool // the HTTP upgrade is done
}

// runFloor is the command floor.
func runFloor(ctx context.Context, args []string) {
	f := &floor{conns: make(map[int]*floorConn), buf: make([]byte, 64<<10)}
	flags := flag.NewFlagSet("floor", flag.ExitOnError)
	flags.DurationVar(&f.tick, "tick", 0, "combine the frames of each tick into one write (0: one write per frame)")
	_ = flags.Parse(args)
	runtime.LockOSThread()
	f.listen(ctx)
	rounds := decodeLines[load](os.Stdin) // the parent process sends a load for each round
	for ctx.Err() == nil {
		select {
		case roundLoad, ok := <-rounds:
			if !ok {
				return
			}
			writeLine(f.broadcast(ctx, &roundLoad))
		default:
		}
		f.poll(10 * time.Millisecond)
	}
}

// listen opens a port, and reports its address to the parent process.
func (f *floor) listen(ctx context.Context) {
	l := must(new(net.ListenConfig).Listen(ctx, "tcp4", "127.0.0.1:0"))
	f.socket = must(l.(*net.TCPListener).File())
	f.listener = int(f.socket.Fd())
	f.epoll = must(unix.EpollCreate1(unix.EPOLL_CLOEXEC))
	check(unix.SetNonblock(f.listener, true))
	f.addToEpoll(f.listener)
	writeLine(listeningLine{Event: "listening", Addr: l.Addr().String()})
}

func (f *floor) addToEpoll(fd int) {
	check(unix.EpollCtl(f.epoll, unix.EPOLL_CTL_ADD, fd, &unix.EpollEvent{Events: unix.EPOLLIN, Fd: int32(fd)}))
}

// poll handles what clients have sent. If nothing has arrived, it waits until the timeout.
func (f *floor) poll(timeout time.Duration) {
	var events [128]unix.EpollEvent
	n, err := unix.EpollWait(f.epoll, events[:], int(timeout.Milliseconds()))
	if !errors.Is(err, unix.EINTR) {
		check(err)
	}
	for _, ev := range events[:max(n, 0)] { // n is -1 after EINTR
		if fd := int(ev.Fd); fd == f.listener {
			f.accept()
		} else {
			f.read(f.conns[fd])
		}
	}
}

// accept accepts all clients that wait.
func (f *floor) accept() {
	const sendBufferBytes = 256 << 10 // the same as the server's default
	for {
		fd, _, err := unix.Accept4(f.listener, unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC)
		if errors.Is(err, unix.EAGAIN) {
			return
		}
		check(err)
		_ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NODELAY, 1)
		_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_SNDBUF, sendBufferBytes)
		f.conns[fd] = &floorConn{fd: fd}
		f.addToEpoll(fd)
	}
}

// read handles what a client has sent: the request for the upgrade, and then the Socket.IO handshake.
func (f *floor) read(c *floorConn) {
	n, err := unix.Read(c.fd, f.buf)
	switch {
	case errors.Is(err, unix.EAGAIN):
		return
	case n <= 0:
		fail("a client closed its connection: %w", errors.Join(err, net.ErrClosed))
	}
	b := f.buf[:n]
	if !c.upgraded {
		head, after := c.readHead(b)
		if head == nil { // not complete yet
			return
		}
		// In Socket.IO the server speaks first, with the packet "open".
		open := socketio.Open{SID: "floor", PingInterval: 25 * time.Second, PingTimeout: time.Minute, MaxPayload: 1_000_000}
		f.write(c.fd, append(upgradeAnswer(head), serverFrame(socketio.AppendOpen(nil, open))...))
		c.upgraded, b = true, after
	}
	c.eachFrame(b, func(op ws.OpCode, p []byte) { f.continueHandshake(c, op, p) })
}

// continueHandshake answers a frame of the Socket.IO handshake.
func (f *floor) continueHandshake(c *floorConn, op ws.OpCode, p []byte) {
	if op != ws.OpText {
		return
	}
	switch packet := must(socketio.Decode(p)); {
	case packet.Kind == socketio.Connect:
		const socketID, sessionID = "floor", "" // without a session id, clients cannot resume
		f.write(c.fd, serverFrame(socketio.AppendConnect(nil, socketID, sessionID)))
	case packet.HasAck: // the client wants an acknowledgement only for presenceOnline, the last packet of its handshake
		f.ready = append(f.ready, c.fd)
		f.write(c.fd, serverFrame(socketio.AppendAck(nil, packet.AckID, []byte(`"ACK"`))))
	}
}

// broadcast sends the events of a load to all clients, each when it is due. If it falls behind, it
// sends them late and omits none.
func (f *floor) broadcast(ctx context.Context, load *load) sendReport {
	report := sendReport{Event: "sent", Events: load.events()}
	begin, cpuBefore, writesBefore := monotonic(), cpuSeconds(), f.writes
	var frames []byte
	next := 0         // number of the first event that is not sent yet
	nextTick := begin // the earliest time for the next write
	for next < report.Events {
		check(ctx.Err())
		nextEventDue := begin + int64(load.due(next))
		f.sleepUntil(max(nextTick, nextEventDue))
		frames, next = f.appendDue(frames[:0], load, next, begin)
		nextTick = monotonic() + int64(f.tick)
		for _, fd := range f.ready {
			f.write(fd, frames)
		}
	}
	report.Seconds, report.CPU = time.Duration(monotonic()-begin).Seconds(), cpuSeconds()-cpuBefore
	report.Deliveries, report.Writes = report.Events*len(f.ready), f.writes-writesBefore
	return report
}

// appendDue appends the frames of the events that are due, from event i on, and returns the number of the next event.
// Without a tick it appends only one frame. begin is the time when the round began.
func (f *floor) appendDue(frames []byte, load *load, i int, begin int64) ([]byte, int) {
	elapsed := time.Duration(monotonic() - begin)
	for i < load.events() && load.due(i) <= elapsed {
		frames = append(frames, serverFrame(socketio.AppendEvent(nil, "newMessage", load.event(i, begin)))...)
		i++
		if f.tick == 0 {
			break
		}
	}
	return frames, i
}

// sleepUntil waits until monotonic returns the given time, and handles what clients send. Epoll can wait only for
// whole milliseconds, so the last fraction of a millisecond is spent in time.Sleep.
func (f *floor) sleepUntil(at int64) {
	for left := time.Duration(at - monotonic()); left > 0; left = time.Duration(at - monotonic()) {
		if left < time.Millisecond {
			time.Sleep(left)
			return
		}
		f.poll(left)
	}
}

// write writes all bytes to a client. If its send buffer is full, it waits for this client.
func (f *floor) write(fd int, b []byte) {
	for len(b) > 0 {
		n, err := unix.Write(fd, b)
		f.writes++
		switch {
		case err == nil:
			b = b[n:]
		case errors.Is(err, unix.EINTR):
		case errors.Is(err, unix.EAGAIN):
			_, _ = unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLOUT}}, 1000 /* ms */)
		default:
			fail("write: %w", err)
		}
	}
}
