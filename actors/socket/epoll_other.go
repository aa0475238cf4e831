//go:build !linux

package socket

import (
	"errors"
	"net"
)

// loop is a stub for the epoll loop, which only Linux has. On this system every socket is a fallback socket.
type loop struct{}

// ring is a stub for io_uring, which only Linux has.
type ring struct{}

func (p *Poller) openRings()  {}
func (p *Poller) closeRings() {}

// flushAll flushes the sockets one by one, because only io_uring can flush many at once.
func (p *Poller) flushAll(list []*Socket, now int64) { flushEach(list, now) }

func (p *Poller) startLoops() error      { return nil }
func (p *Poller) stopLoops()             {}
func (p *Poller) loopFor(net.Conn) *loop { return nil }

func (l *loop) add(*Socket, net.Conn, []byte) error { return errors.ErrUnsupported }

// makeReaderCheckFlags makes the reading goroutine check s.flags, the state of the socket. The caller holds the mutex.
func (s *Socket) makeReaderCheckFlags() { s.fallback.makeReaderCheckFlags(s) }

// writeParts never writes on this system. The caller must queue the whole frame for the writing goroutine.
func (s *Socket) writeParts(_, _ []byte) (written int, mustQueueRest bool) { return 0, true }

// Only sockets of an epoll loop need the following two methods, so they are never called here.

func (s *Socket) setEpollEvents()  {}
func (s *Socket) writeQueue(int64) {}

// shutWrite only sets a flag, because closing the write side may block on this system. Another goroutine closes it later.
func (s *Socket) shutWrite() {
	if s.flags&writeShut == 0 {
		s.flags |= writeShut
		s.makeReaderCheckFlags()
	}
}
