package socket

import (
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"time"
)

// fallback is the transport of a socket that epoll cannot serve. Its methods get the socket as a parameter. They ignore
// errors from setting a deadline: that fails only on a closed connection, where Read and Write fail, too.
type fallback struct {
	conn net.Conn
	wake chan struct{} // wakes the reading goroutine while the socket is paused
}

const fallbackReadBuffer = 4 << 10 // bytes

// fallbackWriteSize is about how many bytes a fallback socket writes at once: a few TLS records.
const fallbackWriteSize = 32 << 10

var writeBufferPool = sync.Pool{New: func() any {
	b := make([]byte, 0, fallbackWriteSize+(4<<10)) // the last frame may exceed fallbackWriteSize
	return &b
}}

// alreadyPast is a deadline that interrupts a Read at once, so that the reading goroutine notices that the socket closes.
var alreadyPast = time.Unix(1, 0)

func (p *Poller) addFallback(s *Socket, conn net.Conn, buffered []byte) {
	s.fallback = &fallback{conn: conn, wake: make(chan struct{}, 1)}
	buffered = append([]byte(nil), buffered...) // a copy, because the caller owns the slice
	p.goroutines.Go(func() { s.fallback.read(s, buffered) })
}

// read is the reading goroutine. buffered holds bytes that were read from the connection before Poller.Add.
func (t *fallback) read(s *Socket, buffered []byte) {
	_ = t.conn.SetDeadline(time.Time{})
	s.parse(buffered)
	buf := make([]byte, fallbackReadBuffer)
	for t.awaitReading(s) {
		n, err := t.conn.Read(buf)
		s.poller.bytesIn.Add(uint64(n))
		s.parse(buf[:n])
		if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) { // a deadline only interrupts Read, see alreadyPast
			s.abort(err)
		}
	}
	t.closeConn(s, buf)
}

// awaitReading waits until the socket may read. It returns false if the socket closes.
func (t *fallback) awaitReading(s *Socket) bool {
	for {
		s.mu.Lock()
		closes, mustWait := s.isAny(closing), s.isAny(paused|tooManyReplies) // isAny: one of these flags is set
		s.mu.Unlock()
		switch {
		case closes:
			return false
		case mustWait:
			<-t.wake
		case s.inbound != nil && s.inbound.stash != nil: // bytes that arrived while the socket was paused
			s.parseStash()
		default:
			return true
		}
	}
}

// closeConn calls OnClose, discards input into buf until the peer closes (at most Config.Linger), and closes the connection.
func (t *fallback) closeConn(s *Socket, buf []byte) {
	mayRelease := s.reportClose() // calls OnClose; true if the closing handshake has ended or was abandoned
	s.mu.Lock()
	linger := time.Duration(s.lingerUntil - Now()) // what remains of Config.Linger
	if !s.isAny(abandoned) {                       // an abandoned socket must not wait
		_ = t.conn.SetReadDeadline(time.Now().Add(linger))
	}
	s.mu.Unlock()
	for !mayRelease {
		if _, err := t.conn.Read(buf); err != nil {
			break
		}
		mayRelease = s.reportClose() // only checks the handshake again, because OnClose runs once
	}
	s.abort(io.EOF) // stops the writing goroutine; the socket keeps its first error
	_ = t.conn.Close()
	s.freeMemory()
}

// makeReaderCheckFlags wakes the reading goroutine if it waits in awaitReading. If the goroutine has to call OnClose or
// close the connection, it also interrupts the goroutine's Read. The caller holds the mutex.
func (t *fallback) makeReaderCheckFlags(s *Socket) {
	mustCallOnClose := !s.isAny(closeReported)
	if s.isAny(closing) && (mustCallOnClose || s.mayRelease()) { // mayRelease: the closing handshake has ended or was abandoned
		_ = t.conn.SetReadDeadline(alreadyPast)
	}
	select {
	case t.wake <- struct{}{}:
	default:
	}
}

// write is the writing goroutine. It ends when no frame waits.
func (t *fallback) write(s *Socket) {
	pooled := writeBufferPool.Get().(*[]byte)
	defer writeBufferPool.Put(pooled)
	for {
		b := t.takeFrames(s, (*pooled)[:0])
		if len(b) == 0 {
			t.closeWrite(s)
			return
		}
		s.poller.writes.Add(1)
		_, err := t.conn.Write(b)
		s.mu.Lock()
		s.queue.lastProgress = Now()
		if err != nil {
			s.abandon(err)
		}
		s.mu.Unlock()
		if cap(b) <= maxPooledMessage { // a very large frame must not stay in the pool as a large buffer
			*pooled = b
		}
	}
}

// takeFrames moves frames from the queue to b, which is empty. It returns nil if no frame waits or the socket is abandoned.
// In these cases it removes the flag blocked, so that the next frame starts a new writing goroutine.
func (t *fallback) takeFrames(s *Socket, b []byte) []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.queue.entries) == 0 || s.isAny(abandoned) {
		s.flags &^= blocked
		s.onQueueWritten() // drops the queue, with any unwritten frames, and sets writeShut if the socket is closing
		return nil
	}
	var headBuf [maxNativeHead]byte
	for _, e := range s.queue.entries {
		head, body := e.segments(s.framing, headBuf[:0]) // the bytes of the frame; only a native event has a head
		b = append(append(b, head...), body...)
		if len(b) >= fallbackWriteSize {
			break
		}
	}
	s.queue.removeWritten(len(b), s.framing) // the frames count as written once they are in b
	return b
}

// closeWrite shuts down the write side if the flag writeShut says that a closing socket has written its last frame.
// The shutdown can block on the network, so it runs without the mutex.
func (t *fallback) closeWrite(s *Socket) {
	s.mu.Lock()
	wroteLast := s.isAny(writeShut) && !s.isAny(abandoned)
	s.mu.Unlock()
	if c, ok := t.conn.(interface{ CloseWrite() error }); ok && wroteLast {
		_ = c.CloseWrite()
	}
}
