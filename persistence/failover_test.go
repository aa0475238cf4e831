package persistence_test

import (
	"context"
	"net"
	"net/url"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// A server becomes read-only without closing its connections. Each of them leaves the pool after its first failed write.
func TestReadOnlyConnectionsLeavePool(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	var held []*pgxpool.Conn
	for range 3 {
		c, err := db.Pool().Acquire(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if _, err := c.Exec(t.Context(), `SET default_transaction_read_only = on`); err != nil {
			t.Fatal(err)
		}
		held = append(held, c)
	}
	for _, c := range held {
		c.Release()
	}
	write := func() error {
		_, err := db.Pool().Exec(t.Context(), `INSERT INTO instance_secret (name, value) VALUES (gen_random_uuid(), '')`)
		return err
	}
	for range held {
		if err := write(); err == nil || !persistence.IsUnreachable(err) {
			t.Errorf("a write over a read-only connection: %v, want an error that suggests a retry", err)
		}
	}
	if err := write(); err != nil {
		t.Errorf("after the read-only connections: %v", err)
	}
}

// unresponsiveServer returns an address at which connection attempts get no answer, until the test calls the returned function:
// the queue of its listener is full.
func unresponsiveServer(t *testing.T) (address string, wakeUp func()) {
	t.Helper()
	testenv.Linux(t, "a listener whose queue holds one connection")
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = syscall.Close(fd) })
	if err := syscall.Bind(fd, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Listen(fd, 0); err != nil {
		t.Fatal(err)
	}
	name, err := syscall.Getsockname(fd)
	if err != nil {
		t.Fatal(err)
	}
	inet, ok := name.(*syscall.SockaddrInet4)
	if !ok {
		t.Fatalf("the address is a %T", name)
	}
	addr := net.TCPAddr{IP: inet.Addr[:], Port: inet.Port}
	filler, err := net.Dial("tcp", addr.String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = filler.Close() })
	return addr.String(), func() {
		if accepted, _, err := syscall.Accept(fd); err == nil {
			t.Cleanup(func() { _ = syscall.Close(accepted) })
		}
	}
}

// The machine of the first server is lost. Only the first connection waits for it.
func TestUnresponsiveServerIsSkipped(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	unresponsive, wakeUp := unresponsiveServer(t)
	u, err := url.Parse(pgtest.URL(t))
	if err != nil {
		t.Fatal(err)
	}
	u.Host = unresponsive + "," + u.Host
	db, err := persistence.Open(t.Context(), persistence.Config{URL: u.String(), MaxConns: 4})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	wakeUp() // if a connection reaches the server now, it waits for an answer that never comes
	dial := db.Pool().Config().ConnConfig.DialFunc
	if c, err := dial(context.Background(), "tcp", unresponsive); err == nil || !strings.Contains(err.Error(), "skipped") {
		if err == nil {
			_ = c.Close()
		}
		t.Errorf("the next connection: %v, want an error without an attempt", err)
	}
}

// A server that is busy with the first statement of a batch doesn't read the rest, which is larger than the buffers of the socket.
func TestBusyLocalServerIsNotLost(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	var batch pgx.Batch
	batch.Queue(`SELECT pg_sleep($1)`, 1.2*persistence.SilenceTimeout.Seconds())
	batch.Queue(`SELECT length($1::bytea)`, make([]byte, 32<<20))
	if err := pgtest.Empty(t).Pool().SendBatch(t.Context(), &batch).Close(); err != nil {
		t.Fatal(err)
	}
}

func TestOnlyRemoteServersHaveSilenceLimit(t *testing.T) {
	testenv.Linux(t, "TCP_USER_TIMEOUT")
	t.Parallel()
	limit := int(persistence.SilenceTimeout.Milliseconds())
	for address, want := range map[string]int{"192.0.2.1:5432": limit, "[2001:db8::1]:5432": limit, "127.0.0.1:5432": 0, "[::1]:5432": 0} {
		listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}) // only lends its socket
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = listener.Close() })
		socket, err := listener.SyscallConn()
		if err != nil {
			t.Fatal(err)
		}
		if err := persistence.LimitSilence("tcp", address, socket); err != nil {
			t.Fatal(err)
		}
		var got int
		_ = socket.Control(func(fd uintptr) {
			got, err = syscall.GetsockoptInt(int(fd), syscall.IPPROTO_TCP, persistence.TCPUserTimeout)
		})
		if err != nil || got != want {
			t.Errorf("%s: the limit is %d ms, want %d (%v)", address, got, want, err)
		}
	}
}
