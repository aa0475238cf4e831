package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// acceptTimeout limits how long listener.Close waits for the server to accept the queued clients. A working server
// accepts them at once.
const acceptTimeout = 5 * time.Second

// listener is a TCP listener that can close without breaking connections. The system connects clients and queues them
// until the server accepts them; closing the socket would reset those that are in the queue.
type listener struct{ *net.TCPListener }

// Close waits until the queue is empty, and closes the socket.
func (l *listener) Close() error {
	begin := time.Now()
	for l.hasQueued() && time.Since(begin) < acceptTimeout {
		time.Sleep(time.Millisecond)
	}
	return l.TCPListener.Close()
}

// hasQueued reports whether clients wait to be accepted. In that case, poll reports a listening socket as readable.
func (l *listener) hasQueued() bool {
	raw, err := l.SyscallConn()
	if err != nil {
		return false
	}
	var readable int                     // number of readable sockets: 0 or 1
	err = raw.Control(func(fd uintptr) { // fails if the socket is closed
		readable, _ = unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, 0 /* do not wait */)
	})
	return err == nil && readable > 0
}

// listen opens the TCP address addr. flag is the command-line flag that sets the address; errors suggest changing it.
func listen(ctx context.Context, flag, addr string) (net.Listener, error) {
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", addr)
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return nil, fmt.Errorf("%s is in use by another process, choose another with %s", addr, flag)
	case errors.Is(err, syscall.EACCES):
		return nil, fmt.Errorf("no permission to listen on %s, choose a port above 1023 with %s, or allow it with "+
			"AmbientCapabilities=CAP_NET_BIND_SERVICE in the systemd unit", addr, flag)
	case err != nil:
		return nil, fmt.Errorf("listen: %w", err)
	}
	return &listener{l.(*net.TCPListener)}, nil
}
