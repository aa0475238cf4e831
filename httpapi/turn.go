package httpapi

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// turnProtocol is the ALPN name of TURN (RFC 7443). Browsers don't send it.
const turnProtocol = "stun.turn"

// ListenTLS adds TLS to a listener, for Serve. Connections that speak TURN go to Config.TURN instead.
func (s *Server) ListenTLS(tcp net.Listener, config *tls.Config) net.Listener {
	if s.cfg.TURN == nil {
		return tls.NewListener(tcp, config)
	}
	config = config.Clone()
	config.NextProtos = append(slices.Clip(config.NextProtos), turnProtocol)
	l := &sharedListener{Listener: tcp, config: config, serveTURN: s.serveTURN, results: make(chan acceptResult)}
	go l.acceptAll()
	return l
}

// serveTURN applies the limits of WebSockets to a TURN connection, and serves it.
func (s *Server) serveTURN(conn net.Conn) {
	defer panics.Log(s.log, "serve a TURN connection")
	defer conn.Close()
	client, _ := netip.ParseAddrPort(conn.RemoteAddr().String()) // can't fail for TCP
	address := client.Addr().Unmap()
	from := ratelimit.Source{Network: protocol.NetworkOf(address)}
	if s.admitSocket(context.Background(), "turn", address, from) != nil {
		return
	}
	release := s.sockets.add(from)
	defer release()
	s.cfg.TURN(conn)
}

// sharedListener returns the HTTPS connections of a port that also serves TURN. Each handshake has its own goroutine,
// so a slow client delays nobody. Its user must call Accept until that returns net.ErrClosed.
type sharedListener struct {
	net.Listener
	config    *tls.Config
	serveTURN func(net.Conn)
	results   chan acceptResult
}

type acceptResult struct {
	conn net.Conn
	err  error
}

// Accept also returns, after Close, the clients that had already connected, so that a shutdown drops no request.
func (l *sharedListener) Accept() (net.Conn, error) {
	result, ok := <-l.results
	if !ok {
		return nil, net.ErrClosed
	}
	return result.conn, result.err
}

func (l *sharedListener) acceptAll() {
	defer close(l.results)
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	var routing sync.WaitGroup
	for {
		conn, err := l.Listener.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			time.AfterFunc(firstRequestTimeout, cancel)
			routing.Wait()
			return
		case err != nil:
			l.results <- acceptResult{err: err} // the HTTP server pauses before it accepts again
		default:
			routing.Go(func() { l.route(ctx, conn) })
		}
	}
}

// route passes a connection to the HTTP server or to TURN, or closes it if ctx ends first.
func (l *sharedListener) route(ctx context.Context, tcp net.Conn) {
	defer panics.Log(nil, "accept a TLS connection")
	keepOpen := context.AfterFunc(ctx, func() { _ = tcp.Close() })
	_ = tcp.SetDeadline(time.Now().Add(headerTimeout))
	conn, isTURN, err := detectTURN(ctx, tls.Server(tcp, l.config))
	_ = tcp.SetDeadline(time.Time{})
	switch {
	case !keepOpen() || err != nil:
		_ = tcp.Close()
	case isTURN:
		go l.serveTURN(conn)
	default:
		l.results <- acceptResult{conn: conn}
	}
}

// detectTURN decides by ALPN, or else by the first byte, which is zero in TURN and a letter in HTTP. A connection whose
// handshake failed counts as HTTP: the HTTP server gets the same error, and explains it to a client that forgot TLS.
func detectTURN(ctx context.Context, conn *tls.Conn) (_ net.Conn, isTURN bool, err error) {
	_ = conn.HandshakeContext(ctx)
	if state := conn.ConnectionState(); !state.HandshakeComplete || state.NegotiatedProtocol != "" {
		return conn, state.NegotiatedProtocol == turnProtocol, nil
	}
	first := make([]byte, 1)
	_, err = io.ReadFull(conn, first)
	return &peekedConn{Conn: conn, unread: first}, first[0] == 0, err
}

// peekedConn is a connection whose first byte is read again. The HTTP server recognizes it as TLS by its methods.
type peekedConn struct {
	*tls.Conn
	unread []byte
}

func (c *peekedConn) Read(buf []byte) (int, error) {
	if len(c.unread) == 0 {
		return c.Conn.Read(buf)
	}
	n := copy(buf, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}
