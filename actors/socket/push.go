package socket

import "github.com/gobwas/ws"

// PushAll sends the events that a session missed. Their numbers are consecutive and end with lastNumber. Until all of
// them are written, their size is added to the limit of the queue, so that the peer is not closed as a slow reader.
// They aren't compressed, because no other socket would share that work.
func (s *Socket) PushAll(list []*Frame, lastNumber, now int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isAny(closing) || len(list) == 0 {
		return
	}
	if s.queue == nil {
		s.queue = newQueue(now)
	}
	before := s.queue.bytes
	firstNumber := lastNumber - int64(len(list)-1)
	for i, f := range list {
		s.queue.push(s.entryFor(f, firstNumber+int64(i)), s.framing)
	}
	s.queue.missedBytes += s.queue.bytes - before // raises the limit of the queue
	s.lastWrite = now
	if !s.isAny(blocked) {
		s.flush(now)
	}
}

// PushLater queues an event to be written with the next Send or SendReply. If it returns true, the caller must call
// FlushAll after a short time, because there may be no reply.
func (s *Socket) PushLater(f *Frame, number, now int64) (mustFlush bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.queueEvent(f, number, now, lateFlushPromised)
}

// queueEvent queues an event; the mutex must be held. It returns true if the caller has to flush the socket. With the
// argument promise, the caller says when it would do so: within a tick (flushPromised) or later (any other).
func (s *Socket) queueEvent(f *Frame, number, now int64, promise flag) (mustFlush bool) {
	if s.isAny(closing) {
		return false
	}
	e := s.entryFor(f, number)
	if s.compresses {
		e.frame = e.frame.withCompression()
	}
	isOpen := s.enqueue(e, now)
	willBeWritten := s.isAny(blocked | flushPromised | promise) // when it is unblocked, or by a flush promised earlier
	if !isOpen || willBeWritten {
		return false
	}
	s.flags |= promise
	return true
}

// entryFor returns the queue entry for an event, in the form that this client needs.
func (s *Socket) entryFor(f *Frame, number int64) entry {
	if s.isAny(semaphoreForms) {
		f = f.forSemaphore()
	}
	if s.isAny(withoutOffsets) { // an offset is Socket.IO's event id
		f = f.withoutOffset()
	}
	if s.isAny(reactionCounts) { // the client wants counts instead of full lists of the users who reacted
		f = f.withReactionCounts()
	}
	return entry{f, number}
}

// Send sends a text frame to this socket alone, after the waiting frames. The caller may reuse the payload.
func (s *Socket) Send(payload []byte) { s.send(ws.OpText, payload, 0) }

// SendReply is Send for the reply to a request. The size of the reply is added to the limit of the queue, so that the
// peer is not closed as a slow reader. While more than MaxQueueBytes of replies wait, the socket reads no requests.
func (s *Socket) SendReply(payload []byte) { s.send(ws.OpText, payload, len(payload)) }

// SendBinaryReply is SendReply with a binary frame.
func (s *Socket) SendBinaryReply(payload []byte) { s.send(ws.OpBinary, payload, len(payload)) }

// AfterWritten calls f once the replies so far are written or dropped. f runs with the mutex held, so it must neither
// block nor use the socket.
func (s *Socket) AfterWritten(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.queue == nil || !s.isAny(blocked) { // a reply waits only in a blocked socket
		f()
		return
	}
	s.queue.afterWritten = append(s.queue.afterWritten, f)
}

// send sends a private frame: one for this socket alone. replyBytes is len(payload) for a reply, and 0 otherwise.
func (s *Socket) send(op ws.OpCode, payload []byte, replyBytes int) {
	now := Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isAny(closing) {
		return
	}
	if s.queue == nil { // no frames wait
		s.writePrivate(op, payload, now) // writes at once, and queues what does not fit into the send buffer
		s.countReply(replyBytes)         // has an effect only if a part was queued
		return
	}
	s.countReply(replyBytes) // before enqueue checks the limit
	if open := s.enqueue(entry{frame: privateFrame(op, payload)}, now); open && !s.isAny(blocked) {
		s.flush(now)
	}
}

// countReply counts the bytes of a reply that has to wait. If too many wait, the socket stops reading requests.
func (s *Socket) countReply(replyBytes int) {
	if s.queue == nil {
		return
	}
	s.queue.replyBytes += replyBytes
	if s.queue.replyBytes > s.poller.cfg.MaxQueueBytes {
		s.flags |= tooManyReplies
	}
}
