package httpapi

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// sharedPort is an HTTPS port whose TURN server is an echo. An address may have two sockets.
type sharedPort struct {
	t        *testing.T
	listener net.Listener
	client   *http.Client
}

func startSharedPort(t *testing.T) sharedPort {
	t.Helper()
	certified := httptest.NewUnstartedServer(nil)
	certified.EnableHTTP2 = true
	certified.StartTLS()
	certified.Close()
	s := New(Config{
		Service: limitedService(time.Now), SocketsPerAddress: 2, TURN: func(c net.Conn) { _, _ = io.Copy(c, c) },
		Routes: []Route{{Method: "GET", Path: "/tls", Handler: func(w http.ResponseWriter, r *http.Request) {
			fmt.Fprint(w, "secure: ", r.TLS != nil)
		}}},
	})
	tcp, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := s.ListenTLS(tcp, &tls.Config{Certificates: certified.TLS.Certificates, NextProtos: []string{"h2", "http/1.1"}})
	go func() { _ = s.Serve(l) }()
	t.Cleanup(func() { _ = s.Shutdown(context.Background()) })
	return sharedPort{t, l, certified.Client()}
}

func (p sharedPort) dial() net.Conn {
	p.t.Helper()
	conn, err := net.Dial("tcp", p.listener.Addr().String())
	if err != nil {
		p.t.Fatal(err)
	}
	p.t.Cleanup(func() { _ = conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(time.Minute))
	return conn
}

func (p sharedPort) dialTLS(alpn ...string) *tls.Conn {
	roots := p.client.Transport.(*http.Transport).TLSClientConfig.RootCAs
	return tls.Client(p.dial(), &tls.Config{RootCAs: roots, ServerName: "127.0.0.1", NextProtos: alpn})
}

func (p sharedPort) expectHTTP(conn net.Conn, want string) {
	p.t.Helper()
	fmt.Fprint(conn, "GET /tls HTTP/1.0\r\n\r\n")
	if got, err := io.ReadAll(conn); !strings.Contains(string(got), want) {
		p.t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestHTTPSAndTURNSharePort(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	p := startSharedPort(t)
	slow := p.dialTLS() // begins its handshake only after the next client is served
	p.expectHTTP(p.dialTLS("http/1.1"), "secure: true")
	p.expectHTTP(slow, "secure: true")
	p.expectHTTP(p.dial(), "HTTP request to an HTTPS server")
	response, err := p.client.Get("https://" + p.listener.Addr().String() + "/tls")
	if err != nil || response.ProtoMajor != 2 {
		t.Fatalf("HTTP/2: %v, %v", response, err)
	}
	_ = response.Body.Close()

	reachesTURN := func(conn net.Conn) bool {
		const allocate = "\x00\x03"
		fmt.Fprint(conn, allocate)
		echo, _ := io.ReadAll(io.LimitReader(conn, int64(len(allocate))))
		return string(echo) == allocate
	}
	if !reachesTURN(p.dialTLS()) || !reachesTURN(p.dialTLS(turnProtocol)) {
		t.Error("TURN is not served")
	}
	if reachesTURN(p.dialTLS()) {
		t.Error("TURN ignores the limit of sockets")
	}
}

func TestSharedPortServesConnectedClientsAfterClose(t *testing.T) {
	t.Parallel()
	p := startSharedPort(t)
	conn := p.dialTLS()
	if err := conn.Handshake(); err != nil {
		t.Fatal(err)
	}
	_ = p.listener.Close()
	p.expectHTTP(conn, "secure: true")
}
