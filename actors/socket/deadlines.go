package socket

import (
	"math/rand/v2"
	"time"
)

func (p *Poller) watchDeadlines() {
	t := time.NewTicker(p.cfg.deadlineInterval())
	defer t.Stop()
	var all []*Socket
	for {
		select {
		case <-t.C:
			all = p.appendSockets(all[:0])
			now := Now()
			for _, s := range all {
				s.checkDeadlines(now)
			}
			clear(all) // so that closed sockets can be freed
		case <-p.quit:
			return
		}
	}
}

// checkDeadlines sends a ping that is due, and closes the socket if its peer is too slow.
func (s *Socket) checkDeadlines(now int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isAny(closing) {
		if now >= s.lingerUntil && !s.isAny(abandoned|released) { // the peer has not completed the closing in time
			s.abandon(nil) // no new error: the socket already has its reason for closing
		}
		return
	}
	messageStart := s.incompleteSince.Load()       // when the peer began a message that is still incomplete; 0: none
	isReading := !s.isAny(paused | tooManyReplies) // otherwise the peer cannot complete its message
	switch cfg := &s.poller.cfg; {
	case isReading && messageStart != 0 && now >= messageStart+int64(cfg.MessageTimeout):
		s.closeWithError(ErrSlowSender)
	case s.isAny(blocked) && now >= s.queue.lastProgress+int64(cfg.SlowAfter):
		s.closeSlowReader()
	default:
		s.checkHeartbeat(now)
	}
}

// checkHeartbeat sends a ping that is due, or closes the socket if a pong is overdue. The caller holds the mutex.
func (s *Socket) checkHeartbeat(now int64) {
	switch {
	case s.pongDeadline == 0: // no ping waits for an answer
		if now >= s.nextPing {
			s.ping(now)
		}
	case s.isAny(blocked): // the ping may be unsent, so allow more time; checkDeadlines closes a socket that stays blocked
		s.pongDeadline = now + int64(s.poller.cfg.PongTimeout)
	case now >= s.pongDeadline:
		s.close(closeFrame(0 /* no status code */, "" /* no reason */), ErrNoPong)
	}
}

// setFirstPing chooses a random time for the first ping, so that sockets that connect together are not pinged together.
func (s *Socket) setFirstPing(now int64) {
	interval := int64(s.poller.cfg.PingInterval)
	s.nextPing = now + interval/2 + rand.Int64N(interval/2+1) // between half an interval and a whole one from now
}

// ping sends a ping, after the frames that wait. The caller holds the mutex.
func (s *Socket) ping(now int64) {
	s.nextPing = now + int64(s.poller.cfg.PingInterval)
	s.pongDeadline = now + int64(s.poller.cfg.PongTimeout)
	if isStillOpen := s.enqueue(entry{frame: pingFrames[s.framing]}, now); isStillOpen && !s.isAny(blocked) {
		s.flush(now)
	}
}

func (s *Socket) recordPong() {
	s.mu.Lock()
	s.pongDeadline = 0
	s.mu.Unlock()
}
