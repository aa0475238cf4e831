//go:build linux

package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"
)

// httpConn is an HTTP/1.1 connection for one request at a time. It needs less processor time than net/http, which
// matters because bench shares the machine with the server.
type httpConn struct {
	conn net.Conn
	in   *bufio.Reader
	host string // for the Host header
	buf  []byte // for response bodies
}

func dialHTTP(ctx context.Context, addr string) *httpConn {
	conn := must(new(net.Dialer).DialContext(ctx, "tcp4", addr))
	return &httpConn{conn: conn, in: bufio.NewReaderSize(conn, 128<<10), host: addr}
}

func (c *httpConn) close() { _ = c.conn.Close() }

// request encodes a request for do, without sending it. token may be empty, and body may be nil.
func (c *httpConn) request(method, path, token string, body []byte) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "%s %s HTTP/1.1\r\nHost: %s\r\n", method, path, c.host)
	if token != "" {
		b.WriteString("Authorization: Bearer " + token + "\r\n")
	}
	if body != nil {
		fmt.Fprintf(&b, "Content-Type: application/json\r\nContent-Length: %d\r\n", len(body))
	}
	b.WriteString("\r\n")
	b.Write(body)
	return b.Bytes()
}

const (
	// Where the status code is in the first line of a response.
	statusStart = len("HTTP/1.1 ")
	statusEnd   = len("HTTP/1.1 200")

	lengthHeader = "Content-Length:"
)

// do sends a request and returns the response. The body is valid until the next call.
// A response with a body must have a Content-Length header.
func (c *httpConn) do(request []byte) (status int, body []byte) {
	must(c.conn.Write(request))
	length := 0
	for {
		line := must(c.in.ReadSlice('\n'))
		switch {
		case status == 0: // no status yet, so this is the first line
			if len(line) < statusEnd {
				fail("not an HTTP response: %q", line)
			}
			status = must(strconv.Atoi(string(line[statusStart:statusEnd])))
		case len(line) == len("\r\n"): // the blank line before the body
			c.buf = slices.Grow(c.buf[:0], length)[:length]
			must(io.ReadFull(c.in, c.buf))
			return status, c.buf
		case len(line) > len(lengthHeader) && strings.EqualFold(string(line[:len(lengthHeader)]), lengthHeader):
			length = must(strconv.Atoi(strings.TrimSpace(string(line[len(lengthHeader):]))))
		}
	}
}
