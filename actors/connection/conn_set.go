package connection

import "sync"

// heartbeatGroups is the number of groups of connections. To spread their periodic checks, the groups take turns.
const heartbeatGroups = 30

// connSet holds all connections of a Server.
type connSet struct {
	mu        sync.Mutex
	conns     map[*conn]bool // all connections; the value is true for parked ones
	open      int            // connections that are not parked
	nextGroup uint8          // conn.heartbeatGroup of the next connection
	closed    bool           // add refuses new connections
	empty     chan struct{}  // signals that no connection is open any more, after close; parked ones may remain
}

func (s *connSet) init() { s.conns, s.empty = map[*conn]bool{}, make(chan struct{}) }

// add adds an open connection. It reports false if the connSet is closed.
func (s *connSet) add(c *conn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return false
	}
	c.heartbeatGroup = s.nextGroup
	s.nextGroup = (s.nextGroup + 1) % heartbeatGroups
	s.conns[c] = false
	s.open++
	return true
}

// park marks c as parked. c must be open.
func (s *connSet) park(c *conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.conns[c] = true
	s.open--
	s.signalIfEmpty()
}

func (s *connSet) remove(c *conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if parked, exists := s.conns[c]; exists && !parked {
		s.open--
		s.signalIfEmpty()
	}
	delete(s.conns, c)
}

// close makes add refuse further connections.
func (s *connSet) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closed {
		s.closed = true
		s.signalIfEmpty()
	}
}

// signalIfEmpty closes s.empty if the connSet is closed and no connection is open. The caller holds the mutex.
func (s *connSet) signalIfEmpty() {
	if s.closed && s.open == 0 {
		close(s.empty)
	}
}

func (s *connSet) isClosed() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.closed
}

func (s *connSet) list(match func(c *conn, parked bool) bool) (list []*conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for c, parked := range s.conns {
		if match(c, parked) {
			list = append(list, c)
		}
	}
	return list
}

func isOpen(_ *conn, parked bool) bool { return !parked }
