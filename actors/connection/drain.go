package connection

import (
	"context"
	"math/rand/v2"
	"time"
)

// A drain closes the connections in batches, so that their clients do not all reconnect at the same moment.
const (
	drainBatches  = 20
	drainInterval = 50 * time.Millisecond
)

// Drain refuses new connections, and closes each open one when its requests are answered. Their sessions stay for a few
// seconds, so that clients can resume them on other nodes. Drain returns after that, or when ctx ends.
func (s *Server) Drain(ctx context.Context) error {
	s.conns.close()                      // only refuses new connections
	toHandOver := s.sessions.notParked() // the sessions of connected clients, which will move to other nodes
	conns := s.conns.list(isOpen)
	batchSize := (len(conns) + drainBatches - 1) / drainBatches // rounded up
	for i, c := range conns {
		if i > 0 && i%batchSize == 0 {
			select {
			case <-time.After(drainInterval):
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		frame := c.codec.drainFrame(rand.Float64()) // a close frame; for a native client it names a random reconnect delay
		c.post(func(c *conn) { c.onNodeDraining(frame) })
	}
	select {
	case <-s.conns.empty: // the last connection has closed
		return s.awaitSessionsTaken(ctx, toHandOver)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// awaitSessionsTaken waits until other nodes have taken the sessions, and this node has sent those nodes the missed events.
// It gives up if no session is taken for a few seconds (lingerTimeout), or if there is no other node.
func (s *Server) awaitSessionsTaken(ctx context.Context, sessions []*session) error {
	poll := time.NewTicker(drainInterval)
	defer poll.Stop()
	timeout := time.NewTimer(lingerTimeout)
	defer timeout.Stop()
	for len(s.cfg.Node.View().Members) > 1 {
		remaining, isSendingMissedEvents := s.sessions.stillHeld(sessions)
		if len(remaining) == 0 && !isSendingMissedEvents {
			return nil
		}
		if len(remaining) < len(sessions) { // some were taken or have ended
			timeout.Reset(lingerTimeout)
		}
		sessions = remaining
		select {
		case <-poll.C:
		case <-timeout.C:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
