package socket

import (
	"math"
	"sync"
	"sync/atomic"
)

// Socket is one websocket connection.
type Socket struct {
	poller   *Poller
	handler  Handler
	loop     *loop     // nil for a fallback socket
	fallback *fallback // nil for a socket of an epoll loop

	inbound         *inbound     // the incomplete message, or nil; only the reading goroutine uses it
	incompleteSince atomic.Int64 // Now() when the incomplete message began; 0 for none

	mu           sync.Mutex // guards the fields below, except framing, compresses and maxMessage, which never change
	closeErr     error      // why the socket closes
	queue        *queue     // frames that wait; nil for none
	lastWrite    int64      // Now() of the last write of events; replies and pings do not count
	nextPing     int64      // Now() when the next ping is due
	pongDeadline int64      // Now() by which the peer must answer the last ping; 0 if no answer is due
	lingerUntil  int64      // Now() at which a closing socket stops waiting for the peer
	fd           int32      // -1 for a fallback socket, and after release
	framing      Framing
	compresses   bool // see Options.CompressEvents
	flags        flag
	maxMessage   int32 // size limit of an inbound message, in bytes
}

type flag uint16

const (
	blocked           flag = 1 << iota // new frames wait: the send buffer is full, or the writing goroutine runs
	flushPromised                      // a Sender will flush the socket within a tick
	lateFlushPromised                  // an event waits for the next reply; the relay flushes the socket if none comes
	collecting                         // events of a large audience wait for more; see Sender.Collects
	paused                             // Pause was called
	tooManyReplies                     // the socket reads no requests until its replies are written
	readDisarmed                       // epoll does not report readable data
	closing                            // accepts no new frames
	peerClosed                         // the peer has sent a close frame
	abandoned                          // the descriptor closes without waiting for the peer
	writeShut                          // all frames are written and the write side is shut down
	closeReported                      // OnClose was called
	released                           // the descriptor is closed
	withoutOffsets                     // Socket.IO events omit their id (offset), which a client needs only to resume
	reactionCounts                     // see UseReactionCounts
	semaphoreForms                     // see UseSemaphoreForms
)

// isAny reports whether the socket has at least one of the flags. The caller holds the mutex.
func (s *Socket) isAny(flags flag) bool { return s.flags&flags != 0 }

// longAgo is the lastWrite of a new socket, which makes it quiet. The time since then must not overflow an int64.
const longAgo = math.MinInt64 / 2

// UseReactionCounts shortens all further events: an emoji reaction lists only its first ten users and the number of all.
func (s *Socket) UseReactionCounts() {
	s.mu.Lock()
	s.flags |= reactionCounts
	s.mu.Unlock()
}

// UseSemaphoreForms translates all further events with protocol.SemaphoreForm.
func (s *Socket) UseSemaphoreForms() {
	s.mu.Lock()
	s.flags |= semaphoreForms
	s.mu.Unlock()
}

// Pause stops the calls of OnMessage after the current message, until Resume. A peer that keeps sending then has to wait.
func (s *Socket) Pause() {
	s.mu.Lock()
	s.flags |= paused
	s.mu.Unlock()
}

// Resume ends a Pause.
func (s *Socket) Resume() {
	s.mu.Lock()
	s.endPause(paused)
	s.mu.Unlock()
}

// endPause removes one of the two flags that pause reading: paused or tooManyReplies. The caller holds the mutex.
func (s *Socket) endPause(reason flag) {
	if !s.isAny(reason) {
		return
	}
	s.flags &^= reason
	if s.incompleteSince.Load() != 0 {
		s.incompleteSince.Store(Now()) // restarts the message's timeout: the peer could not complete it during the pause
	}
	s.makeReaderCheckFlags() // the reading goroutine continues, unless the other flag is still set
}
