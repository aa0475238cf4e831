package socket

import (
	"os"
	"sync"
	"unsafe"

	"golang.org/x/sys/unix"
)

// onWritable runs when the send buffer has room again.
func (s *Socket) onWritable() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.flags &^= blocked
	s.flush(Now())     // sets blocked again if the send buffer fills up
	s.setEpollEvents() // epoll watches for room in the send buffer only while the socket is blocked
}

// shutWrite shuts down the write side: the peer receives an end of file. The caller holds the mutex.
func (s *Socket) shutWrite() {
	if s.isAny(writeShut) {
		return
	}
	s.flags |= writeShut
	if hasDescriptor := s.fd >= 0; hasDescriptor { // a fallback socket has none, and shuts down later (fallback.closeWrite)
		_ = unix.Shutdown(int(s.fd), unix.SHUT_WR)
	}
	s.makeReaderCheckFlags() // the reading goroutine closes the descriptor if the peer has closed, too
}

// batch describes the frames of one write. A frame has a body and, if it is a native event, a head that differs per socket.
type batch struct {
	parts [256]unix.Iovec           // up to two for each frame
	heads [128 * maxNativeHead]byte // memory in which fill builds the heads
}

var batchPool = sync.Pool{New: func() any { return new(batch) }}

// writeQueue writes the queue until it is empty or the send buffer is full. The caller holds the mutex.
func (s *Socket) writeQueue(now int64) {
	b := batchPool.Get().(*batch)
	defer batchPool.Put(b)
	for more := true; more; {
		partCount, size := b.fill(s.queue, s.framing)
		s.poller.writes.Add(1)
		written, err := writev(int(s.fd), b.parts[:partCount])
		clear(b.parts[:partCount]) // so that the garbage collector can free the frames
		more = s.finishWrite(size, written, err, now)
	}
}

// finishWrite handles the result of a call that tried to write size bytes of the queue. It returns true if more frames
// wait and the send buffer may have room for them. The caller holds the mutex.
func (s *Socket) finishWrite(size, written int, err error, now int64) (more bool) {
	if err != nil {
		s.abandon(err)
		return false
	}
	if written > 0 {
		s.queue.lastProgress = now
		s.queue.removeWritten(written, s.framing)
	}
	switch {
	case len(s.queue.entries) == 0:
		s.onQueueWritten()
	case written < size: // the send buffer is full
		s.block()
	default:
		more = true
	}
	return more
}

// fill puts as many frames of the queue into the batch as fit. It returns the number of parts and their total size.
func (b *batch) fill(q *queue, framing Framing) (partCount, size int) {
	heads := b.heads[:0]
	toSkip := q.offset // bytes of the first frame that are written already
	for _, e := range q.entries {
		if partCount+2 > len(b.parts) || len(heads)+maxNativeHead > len(b.heads) {
			break
		}
		head, body := e.segments(framing, heads[len(heads):]) // builds head in the unused rest of b.heads
		heads = heads[:len(heads)+len(head)]                  // marks these bytes as used
		for _, part := range [2][]byte{head, body} {
			skip := min(toSkip, len(part))
			toSkip -= skip
			if part = part[skip:]; len(part) == 0 {
				continue
			}
			b.parts[partCount].Base = &part[0]
			b.parts[partCount].SetLen(len(part))
			partCount++
			size += len(part)
		}
	}
	return partCount, size
}

// writeParts writes two parts with one call. mustQueueRest is true if the send buffer is full or s is a fallback socket.
// After an error, writeParts abandons the socket, and mustQueueRest is false. The caller holds the mutex.
func (s *Socket) writeParts(head, body []byte) (written int, mustQueueRest bool) {
	if s.fallback != nil {
		return 0, true
	}
	var iov [2]unix.Iovec
	partCount := 0
	for _, part := range [2][]byte{head, body} {
		if len(part) > 0 {
			iov[partCount].Base = &part[0]
			iov[partCount].SetLen(len(part))
			partCount++
		}
	}
	s.poller.writes.Add(1)
	written, err := writev(int(s.fd), iov[:partCount])
	if err != nil {
		s.abandon(err)
		return 0, false
	}
	return written, written < len(head)+len(body)
}

// writev returns how many bytes the send buffer had room for. RawSyscall is safe, because the descriptor never blocks.
func writev(fd int, iov []unix.Iovec) (int, error) {
	n, _, errno := unix.RawSyscall(unix.SYS_WRITEV, uintptr(fd), uintptr(unsafe.Pointer(&iov[0])), uintptr(len(iov)))
	return writeResult(int(n), errno)
}

// writeResult converts the result of a system call that writes. A full send buffer is no error.
func writeResult(written int, errno unix.Errno) (int, error) {
	switch errno {
	case 0:
		return written, nil
	case unix.EAGAIN, unix.EINTR: // epoll reports when there is room
		return 0, nil
	default:
		return 0, os.NewSyscallError("write", errno)
	}
}
