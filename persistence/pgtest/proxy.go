package pgtest

import (
	"context"
	"net"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
)

// Proxy is a TCP proxy on 127.0.0.1 in front of a Postgres server. Tests use it to drop responses and connections.
type Proxy struct {
	proxiedURL   url.URL // the URL of the database, with the host and port of the proxy
	serverAddr   string  // host and port of Postgres
	listener     net.Listener
	dropsAnswers atomic.Bool

	mu    sync.Mutex
	conns []net.Conn
}

// NewProxy starts a proxy in front of the server of a database URL. It ends with the test.
func NewProxy(t testing.TB, databaseURL string) *Proxy {
	t.Helper()
	direct, err := url.Parse(databaseURL)
	if err != nil {
		t.Fatal(err)
	}
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	p := &Proxy{proxiedURL: *direct, serverAddr: direct.Host, listener: l}
	p.proxiedURL.Host = l.Addr().String()
	go p.accept()
	t.Cleanup(func() {
		_ = l.Close()
		p.CloseConnections()
	})
	return p
}

// URL returns the URL of the same database through the proxy.
func (p *Proxy) URL() string { return p.proxiedURL.String() }

// DropAnswers makes the proxy discard what the server sends, until DropAnswers(false). Requests still reach the server.
func (p *Proxy) DropAnswers(drop bool) { p.dropsAnswers.Store(drop) }

// RefuseConnections stops accepting connections. Those that exist keep working.
func (p *Proxy) RefuseConnections() { _ = p.listener.Close() }

// CloseConnections closes all connections that exist now. New ones can be made.
func (p *Proxy) CloseConnections() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.conns {
		_ = c.Close()
	}
	p.conns = nil
}

func (p *Proxy) accept() {
	for {
		client, err := p.listener.Accept()
		if err != nil {
			return
		}
		server, err := new(net.Dialer).DialContext(context.Background(), "tcp", p.serverAddr)
		if err != nil {
			_ = client.Close()
			continue
		}
		p.mu.Lock()
		p.conns = append(p.conns, client, server)
		p.mu.Unlock()
		go p.forward(client, server, false /* fromServer */)
		go p.forward(server, client, true /* fromServer */)
	}
}

func (p *Proxy) forward(from, to net.Conn, fromServer bool) {
	defer func() { _ = to.Close() }()
	buffer := make([]byte, 32<<10)
	for {
		n, err := from.Read(buffer)
		if dropped := fromServer && p.dropsAnswers.Load(); n > 0 && !dropped {
			if _, err := to.Write(buffer[:n]); err != nil {
				return
			}
		}
		if err != nil {
			return
		}
	}
}
