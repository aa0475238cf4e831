package sfu

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"time"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// joinLookupWait is how long slow DNS can delay a client that joins or reconnects.
const joinLookupWait = 500 * time.Millisecond

// isBehindNAT reports whether browsers may need an address that the machine doesn't have.
func (c *Config) isBehindNAT() bool {
	return !c.MediaAddress.IsLoopback() && (c.LANAddress != nil || !isOwnAddress(c.MediaAddress))
}

// startNATProxy serves the API of a child at a new URL until ctx ends, and adds the forwarded addresses to its signaling.
func (s *Server) startNATProxy(ctx context.Context, childURL string) (string, error) {
	target, err := url.Parse(childURL)
	if err != nil {
		return "", err
	}
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: s.cfg.SignalAddress})
	if err != nil {
		return "", fmt.Errorf("open a port for signaling: %w", err)
	}
	proxy := s.reverseProxy(target, "" /* any room */)
	proxy.ModifyResponse = func(res *http.Response) error {
		if conn, isUpgraded := res.Body.(io.ReadWriteCloser); isUpgraded {
			s.mediaHost.resolve(ctx, joinLookupWait) // the client may be reconnecting because the address has changed
			res.Body = &natSignaling{ReadWriteCloser: conn, addresses: s.forwardedAddresses}
		}
		return nil
	}
	server := &http.Server{Handler: proxy, ReadHeaderTimeout: reachableTimeout}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	go func() { _ = server.Serve(listener) }()
	return "http://" + listener.Addr().String(), nil
}

func (s *Server) forwardedAddresses() (addresses forwardedAddresses) {
	for _, ip := range []net.IP{s.MediaAddress(), s.cfg.LANAddress} {
		if ip.IsGlobalUnicast() {
			addresses = append(addresses, ip)
		}
	}
	return addresses
}

// natSignaling is a WebSocket connection to a child, whose messages it extends. LiveKit sends each message as one frame.
type natSignaling struct {
	io.ReadWriteCloser

	addresses func() forwardedAddresses
	unread    bytes.Buffer
}

func (n *natSignaling) Read(p []byte) (int, error) {
	if n.unread.Len() == 0 {
		if err := n.readFrame(); err != nil {
			return 0, err
		}
	}
	return n.unread.Read(p)
}

func (n *natSignaling) readFrame() (err error) {
	defer panics.Recover(&err)
	header, err := ws.ReadHeader(n.ReadWriteCloser)
	if err != nil {
		return err
	}
	var payload bytes.Buffer
	if _, err := io.CopyN(&payload, n.ReadWriteCloser, header.Length); err != nil {
		return err
	}
	messages := [][]byte{payload.Bytes()}
	if isJSON := header.OpCode == ws.OpText; header.Fin && (isJSON || header.OpCode == ws.OpBinary) {
		messages = n.addresses().extendMessage(payload.Bytes(), isJSON)
	}
	for _, message := range messages {
		header.Length = int64(len(message))
		_ = ws.WriteFrame(&n.unread, ws.Frame{Header: header, Payload: message}) // writing to memory never fails
	}
	return nil
}
