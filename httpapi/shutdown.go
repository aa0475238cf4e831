package httpapi

import (
	"context"
	"net"
	"net/http"
	"sync"
	"time"
)

const (
	// firstRequestTimeout is how long FinishRequests waits for the first request of a new connection. The wait is limited,
	// because browsers open spare connections that stay unused. But on a busy machine a request can take over a second.
	firstRequestTimeout = 4 * time.Second
	// pendingPoll is how often FinishRequests checks whether connections are pending.
	pendingPoll = 5 * time.Millisecond
)

// pendingConns tracks the connections that a shutdown must wait for. A connection is pending if it has a request whose
// response has not begun, or if it is new and so might be about to send a request.
type pendingConns struct {
	requestTimeout time.Duration // the constant firstRequestTimeout, or more in tests
	mu             sync.Mutex
	// accepted has all pending connections. For a new connection, the value is the time when it was accepted. For a
	// connection with a request, the value is zero, so that closeUnused leaves it open.
	accepted map[net.Conn]time.Time
}

// connKey is the key of the connection in the context of its requests.
type connKey struct{}

// withConn is the ConnContext hook of the HTTP server. It adds the connection to the context of its requests.
func withConn(ctx context.Context, c net.Conn) context.Context {
	return context.WithValue(ctx, connKey{}, c)
}

// recordState is the ConnState hook of the HTTP server.
func (p *pendingConns) recordState(c net.Conn, state http.ConnState) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch state {
	case http.StateNew:
		p.accepted[c] = time.Now()
	case http.StateActive:
		p.accepted[c] = time.Time{}
	default: // idle, closed, or a websocket
		delete(p.accepted, c)
	}
}

// recordResponse records that the response to a request begins, so its connection is no longer pending.
func (p *pendingConns) recordResponse(r *http.Request) {
	if c, ok := r.Context().Value(connKey{}).(net.Conn); ok {
		p.mu.Lock()
		delete(p.accepted, c)
		p.mu.Unlock()
	}
}

// closeUnused closes new connections that have sent no request in time. It returns how many connections are still
// pending.
func (p *pendingConns) closeUnused() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	for c, acceptedAt := range p.accepted {
		hasRequest := acceptedAt.IsZero()
		if !hasRequest && time.Since(acceptedAt) > p.requestTimeout {
			_ = c.Close()
			delete(p.accepted, c)
		}
	}
	return len(p.accepted)
}

// Serve accepts connections until FinishRequests or Shutdown. Then it returns http.ErrServerClosed.
func (s *Server) Serve(l net.Listener) error {
	s.mu.Lock()
	s.listeners = append(s.listeners, l)
	s.serving.Add(1)
	s.mu.Unlock()
	defer s.serving.Done()
	err := s.http.Serve(l)
	if !s.draining.Load() {
		return err
	}
	return http.ErrServerClosed // err only says that the listener is closed, which FinishRequests has done
}

// Drain makes /readyz fail, so that load balancers send no more clients to this node. Each response from now on closes
// its connection, so that its client sends the next request to another node.
func (s *Server) Drain() { s.draining.Store(true) }

// beginResponse runs before the response to a request begins.
func (s *Server) beginResponse(w http.ResponseWriter, r *http.Request) {
	if s.draining.Load() {
		w.Header().Set("Connection", "close")
	}
	s.pending.recordResponse(r)
}

// FinishRequests stops accepting connections, and waits until the response to each request has begun.
//
// It must run before http.Server.Shutdown, because Shutdown drops every request that arrives later, even on a connection
// that was already accepted.
func (s *Server) FinishRequests(ctx context.Context) error {
	s.Drain()
	s.mu.Lock()
	for _, l := range s.listeners {
		_ = l.Close()
	}
	s.mu.Unlock()
	s.serving.Wait() // once every Serve has returned, no new connection can appear in s.pending
	poll := time.NewTicker(pendingPoll)
	defer poll.Stop()
	for s.pending.closeUnused() > 0 {
		select {
		case <-poll.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// Shutdown stops accepting connections and waits for running requests. If ctx ends first, it closes their
// connections and returns an error. The main package closes the sockets.
func (s *Server) Shutdown(ctx context.Context) error {
	err := s.FinishRequests(ctx)
	if err == nil {
		err = s.http.Shutdown(ctx)
	}
	s.endLifetime()
	if err != nil {
		_ = s.http.Close()
		return err
	}
	s.joining.Wait() // until they have released their claims, so that another node can take over
	return nil
}
