package certificate

import (
	"crypto/tls"
	"io"
	"log"
	"log/slog"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/caddyserver/certmagic"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/certificate/pebbletest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// A certificate that expires soon is replaced while the server runs. Open connections stay.
func TestRenewal(t *testing.T) {
	testenv.Part(t, "packages")
	// Package certmagic renews a certificate that expires within five check intervals.
	const validity, checkInterval = time.Minute, 10 * time.Second
	authority := pebbletest.Start(t, validity)
	certmagic.DefaultACME.TrustedRoots = pebbletest.NewPool(t, authority.APIRoot)
	t.Cleanup(func() { certmagic.DefaultACME.TrustedRoots = nil })
	listen := func(addr string) net.Listener {
		l, err := net.Listen("tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = l.Close() })
		return l
	}
	forHTTPS, forHTTP := listen(authority.HTTPSAddr), listen(authority.HTTPAddr)
	order := NewOrder(OrderConfig{
		Domain: pebbletest.Domain, Directory: authority.Directory, HTTPSAddress: authority.HTTPSAddr, HTTPAddress: authority.HTTPAddr,
		Storage: &certmagic.FileStorage{Path: t.TempDir()}, Log: slog.New(slog.DiscardHandler), CheckInterval: checkInterval,
	})
	noLog := log.New(io.Discard, "", 0)
	forDomain := &http.Server{Handler: order.Challenges(http.NotFoundHandler()), ErrorLog: noLog}
	go func() { _ = forDomain.Serve(forHTTP) }()
	go func() { _ = forDomain.Serve(tls.NewListener(forHTTPS, order.TLS())) }()
	if err := order.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(order.Close)

	trust := authority.Trust(t)
	connect := func() (conn *tls.Conn, serial string) {
		conn, err := tls.Dial("tcp", authority.HTTPSAddr, trust)
		if err != nil { // there is no certificate yet
			return nil, ""
		}
		t.Cleanup(func() { _ = conn.Close() })
		return conn, conn.ConnectionState().PeerCertificates[0].SerialNumber.String()
	}
	var first *tls.Conn
	var firstSerial string
	pgtest.Eventually(t, "the server has a certificate", func() bool {
		first, firstSerial = connect()
		return first != nil
	})
	pgtest.Eventually(t, "the server has another certificate", func() bool {
		_, serial := connect()
		return serial != "" && serial != firstSerial
	})
	if validity := order.Validity(); len(validity) != 1 || validity[0].Name != pebbletest.Domain {
		t.Errorf("the order reports %+v", validity)
	}
	if _, err := first.Write([]byte("GET / HTTP/1.1\r\nHost: x\r\n\r\n")); err != nil {
		t.Fatal(err)
	}
	if n, err := first.Read(make([]byte, 12)); n == 0 {
		t.Errorf("the connection with the old certificate has ended: %v", err)
	}
}
