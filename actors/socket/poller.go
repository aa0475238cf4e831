package socket

import (
	"fmt"
	"maps"
	"math"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Poller reads sockets, writes their queues when the send buffers have room, and checks their deadlines.
type Poller struct {
	cfg    Config
	budget budget     // limits the immediate writes per second
	loops  []*loop    // epoll loops
	rings  chan *ring // idle instances of io_uring; nil if io_uring is unavailable or turned off

	nextLoop        atomic.Uint64 // distributes sockets over loops
	incompleteBytes atomic.Int64  // memory of the partly received messages of all sockets

	slowReaders, writes, bytesIn atomic.Uint64 // described in Stats

	mu      sync.Mutex
	sockets map[*Socket]struct{} // whose connection is open
	closed  bool                 // Close was called: there will be no further sockets

	openSockets sync.WaitGroup
	quit        chan struct{}  // closed when the goroutines of the poller have to end
	goroutines  sync.WaitGroup // of the poller and its sockets
}

// NewPoller starts a poller.
func NewPoller(cfg Config) (*Poller, error) {
	p := &Poller{cfg: cfg.withDefaults(), sockets: map[*Socket]struct{}{}, quit: make(chan struct{})}
	if p.cfg.Tick > 0 && p.cfg.ImmediateWrites > 0 { // otherwise the budget does not limit immediate writes
		p.budget.cost = int64(time.Second) / int64(p.cfg.ImmediateWrites) // nanoseconds per immediate write
	}
	if err := p.startLoops(); err != nil {
		return nil, fmt.Errorf("start epoll loops: %w", err)
	}
	p.openRings()
	p.goroutines.Go(p.watchDeadlines)
	return p, nil
}

// Add takes over a connection after its upgrade. If Add fails, it closes conn. OnMessage may run before Add returns.
func (p *Poller) Add(conn net.Conn, o Options) (*Socket, error) {
	s := p.newSocket(o)
	p.mu.Lock()
	defer p.mu.Unlock() // held to the end, so that neither Close nor remove runs before the socket is in the map
	if p.closed {
		_ = conn.Close()
		return nil, ErrPollerClosed
	}
	if l := p.loopFor(conn); l == nil { // no epoll loop can serve this connection
		p.addFallback(s, conn, o.Buffered)
	} else if err := l.add(s, conn, o.Buffered); err != nil {
		_ = conn.Close()
		return nil, fmt.Errorf("add connection: %w", err)
	}
	p.sockets[s] = struct{}{}
	p.openSockets.Add(1)
	return s, nil
}

// remove removes a socket whose connection is closed.
func (p *Poller) remove(s *Socket) {
	p.mu.Lock()
	delete(p.sockets, s)
	p.mu.Unlock()
	p.openSockets.Done()
}

// newSocket creates a quiet socket that has no connection yet, and so no file descriptor.
func (p *Poller) newSocket(o Options) *Socket {
	s := &Socket{
		poller: p, handler: o.Handler, framing: o.Framing, fd: -1, lastWrite: longAgo, maxMessage: MaxSocketIOMessage,
		compresses: o.CompressEvents,
	}
	if o.NoOffsets { // the Socket.IO client cannot resume, so events need no offset to resume from
		s.flags |= withoutOffsets
	}
	s.setFirstPing(Now())
	switch o.Framing {
	case Native:
		s.maxMessage = maxNativeMessage
	case Gateway:
		s.maxMessage, s.handler = maxGatewayMessage, &handlerWithSink{o.Handler, o.Sink}
		s.nextPing = math.MaxInt64 // the protocol has its own heartbeat
	default:
	}
	return s
}

// Stats are the figures of a Poller. Except for Open they count since the start.
type Stats struct {
	Open        int    // sockets that are open now
	SlowReaders uint64 // sockets closed with ErrSlowReader
	Writes      uint64 // writes to connections; one write can carry several frames
	BytesIn     uint64
}

// Stats returns the present figures.
func (p *Poller) Stats() Stats {
	p.mu.Lock()
	defer p.mu.Unlock()
	return Stats{Open: len(p.sockets), SlowReaders: p.slowReaders.Load(), Writes: p.writes.Load(), BytesIn: p.bytesIn.Load()}
}

// appendSockets appends all open sockets to list.
func (p *Poller) appendSockets(list []*Socket) []*Socket {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.AppendSeq(list, maps.Keys(p.sockets))
}

// Close aborts every socket with ErrPollerClosed and waits for each OnClose. A handler must not call Close.
func (p *Poller) Close() {
	p.mu.Lock()
	closedBefore := p.closed
	p.closed = true
	p.mu.Unlock()
	if closedBefore {
		return
	}
	for _, s := range p.appendSockets(nil) {
		s.abort(ErrPollerClosed)
	}
	p.openSockets.Wait()
	close(p.quit)
	p.stopLoops()
	p.closeRings()
	p.goroutines.Wait()
}
