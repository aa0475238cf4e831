package main

import (
	"bufio"
	"io"
	"log/slog"
	"net"
	"net/http"
	"testing"
)

// TestNoRequestIsLostWhenTheDatabaseArrives sends requests while the port passes from refuseClients to the real server.
func TestNoRequestIsLostWhenTheDatabaseArrives(t *testing.T) {
	t.Parallel()
	for range 100 {
		l, err := listen(t.Context(), "--listen", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		stop := refuseClients(l, unavailable("waiting"), slog.New(slog.DiscardHandler))
		conn, err := net.Dial("tcp", l.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(conn, "GET /readyz HTTP/1.1\r\nHost: chat.test\r\n\r\n"); err != nil {
			t.Fatal(err)
		}
		stop()
		server := &http.Server{Handler: http.NotFoundHandler()}
		go func() { _ = server.Serve(l) }()
		res, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil {
			t.Fatalf("neither server has answered: %v", err)
		}
		_, _, _ = res.Body.Close(), conn.Close(), server.Close()
	}
}
