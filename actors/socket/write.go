package socket

import "github.com/gobwas/ws"

// The callers of the functions in this file hold the socket's mutex.

// writePrivate writes a frame that only this socket gets. The socket must have no queue. If a part of the frame has to
// wait, the socket gets a queue with a copy of the payload.
func (s *Socket) writePrivate(op ws.OpCode, payload []byte, now int64) {
	var buf [ws.MaxHeaderSize]byte
	header := appendHeader(buf[:0], op, len(payload))
	written, mustQueueRest := s.writeParts(header, payload)
	if !mustQueueRest { // everything was written, or an error has abandoned the socket
		return
	}
	s.queue = newQueue(now)
	s.queue.push(entry{frame: privateFrame(op, payload)}, s.framing) // the whole frame; the next line skips the written part
	s.queue.removeWritten(written, s.framing)
	s.block()
}

// enqueue adds a frame to the queue. If the socket is blocked and the queue exceeds its limits, enqueue closes the socket and
// returns false. If the socket is not blocked and the queue is more than half full, enqueue flushes it before the next tick.
func (s *Socket) enqueue(e entry, now int64) (open bool) {
	if s.queue == nil {
		s.queue = newQueue(now)
	}
	s.queue.push(e, s.framing)
	switch {
	case !s.isAny(blocked) && s.queue.bytes > s.poller.cfg.MaxQueueBytes/2:
		s.flush(now)
	case s.isAny(blocked) && s.queueExceedsLimits():
		s.closeSlowReader()
	}
	return !s.isAny(closing)
}

// queueExceedsLimits reports whether too many bytes wait. The first frame does not count, so a frame can have any size.
// The limit grows by what piles up even for a fast peer: replies, and the missed events of a resumed session.
func (s *Socket) queueExceedsLimits() bool {
	cfg, q := &s.poller.cfg, s.queue
	maxBytes := cfg.MaxQueueBytes + q.missedBytes + min(q.replyBytes, cfg.MaxReplyBytes)
	return q.bytes-q.unwrittenOfFirst(s.framing) > maxBytes
}

// flush writes the queue of an unblocked socket, as far as there is room.
func (s *Socket) flush(now int64) {
	switch {
	case s.queue == nil:
	case s.fallback != nil:
		s.block() // starts the writing goroutine, which writes the queue
	default:
		s.writeQueue(now)
	}
}

func (s *Socket) onQueueWritten() {
	s.queue.release() // returns the empty queue to its pool
	s.queue = nil
	s.endPause(tooManyReplies) // reads requests again if unwritten replies had paused the socket
	if s.isAny(closing) {
		s.shutWrite() // the peer receives an end of file
	} else if sink := s.Sink(); sink != nil {
		sink.OnWritten()
	}
}

// block makes epoll report when the send buffer has room again. For a fallback socket it starts the writing goroutine.
func (s *Socket) block() {
	s.flags |= blocked
	if s.fallback != nil {
		s.poller.goroutines.Go(func() { s.fallback.write(s) })
		return
	}
	s.setEpollEvents()
}
