package socket

import (
	"runtime"

	"golang.org/x/sys/unix"
)

// maxRings limits the number of rings. A ring is an instance of io_uring, and needs up to 600 KB of memory.
const maxRings = 32

// openRings opens a ring for each processor, so that all processors can flush sockets at the same time.
// With Config.NoIOUring, or if the system allows no ring at all, p.rings stays nil.
func (p *Poller) openRings() {
	var rings []*ring
	for !p.cfg.NoIOUring && len(rings) < min(runtime.GOMAXPROCS(0), maxRings) {
		r, err := newRing()
		if err != nil {
			break
		}
		rings = append(rings, r)
	}
	if len(rings) > 0 {
		p.rings = make(chan *ring, len(rings))
	}
	for _, r := range rings {
		p.rings <- r
	}
}

// closeRings waits until no ring is in use, and closes every ring.
func (p *Poller) closeRings() {
	for range cap(p.rings) {
		(<-p.rings).close()
	}
}

// flushAll implements FlushAll. It uses a ring if there are several sockets and a ring is free.
func (p *Poller) flushAll(list []*Socket, now int64) {
	if len(list) > 1 {
		select {
		case r := <-p.rings:
			for len(list) > 0 {
				list = r.flushSome(list, now)
			}
			p.rings <- r
			return
		default: // no ring is free
		}
	}
	flushEach(list, now) // one system call per socket
}

// flushSome flushes sockets from the start of the list with one system call, and returns the rest of the list.
//
// A socket must stay locked until its write has finished, so flushSome holds many mutexes at once. It waits for a mutex
// only while it holds none, and otherwise stops at a locked socket. So it cannot deadlock, even if a socket is listed twice.
func (r *ring) flushSome(list []*Socket, now int64) (rest []*Socket) {
	count := 0 // writes prepared in r.sends; their sockets are locked
	for ; len(list) > 0 && count < len(r.sends); list = list[1:] {
		s := list[0]
		if count == 0 {
			s.mu.Lock()
		} else if !s.mu.TryLock() {
			break
		}
		switch mustWrite := s.beginFlush(now); {
		case !mustWrite: // no frames wait, or the socket is blocked
			s.mu.Unlock()
		case s.fallback != nil: // cannot use a ring
			s.flush(now)
			s.mu.Unlock()
		default:
			r.sends[count].prepare(s) // finish unlocks the socket
			count++
		}
	}
	if count == 0 {
		return list
	}
	r.sends[0].socket.poller.writes.Add(uint64(count)) // for statistics
	performedCount := r.sendAll(count)                 // the kernel may refuse the last writes, e.g. for lack of memory
	for i := range count {
		r.sends[i].finish(i < performedCount, now)
	}
	return list
}

// prepare sets w up to write the waiting frames of s. The caller holds the socket's mutex.
func (w *ringSend) prepare(s *Socket) {
	partCount, size := w.batch.fill(s.queue, s.framing) // puts the frames into w.batch.parts, an array of iovecs
	w.socket, w.size, w.message.Iov = s, size, &w.batch.parts[0]
	w.message.SetIovlen(partCount)
}

// finish handles the result of the write and unlocks the socket. If the kernel did not perform the write, or if not all
// frames fitted into the batch, finish writes the remaining frames without the ring.
func (w *ringSend) finish(wasPerformed bool, now int64) {
	s := w.socket
	w.socket = nil
	clear(w.batch.parts[:w.message.Iovlen]) // so that the garbage collector can free the frames
	mustWriteMore := true
	if wasPerformed {
		errno := unix.Errno(max(-w.result, 0)) // result is the number of bytes written, or a negated errno
		written, err := writeResult(int(w.result), errno)
		mustWriteMore = s.finishWrite(w.size, written, err, now)
	}
	if mustWriteMore {
		s.writeQueue(now)
	}
	s.mu.Unlock()
}
