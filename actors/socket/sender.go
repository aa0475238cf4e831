package socket

import (
	"sync/atomic"
	"time"
)

// Sender sends events to many sockets with few system calls. Only one goroutine at a time may use it.
//
// The caller calls Push for each receiver of an event, and then WriteQuiet. If that returns true, some frames still
// wait, and the caller must call WriteRest after one tick.
type Sender struct {
	// IsBehind makes Push treat every socket as busy, because more events are already waiting.
	IsBehind bool
	// Collects makes Push leave frames waiting until WriteCollected, or until the socket writes any other frame.
	Collects bool

	quiet     []*Socket // sockets that WriteQuiet will flush
	busy      []*Socket // sockets that WriteRest will flush
	collected []*Socket // sockets that WriteCollected will flush
	now       int64     // when the last socket was added to quiet
}

// Push queues an event for a socket. number is the number of the event in the client's session, and now is Now().
func (w *Sender) Push(s *Socket, f *Frame, number, now int64) {
	s.mu.Lock()
	if w.Collects {
		if s.queueEvent(f, number, now, collecting) {
			w.collected = append(w.collected, s)
		}
		s.mu.Unlock()
		return
	}
	isQuiet := (s.queue == nil || s.isAny(collecting)) && now-s.lastWrite >= int64(s.poller.cfg.Tick)
	mustFlush := s.queueEvent(f, number, now, flushPromised) // if true, this Sender must flush the socket within a tick
	s.mu.Unlock()
	switch {
	case !mustFlush: // the socket is closing, blocked, or already waiting for a flush
	case isQuiet && !w.IsBehind && s.poller.budget.take(now):
		w.quiet, w.now = append(w.quiet, s), now
		if len(w.quiet) == maxSocketsPerCall { // enough for one system call; writing now frees their queues early
			w.WriteQuiet()
		}
	default:
		w.busy = append(w.busy, s)
	}
}

// WriteQuiet writes the frames of the sockets that were quiet. It reports whether frames of other sockets still wait.
func (w *Sender) WriteQuiet() (othersWait bool) {
	w.quiet = FlushAll(w.quiet, w.now)
	return len(w.busy) > 0
}

// WriteRest writes the frames of the sockets that were not quiet, or that exceeded the budget for immediate writes.
func (w *Sender) WriteRest() { w.busy = FlushAll(w.busy, Now()) }

// WriteCollected writes the frames that were pushed with Collects.
func (w *Sender) WriteCollected() { w.collected = FlushAll(w.collected, Now()) }

// FlushAll writes the waiting frames of sockets, as far as their send buffers have room. The sockets must belong to the
// same Poller. FlushAll returns the emptied list for reuse.
func FlushAll(list []*Socket, now int64) []*Socket {
	if len(list) > 0 {
		list[0].poller.flushAll(list, now)
	}
	clear(list)
	return list[:0]
}

// flushEach is FlushAll with one system call for each socket.
func flushEach(list []*Socket, now int64) {
	for _, s := range list {
		s.mu.Lock()
		if s.beginFlush(now) {
			s.flush(now)
		}
		s.mu.Unlock()
	}
}

// beginFlush clears the flags which say that somebody has promised to flush the socket. It returns false if there is
// nothing to write, or if the socket is blocked. The caller holds the mutex.
func (s *Socket) beginFlush(now int64) (mustWrite bool) {
	s.flags &^= flushPromised | lateFlushPromised | collecting
	if s.queue == nil || s.isAny(blocked) {
		return false
	}
	s.lastWrite = now
	return true
}

// budget is a token bucket that limits the immediate writes of all sockets together. Each write adds cost to fullAt.
//
// Without it, a busy node would never combine frames: if sending an event to all sockets takes longer than a tick, the
// next event finds every socket quiet again.
type budget struct {
	cost   int64        // one second divided by the allowed writes per second, in nanoseconds; 0 for no limit
	fullAt atomic.Int64 // the time at which the budget will be full again
}

// budgetBurst is how far fullAt may be in the future. At 25,000 writes per second, it allows 2,500 writes at once.
const budgetBurst = 100 * time.Millisecond

// take reports whether a frame may be written immediately. Concurrent callers may exceed the budget by a few writes.
func (b *budget) take(now int64) bool {
	if b.cost == 0 {
		return true
	}
	fullAt := max(b.fullAt.Load(), now)
	if fullAt-now > int64(budgetBurst) {
		return false
	}
	b.fullAt.Store(fullAt + b.cost)
	return true
}
