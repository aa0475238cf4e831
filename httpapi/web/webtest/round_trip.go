package webtest

import (
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"
)

// roundSilence ends a round. It is longer than the client's delays for batching, and shorter than its timeouts.
const roundSilence = 900 * time.Millisecond

// Meter is a TCP proxy that counts bytes and sequential round trips. It holds back what the server sends until both sides are
// silent, and then releases all of it as one round.
type Meter struct {
	Front *Server // for people who use the proxy

	mu          sync.Mutex
	isCounting  bool
	held        []func()
	lastTraffic time.Time
	traffic     Traffic
}

// Traffic is what a Meter has counted. Received and Sent are the browser's bytes, with the uncompressed headers of HTTP/1.1.
type Traffic struct{ RoundTrips, Received, Sent int }

// NewMeter starts a Meter. It holds nothing back outside of Count.
func (s *Server) NewMeter(t testing.TB) *Meter {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	m := &Meter{Front: &Server{URL: "http://" + listener.Addr().String(), browser: s.browser}}
	go func() {
		for {
			browser, err := listener.Accept()
			if err != nil {
				return
			}
			server, err := new(net.Dialer).DialContext(t.Context(), "tcp", strings.TrimPrefix(s.URL, "http://"))
			if err != nil {
				_ = browser.Close()
				continue
			}
			go m.forward(server, browser, false)
			go m.forward(browser, server, true)
		}
	}()
	return m
}

func (m *Meter) forward(to io.WriteCloser, from io.Reader, isResponse bool) {
	count := &m.traffic.Sent
	if isResponse {
		count = &m.traffic.Received
	}
	for {
		buffer := make([]byte, 32<<10)
		n, err := from.Read(buffer)
		deliver := func() {
			*count += n
			if _, writeErr := to.Write(buffer[:n]); err != nil || writeErr != nil {
				_ = to.Close()
			}
		}
		m.mu.Lock()
		m.lastTraffic = time.Now()
		if isResponse && m.isCounting {
			m.held = append(m.held, deliver)
		} else {
			deliver()
		}
		m.mu.Unlock()
		if err != nil {
			return
		}
	}
}

// Count returns the traffic until act returns.
func (m *Meter) Count(act func()) Traffic {
	m.mu.Lock()
	m.isCounting, m.traffic = true, Traffic{}
	m.mu.Unlock()
	done := make(chan struct{})
	defer close(done)
	go m.runRounds(done)
	act()
	m.mu.Lock()
	defer m.mu.Unlock()
	counted := m.traffic
	m.isCounting = false
	m.release()
	return counted
}

func (m *Meter) runRounds(done <-chan struct{}) {
	for {
		select {
		case <-done:
			return
		case <-time.After(roundSilence / 10):
		}
		m.mu.Lock()
		if len(m.held) > 0 && time.Since(m.lastTraffic) > roundSilence {
			m.traffic.RoundTrips++
			m.release()
		}
		m.mu.Unlock()
	}
}

func (m *Meter) release() {
	for _, deliver := range m.held {
		deliver()
	}
	m.held = nil
}
