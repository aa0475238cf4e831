package netns

import (
	"context"
	"io"
	"net"
	"net/url"
	"testing"
)

// Publish lets the test reach a TCP address on the namespace's loopback interface, at the same address of the machine.
func (n Namespace) Publish(t testing.TB, address string) {
	t.Helper()
	n.PublishAt(t, address, address)
}

// PublishAt makes the TCP address target of the namespace available at an address of the machine.
func (n Namespace) PublishAt(t testing.TB, address, target string) {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	go forward(t.Context(), listener, func(ctx context.Context) (net.Conn, error) {
		return inside(n, func() (net.Conn, error) { return new(net.Dialer).DialContext(ctx, "tcp", target) })
	})
}

// ServeDatabase makes a Postgres server of the machine available at an IP address of the namespace. It returns the URL of the
// database there.
func (n Namespace) ServeDatabase(t testing.TB, ip, databaseURL string) string {
	t.Helper()
	database, err := url.Parse(databaseURL)
	if err != nil {
		t.Fatal(err)
	}
	postgres := database.Host
	database.Host = net.JoinHostPort(ip, "5432")
	n.Serve(t, database.Host, postgres)
	return database.String()
}

// Serve makes the TCP address target of the machine available at an address of the namespace.
func (n Namespace) Serve(t testing.TB, address, target string) {
	t.Helper()
	listener, err := inside(n, func() (net.Listener, error) { return new(net.ListenConfig).Listen(t.Context(), "tcp", address) })
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background()) // servers need the database while the test cleans up
	t.Cleanup(cancel)
	go forward(ctx, listener, func(ctx context.Context) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", target)
	})
}

// forward joins each connection of the listener to one from dial, until the context ends.
func forward(ctx context.Context, listener net.Listener, dial func(context.Context) (net.Conn, error)) {
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	pipe := func(to, from net.Conn) {
		stop := context.AfterFunc(ctx, func() { _ = from.Close() })
		defer stop()
		// Without the wrappers, io.Copy would hold a kernel pipe for each direction of an idle connection.
		_, _ = io.Copy(struct{ io.Writer }{to}, struct{ io.Reader }{from})
		_ = to.Close()
	}
	for {
		client, err := listener.Accept()
		if err != nil {
			return
		}
		server, err := dial(ctx)
		if err != nil {
			_ = client.Close()
			continue
		}
		go pipe(server, client)
		go pipe(client, server)
	}
}

// ServeUDP makes a UDP address on the machine's loopback interface available at the same address of the namespace.
func (n Namespace) ServeUDP(t testing.TB, address string) {
	t.Helper()
	socket, err := inside(n, func() (net.PacketConn, error) { return new(net.ListenConfig).ListenPacket(t.Context(), "udp", address) })
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = socket.Close() })
	go func() {
		servers := map[string]net.Conn{} // by client
		for packet := make([]byte, 1<<16); ; {
			size, client, err := socket.ReadFrom(packet)
			if err != nil {
				return
			}
			server := servers[client.String()]
			if server == nil {
				if server, err = new(net.Dialer).DialContext(t.Context(), "udp", address); err != nil {
					return
				}
				servers[client.String()] = server
				context.AfterFunc(t.Context(), func() { _ = server.Close() })
				go func() { _, _ = io.Copy(packetWriter{socket, client}, server) }()
			}
			_, _ = server.Write(packet[:size])
		}
	}()
}

type packetWriter struct {
	socket net.PacketConn
	to     net.Addr
}

func (w packetWriter) Write(packet []byte) (int, error) { return w.socket.WriteTo(packet, w.to) }
