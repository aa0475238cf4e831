package webtest

import (
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
)

// Proxy is a reverse proxy before a server. The media of calls bypasses it.
type Proxy struct {
	Front *Server // for people who use the proxy

	front        *httptest.Server
	losesAnswers atomic.Bool

	mu      sync.Mutex
	running context.Context
	stop    context.CancelFunc
}

// NewProxy starts a proxy. rewrite can change each request.
func (s *Server) NewProxy(t testing.TB, rewrite func(*http.Request)) *Proxy {
	t.Helper()
	target, err := url.Parse(s.URL)
	if err != nil {
		t.Fatal(err)
	}
	p, forward := &Proxy{}, httputil.NewSingleHostReverseProxy(target)
	forward.ErrorLog = log.New(io.Discard, "", 0)
	p.Start()
	front := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mu.Lock()
		r = r.Clone(p.running)
		p.mu.Unlock()
		if r.Context().Err() != nil {
			panic(http.ErrAbortHandler)
		}
		rewrite(r)
		forward.ServeHTTP(w, r)
	}))
	p.front, front.Listener = front, lossyListener{front.Listener, &p.losesAnswers}
	front.Start()
	t.Cleanup(front.Close)
	t.Cleanup(p.Stop)
	p.Front = &Server{URL: front.URL, browser: s.browser}
	return p
}

// Start ends an outage.
func (p *Proxy) Start() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.losesAnswers.Store(false)
	p.running, p.stop = context.WithCancel(context.Background())
}

// Stop drops all WebSockets, and each request until Start.
func (p *Proxy) Stop() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stop()
	if p.losesAnswers.Load() {
		p.front.CloseClientConnections()
	}
}

// LoseAnswers lets requests and frames reach the server, but nothing comes back. End it with Stop and Start.
func (p *Proxy) LoseAnswers() { p.losesAnswers.Store(true) }

type lossyListener struct {
	net.Listener
	losesWrites *atomic.Bool
}

func (l lossyListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	return lossyConn{conn, l.losesWrites}, err
}

type lossyConn struct {
	net.Conn
	losesWrites *atomic.Bool
}

func (c lossyConn) Write(p []byte) (int, error) {
	if c.losesWrites.Load() {
		return len(p), nil
	}
	return c.Conn.Write(p)
}
