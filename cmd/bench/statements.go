//go:build linux

package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"net"
	"net/url"
	"strings"
	"sync"
)

// statementCounter is a proxy in front of Postgres that counts the statements of its clients. BEGIN and COMMIT count;
// statements inside functions and triggers don't. pg_stat_statements would need a superuser, which the embedded Postgres
// doesn't have.
type statementCounter struct {
	url      string // of the database, through the proxy
	listener net.Listener

	mu     sync.Mutex
	counts map[string]int // by SQL
}

// countStatements starts a proxy for a database whose connections have no TLS.
func countStatements(ctx context.Context, databaseURL string) *statementCounter {
	u := must(url.Parse(databaseURL))
	postgresAddr := u.Host
	c := &statementCounter{listener: must((&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")), counts: map[string]int{}}
	u.Host = c.listener.Addr().String()
	c.url = u.String()
	go func() {
		for {
			conn, err := c.listener.Accept()
			if err != nil {
				return
			}
			go c.forward(context.WithoutCancel(ctx), conn, postgresAddr) // a server that is stopping still needs Postgres
		}
	}()
	return c
}

func (c *statementCounter) close() { _ = c.listener.Close() }

// take returns the counts since the previous call.
func (c *statementCounter) take() map[string]int {
	c.mu.Lock()
	defer c.mu.Unlock()
	counts := c.counts
	c.counts = map[string]int{}
	return counts
}

// forward copies bytes in both directions until one side closes. The client reports any failure.
func (c *statementCounter) forward(ctx context.Context, conn net.Conn, postgresAddr string) {
	defer conn.Close()
	postgres, err := (&net.Dialer{}).DialContext(ctx, "tcp", postgresAddr)
	if err != nil {
		return
	}
	defer postgres.Close()
	go func() {
		_, _ = io.Copy(conn, postgres)
		_ = conn.Close()
	}()
	c.scan(bufio.NewReaderSize(&lateTee{from: conn, to: postgres}, 64<<10))
}

// lateTee is like io.TeeReader, but passes bytes on only when its reader asks for more. So a statement is counted before
// Postgres can answer it.
type lateTee struct {
	from    io.Reader
	to      io.Writer
	pending bytes.Buffer
}

func (t *lateTee) Read(p []byte) (int, error) {
	if _, err := t.pending.WriteTo(t.to); err != nil {
		return 0, err
	}
	return io.TeeReader(t.from, &t.pending).Read(p)
}

// scan counts the statements among the messages of one client. Each message has a type, a length and a body, except that
// the first one has no type.
func (c *statementCounter) scan(in *bufio.Reader) {
	prepared := map[string]string{} // SQL by name
	for kind := byte(0); ; {
		var length uint32 // includes its own 4 bytes
		if binary.Read(in, binary.BigEndian, &length) != nil || length < 4 {
			return
		}
		body := make([]byte, length-4)
		_, err := io.ReadFull(in, body)
		if err != nil {
			return
		}
		first, rest, _ := bytes.Cut(body, []byte{0})
		second, _, _ := bytes.Cut(rest, []byte{0})
		switch kind {
		case 'P': // Parse: name, SQL
			prepared[string(first)] = string(second)
		case 'B': // Bind: portal, name
			c.count(prepared[string(second)])
		case 'Q': // Query: SQL
			c.count(string(first))
		}
		if kind, err = in.ReadByte(); err != nil {
			return
		}
	}
}

func (c *statementCounter) count(sql string) {
	if strings.HasPrefix(sql, "-- ping") { // pgx tests a connection with an empty query
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.counts[sql]++
}
